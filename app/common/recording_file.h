#pragma once

// Opens recording files and describes the recorded run.

#include "lab/recording/recording.h"

#include <string>

namespace halab::app {

/// Reads the recording at `path`. An error message starts with the file name.
Result<lab::Recording> openRecording(const std::string& path);

/// Describes a recorded run's length and settings: "2 min 3 s of lab time, timing classroom, simulated, seed 7".
std::string describeRecordedRun(const lab::RecordedLab& lab, Duration length);

} // namespace halab::app
