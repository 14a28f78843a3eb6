#include "gui/session/virtual_time.h"

#include <algorithm>

namespace halab::app {

namespace {

constexpr int everyMs = 10;
/// Real time beyond this between two ticks is not caught up, so a busy machine slows the lab down.
constexpr qint64 gapMaxMs = 100;
constexpr qint64 workMs = 12; ///< Real time spent per tick, limited so that requests are served in between.
constexpr auto stretch = std::chrono::milliseconds{100}; ///< Lab time simulated between two checks of the real clock.
constexpr auto waitsMax = std::chrono::minutes{30};
constexpr auto answerMax = std::chrono::milliseconds{20};

/// Calls World::runUntil(), but returns after 500 ms of real time. Otherwise nanosecond timers would block the thread
/// indefinitely.
void runAWhile(World& world, Duration limit, const std::function<bool()>& isDone = {})
{
    constexpr qint64 atOnceMaxMs = 500;
    QElapsedTimer work;
    work.start();
    world.runUntil([&] { return (isDone && isDone()) || work.elapsed() > atOnceMaxMs; }, limit);
}

} // namespace

VirtualTime::VirtualTime(QObject* parent)
    : QObject(parent)
    , m_timer(this)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    m_timer.setInterval(everyMs);
    connect(&m_timer, &QTimer::timeout, this, &VirtualTime::pass);
}

void VirtualTime::begin(lab::Session& session)
{
    end();
    if (session.world().kind() != "simulated")
        return;
    m_session = &session;
    m_sinceLast.start();
    m_timer.start();
}

void VirtualTime::end()
{
    m_timer.stop();
    m_session = nullptr;
    m_isWaiting = m_isHurrying = false;
}

void VirtualTime::setUntil(lab::RunUntil until)
{
    m_isWaiting = until != lab::RunUntil::Nothing;
    if (m_session)
        m_waitsSince = m_session->world().now();
}

void VirtualTime::setHurrying(bool on) { m_isHurrying = on; }

void VirtualTime::pass()
{
    const auto gap = std::min(m_sinceLast.restart(), gapMaxMs);
    auto& world = m_session->world();
    if (world.speed() <= 0)
        return;
    if (m_isWaiting || m_isHurrying)
        return hurry();
    const auto passed = std::chrono::duration<double, std::milli>(double(gap) * world.speed());
    runAWhile(world, std::chrono::duration_cast<Duration>(passed));
}

void VirtualTime::hurry()
{
    auto& world = m_session->world();
    QElapsedTimer work;
    work.start();
    while (work.elapsed() < workMs && world.speed() > 0)
        runAWhile(world, stretch);
    if (world.speed() <= 0)
        m_isWaiting = false; // the awaited event has occurred
    else if (m_isWaiting && world.now() - m_waitsSince > waitsMax) {
        m_isWaiting = false;
        m_session->run(0, lab::RunUntil::Nothing);
        Q_EMIT waitedInVain();
    }
}

void VirtualTime::letAnswer(const std::function<bool()>& isAnswered)
{
    if (!m_session || m_session->world().speed() > 0)
        return;
    auto& world = m_session->world();
    world.setSpeed(1);
    runAWhile(world, answerMax, isAnswered);
    world.setSpeed(0);
}

} // namespace halab::app
