#pragma once

#include "exercise/cluster_view.h"

#include <QWidget>

#include <string>

class QLabel;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class NodeIcon;
class VerbBar;

/// The header above the inspector's pages: the inspected node and its action buttons. Its height is stable so that
/// nothing moves; additional remarks go into notes(), below the tabs.
class InspectorHead : public QWidget {
    Q_OBJECT

public:
    explicit InspectorHead(QWidget* parent = nullptr);

    /// Shows a node. `drawnAs` is its kind in the topology view. If `isCompact`, shows only its name.
    void showNode(const lab::NodeView& node, lab::NodeKind drawnAs, bool isPast, bool isBrief);
    /// Shows a title instead of a node: for the whole cluster, or if nothing is selected.
    void showTitle(const QString& title, const QString& subtitle = {});
    /// Hides the widen button if there is no neighbouring pane to take space from.
    void setAlone(bool alone);
    /// Shows or hides the close button.
    void setClosable(bool isClosable);
    /// Hides the node actions, for a run that has ended.
    void setReadOnly() { m_isReadOnly = true; }
    void showAsOf(const QString& text); ///< Shows which past moment is displayed. Pass an empty text for the present.
    /// Returns the widget with additional remarks, which the parent places below the tabs.
    QWidget* notes() const { return m_notes; }

Q_SIGNALS:
    void menuWanted(const QPoint& globalPosition);
    /// Emitted when the button that widens the pane is toggled.
    void wideWanted(bool wide);
    void closeWanted();
    void verbChosen(const std::string& fault);

private:
    void makeButtons();
    void makeNotes();
    void showNotes();
    void applyTheme();

    NodeIcon* m_icon;
    ElidedLabel* m_title;
    ElidedLabel* m_subtitle;
    QLabel* m_address;
    QToolButton* m_wide;
    QToolButton* m_close;
    VerbBar* m_verbs;
    QWidget* m_notes;
    ElidedLabel* m_note = nullptr;
    QLabel* m_asOf = nullptr;
    bool m_isAlone = false, m_isReadOnly = false;
};

} // namespace halab::app
