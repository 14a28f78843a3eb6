#pragma once

#include "exercise/node_state.h"

#include <QPointer>
#include <QToolButton>

class QLabel;

namespace halab::app {

class TopologyView;

/// One more node of a kind: by a click, or by dragging it into the picture.
class NodeTile : public QToolButton {
    Q_OBJECT

public:
    explicit NodeTile(lab::NodeKind kind, QWidget* parent = nullptr);

Q_SIGNALS:
    void wanted(halab::lab::NodeKind kind);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    void dress();
    void dragOver(TopologyView* picture);

    lab::NodeKind m_kind;
    QPoint m_pressedAt;
    QPointer<QLabel> m_dragged; ///< what follows the mouse or the finger
    QPointer<TopologyView> m_over;
};

} // namespace halab::app
