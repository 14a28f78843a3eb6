#pragma once

// Detects a compose project that runs on several machines, each with its own .env file.

#include "deploy/sources/compose/project.h"

#include <string>
#include <vector>

namespace halab::deploy::compose {

/// A machine that runs the project, with the variables used for interpolation there.
struct ComposeMachine {
    std::string name; ///< "machine-1" for machine-1.env; empty if there is only one machine.
    VariableMap variables;
    std::vector<Gap> gaps = {};
};

/// Returns the machines that run `project`. The result is never empty. Each env file in the project's folder is a
/// candidate if it sets any of `referencedVariables`. Candidates become separate machines if they refer to each other,
/// as when PEER in one file equals ADDRESS in another. Otherwise there is a single machine, which uses `.env`. If
/// `.env` is missing, that machine uses the values on which all candidates agree.
std::vector<ComposeMachine> findMachines(
    DeploymentInput& input, const ComposeProject& project, const std::set<std::string>& referencedVariables);

} // namespace halab::deploy::compose
