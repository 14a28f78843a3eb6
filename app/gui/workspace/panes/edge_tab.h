#pragma once

#include <QToolButton>

namespace halab::app {

/// A vertical tab at the right edge of the topology view. It opens a pane that is collapsed for lack of space.
class EdgeTab : public QToolButton {
    Q_OBJECT

public:
    explicit EdgeTab(QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
};

} // namespace halab::app
