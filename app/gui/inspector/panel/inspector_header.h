#pragma once

#include "exercise/cluster_view.h"

#include <QWidget>

#include <string>

class QBoxLayout;
class QLabel;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class NodeIcon;

/// Names the inspected node and shows its state and address. It is a sidebar in a wide inspector, and a single line
/// above the page in a narrow one.
class InspectorHeader : public QWidget {
    Q_OBJECT

public:
    explicit InspectorHeader(QWidget* parent = nullptr);

    /// Shows a node. `drawnAs` is its kind in the topology view.
    void showNode(const lab::NodeView& node, lab::NodeKind drawnAs);
    void setSidebar(bool isSidebar);
    /// Shows a title instead of a node: for the whole cluster, or if nothing is selected.
    void showTitle(const QString& title, const QString& subtitle = {});
    /// Hides the node actions, for a run that has ended.
    void setReadOnly() { m_isReadOnly = true; }
    void showAsOf(const QString& text); ///< Shows which past moment is displayed. Pass an empty text for the present.
    /// Returns the free area at the bottom of the sidebar, or a null rectangle if no sidebar is visible.
    QRect freeArea() const;

Q_SIGNALS:
    void menuRequested(const QPoint& globalPosition);
    void closeRequested();
    void freeAreaChanged();

protected:
    bool event(QEvent* event) override;

private:
    void updateVisibility();
    void applyTheme();

    QBoxLayout* m_layout;
    NodeIcon* m_icon;
    ElidedLabel* m_title;
    ElidedLabel* m_subtitle;
    ElidedLabel* m_address;
    ElidedLabel* m_addressNote;
    QLabel* m_asOfLabel;
    QToolButton* m_menuButton;
    QToolButton* m_closeButton;
    bool m_isReadOnly = false;
};

} // namespace halab::app
