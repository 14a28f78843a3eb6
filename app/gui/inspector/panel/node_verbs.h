#pragma once

// What can be done to a node, as buttons where it is inspected; its menu has the same words and more.

#include "cluster/nodes/faults.h"
#include "gui/kit/theme/shapes.h"

#include <QWidget>

#include <string>

class QPushButton;
class QToolButton;

namespace halab::app {

/// By its word, which is one of the table.
Symbol faultSymbol(std::string_view fault);

/// Stop, Kill, Pause, Restart, and "…" with all of them. Each has its place, whatever the node does: a click never
/// meets another verb than the one that stood there, and Start takes the place of Stop.
class VerbBar : public QWidget {
    Q_OBJECT

public:
    explicit VerbBar(QWidget* parent = nullptr);

    void show(const QString& node, lab::NodeState state);
    /// In the past the buttons are grey and say why.
    void setPast(bool isPast);

Q_SIGNALS:
    void chosen(const std::string& fault);
    void menuWanted(const QPoint& globalPosition);

private:
    struct Slot {
        QPushButton* button;
        const lab::Fault* usual;
        const lab::Fault* instead; ///< while the usual one makes no sense; null = none
        const lab::Fault* now;
    };

    void addSlot(std::string_view usual, std::string_view instead);
    void arrange();
    static void fill(Slot& slot, const lab::Fault* fault);
    void fitWidths();
    void applyTheme();

    QList<Slot> m_slots;
    QToolButton* m_menu;
    QString m_node;
    lab::NodeState m_state = lab::NodeState::Stopped;
    bool m_isPast = false;
};

} // namespace halab::app
