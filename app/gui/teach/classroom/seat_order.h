#pragma once

#include "gui/teach/classroom/seat_view.h"

#include <QList>

namespace halab::app {

/// Where the seats stand in the room, as the teacher has put them: kept as long as the class is open, also for who is
/// gone or filtered out.
class SeatOrder {
public:
    void clear() { m_seats.clear(); }
    /// Who has no place yet gets the last one.
    void arrange(QList<SeatView>& seats);
    /// To the place of `other`; those between the two make room.
    void move(int seat, int other);

private:
    QList<int> m_seats;
};

} // namespace halab::app
