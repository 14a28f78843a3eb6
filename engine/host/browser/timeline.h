#pragma once

// A real-time timeline that uses a browser timer to run its callbacks when they are due.

#include "host/kernel/timeline.h"
#include "host/world.h"

namespace halab::browser {

class PageTimeline final : public kernel::Timeline {
public:
    explicit PageTimeline(MachineClocks clocks);
    ~PageTimeline() override;
    PageTimeline(const PageTimeline&) = delete;
    PageTimeline& operator=(const PageTimeline&) = delete;

    Duration elapsed() const override { return m_clocks.steady() - m_start; }
    Time wall() const override { return m_clocks.wall(); }

protected:
    void nextChanged() override { arm(); }

private:
    void arm();
    void disarm();
    void turn();

    MachineClocks m_clocks;
    Duration m_start;
    int m_timer = 0; ///< 0 if no timer is pending.
};

} // namespace halab::browser
