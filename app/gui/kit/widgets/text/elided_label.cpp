#include "gui/kit/widgets/text/elided_label.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace halab::app {

ElidedLabel::ElidedLabel(QWidget* parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
}

/// Returns QLabel's size hint, widened to at least one pixel more than the text. QLabel rounds its hint down at some
/// font sizes, which would elide the last word.
QSize ElidedLabel::sizeHint() const
{
    const auto baseHint = QLabel::sizeHint();
    return {std::max(baseHint.width(), fontMetrics().horizontalAdvance(text()) + 1), baseHint.height()};
}

QSize ElidedLabel::minimumSizeHint() const
{
    constexpr int charsMin = 4;
    const int minWidth = fontMetrics().averageCharWidth() * charsMin;
    return {std::min(minWidth, sizeHint().width()), QLabel::minimumSizeHint().height()};
}

bool ElidedLabel::isElided() const { return fontMetrics().horizontalAdvance(text()) > contentsRect().width(); }

bool ElidedLabel::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip || !isElided())
        return QLabel::event(event);
    const auto toolTipSuffix = toolTip().isEmpty() ? QString() : u'\n' + toolTip();
    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), text() + toolTipSuffix, this);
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
