#include "gui/kit/widgets/combo_box.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/page_wheel.h"

#include <QAbstractItemView>
#include <QPainter>
#include <QScreen>
#include <QStyledItemDelegate>

#include <algorithm>

namespace halab::app {

namespace {

QRectF comboArrowIn(QSize size)
{
    const qreal side = Theme::letter() + 1;
    return {size.width() - side - 8, (size.height() - side) / 2, side, side};
}

} // namespace

ComboBox::ComboBox(QWidget* parent)
    : QComboBox(parent)
{
    leaveWheelToPage(this);
    setItemDelegate(new QStyledItemDelegate(this)); // the default delegate ignores the style sheet's item rules
}

/// Enlarges the popup to fit its items. Qt makes it as wide as the button and only as tall as its rows, so the frame
/// would clip the last row.
void ComboBox::showPopup()
{
    const int beside = 3 * Theme::letter(); // for the frame, the row padding and a scroll bar
    view()->setMinimumWidth(std::min(longestText() + beside, screen()->availableGeometry().width()));
    QComboBox::showPopup();
    auto* box = view()->window();
    int rows = 0;
    for (int i = 0; i < count(); ++i)
        rows += view()->sizeHintForRow(i);
    const int frame = box->height() - view()->viewport()->height();
    const int lowest = box->screen()->availableGeometry().bottom();
    if (const int needed = rows + frame;
        count() <= maxVisibleItems() && needed > box->height() && box->y() + needed <= lowest)
        box->resize(box->width(), needed);
}

void ComboBox::paintEvent(QPaintEvent* event)
{
    QComboBox::paintEvent(event);
    QPainter painter(this);
    const auto& colors = Theme::instance().colors();
    drawSymbol(painter, comboArrowIn(size()), Symbol::Down, isEnabled() ? colors.text : colors.muted);
}

QSize ComboBox::sizeHint() const
{
    const bool showsAll = sizeAdjustPolicy() != AdjustToMinimumContentsLengthWithIcon;
    return withRoomFor(std::max(fewestLetters(), showsAll ? longestText() : 0), QComboBox::sizeHint());
}

QSize ComboBox::minimumSizeHint() const
{
    return minimumContentsLength() > 0 ? withRoomFor(fewestLetters(), QComboBox::minimumSizeHint()) : sizeHint();
}

QSize ComboBox::withRoomFor(int textWidth, QSize hint) const
{
    QStyleOptionComboBox option;
    initStyleOption(&option);
    option.state |= QStyle::State_HasFocus; // the focused frame is wider
    option.rect = QRect({}, hint);
    const auto field = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
    const int end = std::min(field.right() + 1, int(comboArrowIn(hint).left()));
    return hint + QSize(std::max(0, textWidth - (end - field.left())), 0);
}

int ComboBox::fewestLetters() const { return minimumContentsLength() * fontMetrics().horizontalAdvance(u'X'); }

int ComboBox::longestText() const
{
    int out = 0;
    for (int i = 0; i < count(); ++i)
        out = std::max(out, fontMetrics().horizontalAdvance(itemText(i)));
    return out;
}

} // namespace halab::app
