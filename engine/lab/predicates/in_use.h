#pragma once

// What is written for a node counts once the node has read it.

#include "lab/evidence/evidence.h"

#include <string>

namespace halab::lab {

/// Whether it has started since its flags were changed last.
bool hasReadFlags(const std::string& node, const Evidence& evidence);
/// Whether it has started, or reloaded its files, since this one was written last; any of them where `file` is empty.
bool hasReadFile(const std::string& node, const std::string& file, const Evidence& evidence);
/// It did not start, or its last reload failed, and its files and flags are still the same.
bool hasRefused(const std::string& node, const Evidence& evidence);

} // namespace halab::lab
