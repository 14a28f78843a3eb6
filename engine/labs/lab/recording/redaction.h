#pragma once

// Removes secrets from a recording before it is saved.

#include "base/result.h"

#include <string>

namespace halab::lab {

/// Returns a copy of a recording file with its secrets removed. Secrets are detected in the recorded files, flags and
/// actions, and then removed from all lines. Fails if a detected secret would remain. Also fails if the copy could not
/// be opened or would get a different grade.
Result<std::string> redactRecording(const std::string& bytes);

} // namespace halab::lab
