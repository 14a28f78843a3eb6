#pragma once

// A recorded run of the simulated world goes on: its lab is laid out on this machine, and what was done in it is done
// again, up to any moment.

#include "lab/journal/repeat.h"
#include "lab/recording/recording.h"

#include <string>

namespace halab::lab {

/// Writes the lab's files into a folder, where its `conf` stands beside `labs`. Returns the lab's own folder.
Result<std::string> layOutLab(Disk& disk, const std::string& folder, const RecordedLab& lab);

/// What was done; fails with a sentence where the run cannot go on: it took place in real time, or nobody wrote it
/// down.
Result<journal::Journal> journalOf(const Recording& recording);

/// The run as it was at `moment`. `options` say who listens, and name the lab's folder (layOutLab).
Result<std::unique_ptr<journal::JournaledSession>> goOnFrom(
    const Recording& recording, Time moment, const SessionOptions& options);

} // namespace halab::lab
