#pragma once

// The buttons for common node actions, shown at a node's card. The node's menu has the same actions and more.

#include "cluster/nodes/faults.h"
#include "exercise/move_rules.h"
#include "gui/kit/theme/shapes.h"

#include <QWidget>

#include <set>
#include <string>

class QPushButton;
class QToolButton;

namespace halab::app {

/// Returns the icon of a fault. `fault` must be the name of an entry in the fault table.
Symbol faultSymbol(std::string_view fault);

/// The buttons Stop, Kill, Pause and Restart, and "…" for the full menu. They keep their positions in every node state,
/// so that a click never hits an unrelated action. Start replaces Stop, and Resume replaces Pause. A pod has Delete pod
/// instead of Restart. If the row is too narrow, some buttons show only their icons, and then disappear.
class NodeActionBar : public QWidget {
    Q_OBJECT

public:
    explicit NodeActionBar(QWidget* parent = nullptr);

    void showNode(const QString& node, lab::NodeState state, bool isPod = false);
    /// Disables the buttons, with an explanatory tooltip, while a past moment is shown.
    void setPast(bool isPast);
    /// Disables the actions that a challenge forbids.
    void setRules(const lab::MoveRules& rules);
    /// Names the faults that the step asks for. Their buttons are the last to lose their labels.
    void setNeededFaults(const std::set<std::string>& faults);
    /// Shows or hides the Inspect button, which is needed if the node's pages are behind a tab.
    void setInspectVisible(bool isVisible);
    void setMenuVisible(bool isVisible);
    /// Uses the small buttons that fit into the footer of a card.
    void setCompact(bool isCompact);
    QSize sizeHint() const override;

Q_SIGNALS:
    void inspectRequested();
    void actionTriggered(const std::string& fault);
    void menuRequested(const QPoint& globalPosition);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// One button and the one or two actions that it can perform.
    struct ActionSlot {
        QPushButton* button;
        const lab::FaultDefinition* primary;
        /// The action that replaces `primary` when the node's state allows it, such as Start in place of Stop. May be
        /// nullptr.
        const lab::FaultDefinition* alternative;
        const lab::FaultDefinition* current;
    };

    void addSlot(std::string_view primary, std::string_view alternative);
    void updateButtons();
    bool isNeeded(const ActionSlot& slot) const;
    /// Returns the width of a button that fits both of its labels, so that its neighbours don't move.
    int labelledWidth(const ActionSlot& slot) const;
    int widthFor(const QString& label) const;
    int buttonHeight() const;
    int menuButtonWidth() const;
    void placeButtons();
    void applyTheme();

    QList<ActionSlot> m_slots;
    std::set<std::string> m_neededFaults;
    QPushButton* m_inspectButton;
    QToolButton* m_menuButton;
    QString m_node;
    lab::MoveRules m_rules;
    lab::NodeState m_state = lab::NodeState::Stopped;
    bool m_isPast = false, m_isCompact = false;
};

} // namespace halab::app
