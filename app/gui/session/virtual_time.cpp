#include "gui/session/virtual_time.h"

#include <algorithm>

namespace halab::app {

namespace {

constexpr int tickIntervalMs = 10;
/// The maximum real time that one timer tick accounts for. Any excess since the previous tick is dropped, so a busy
/// machine slows the lab down.
constexpr qint64 tickGapMaxMs = 100;
/// The real time that fast-forwarding may use per timer tick. The limit lets requests be served between ticks.
constexpr qint64 fastForwardSliceMs = 12;
/// Lab time simulated between two checks of the real clock.
constexpr auto fastForwardStep = std::chrono::milliseconds{100};
constexpr auto eventWaitTimeout = std::chrono::minutes{30};
constexpr auto responseWaitMax = std::chrono::milliseconds{20};

/// Calls World::runUntil(), but returns after 500 ms of real time. Otherwise nanosecond timers would block the thread
/// indefinitely.
void runWithRealTimeLimit(World& world, Duration limit, const std::function<bool()>& isDone = {})
{
    constexpr qint64 realTimeLimitMs = 500;
    QElapsedTimer stopwatch;
    stopwatch.start();
    world.runUntil([&] { return (isDone && isDone()) || stopwatch.elapsed() > realTimeLimitMs; }, limit);
}

} // namespace

VirtualTime::VirtualTime(QObject* parent)
    : QObject(parent)
    , m_timer(this)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.setInterval(tickIntervalMs);
    connect(&m_timer, &QTimer::timeout, this, &VirtualTime::tick);
}

void VirtualTime::begin(lab::Session& session)
{
    end();
    if (session.world().kind() != "simulated")
        return;
    m_session = &session;
    m_sinceLastTick.start();
    m_timer.start();
}

void VirtualTime::end()
{
    m_timer.stop();
    m_session = nullptr;
    m_isAwaitingEvent = m_isFastForwarding = false;
}

void VirtualTime::setUntil(lab::RunUntil until)
{
    m_isAwaitingEvent = until != lab::RunUntil::Nothing;
    if (m_session)
        m_waitStart = m_session->world().now();
}

void VirtualTime::setFastForward(bool on) { m_isFastForwarding = on; }

void VirtualTime::tick()
{
    const auto gap = std::min(m_sinceLastTick.restart(), tickGapMaxMs);
    auto& world = m_session->world();
    if (world.speed() <= 0)
        return;
    if (m_isAwaitingEvent || m_isFastForwarding)
        return fastForward();
    const auto passed = std::chrono::duration<double, std::milli>(double(gap) * world.speed());
    runWithRealTimeLimit(world, std::chrono::duration_cast<Duration>(passed));
}

void VirtualTime::fastForward()
{
    auto& world = m_session->world();
    QElapsedTimer stopwatch;
    stopwatch.start();
    while (stopwatch.elapsed() < fastForwardSliceMs && world.speed() > 0)
        runWithRealTimeLimit(world, fastForwardStep);
    if (world.speed() <= 0)
        m_isAwaitingEvent = false; // the awaited event has occurred
    else if (m_isAwaitingEvent && world.now() - m_waitStart > eventWaitTimeout) {
        m_isAwaitingEvent = false;
        m_session->run(0, lab::RunUntil::Nothing);
        Q_EMIT waitTimedOut();
    }
}

void VirtualTime::advanceUntilResponse(const std::function<bool()>& hasResponse)
{
    if (!m_session || m_session->world().speed() > 0)
        return;
    auto& world = m_session->world();
    world.setSpeed(1);
    runWithRealTimeLimit(world, responseWaitMax, hasResponse);
    world.setSpeed(0);
}

} // namespace halab::app
