#pragma once

// Determines from the trace whether a node has loaded its current files and flags.

#include "lab/evidence/evidence.h"

#include <string>

namespace halab::lab {

/// Returns true if `node` has started since its flags were last changed.
bool hasReadFlags(const std::string& node, const Evidence& evidence);
/// Returns true if `node` has started or reloaded successfully since `file` was last written. An empty `file` stands
/// for all its files.
bool hasReadFile(const std::string& node, const std::string& file, const Evidence& evidence);
/// Returns true if the last start or reload of `node` failed, and its files and flags have not changed since.
bool hasRejectedConfig(const std::string& node, const Evidence& evidence);

} // namespace halab::lab
