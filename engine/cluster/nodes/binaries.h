#pragma once

// Which real program runs as a node of a lab, and what it is started with. The lab's flags are the program's own, but
// for a few that only HA Lab's nodes have.

#include "base/result.h"
#include "exercise/exercise.h"
#include "host/program.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Whether a real program runs as a node of this kind; HA Lab plays the others.
bool isProgram(NodeKind kind);

/// The first that is of the release which the lab asks for; its `release` is that of HA Lab's node which is like it.
/// The error says what is missing, and what to do.
Result<FoundProgram> programFor(const NodeSpec& node, Programs& programs);

/// With a log that tells all it can in this release.
std::vector<std::string> programArguments(const NodeSpec& node, const std::string& release);

} // namespace halab::lab
