#pragma once

#include <string>

namespace halab::app {

/// Prints what a link contains, plays it, and prints the digest of its trace. Returns the exit code: 0 the run is the
/// same as where the link was made, 1 it differs, 2 the link cannot be opened.
int tellLink(const std::string& command, const std::string& text);

} // namespace halab::app
