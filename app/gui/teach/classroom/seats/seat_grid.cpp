#include "gui/teach/classroom/seats/seat_grid.h"

#include "gui/kit/theme/theme.h"
#include "gui/teach/classroom/seats/seat_card.h"

#include <QAccessible>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QStyleHints>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int seatGap = 10, fullSizeCardsMax = 30;

} // namespace

SeatGrid::SeatGrid(QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Seats"));
    connect(&Theme::instance(), &Theme::changed, this, &SeatGrid::layOutCards);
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
            connect(card, &QAbstractButton::clicked, this, [this, number = seat.number] { onCardClicked(number); });
            card->setChecked(m_selectedSeats.contains(seat.number));
            card->QWidget::show();
        }
        card->show(seat);
    }
    const auto& currentOrder = m_drag.hasBegun ? m_drag.originalOrder : m_order;
    if (order == currentOrder)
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
    layOutCards();
}

QRect SeatGrid::cellRect(int index) const
{
    const int cellHeight = SeatCard::cardSize(m_isCompact).height(),
              cellWidth = (width() - seatGap * (m_columns - 1)) / m_columns;
    return {(index % m_columns) * (cellWidth + seatGap), (index / m_columns) * (cellHeight + seatGap), cellWidth,
        cellHeight};
}

void SeatGrid::layOutCards()
{
    m_isCompact = m_order.size() > fullSizeCardsMax;
    const auto size = SeatCard::cardSize(m_isCompact);
    m_columns = std::max(1, (width() + seatGap) / (size.width() + seatGap));
    QWidget* previous = nullptr;
    for (int i = 0; i < m_order.size(); ++i) {
        auto* card = m_cards.value(m_order[i]);
        card->setCompact(m_isCompact);
        if (!m_drag.hasBegun || m_order[i] != m_drag.seat)
            card->setGeometry(cellRect(i));
        if (previous)
            setTabOrder(previous, card);
        previous = card;
    }
    const int rows = (int(m_order.size()) + m_columns - 1) / m_columns;
    setFixedHeight(std::max(0, rows * (size.height() + seatGap) - seatGap));
}

void SeatGrid::resizeEvent(QResizeEvent* /*event*/) { layOutCards(); }

void SeatGrid::selectSeats(const QList<int>& seats)
{
    if (seats == m_selectedSeats)
        return;
    m_selectedSeats = seats;
    for (auto card = m_cards.cbegin(); card != m_cards.cend(); ++card)
        (*card)->setChecked(seats.contains(card.key()));
    Q_EMIT selectedSeatsChanged();
}

void SeatGrid::onCardClicked(int seat)
{
    auto selected = m_selectedSeats;
    const bool extendsSelection = QGuiApplication::keyboardModifiers() & (Qt::ControlModifier | Qt::ShiftModifier);
    if (!extendsSelection)
        selected = {seat};
    else if (!selected.removeOne(seat))
        selected.append(seat);
    m_cards.value(seat)->setChecked(selected.contains(seat)); // the click has toggled it
    selectSeats(selected);
}

bool SeatGrid::handleArrowKey(int seat, const QKeyEvent& key)
{
    const int index = int(m_order.indexOf(seat));
    const int offset = key.key() == Qt::Key_Left ? -1
        : key.key() == Qt::Key_Right             ? 1
        : key.key() == Qt::Key_Up                ? -m_columns
        : key.key() == Qt::Key_Down              ? m_columns
                                                 : 0;
    if (offset == 0)
        return false;
    if (index + offset < 0 || index + offset >= m_order.size())
        return true;
    const int next = m_order[index + offset];
    if (key.modifiers().testFlag(Qt::ControlModifier)) {
        Q_EMIT moveRequested(seat, next);
        auto* card = m_cards.value(seat);
        card->setAccessibleDescription(tr("place %1 of %2").arg(m_order.indexOf(seat) + 1).arg(m_order.size()));
        QAccessibleEvent changeEvent(card, QAccessible::DescriptionChanged);
        QAccessible::updateAccessibility(&changeEvent);
        Q_EMIT scrollToCardRequested(card);
        return true;
    }
    m_cards.value(next)->setFocus(Qt::OtherFocusReason);
    Q_EMIT scrollToCardRequested(m_cards.value(next));
    selectSeats({next});
    return true;
}

/// Starts or continues dragging `card` on a mouse move. Returns true during a drag; the card must then not receive the
/// event.
bool SeatGrid::handleDragMove(SeatCard& card, const QMouseEvent& mouse)
{
    if (m_drag.seat != card.seat().number || !mouse.buttons().testFlag(Qt::LeftButton))
        return false;
    const auto delta = mouse.position().toPoint() - m_drag.grabOffset;
    if (!m_drag.hasBegun) {
        if (delta.manhattanLength() < QGuiApplication::styleHints()->startDragDistance())
            return false;
        m_drag.hasBegun = true;
        m_drag.originalOrder = m_order;
        card.setDown(false); // suppresses the click
        card.raise();
        card.setCursor(Qt::ClosedHandCursor);
    }
    card.move(card.pos() + delta);
    previewDropAt(card.geometry().center());
    Q_EMIT scrollToCardRequested(&card);
    return true;
}

void SeatGrid::previewDropAt(const QPoint& at)
{
    const auto cellPitch = cellRect(0).size() + QSize(seatGap, seatGap);
    const int column = std::clamp(at.x() / cellPitch.width(), 0, m_columns - 1),
              row = std::max(0, at.y() / cellPitch.height());
    const int to = std::min(row * m_columns + column, int(m_order.size()) - 1),
              from = int(m_order.indexOf(m_drag.seat));
    if (to == from || from < 0)
        return;
    m_order.move(from, to);
    layOutCards();
}

void SeatGrid::endDrag(bool commit)
{
    const auto drag = std::exchange(m_drag, {});
    if (!drag.hasBegun)
        return;
    m_cards.value(drag.seat)->setCursor(Qt::PointingHandCursor);
    const int other = drag.originalOrder.value(m_order.indexOf(drag.seat));
    m_order = drag.originalOrder;
    layOutCards();
    if (commit && other != drag.seat)
        Q_EMIT moveRequested(drag.seat, other);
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
            return endDrag(false), true;
        return handleArrowKey(card->seat().number, key);
    }
    case QEvent::MouseButtonPress: {
        const auto& mouse = *static_cast<QMouseEvent*>(event);
        if (mouse.button() == Qt::LeftButton)
            m_drag = {.seat = card->seat().number, .grabOffset = mouse.position().toPoint(), .originalOrder = {}};
        return false;
    }
    case QEvent::MouseMove:
        return handleDragMove(*card, *static_cast<QMouseEvent*>(event));
    case QEvent::MouseButtonRelease:
        endDrag(true);
        return false;
    default:
        return false;
    }
}

} // namespace halab::app
