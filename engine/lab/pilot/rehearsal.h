#pragma once

// A mistake of an earlier step can spoil the current one: a node that stayed stopped, a notification that came too
// soon. To begin the step again as it was would then lead into the same dead end. So the lab first tries the step
// itself, in a run that nobody sees.

#include "lab/journal/again.h"

namespace halab::lab {

/// AsItWas where the run can come back there, and the step's own solution passes from there. `run` stays as it is.
journal::Beginning passableBeginning(journal::JournaledSession& run, const journal::GoOn& goOn = {});

/// What a student of a simulated lab is told whose step did not begin as it was.
std::string whyNotAsItWas();

/// Whether the student has changed files or flags in the finished steps. Beginning::AsSolved replaces them.
bool hasEarlierEdits(const journal::JournaledSession& run);

} // namespace halab::lab
