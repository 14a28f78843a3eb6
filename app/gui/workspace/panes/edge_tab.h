#pragma once

#include <QToolButton>

namespace halab::app {

/// A tab at the right edge of the picture, its text turned: behind it waits a pane that has no room.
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
