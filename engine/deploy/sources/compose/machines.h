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

/// Returns the machines that run `project`; at least one. Env files in its folder that set `referencedVariables` are
/// separate machines if they refer to each other, as when PEER in one equals ADDRESS in the other. Otherwise there is
/// one machine, with the values of `.env` or, without that file, the values on which all env files agree.
std::vector<ComposeMachine> findMachines(
    DeploymentInput& input, const ComposeProject& project, const std::set<std::string>& referencedVariables);

} // namespace halab::deploy::compose
