#pragma once

// Paints the engine's drawing primitives (cluster/picture/figures.h) with the theme's colours and fonts.

#include "cluster/picture/figures.h"

#include <QPainter>
#include <QPainterPath>

namespace halab::app {

inline QRectF toQRectF(const lab::picture::Box& box) { return {box.x, box.y, box.width, box.height}; }
inline QPointF toQPointF(const lab::picture::Point& point) { return {point.x, point.y}; }
QPainterPath toPainterPath(const lab::picture::Polyline& polyline);

/// Returns the width of `text` in the theme's font. Usable as the text measuring callback of the engine's layout.
double paintedTextWidth(const std::string& text, double fontSize, bool isBold);
/// Paints the diagram's drawing primitives (`figures`), skipping any that lie outside `area`.
void paintFigures(QPainter& painter, const lab::picture::Figures& figures, const QRectF& area);

} // namespace halab::app
