#pragma once

// Time that the machine's clock drives, together with the sockets that live in it. Two kinds: the machine's own time
// (machine_timeline.h) and a lab's (lab_timeline.h).

#include "host/clock_ahead.h"
#include "host/kernel/timeline.h"
#include "host/loopback/reactor.h"
#include "host/world.h"

namespace halab::loopback {

class WallTimeline : public kernel::Timeline {
public:
    explicit WallTimeline(MachineClocks clocks);

    Reactor& reactor() { return m_reactor; }
    const MachineClocks& clocks() const { return m_clocks; }
    /// Wakes the event loop after this time of the wall clock at the latest, until reset.
    void setWakeLimit(std::optional<Duration> wall);

    /// For how long, all in all, timers that were due had to wait for the machine, in the time of this timeline.
    Duration late() const { return m_late; }
    /// How far programs outside are ahead (host/clock_ahead.h).
    virtual ClockOffset outsideAhead() const { return {}; }

protected:
    /// How long the machine's clock takes until `when`; none = for ever.
    virtual std::optional<Duration> wallUntil(Duration when) const = 0;
    /// Every socket has been served: nothing is on its way.
    virtual void quiet() { }

    void nextChanged() override;
    void arm();
    bool isInTurn() const { return m_inTurn; }
    /// A socket or the alarm waits for its turn.
    bool isAwaited() const { return m_reactor.isReady(); }

private:
    void turn();
    void noteLate(Duration due);

    MachineClocks m_clocks;
    std::optional<Duration> m_wakeLimit;
    Duration m_late{}, m_lateUntil{};
    bool m_inTurn = false;
    Reactor m_reactor;
};

} // namespace halab::loopback
