#pragma once

#include "lab/recording/recording.h"

#include <string>

namespace halab::app {

/// Of a file that somebody names. The error says what is wrong with it, and begins with its name.
Result<lab::Recording> openRecording(const std::string& path);

/// "2 min 3 s of lab time, timing classroom, simulated, seed 7": how a run was opened.
std::string aboutRun(const lab::RecordedLab& lab, Duration length);

} // namespace halab::app
