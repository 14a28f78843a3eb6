#pragma once

#include "gui/teach/classroom/seats/seat_view.h"

#include <QList>

namespace halab::app {

/// The seating order that the teacher has arranged. It lasts while the class is open, and includes students who are
/// offline or filtered out.
class SeatOrder {
public:
    void clear() { m_seats.clear(); }
    /// Sorts the students in `seats` into the stored display order. Students not seen before go to the end.
    void arrange(QList<SeatView>& seats);
    /// Moves the student with the number `seat` to the position of the student `other`. The students in between shift
    /// by one.
    void move(int seat, int other);

private:
    QList<int> m_seats;
};

} // namespace halab::app
