#pragma once

#include <QFrame>
#include <QPointer>
#include <QTimer>

namespace halab::app {

class InspectorHeader;
class NodeActionBar;
class TopologyView;

/// Shows the actions of the clicked node, until the selection changes. They sit in the footer of the node's card. If
/// the card has no footer, as above the editor, they sit in the inspector's sidebar. Without either, as on a phone,
/// they float beside the card, and close on Esc or when the focus leaves the pane.
class NodeActions : public QFrame {
    Q_OBJECT

public:
    /// Creates the widget, initially hidden. `parent` must be a widget that contains `topology`. The actions are not a
    /// child of `topology` itself, because that view exposes only its nodes to screen readers.
    NodeActions(TopologyView& topology, InspectorHeader& header, QWidget* parent);

    /// Shows the actions of the selected node. They stay hidden if the lab does not control that node.
    void open();
    /// Offers an empty widget outside the picture. While it is visible, the actions fill it.
    void setOuterSlot(QWidget* slot);
    QString node() const { return m_node; }
    NodeActionBar* actionBar() const { return m_actionBar; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void refresh();
    /// Returns the footer of the node's card in m_pane's coordinates, or a null rectangle if it is not in view.
    QRect footer() const;
    /// Returns the place in the inspector's sidebar, in its coordinates, or a null rectangle if there is no room.
    QRect sidebarSlot() const;
    void placeBesideCard();

    TopologyView& m_topology;
    InspectorHeader& m_header;
    QWidget& m_pane; ///< Contains the topology view. It is the parent unless the actions are in the sidebar.
    NodeActionBar* m_actionBar;
    QPointer<QWidget> m_outerSlot;
    QString m_node;
    bool m_isFloating = false;
    QRectF m_cardRect; ///< The position of the node's card at the last update.
    /// Runs while the actions ignore the mouse. They may appear under the pointer, in the middle of a double click.
    QTimer m_doubleClickTimer;
};

} // namespace halab::app
