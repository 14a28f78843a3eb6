#pragma once

// The run of a drill's finding as a recording (recording/recording.h), which the window and the web page open.

#include "base/result.h"
#include "drill/scenario.h"

#include <functional>
#include <optional>
#include <string>

namespace halab::lab::drill {

/// Each call computes for some hundredths of a second. The last one gives the bytes of the file, or the error.
using RecordingSteps = std::function<std::optional<Result<std::string>>()>;
RecordingSteps beginRecording(const Scenario& scenario, const Run& run, const std::string& title);

/// All steps at once.
Result<std::string> record(const Scenario& scenario, const Run& run, const std::string& title);

} // namespace halab::lab::drill
