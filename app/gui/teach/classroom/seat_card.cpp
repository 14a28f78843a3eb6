#include "gui/teach/classroom/seat_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// In characters.
constexpr qreal cardWide = 12.7, cardHigh = 8.6, briefHigh = 6.6, edge = 1.0;
constexpr int barsMax = 12;

QColor colorOf(SeatView::State state)
{
    const auto& colors = Theme::instance().colors();
    switch (state) {
    case SeatView::State::Done:
        return colors.ok;
    case SeatView::State::Stuck:
    case SeatView::State::Hindered:
        return colors.pending;
    default:
        return colors.muted;
    }
}

Symbol symbolOf(SeatView::State state)
{
    switch (state) {
    case SeatView::State::Done:
        return Symbol::Check;
    case SeatView::State::Stuck:
        return Symbol::Hourglass;
    case SeatView::State::Frozen:
        return Symbol::Pause;
    case SeatView::State::Gone:
        return Symbol::TornLink;
    default:
        return Symbol::Circle;
    }
}

} // namespace

SeatCard::SeatCard(QWidget* parent)
    : QAbstractButton(parent)
{
    setCheckable(true);
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

QSize SeatCard::sizeForText(bool isBrief)
{
    return {int(cardWide * Theme::letter()), int((isBrief ? briefHigh : cardHigh) * Theme::letter())};
}

void SeatCard::setBrief(bool on)
{
    m_isBrief = on;
    update();
}

void SeatCard::show(const SeatView& seat)
{
    if (seat == m_seat)
        return;
    m_seat = seat;
    setAccessibleName(seat.spoken());
    setToolTip(seat.lately.join(u'\n'));
    update();
}

void SeatCard::paintEvent(QPaintEvent* /*event*/)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const bool isGone = m_seat.state == SeatView::State::Gone;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box = QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5);
    const bool isMarked = isChecked() || hasFocus();
    painter.setPen(QPen(isMarked ? colors.accent
            : underMouse()       ? colors.muted
                                 : colors.hairline,
        isMarked ? 2 : 1, isGone && !isMarked ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isGone ? colors.window : isChecked() ? colors.accentSoft : colors.panel);
    painter.drawRoundedRect(box, 11, 11);

    const qreal letter = Theme::letter(), margin = edge * letter;
    const QRectF inside = box.adjusted(margin, margin * 0.75, -margin, -margin * 0.75);
    const auto ground = isChecked() ? colors.accentSoft : colors.panel;
    const QFont bold = Theme::font(1, QFont::DemiBold), small = Theme::font(0.9);
    const QFontMetricsF metrics(bold), smallMetrics(small);
    const auto points = QString::number(m_seat.points);
    const qreal wide = metrics.horizontalAdvance(points);
    painter.setFont(bold);
    painter.setPen(isGone ? colors.muted : colors.text);
    const QRectF head(inside.left(), inside.top(), inside.width(), metrics.height());
    painter.drawText(head, Qt::AlignRight | Qt::AlignVCenter, points);
    const auto name = QStringLiteral("%1  %2").arg(m_seat.number).arg(m_seat.name);
    painter.drawText(head, Qt::AlignLeft | Qt::AlignVCenter,
        metrics.elidedText(name, Qt::ElideRight, head.width() - wide - letter * 0.6));
    const qreal bars = head.bottom() + letter * 0.45;
    paintSteps(painter, QRectF(inside.left(), bars, inside.width(), letter * 0.4));
    painter.setFont(small);
    painter.setPen(theme.readable(colors.muted, ground));
    if (!m_isBrief)
        painter.drawText(QRectF(inside.left(), bars + letter * 0.8, inside.width(), smallMetrics.height()),
            Qt::AlignLeft | Qt::AlignVCenter, smallMetrics.elidedText(m_seat.title, Qt::ElideRight, inside.width()));
    const qreal high = smallMetrics.height() + letter * 0.35;
    paintState(painter, QRectF(inside.left(), inside.bottom() - high, inside.width(), high));
}

/// Draws one bar per step: green if finished, blue if current. Beyond stepBarsMax, several steps share a bar.
void SeatCard::paintSteps(QPainter& painter, const QRectF& row) const
{
    const auto& colors = Theme::instance().colors();
    const int count = std::clamp(m_seat.steps, 1, barsMax);
    const qreal gap = 3, wide = (row.width() - gap * (count - 1)) / count;
    const int now = m_seat.steps > barsMax ? m_seat.step * barsMax / m_seat.steps : m_seat.step;
    painter.setPen(Qt::NoPen);
    for (int i = 0; i < count; ++i) {
        painter.setBrush(i < now ? colors.ok : i == now && m_seat.steps > 0 ? colors.accent : colors.hairline);
        painter.drawRoundedRect(QRectF(row.left() + i * (wide + gap), row.top(), wide, row.height()), 2, 2);
    }
}

void SeatCard::paintState(QPainter& painter, const QRectF& row) const
{
    const auto text = m_seat.stateText();
    if (text.isEmpty())
        return;
    const auto& theme = Theme::instance();
    const QFont font = Theme::font(0.88, QFont::DemiBold);
    const QFontMetricsF metrics(font);
    const auto color = colorOf(m_seat.state);
    const bool isUrgent = m_seat.needsHelp();
    const qreal side = row.height() * 0.58, pad = isUrgent ? row.height() * 0.3 : 0;
    const auto ground = isUrgent ? theme.soft(color) : isChecked() ? theme.colors().accentSoft : theme.colors().panel;
    const qreal wide = std::min(row.width(), pad * 2 + side + 5 + metrics.horizontalAdvance(text) + 1);
    if (isUrgent) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(ground);
        painter.drawRoundedRect(QRectF(row.left(), row.top(), wide, row.height()), 6, 6);
    }
    const auto readable = theme.readable(color, ground);
    const QRectF symbol(row.left() + pad, row.center().y() - side / 2, side, side);
    drawSymbol(painter, symbol, symbolOf(m_seat.state), readable);
    painter.setFont(font);
    painter.setPen(readable);
    const QRectF words(symbol.right() + 5, row.top(), row.right() - symbol.right() - 5, row.height());
    painter.drawText(words, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(text, Qt::ElideRight, words.width()));
}

} // namespace halab::app
