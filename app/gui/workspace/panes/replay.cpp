#include "gui/workspace/panes/replay.h"

#include <algorithm>

namespace halab::app {

Replay::Replay(Playhead& playhead)
    : m_playhead(playhead)
{
    m_frames.setInterval(std::chrono::milliseconds{40});
    QObject::connect(&m_frames, &QTimer::timeout, &m_frames, [this] { advance(); });
    QObject::connect(&playhead, &Playhead::moved, &m_frames, [this] {
        if (m_playhead.isLive() || m_playhead.moment() != m_shown)
            m_frames.stop();
    });
}

void Replay::start()
{
    if (m_playhead.end() <= m_playhead.begin())
        return;
    m_to = m_playhead.end();
    m_from = m_shown = std::max<Time>(m_to - length, m_playhead.begin());
    m_running.start();
    m_frames.start();
    m_playhead.goTo(m_shown);
}

void Replay::advance()
{
    m_shown = m_from + std::chrono::milliseconds{m_running.elapsed()};
    if (m_shown < m_to)
        return m_playhead.goTo(m_shown);
    m_frames.stop();
    m_playhead.goLive();
}

} // namespace halab::app
