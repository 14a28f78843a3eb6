#include "host/loopback/wall_timeline.h"

#include <algorithm>
#include <utility>

namespace halab::loopback {

namespace {

/// Timers that are due within the same tick fire together.
constexpr Duration tick = std::chrono::microseconds{500};
/// How often in a row sockets are served while a timer is due: more than a request and its answer take.
constexpr int roundsMax = 16;
/// Then the thread's other events have their turn.
constexpr Duration turnMax = std::chrono::milliseconds{5};
/// Less changes nothing between nodes, which give each other half a second at least.
constexpr Duration lateMin = std::chrono::milliseconds{100};

} // namespace

WallTimeline::WallTimeline(MachineClocks clocks)
    : m_clocks(std::move(clocks))
    , m_reactor([this] { turn(); })
{
}

void WallTimeline::setWakeLimit(std::optional<Duration> wall)
{
    m_wakeLimit = wall;
    arm();
}

void WallTimeline::nextChanged()
{
    if (!m_inTurn)
        arm();
}

void WallTimeline::arm()
{
    std::optional<Duration> wait = m_wakeLimit;
    const auto next = nextAt();
    if (const auto due = next ? wallUntil(*next) : std::nullopt) {
        // What is due now goes now; what is later comes with its tick.
        const auto coalesced = *due <= Duration::zero() ? Duration(1) : *due + tick - *due % tick;
        wait = wait ? std::min(*wait, coalesced) : coalesced;
    }
    m_reactor.wakeIn(wait);
}

/// Sockets first, then one timer, whose consequences travel before the next timer fires. So what one node says is heard
/// before a later timer of another asks why it was silent, however long the machine was elsewhere.
void WallTimeline::turn()
{
    const bool before = std::exchange(m_inTurn, true); // a callback may run the event loop
    const auto end = m_clocks.steady() + turnMax;
    do {
        bool busy = true;
        for (int round = 0; busy && round < roundsMax; ++round)
            busy = m_reactor.handle();
        if (!busy)
            quiet();
        const auto due = nextAt();
        if (const auto callback = take(elapsed())) {
            noteLate(*due);
            callback();
        } else if (!busy) {
            break;
        }
    } while (m_clocks.steady() < end);
    m_inTurn = before;
    arm();
}

void WallTimeline::noteLate(Duration due)
{
    const auto now = elapsed();
    if (now - due < lateMin)
        return;
    m_late += now - std::max(due, m_lateUntil); // what waited together waited once
    m_lateUntil = now;
}

} // namespace halab::loopback

namespace halab {

Duration steadyTime() { return std::chrono::steady_clock::now().time_since_epoch(); }

Time machineDate() { return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now()); }

} // namespace halab
