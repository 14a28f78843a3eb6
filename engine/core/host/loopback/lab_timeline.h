#pragma once

#include "host/loopback/wall_timeline.h"

namespace halab::loopback {

/// The timeline of a lab on real sockets: real time multiplied by a speed factor. A factor of 0 pauses the lab.
///
/// Only idle time is sped up. While messages are in flight or being processed, lab time runs no faster than real time.
/// When the lab is idle, it jumps to the time that the factor calls for, but never past the next timer. So neither a
/// high speed nor a busy machine makes a node late for its peers: a machine that cannot keep up slows the lab down
/// instead. Only at factor 1 does time continue through a stall, as it does for external programs; late() then reports
/// the delay.
class LabTimeline final : public WallTimeline {
public:
    LabTimeline(double factor, MachineClocks clocks);
    ~LabTimeline() override;

    Duration elapsed() const override;
    Time wall() const override { return m_start + elapsed(); }

    void backdate(Duration duration) { m_start -= duration; }
    void setFactor(double factor);
    double factor() const { return m_factor; }
    /// Returns the speed factor that was actually achieved recently.
    double achievedFactor() const;
    /// Returns how far the machine's wall clock is ahead of the lab's.
    Duration lagBehindRealTime() const { return clocks().wall() - wall(); }
    ClockOffset outsideAhead() const override;

protected:
    std::optional<Duration> wallUntil(Duration when) const override;
    void quiet() override;

private:
    /// One instant, on the machine's steady clock and in lab time.
    struct ClockReading {
        Duration machine{}, lab{};
    };

    ClockReading now() const;
    /// Returns the time that the lab's clock should show at the real time `machine`, given the lab's speed factor.
    ClockReading targetReading(Duration machine) const;
    /// Jumps lab time forward to where the speed factor says it should be (targetReading()), but not past the next
    /// timer.
    void skipIdleTime() const;
    void updateAchievedFactor(const ClockReading& now) const;

    Time m_start;
    double m_factor;
    // Mutable because time advances lazily, whenever the clock is read.
    mutable ClockReading m_lastReading;
    /// A reference pair of machine time and lab time. targetReading() extrapolates the lab time from this pair, using
    /// the speed factor.
    mutable ClockReading m_paceOrigin;
    /// The machine time and lab time at the start of the current measuring interval. Used to measure how fast lab time
    /// actually runs.
    mutable ClockReading m_measurementStart;
    mutable double m_achievedFactor;
    /// How far the machine's wall clock is ahead of the lab's clock. outsideAhead() caches its last non-zero result
    /// here, so that clock jitter does not change the result.
    mutable Duration m_outsideAhead{};
};

} // namespace halab::loopback
