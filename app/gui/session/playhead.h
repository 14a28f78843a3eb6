#pragma once

#include "base/time.h"
#include "host/trace.h"

#include <QObject>

#include <optional>

namespace halab::app {

/// The point in time that all views show: the present in the live view, otherwise a past moment. The lab keeps running
/// either way.
class Playhead : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    /// Sets the viewable range, from `begin` to the growing `end`. `start` is the time at which the lab's clock
    /// started.
    void setRange(Time start, Time begin, Time end);
    void clear();
    /// Marks the run as finished, as a recording is. A finished run has no live view: even its last moment is in the
    /// past.
    void setFinished(bool finished) { m_isFinished = finished; }
    bool isFinished() const { return m_isFinished; }

    Time labStart() const { return m_labStart; }
    /// Returns the earliest moment that can be shown.
    Time begin() const { return m_rangeBegin; }
    /// Returns the latest moment that can be shown.
    Time end() const { return m_rangeEnd; }
    bool isLive() const { return !m_moment; }
    Time moment() const { return m_moment.value_or(m_rangeEnd); }

    /// Returns the event that the user jumped to, or 0 if only a time was selected.
    EventId selectedEvent() const { return m_selectedEvent; }

    /// Moves to `moment`. At or after the end of an unfinished run, switches to the live view.
    void goTo(Time moment, EventId event = 0);
    void goLive();

Q_SIGNALS:
    void moved();
    void rangeChanged(); ///< Emitted when the viewable range changes.

private:
    Time m_labStart = zeroTime, m_rangeBegin = zeroTime, m_rangeEnd = zeroTime;
    /// The past moment being shown; std::nullopt in the live view.
    std::optional<Time> m_moment;
    EventId m_selectedEvent = 0;
    bool m_isFinished = false;
};

} // namespace halab::app
