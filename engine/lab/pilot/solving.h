#pragma once

// Has the lab do the current step until it has passed, whatever was done in it before. Where the step has to begin
// again for that, the Pilot does so and goes on with the new run.

#include "lab/journal/again.h"

#include <optional>
#include <string>

namespace halab::lab {

class Solving {
public:
    /// Somebody asks for it. While a step is being solved that changes nothing.
    void begin();
    bool isBusy() const { return m_state != State::Idle; }

    /// Call after begin(), for each new run, and then now and then, between two events. Says which beginning of the
    /// step is needed, if one is.
    std::optional<journal::Beginning> look(journal::JournaledSession& run);
    /// Why it has given up, once; empty if it has not. The step is to begin again then, too.
    std::string takeError();

private:
    enum class State { Idle, Asked, Waiting, Running };

    void start(journal::JournaledSession& run);
    std::optional<journal::Beginning> goBack(const std::string& why);
    std::string failure(journal::JournaledSession& run) const;

    State m_state = State::Idle;
    int m_step = -1;
    std::size_t m_tries = 0; ///< that began with the step
    Time m_until = zeroTime; ///< then something is wrong
    std::string m_error;
};

} // namespace halab::lab
