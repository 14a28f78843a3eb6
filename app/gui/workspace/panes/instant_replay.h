#pragma once

// Replays the last seconds of a run by moving the playhead in real time, then returns to live. Stops if anything else
// moves the playhead.

#include "gui/session/playhead.h"

#include <QElapsedTimer>
#include <QTimer>

namespace halab::app {

class InstantReplay {
public:
    static constexpr std::chrono::seconds length{5}; ///< Lab time that is replayed.

    explicit InstantReplay(Playhead& playhead);

    void start();
    bool isRunning() const { return m_frameTimer.isActive(); }

private:
    void advance();

    Playhead& m_playhead;
    QTimer m_frameTimer;
    QElapsedTimer m_elapsed;
    Time m_from = zeroTime, m_to = zeroTime, m_position = zeroTime;
};

} // namespace halab::app
