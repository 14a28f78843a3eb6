#include "gui/teach/classroom/seats/seat_order.h"

#include <algorithm>

namespace halab::app {

void SeatOrder::arrange(QList<SeatView>& seats)
{
    for (const auto& seat : std::as_const(seats))
        if (!m_seats.contains(seat.number))
            m_seats.append(seat.number);
    std::ranges::stable_sort(seats, {}, [this](const SeatView& seat) { return m_seats.indexOf(seat.number); });
}

void SeatOrder::move(int seat, int other)
{
    const auto from = m_seats.indexOf(seat), to = m_seats.indexOf(other);
    if (from >= 0 && to >= 0)
        m_seats.move(from, to);
}

} // namespace halab::app
