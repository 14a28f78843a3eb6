#pragma once

// The engine's figures (cluster/picture/figures.h) in the theme's colours and fonts.

#include "cluster/picture/figures.h"

#include <QPainter>
#include <QPainterPath>

namespace halab::app {

inline QRectF rectOf(const lab::picture::Box& box) { return {box.x, box.y, box.width, box.height}; }
inline QPointF pointOf(const lab::picture::Point& point) { return {point.x, point.y}; }
QPainterPath pathOf(const lab::picture::Way& way);

/// A lab::picture::TextWidth.
double paintedWidth(const std::string& text, double letters, bool isBold);
/// Those that reach into `area`.
void paintFigures(QPainter& painter, const lab::picture::Figures& figures, const QRectF& area);

} // namespace halab::app
