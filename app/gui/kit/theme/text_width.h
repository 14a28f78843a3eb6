#pragma once

// Measures and draws text for code that lays out or paints the same texts many times per second.

#include <QFont>
#include <QRectF>
#include <QString>

class QPainter;

namespace halab::app {

/// Returns the same as QFontMetricsF(font).horizontalAdvance(text), from a bounded cache. Shaping a text takes far
/// longer than looking it up. Call it only on the GUI thread.
qreal cachedTextWidth(const QFont& font, const QString& text);
/// Returns `text`, shortened with "…" if it is wider than `width`.
QString elidedText(const QString& text, const QFont& font, Qt::TextElideMode mode, qreal width);

/// Draws one line of plain text like QPainter::drawText(), vertically centred in `box`. Reuses the shaped text from the
/// same cache. `align` is the horizontal alignment.
void drawCachedText(QPainter& painter, const QRectF& box, Qt::Alignment align, const QString& text);

} // namespace halab::app
