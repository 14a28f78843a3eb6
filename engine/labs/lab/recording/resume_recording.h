#pragma once

// Resumes a recorded simulated run: extracts its lab to disk and replays its journal up to any moment.

#include "lab/journal/replay.h"
#include "lab/recording/recording.h"

#include <string>

namespace halab::lab {

/// Writes the lab's files to `labs` and `conf` under `folder`. Returns the lab's own folder.
Result<std::string> extractRecordedLab(Disk& disk, const std::string& folder, const RecordedLab& lab);

/// Returns the recording's journal. Returns a user-facing error if the run was in real time or has no journal.
Result<journal::Journal> journalOf(const Recording& recording);

/// Replays the recorded lab run up to the time `moment`, and returns the resulting session. `options` supplies the
/// session's listener and lab folder. That folder must come from extractRecordedLab().
Result<std::unique_ptr<journal::JournaledSession>> resumeRecordingAt(
    const Recording& recording, Time moment, const SessionOptions& options);

} // namespace halab::lab
