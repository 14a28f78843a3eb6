#pragma once

// A real-time timeline that uses a browser timer to run its callbacks when they are due.

#include "host/kernel/timeline.h"
#include "host/world.h"

namespace halab::browser {

class BrowserTimeline final : public kernel::Timeline {
public:
    explicit BrowserTimeline(MachineClocks clocks);
    ~BrowserTimeline() override;
    BrowserTimeline(const BrowserTimeline&) = delete;
    BrowserTimeline& operator=(const BrowserTimeline&) = delete;

    Duration elapsed() const override { return m_clocks.steady() - m_start; }
    Time wall() const override { return m_clocks.wall(); }

protected:
    void nextChanged() override { armTimer(); }

private:
    void armTimer();
    void cancelTimer();
    void runDueCallbacks();

    MachineClocks m_clocks;
    Duration m_start;
    int m_timerId = 0; ///< The ID of the pending browser timeout, or 0 if none is pending.
};

} // namespace halab::browser
