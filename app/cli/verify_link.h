#pragma once

// Replays a shared link on the command line and checks that it reproduces the original run.

#include <string>

namespace halab::app {

/// Prints the content of the link `text`, plays it, and prints the digest of its trace. `command` prefixes error
/// messages. Returns the exit code: 0 if the run matches the one that the link was made from, 1 if it differs, 2 if the
/// link cannot be opened.
int verifyLink(const std::string& command, const std::string& text);

} // namespace halab::app
