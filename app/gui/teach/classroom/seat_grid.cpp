#include "gui/teach/classroom/seat_grid.h"

#include "gui/kit/theme/theme.h"
#include "gui/teach/classroom/seat_card.h"

#include <QAccessible>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QStyleHints>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int seatGap = 10, fullMax = 30;

} // namespace

SeatGrid::SeatGrid(QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Seats"));
    connect(&Theme::instance(), &Theme::changed, this, &SeatGrid::place);
}

void SeatGrid::show(const QList<SeatView>& seats)
{
    QList<int> order;
    order.reserve(seats.size());
    for (const auto& seat : seats) {
        order.append(seat.number);
        auto*& card = m_cards[seat.number];
        if (!card) {
            card = new SeatCard(this);
            card->installEventFilter(this);
            connect(card, &QAbstractButton::clicked, this, [this, number = seat.number] { press(number); });
            card->setChecked(m_chosen.contains(seat.number));
            card->QWidget::show();
        }
        card->show(seat);
    }
    const auto& known = m_drag.hasBegun ? m_drag.before : m_order;
    if (order == known)
        return;
    m_drag = {}; // cancel the drag: a student has joined or left
    for (auto card = m_cards.begin(); card != m_cards.end();) {
        if (!order.contains(card.key())) {
            delete *card;
            card = m_cards.erase(card);
        } else {
            ++card;
        }
    }
    m_order = order;
    place();
}

QRect SeatGrid::placeAt(int index) const
{
    const int high = SeatCard::sizeForText(m_isBrief).height(),
              wide = (width() - seatGap * (m_columns - 1)) / m_columns;
    return {(index % m_columns) * (wide + seatGap), (index / m_columns) * (high + seatGap), wide, high};
}

void SeatGrid::place()
{
    m_isBrief = m_order.size() > fullMax;
    const auto size = SeatCard::sizeForText(m_isBrief);
    m_columns = std::max(1, (width() + seatGap) / (size.width() + seatGap));
    QWidget* before = nullptr;
    for (int i = 0; i < m_order.size(); ++i) {
        auto* card = m_cards.value(m_order[i]);
        card->setBrief(m_isBrief);
        if (!m_drag.hasBegun || m_order[i] != m_drag.seat)
            card->setGeometry(placeAt(i));
        if (before)
            setTabOrder(before, card);
        before = card;
    }
    const int rows = (int(m_order.size()) + m_columns - 1) / m_columns;
    setFixedHeight(std::max(0, rows * (size.height() + seatGap) - seatGap));
}

void SeatGrid::resizeEvent(QResizeEvent* /*event*/) { place(); }

void SeatGrid::choose(const QList<int>& seats)
{
    if (seats == m_chosen)
        return;
    m_chosen = seats;
    for (auto card = m_cards.cbegin(); card != m_cards.cend(); ++card)
        (*card)->setChecked(seats.contains(card.key()));
    Q_EMIT chosenChanged();
}

void SeatGrid::press(int seat)
{
    auto chosen = m_chosen;
    const bool isMore = QGuiApplication::keyboardModifiers() & (Qt::ControlModifier | Qt::ShiftModifier);
    if (!isMore)
        chosen = {seat};
    else if (!chosen.removeOne(seat))
        chosen.append(seat);
    m_cards.value(seat)->setChecked(chosen.contains(seat)); // the click has toggled it
    choose(chosen);
}

bool SeatGrid::step(int seat, const QKeyEvent& key)
{
    const int at = int(m_order.indexOf(seat));
    const int by = key.key() == Qt::Key_Left ? -1
        : key.key() == Qt::Key_Right         ? 1
        : key.key() == Qt::Key_Up            ? -m_columns
        : key.key() == Qt::Key_Down          ? m_columns
                                             : 0;
    if (by == 0)
        return false;
    if (at + by < 0 || at + by >= m_order.size())
        return true;
    const int next = m_order[at + by];
    if (key.modifiers().testFlag(Qt::ControlModifier)) {
        Q_EMIT moveWanted(seat, next);
        auto* card = m_cards.value(seat);
        card->setAccessibleDescription(tr("place %1 of %2").arg(m_order.indexOf(seat) + 1).arg(m_order.size()));
        QAccessibleEvent told(card, QAccessible::DescriptionChanged);
        QAccessible::updateAccessibility(&told);
        Q_EMIT cardReached(card);
        return true;
    }
    m_cards.value(next)->setFocus(Qt::OtherFocusReason);
    Q_EMIT cardReached(m_cards.value(next));
    choose({next});
    return true;
}

/// Returns true if the card is being dragged, in which case its button must not receive the event.
bool SeatGrid::follow(SeatCard& card, const QMouseEvent& mouse)
{
    if (m_drag.seat != card.seat().number || !mouse.buttons().testFlag(Qt::LeftButton))
        return false;
    const auto way = mouse.position().toPoint() - m_drag.grip;
    if (!m_drag.hasBegun) {
        if (way.manhattanLength() < QGuiApplication::styleHints()->startDragDistance())
            return false;
        m_drag.hasBegun = true;
        m_drag.before = m_order;
        card.setDown(false); // suppresses the click
        card.raise();
        card.setCursor(Qt::ClosedHandCursor);
    }
    card.move(card.pos() + way);
    makeRoom(card.geometry().center());
    Q_EMIT cardReached(&card);
    return true;
}

void SeatGrid::makeRoom(const QPoint& at)
{
    const auto whole = placeAt(0).size() + QSize(seatGap, seatGap);
    const int column = std::clamp(at.x() / whole.width(), 0, m_columns - 1), row = std::max(0, at.y() / whole.height());
    const int to = std::min(row * m_columns + column, int(m_order.size()) - 1),
              from = int(m_order.indexOf(m_drag.seat));
    if (to == from || from < 0)
        return;
    m_order.move(from, to);
    place();
}

void SeatGrid::drop(bool isWanted)
{
    const auto drag = std::exchange(m_drag, {});
    if (!drag.hasBegun)
        return;
    m_cards.value(drag.seat)->setCursor(Qt::PointingHandCursor);
    const int other = drag.before.value(m_order.indexOf(drag.seat));
    m_order = drag.before;
    place();
    if (isWanted && other != drag.seat)
        Q_EMIT moveWanted(drag.seat, other);
}

bool SeatGrid::eventFilter(QObject* watched, QEvent* event)
{
    auto* card = qobject_cast<SeatCard*>(watched);
    if (!card)
        return QWidget::eventFilter(watched, event);
    switch (event->type()) {
    case QEvent::KeyPress: {
        const auto& key = *static_cast<QKeyEvent*>(event);
        if (key.key() == Qt::Key_Escape && m_drag.hasBegun)
            return drop(false), true;
        return step(card->seat().number, key);
    }
    case QEvent::MouseButtonPress: {
        const auto& mouse = *static_cast<QMouseEvent*>(event);
        if (mouse.button() == Qt::LeftButton)
            m_drag = {.seat = card->seat().number, .grip = mouse.position().toPoint(), .before = {}};
        return false;
    }
    case QEvent::MouseMove:
        return follow(*card, *static_cast<QMouseEvent*>(event));
    case QEvent::MouseButtonRelease:
        drop(true);
        return false;
    default:
        return false;
    }
}

} // namespace halab::app
