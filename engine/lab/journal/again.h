#pragma once

// A step of an exercise begins again, with nodes, files, silences and alerts as they were then. What the student has
// done and answered in it is forgotten. Hints stay shown and paid for, and finished steps keep their points.
// The Pilot (pilot/pilot.h) replaces the run for that.

#include "lab/journal/repeat.h"

#include <optional>

namespace halab::lab::journal {

/// Which beginning of a step.
enum class Beginning {
    AsItWas, ///< to the very event; a run on real time does not come back, and is AsSolved
    AsSolved, ///< after finished steps as the lab's own solutions leave them
};

/// How a run gets to the beginning of its current step once more. The run may end meanwhile.
struct WayBack {
    Journal journal; ///< of what was done before; also says how the new run has to be opened (optionsOf)
    std::optional<Place> until; ///< none: the lab plays the finished steps by itself (Session::isResuming)
    std::vector<int> hints; ///< to show there
};

/// An error where no step is under way.
Result<WayBack> wayBack(JournaledSession& run, Beginning beginning = Beginning::AsItWas);

/// Brings a run there that has just been opened. On real time that takes a while, and this does not wait for it.
Status goBack(JournaledSession& run, const WayBack& way, const GoOn& goOn = {});

/// Whether something was done since the step began that can be in the way of its solution.
bool isTouched(const JournaledSession& run);

} // namespace halab::lab::journal
