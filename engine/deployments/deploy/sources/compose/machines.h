#pragma once

// Detects a compose project that runs on several machines, each with its own .env file.

#include "deploy/sources/compose/project.h"

#include <string>
#include <vector>

namespace halab::deploy::compose {

/// A machine that runs the Compose project, with that machine's values for the project's ${VARIABLE} references.
struct ComposeMachine {
    /// The machine's name, taken from its env file: "machine-1" for machine-1.env. Empty if there is only one machine.
    std::string name;
    VariableMap variables;
    std::vector<Gap> gaps = {};
    std::string envFile = {}; ///< The file with the variables of this machine. Empty if there is only one machine.
};

/// Infers the machines that run `project` from the env files in its folder. The result is never empty. Only files that
/// set any of `referencedVariables` count. A file that is named like a sample counts only if a script passes it to
/// Compose.
/// The files stand for separate machines if they refer to each other, as when PEER in one file equals ADDRESS in
/// another.
/// Otherwise there is a single machine, which uses `.env`. If `.env` is missing, the machine uses the values on which
/// all the files agree.
std::vector<ComposeMachine> findMachines(
    DeploymentInput& input, const ComposeProject& project, const std::set<std::string>& referencedVariables);

} // namespace halab::deploy::compose
