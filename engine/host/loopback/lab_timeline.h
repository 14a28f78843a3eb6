#pragma once

#include "host/loopback/wall_timeline.h"

namespace halab::loopback {

/// A lab's time: the machine's, times a factor; 0 = it stands still.
///
/// Only waiting is sped up. While something is on its way or being worked on, time runs as on the wall at the most;
/// once all is quiet it goes on to where the factor wants it, but never past a timer that is due. So no speed and no
/// busy machine makes a node late for its peers: a machine that cannot keep up slows the lab down instead. Only at the
/// factor 1 does time go on through a stall, as it does for programs outside; late() then says by how much.
class LabTimeline final : public WallTimeline {
public:
    static constexpr double factorMax = 50;

    LabTimeline(double factor, MachineClocks clocks);
    ~LabTimeline() override;

    Duration elapsed() const override;
    Time wall() const override { return m_start + elapsed(); }

    void setFactor(double factor);
    double factor() const { return m_factor; }
    /// The factor that was reached lately.
    double reached() const;
    /// How far the machine's date is ahead of this time's.
    Duration behind() const { return clocks().wall() - wall(); }
    Duration outsideAhead() const override;

protected:
    std::optional<Duration> wallUntil(Duration when) const override;
    void quiet() override;

private:
    /// A moment by both clocks.
    struct Moment {
        Duration machine{}, lab{};
    };

    Moment now() const;
    Moment wanted(Duration machine) const;
    void goOn() const;
    void measure(const Moment& now) const;

    Time m_start;
    double m_factor;
    // Reading the clock moves it: where it stands is known when somebody looks.
    mutable Moment m_last; ///< where time was last seen
    mutable Moment m_pace; ///< from where on the factor leads
    mutable Moment m_measured; ///< from where on the speed is measured
    mutable double m_reached;
    mutable Duration m_outsideAhead{};
};

} // namespace halab::loopback
