#pragma once

// One run of a drill in a simulated world of its own. What is seen depends on the scenario and the run alone, and not
// on the steps in which it is played.

#include "cluster/nodes/stage.h"
#include "drill/scenario.h"
#include "drill/seen.h"

#include <functional>

namespace halab::lab::drill {

class Player {
public:
    /// Whether something is still waited for when the failures should end. Then they last a minute longer.
    using IsOpen = std::function<bool(const Run& run, const Seen& seen)>;

    /// The scenario has to outlive it. `listener` hears the whole trace.
    explicit Player(const Scenario& scenario, const Trace::Subscriber& listener = {});

    /// The error of a node that does not start.
    const Status& started() const { return m_started; }
    /// Does the cues before that time, and lets it come.
    void playTo(const Run& run, Duration time);
    /// A little more of the run, whose ends may move. True at its end.
    bool advance(Run& run, const IsOpen& isOpen);
    const Seen& seen() { return m_witness.seen(); }

private:
    const Scenario& m_scenario;
    Witness m_witness;
    Stage m_stage; ///< after what its listeners write to
    Status m_started;
    Duration m_played{};
};

} // namespace halab::lab::drill
