#include "gui/kit/widgets/check_box.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_frame.h"

#include <QStyleOptionButton>
#include <QStylePainter>

namespace halab::app {

void CheckBox::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QStylePainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintRowFrame(painter, *this, underMouse());
    QStyleOptionButton option;
    initStyleOption(&option);
    const auto box =
        QRectF(style()->subElementRect(QStyle::SE_CheckBoxIndicator, &option, this)).adjusted(0.5, 0.5, -0.5, -0.5);
    constexpr qreal radius = 3.5, lineWidth = 1.5;
    const auto borderColor = isChecked() ? colors.accent : colors.muted;
    painter.setPen(QPen(borderColor, lineWidth));
    painter.setBrush(isChecked() ? colors.accent : colors.panel);
    painter.drawRoundedRect(box, radius, radius);
    if (isChecked())
        drawSymbol(painter, box.adjusted(1, 1, -1, -1), Symbol::Check, colors.onAccent);
    option.rect = style()->subElementRect(QStyle::SE_CheckBoxContents, &option, this);
    painter.drawControl(QStyle::CE_CheckBoxLabel, option);
}

} // namespace halab::app
