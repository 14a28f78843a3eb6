#pragma once

// Selects the real binary that runs as a lab node, and builds its arguments. A lab's flags are those of the real
// program, except for a few that only HA Lab's nodes have.

#include "base/result.h"
#include "exercise/exercise.h"
#include "host/program.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns true if a real program can run as a node of this kind. HA Lab always implements the other kinds itself.
bool hasRealBinary(NodeKind kind);

/// Returns the first installed binary that matches the release requested by `node`. The result's `release` is set to
/// the closest release that HA Lab emulates. If no binary matches, returns an error that explains what is missing and
/// how to provide it.
Result<InstalledProgram> findBinaryFor(const NodeSpec& node, ProgramLauncher& programs);

/// Returns the arguments for the real binary, with the most detailed logging that `release` supports.
std::vector<std::string> programArguments(const NodeSpec& node, const std::string& release);

} // namespace halab::lab
