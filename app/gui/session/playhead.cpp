#include "gui/session/playhead.h"

#include <algorithm>

namespace halab::app {

void Playhead::setRun(Time start, Time begin, Time end)
{
    if (start == m_start && begin == m_begin && end == m_end)
        return;
    m_start = start;
    m_begin = begin;
    m_end = end;
    Q_EMIT runChanged();
    if (m_moment && *m_moment < begin) { // that part of the history has been evicted
        m_moment = begin;
        Q_EMIT moved();
    }
}

void Playhead::clear()
{
    const bool wasLive = isLive();
    m_moment.reset();
    m_event = 0;
    setRun(zeroTime, zeroTime, zeroTime);
    if (!wasLive)
        Q_EMIT moved();
}

void Playhead::goTo(Time moment, EventId event)
{
    if (moment >= m_end && !m_isOver)
        return goLive();
    const auto wanted = std::max(std::min(moment, m_end), m_begin);
    if (m_moment == wanted && m_event == event)
        return;
    m_moment = wanted;
    m_event = event;
    Q_EMIT moved();
}

void Playhead::goLive()
{
    if (m_isOver)
        return goTo(m_end);
    if (isLive())
        return;
    m_moment.reset();
    m_event = 0;
    Q_EMIT moved();
}

} // namespace halab::app
