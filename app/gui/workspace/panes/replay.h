#pragma once

// Moves the playhead through the last seconds of a run, at the pace of the wall clock, and then back to live. It gives
// way to anybody else who moves the playhead.

#include "gui/session/playhead.h"

#include <QElapsedTimer>
#include <QTimer>

namespace halab::app {

class Replay {
public:
    static constexpr std::chrono::seconds length{5}; ///< of the lab's time

    explicit Replay(Playhead& playhead);

    void start();
    bool isRunning() const { return m_frames.isActive(); }

private:
    void advance();

    Playhead& m_playhead;
    QTimer m_frames;
    QElapsedTimer m_running;
    Time m_from = zeroTime, m_to = zeroTime, m_shown = zeroTime;
};

} // namespace halab::app
