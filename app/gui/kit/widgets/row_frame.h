#pragma once

#include <QPainter>
#include <QWidget>

namespace halab::app {

/// Behind a button that is as wide as a row: lit under the mouse or when chosen, with a ring when it has the focus.
void paintRowFrame(QPainter& painter, const QWidget& row, bool isLit);

} // namespace halab::app
