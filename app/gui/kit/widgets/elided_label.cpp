#include "gui/kit/widgets/elided_label.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace halab::app {

ElidedLabel::ElidedLabel(QWidget* parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
}

/// Adds a pixel to the text width. QLabel rounds its hint down at some font sizes, which would elide the last word.
QSize ElidedLabel::sizeHint() const
{
    const auto usual = QLabel::sizeHint();
    return {std::max(usual.width(), fontMetrics().horizontalAdvance(text()) + 1), usual.height()};
}

QSize ElidedLabel::minimumSizeHint() const
{
    constexpr int lettersMin = 4;
    const int least = fontMetrics().averageCharWidth() * lettersMin;
    return {std::min(least, sizeHint().width()), QLabel::minimumSizeHint().height()};
}

bool ElidedLabel::isCut() const { return fontMetrics().horizontalAdvance(text()) > contentsRect().width(); }

bool ElidedLabel::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip || !isCut())
        return QLabel::event(event);
    const auto more = toolTip().isEmpty() ? QString() : u'\n' + toolTip();
    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), text() + more, this);
    return true;
}

void ElidedLabel::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    painter.drawText(contentsRect(), int(alignment()) | Qt::TextSingleLine,
        fontMetrics().elidedText(text(), Qt::ElideRight, contentsRect().width()));
}

} // namespace halab::app
