#pragma once

// Executes one drill run in its own simulated world. The result depends only on the scenario and the run, not on the
// size of the time steps.

#include "cluster/nodes/stage.h"
#include "drill/scenario.h"
#include "drill/seen.h"

#include <functional>

namespace halab::lab::drill {

class Player {
public:
    /// Called when the failures are due to end. Return true to extend them by one minute.
    using IsOpen = std::function<bool(const Run& run, const Seen& seen)>;

    /// `scenario` must outlive the simulator. `listener` receives every trace event.
    explicit Player(const Scenario& scenario, const Trace::Subscriber& listener = {});

    /// Returns an error if a node failed to start.
    const Status& started() const { return m_started; }
    /// Advances the simulation to `time`, performing the actions scheduled before it.
    void playTo(const Run& run, Duration time);
    /// Simulates up to 30 more seconds, and may postpone the end times in `run`. Returns true once the run has ended.
    bool advance(Run& run, const IsOpen& isOpen);
    const Seen& seen() { return m_witness.seen(); }

private:
    const Scenario& m_scenario;
    Witness m_witness;
    Stage m_stage; ///< The simulated cluster. Declared after m_recorder, which its listeners write to.
    Status m_started;
    Duration m_played{};
};

} // namespace halab::lab::drill
