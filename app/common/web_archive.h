#pragma once

// Unpacks halab-VERSION-web.zip of a release, so that a class and `halab serve` can take it as it was downloaded.

#include "base/result.h"

#include <string>

namespace halab::app {

/// Returns `path` unless it is a file. Unpacks a file into the user's data folder, and returns the folder that has its
/// index.html. Nothing is written outside that folder.
Result<std::string> unpackWebArchive(const std::string& path);

} // namespace halab::app
