#include "gui/kit/widgets/controls/combo_box.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/wheel_forwarding.h"

#include <QAbstractItemView>
#include <QPainter>
#include <QScreen>
#include <QStyledItemDelegate>

#include <algorithm>

namespace halab::app {

namespace {

QRectF comboArrowRect(QSize size)
{
    const qreal side = Theme::letter() + 1;
    return {size.width() - side - 8, (size.height() - side) / 2, side, side};
}

} // namespace

ComboBox::ComboBox(QWidget* parent)
    : QComboBox(parent)
{
    forwardWheelToParent(this);
    setItemDelegate(new QStyledItemDelegate(this)); // the default delegate ignores the style sheet's item rules
}

/// Enlarges the popup to fit its items. Qt makes it as wide as the button and only as tall as its rows, so the frame
/// would clip the last row.
void ComboBox::showPopup()
{
    const int extraWidth = 3 * Theme::letter(); // for the frame, the row padding and a scroll bar
    view()->setMinimumWidth(std::min(widestItemWidth() + extraWidth, screen()->availableGeometry().width()));
    QComboBox::showPopup();
    auto* popup = view()->window();
    int rowsHeight = 0;
    for (int i = 0; i < count(); ++i)
        rowsHeight += view()->sizeHintForRow(i);
    const int frameHeight = popup->height() - view()->viewport()->height();
    const int screenBottom = popup->screen()->availableGeometry().bottom();
    if (const int needed = rowsHeight + frameHeight;
        count() <= maxVisibleItems() && needed > popup->height() && popup->y() + needed <= screenBottom)
        popup->resize(popup->width(), needed);
}

void ComboBox::paintEvent(QPaintEvent* event)
{
    QComboBox::paintEvent(event);
    QPainter painter(this);
    const auto& colors = Theme::instance().colors();
    drawSymbol(painter, comboArrowRect(size()), Symbol::Down, isEnabled() ? colors.text : colors.muted);
}

QSize ComboBox::sizeHint() const
{
    const bool showsAll = sizeAdjustPolicy() != AdjustToMinimumContentsLengthWithIcon;
    return widenToFitText(std::max(minimumContentsWidth(), showsAll ? widestItemWidth() : 0), QComboBox::sizeHint());
}

QSize ComboBox::minimumSizeHint() const
{
    return minimumContentsLength() > 0 ? widenToFitText(minimumContentsWidth(), QComboBox::minimumSizeHint())
                                       : sizeHint();
}

QSize ComboBox::widenToFitText(int textWidth, QSize hint) const
{
    QStyleOptionComboBox option;
    initStyleOption(&option);
    option.state |= QStyle::State_HasFocus; // the focused frame is wider
    option.rect = QRect({}, hint);
    const auto field = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
    const int end = std::min(field.right() + 1, int(comboArrowRect(hint).left()));
    return hint + QSize(std::max(0, textWidth - (end - field.left())), 0);
}

int ComboBox::minimumContentsWidth() const { return minimumContentsLength() * fontMetrics().horizontalAdvance(u'X'); }

int ComboBox::widestItemWidth() const
{
    int out = 0;
    for (int i = 0; i < count(); ++i)
        out = std::max(out, fontMetrics().horizontalAdvance(itemText(i)));
    return out;
}

} // namespace halab::app
