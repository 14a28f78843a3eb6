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

void InstantReplay::start()
{
    if (m_playhead.end() <= m_playhead.begin())
        return;
    m_to = m_playhead.end();
    m_from = m_position = std::max<Time>(m_to - length, m_playhead.begin());
    m_elapsed.start();
    m_frameTimer.start();
    m_playhead.goTo(m_position);
}

void InstantReplay::advance()
{
    m_position = m_from + std::chrono::milliseconds{m_elapsed.elapsed()};
    if (m_position < m_to)
        return m_playhead.goTo(m_position);
    m_frameTimer.stop();
    m_playhead.goLive();
}

} // namespace halab::app
