#pragma once

// Follows the tries of an incident through the trace, for the Runner. A try judges one state of the lab, so each change
// makes the verdicts obsolete, and ends a try that is under way.

#include "host/trace.h"

#include <set>
#include <string>

namespace halab::lab {

class TryTracker {
public:
    enum class Phase {
        Preparing, ///< The button has been pressed, but the state to judge is not fixed yet.
        Running,
        Interrupted, ///< A change has ended the try before its verdict.
        Over, ///< The try has failed, or there has been none.
    };

    void onEvent(const Event& event);
    /// Called when the step's button is pressed after the event `newest`.
    void onButtonPressed(EventId newest);
    void onVerdict() { m_phase = Phase::Over; }

    Phase phase() const { return m_phase; }
    /// Returns the event with which the latest try began, or 0.
    EventId start() const { return m_start; }
    /// Returns the latest event that has made all verdicts obsolete since the last call, or 0.
    EventId takeReset();

private:
    bool isChange(const Event& event) const;

    Phase m_phase = Phase::Over;
    EventId m_start = 0, m_reset = 0;
    std::set<std::string> m_startingNodes; ///< Their first load of a file is no reload.
};

} // namespace halab::lab
