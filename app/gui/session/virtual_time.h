#pragma once

// Advances the time of a simulated lab on the engine thread: at the requested speed, or as fast as possible while
// running up to an event. The speed does not affect what happens in the lab.

#include "lab/session.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <functional>

namespace halab::app {

/// Drives the clock of a simulated session from a real-time timer.
class VirtualTime : public QObject {
    Q_OBJECT

public:
    explicit VirtualTime(QObject* parent = nullptr);

    /// Starts advancing the simulated clock of `session`. The session must stay alive until end(). Does nothing if the
    /// session runs in real time.
    void begin(lab::Session& session);
    void end();

    /// Fast-forwards until the session pauses, unless `until` is RunUntil::Nothing. Call Session::run() with the same
    /// `until` first.
    void setUntil(lab::RunUntil until);
    /// Runs at maximum speed while `on`. Used when the finished steps of a resumed lab are replayed.
    void setFastForward(bool on);
    /// If the lab is paused, advances lab time until `hasResponse` returns true, but by at most 20 ms. This lets a
    /// pending request complete.
    void advanceUntilResponse(const std::function<bool()>& hasResponse);

Q_SIGNALS:
    /// Emitted if the awaited event has not occurred within 30 minutes of lab time. The lab is then paused.
    void waitTimedOut();

private:
    void tick();
    void fastForward();

    lab::Session* m_session = nullptr;
    QTimer m_timer;
    QElapsedTimer m_sinceLastTick;
    bool m_isAwaitingEvent = false, m_isFastForwarding = false;
    Time m_waitStart = zeroTime;
};

} // namespace halab::app
