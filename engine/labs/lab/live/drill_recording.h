#pragma once

// Converts the run behind a drill finding into a recording (recording/recording.h) that the GUI and the web page can
// open.

#include "base/result.h"
#include "drill/report.h"
#include "drill/scenario.h"

#include <functional>
#include <optional>
#include <string>

namespace halab::lab {
struct TrialReplay;
}

namespace halab::lab {

/// Builds a recording incrementally. Each call works for some tens of milliseconds. Returns std::nullopt while work
/// remains, and finally the file content or an error.
using RecordingSteps = std::function<std::optional<Result<std::string>>()>;
/// Returns a function that replays and records the run of `finding` step by step. Leaves out the other test alerts,
/// unless that changes the notifications about the finding's alert.
RecordingSteps beginRecording(const drill::Scenario& scenario, const drill::DrillFinding& finding);
/// Returns such a function for a trial that has judged a repair step.
RecordingSteps beginRecording(const TrialReplay& trial);

/// Replays and records `run` in one blocking call. Returns the content of the recording file.
Result<std::string> recordRun(const drill::Scenario& scenario, const drill::DrillRun& run, const std::string& title);

} // namespace halab::lab
