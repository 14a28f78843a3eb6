#pragma once

// Restores a simulated run by reopening the lab and applying each journal entry at its position. No snapshots are
// needed, so a run can be restored to any position and continued from there.

#include "lab/journal/journaled_session.h"

#include <functional>

namespace halab::lab::journal {

/// Called periodically on the replaying thread with the progress from 0 to 1. Return false to cancel
/// (ErrorKind::Canceled).
using ReplayProgressCallback = std::function<bool(double done)>;

/// Returns a copy of `options` for replaying `journal`. The settings that determine a run, such as the seed and timing,
/// come from the journal. The lab folder and listeners are unchanged.
SessionOptions replayOptions(const Journal& journal, const SessionOptions& options);

/// Opens a new session and replays `journal` up to `until`. The session then runs at speed 1 and continues recording.
Result<std::unique_ptr<JournaledSession>> replay(const Journal& journal, const JournalPosition& until,
    const SessionOptions& options, const ReplayProgressCallback& onProgress = {});

/// Replays the remaining journal entries up to `until`. `run` must have followed the same journal so far. Returns an
/// error if the run diverges, which means that another version of HA Lab or of the lab wrote the journal.
Status continueReplay(JournaledSession& run, const Journal& journal, const JournalPosition& until,
    const ReplayProgressCallback& onProgress = {});

} // namespace halab::lab::journal
