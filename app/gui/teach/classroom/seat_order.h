#pragma once

#include "gui/teach/classroom/seat_view.h"

#include <QList>

namespace halab::app {

/// The seating order that the teacher has arranged. It lasts while the class is open, and includes students who are
/// offline or filtered out.
class SeatOrder {
public:
    void clear() { m_seats.clear(); }
    /// Sorts `seats` into the seating order. New seats are added at the end.
    void arrange(QList<SeatView>& seats);
    /// Moves `seat` to the position of `other`, shifting the seats in between.
    void move(int seat, int other);

private:
    QList<int> m_seats;
};

} // namespace halab::app
