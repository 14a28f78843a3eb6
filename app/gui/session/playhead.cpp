#include "gui/session/playhead.h"

#include <algorithm>

namespace halab::app {

void Playhead::setRange(Time start, Time begin, Time end)
{
    if (start == m_labStart && begin == m_rangeBegin && end == m_rangeEnd)
        return;
    m_labStart = start;
    m_rangeBegin = begin;
    m_rangeEnd = end;
    Q_EMIT rangeChanged();
    if (m_moment && *m_moment < begin) { // that part of the history has been evicted
        m_moment = begin;
        Q_EMIT moved();
    }
}

void Playhead::clear()
{
    const bool wasLive = isLive();
    m_moment.reset();
    m_selectedEvent = 0;
    setRange(zeroTime, zeroTime, zeroTime);
    if (!wasLive)
        Q_EMIT moved();
}

void Playhead::goTo(Time moment, EventId event)
{
    if (moment >= m_rangeEnd && !m_isFinished)
        return goLive();
    const auto clamped = std::max(std::min(moment, m_rangeEnd), m_rangeBegin);
    if (m_moment == clamped && m_selectedEvent == event)
        return;
    m_moment = clamped;
    m_selectedEvent = event;
    Q_EMIT moved();
}

void Playhead::goLive()
{
    if (m_isFinished)
        return goTo(m_rangeEnd);
    if (isLive())
        return;
    m_moment.reset();
    m_selectedEvent = 0;
    Q_EMIT moved();
}

} // namespace halab::app
