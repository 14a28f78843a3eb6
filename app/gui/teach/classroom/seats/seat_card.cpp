#include "gui/teach/classroom/seats/seat_card.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// In characters.
constexpr qreal seatCardWidth = 12.7, seatCardHeight = 8.6, compactSeatCardHeight = 6.6, seatCardMargin = 1.0;
constexpr int stepBarsMax = 12;

QColor colorOf(SeatView::State state)
{
    const auto& colors = Theme::instance().colors();
    switch (state) {
    case SeatView::State::Done:
        return colors.ok;
    case SeatView::State::Stuck:
    case SeatView::State::CheckFailed:
    case SeatView::State::Blocked:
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
    case SeatView::State::CheckFailed:
        return Symbol::Hourglass;
    case SeatView::State::Frozen:
        return Symbol::Pause;
    case SeatView::State::Offline:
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

QSize SeatCard::cardSize(bool isCompact)
{
    return {int(seatCardWidth * Theme::letter()),
        int((isCompact ? compactSeatCardHeight : seatCardHeight) * Theme::letter())};
}

void SeatCard::setCompact(bool on)
{
    m_isCompact = on;
    update();
}

void SeatCard::show(const SeatView& seat)
{
    if (seat == m_seat)
        return;
    m_seat = seat;
    setAccessibleName(seat.accessibleText());
    setToolTip(seat.recentActivity.join(u'\n'));
    update();
}

void SeatCard::paintEvent(QPaintEvent* /*event*/)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const bool isOffline = m_seat.state == SeatView::State::Offline;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box = QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5);
    const bool isHighlighted = isChecked() || hasFocus();
    painter.setPen(QPen(isHighlighted ? colors.accent
            : underMouse()            ? colors.muted
                                      : colors.hairline,
        isHighlighted ? 2 : 1, isOffline && !isHighlighted ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isOffline ? colors.window : isChecked() ? colors.accentSoft : colors.panel);
    painter.drawRoundedRect(box, 11, 11);

    const qreal letter = Theme::letter(), margin = seatCardMargin * letter;
    const QRectF inside = box.adjusted(margin, margin * 0.75, -margin, -margin * 0.75);
    const auto background = isChecked() ? colors.accentSoft : colors.panel;
    const QFont bold = Theme::font(1, QFont::DemiBold), small = Theme::font(0.9);
    const QFontMetricsF metrics(bold), smallMetrics(small);
    const auto points = QString::number(m_seat.points);
    const qreal pointsWidth = metrics.horizontalAdvance(points);
    painter.setFont(bold);
    painter.setPen(isOffline ? colors.muted : colors.text);
    const QRectF headerRect(inside.left(), inside.top(), inside.width(), metrics.height());
    painter.drawText(headerRect, Qt::AlignRight | Qt::AlignVCenter, points);
    const auto name = QStringLiteral("%1  %2").arg(m_seat.number).arg(m_seat.name);
    painter.drawText(headerRect, Qt::AlignLeft | Qt::AlignVCenter,
        metrics.elidedText(name, Qt::ElideRight, headerRect.width() - pointsWidth - letter * 0.6));
    const qreal barsTop = headerRect.bottom() + letter * 0.45;
    paintSteps(painter, QRectF(inside.left(), barsTop, inside.width(), letter * 0.4));
    painter.setFont(small);
    painter.setPen(theme.readable(colors.muted, background));
    if (!m_isCompact)
        painter.drawText(QRectF(inside.left(), barsTop + letter * 0.8, inside.width(), smallMetrics.height()),
            Qt::AlignLeft | Qt::AlignVCenter, smallMetrics.elidedText(m_seat.title, Qt::ElideRight, inside.width()));
    const qreal stateHeight = smallMetrics.height() + letter * 0.35;
    paintState(painter, QRectF(inside.left(), inside.bottom() - stateHeight, inside.width(), stateHeight));
}

/// Draws one bar per step: green if finished, blue if current. Beyond stepBarsMax, several steps share a bar.
void SeatCard::paintSteps(QPainter& painter, const QRectF& row) const
{
    const auto& colors = Theme::instance().colors();
    const int count = std::clamp(m_seat.steps, 1, stepBarsMax);
    const qreal gap = 3, barWidth = (row.width() - gap * (count - 1)) / count;
    const int currentBar = m_seat.steps > stepBarsMax ? m_seat.step * stepBarsMax / m_seat.steps : m_seat.step;
    painter.setPen(Qt::NoPen);
    for (int i = 0; i < count; ++i) {
        painter.setBrush(i < currentBar               ? colors.ok
                : i == currentBar && m_seat.steps > 0 ? colors.accent
                                                      : colors.hairline);
        painter.drawRoundedRect(QRectF(row.left() + i * (barWidth + gap), row.top(), barWidth, row.height()), 2, 2);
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
    const qreal iconSize = row.height() * 0.58, pad = isUrgent ? row.height() * 0.3 : 0;
    const auto background = isUrgent ? theme.soft(color)
        : isChecked()                ? theme.colors().accentSoft
                                     : theme.colors().panel;
    const qreal badgeWidth = std::min(row.width(), pad * 2 + iconSize + 5 + metrics.horizontalAdvance(text) + 1);
    if (isUrgent) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(background);
        painter.drawRoundedRect(QRectF(row.left(), row.top(), badgeWidth, row.height()), 6, 6);
    }
    const auto readable = theme.readable(color, background);
    const QRectF symbol(row.left() + pad, row.center().y() - iconSize / 2, iconSize, iconSize);
    drawSymbol(painter, symbol, symbolOf(m_seat.state), readable);
    painter.setFont(font);
    painter.setPen(readable);
    const QRectF textRect(symbol.right() + 5, row.top(), row.right() - symbol.right() - 5, row.height());
    painter.drawText(
        textRect, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(text, Qt::ElideRight, textRect.width()));
}

} // namespace halab::app
