#pragma once

// Brings a run of a simulated world back: opens the lab anew and does at each place what was done there. Nothing is
// copied, so that any place of a run can be had, and gone on from.

#include "lab/journal/journaled_session.h"

#include <functional>

namespace halab::lab::journal {

/// Hears now and then how much of the way is done (0–1), on the thread that repeats; to say no ends it (Canceled).
using GoOn = std::function<bool(double done)>;

/// What decides a run from its journal, the rest (the lab's folder, who listens) as given.
SessionOptions optionsOf(const Journal& journal, const SessionOptions& options);

/// A run that is where the journal's was at `until`, and goes on writing. Its time runs at
/// speed 1 then.
Result<std::unique_ptr<JournaledSession>> repeat(
    const Journal& journal, const Place& until, const SessionOptions& options, const GoOn& goOn = {});

/// The same for a run that has come this far by the same journal. An error where it goes another way than the journal
/// says: then another version of the program or of the lab has written it.
Status follow(JournaledSession& run, const Journal& journal, const Place& until, const GoOn& goOn = {});

} // namespace halab::lab::journal
