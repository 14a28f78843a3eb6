#include "gui/workspace/panes/instant_replay.h"

#include <algorithm>

namespace halab::app {

InstantReplay::InstantReplay(Playhead& playhead)
    : m_playhead(playhead)
{
    m_frameTimer.setInterval(std::chrono::milliseconds{40});
    QObject::connect(&m_frameTimer, &QTimer::timeout, &m_frameTimer, [this] { advance(); });
    QObject::connect(&playhead, &Playhead::moved, &m_frameTimer, [this] {
        if (m_playhead.isLive() || m_playhead.moment() != m_position)
            m_frameTimer.stop();
    });
}

void InstantReplay::start(Time from, Time to, double speed)
{
    m_speed = speed;
    m_to = std::min(to, m_playhead.end());
    m_from = m_position = std::max(from, m_playhead.begin());
    m_elapsed.start();
    m_frameTimer.start();
    m_playhead.goTo(m_position);
}

void InstantReplay::advance()
{
    m_position = m_from + std::chrono::milliseconds{qRound64(double(m_elapsed.elapsed()) * m_speed)};
    if (m_position < m_to)
        return m_playhead.goTo(m_position);
    m_frameTimer.stop();
    m_playhead.isFinished() ? m_playhead.goTo(m_to) : m_playhead.goLive();
}

} // namespace halab::app
