#pragma once

// Removes secrets from a recording before it is saved.

#include "base/result.h"

#include <string>

namespace halab::lab {

/// Returns a recording file without the secrets of its files, flags and actions, wherever they recur.
/// Fails if a secret would remain, or if the result would no longer open or get the same grade.
Result<std::string> redactRecording(const std::string& bytes);

} // namespace halab::lab
