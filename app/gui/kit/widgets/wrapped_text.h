#pragma once

// Text of several lines that is painted: broken between words, and inside one only where it is too long for a line.

#include <QFont>
#include <QRect>
#include <QString>

class QPainter;

namespace halab::app {

int wrappedTextHeight(const QString& text, const QFont& font, int width);

/// From the top of `box`, with the painter's font and pen.
void drawWrappedText(QPainter& painter, const QRect& box, const QString& text, Qt::Alignment alignment = Qt::AlignLeft | Qt::AlignTop);

} // namespace halab::app
