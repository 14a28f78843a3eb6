#pragma once

#include <QFrame>

namespace halab::app {

class NodeActionBar;
class TopologyView;

/// Shows a node's actions beside its card after a click. It closes when the selection changes, on Esc, and when the
/// focus moves to another pane.
class NodePopover : public QFrame {
    Q_OBJECT

public:
    /// Creates the popover, initially hidden. `parent` must be a widget that contains `topology`. The popover is not a
    /// child of `topology` itself, because that view exposes only its nodes to screen readers.
    NodePopover(TopologyView& topology, QWidget* parent);

    /// Opens the popover for the selected node. It stays hidden if the lab does not control that node.
    void open();
    QString node() const { return m_node; }
    NodeActionBar* actionBar() const { return m_actionBar; }

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void refresh();
    void place();

    TopologyView& m_topology;
    NodeActionBar* m_actionBar;
    QString m_node;
    QRectF m_cardRect; ///< The position of the node's card at the last update.
};

} // namespace halab::app
