#pragma once

// Replays a part of a run by moving the playhead. Afterwards a running lab returns to live. Stops if anything else
// moves the playhead.

#include "gui/session/playhead.h"

#include <QElapsedTimer>
#include <QTimer>

namespace halab::app {

class InstantReplay {
public:
    static constexpr std::chrono::seconds length{5}; ///< Lab time that the legend's button replays.

    explicit InstantReplay(Playhead& playhead);

    void start(Time from, Time to, double speed);
    void stop() { m_frameTimer.stop(); }
    bool isRunning() const { return m_frameTimer.isActive(); }

private:
    void advance();

    Playhead& m_playhead;
    QTimer m_frameTimer;
    QElapsedTimer m_elapsed;
    double m_speed = 1;
    Time m_from = zeroTime, m_to = zeroTime, m_position = zeroTime;
};

} // namespace halab::app
