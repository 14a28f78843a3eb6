#pragma once

#include "exercise/cluster_view.h"

#include <QWidget>

#include <string>

class QLabel;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class NodeIcon;
class NodeActionBar;

/// The header above the inspector's pages: the inspected node and its action buttons. Its height is stable so that
/// nothing moves; additional remarks go into notes(), below the tabs.
class InspectorHeader : public QWidget {
    Q_OBJECT

public:
    explicit InspectorHeader(QWidget* parent = nullptr);

    /// Shows a node. `drawnAs` is its kind in the topology view. If `isCompact`, shows only its name.
    void showNode(const lab::NodeView& node, lab::NodeKind drawnAs, bool isPast, bool isCompact);
    /// Shows a title instead of a node: for the whole cluster, or if nothing is selected.
    void showTitle(const QString& title, const QString& subtitle = {});
    /// Hides the widen button if there is no neighbouring pane to take space from.
    void setOnlyPane(bool isOnlyPane);
    /// Shows or hides the close button.
    void setClosable(bool isClosable);
    /// Hides the node actions, for a run that has ended.
    void setReadOnly() { m_isReadOnly = true; }
    void showAsOf(const QString& text); ///< Shows which past moment is displayed. Pass an empty text for the present.
    /// Returns the widget with additional remarks, which the parent places below the tabs.
    QWidget* notes() const { return m_notes; }

Q_SIGNALS:
    void menuRequested(const QPoint& globalPosition);
    /// Emitted when the button that widens the pane is toggled.
    void wideRequested(bool wide);
    void closeRequested();
    void actionTriggered(const std::string& fault);

private:
    void makeButtons();
    void makeNotes();
    void updateNotesVisibility();
    void applyTheme();

    NodeIcon* m_icon;
    ElidedLabel* m_title;
    ElidedLabel* m_subtitle;
    QLabel* m_address;
    QToolButton* m_widenButton;
    QToolButton* m_closeButton;
    NodeActionBar* m_actionBar;
    QWidget* m_notes;
    ElidedLabel* m_addressNote = nullptr;
    QLabel* m_asOfLabel = nullptr;
    bool m_isOnlyPane = false, m_isReadOnly = false;
};

} // namespace halab::app
