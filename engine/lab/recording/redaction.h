#pragma once

// Removes secrets from a recording before it is saved.

#include "base/result.h"

#include <string>

namespace halab::lab {

/// Returns a copy of a recording file without secrets. They are detected in the recorded files, flags and actions, and
/// removed wherever they occur. Fails if a secret would remain, or if the copy could not be opened or would get a
/// different grade.
Result<std::string> redactRecording(const std::string& bytes);

} // namespace halab::lab
