#pragma once

#include "base/time.h"
#include "host/trace.h"

#include <QObject>

#include <optional>

namespace halab::app {

/// The moment that all views show: the newest one while it is live, else one of the past. The run goes on meanwhile.
class Playhead : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    /// What can be shown: from `begin` to `end`, which grows. `start` is where the lab's clock began.
    void setRun(Time start, Time begin, Time end);
    void clear();
    /// The run has ended, as that of a recording: its last moment is of the past, too, and nothing is live.
    void setOver(bool over) { m_isOver = over; }
    bool isOver() const { return m_isOver; }

    Time start() const { return m_start; }
    Time begin() const { return m_begin; }
    Time end() const { return m_end; }
    bool isLive() const { return !m_moment; }
    Time moment() const { return m_moment.value_or(m_end); }

    /// The event by which the moment was chosen; 0 where it was the time alone.
    EventId chosenEvent() const { return m_event; }

    /// To a moment of the past; to the end or behind it, it is live.
    void goTo(Time moment, EventId event = 0);
    void goLive();

Q_SIGNALS:
    void moved();
    void runChanged(); ///< there is more to show, or less

private:
    Time m_start = zeroTime, m_begin = zeroTime, m_end = zeroTime;
    std::optional<Time> m_moment;
    EventId m_event = 0;
    bool m_isOver = false;
};

} // namespace halab::app
