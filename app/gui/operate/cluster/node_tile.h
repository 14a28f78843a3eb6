#pragma once

#include "exercise/node_state.h"

#include <QPointer>
#include <QToolButton>

#include <string>

class QLabel;

namespace halab::app {

class TopologyView;

/// A button that adds a node of one kind when it is clicked or dragged into the topology view.
class NodeTile : public QToolButton {
    Q_OBJECT

public:
    explicit NodeTile(lab::NodeKind kind, QWidget* parent = nullptr);

Q_SIGNALS:
    /// `machine` is the machine on which the tile was dropped, or empty.
    void addRequested(halab::lab::NodeKind kind, const std::string& machine);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    void setDropTarget(TopologyView* view);

    lab::NodeKind m_kind;
    QPoint m_pressPos;
    QPointer<QLabel> m_dragIcon; ///< The copy of the tile's icon that follows the pointer during a drag.
    QPointer<TopologyView> m_dropTarget;
};

} // namespace halab::app
