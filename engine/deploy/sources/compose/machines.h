#pragma once

// One compose project on several machines, told apart by files with variables.

#include "deploy/sources/compose/project.h"

#include <string>
#include <vector>

namespace halab::deploy::compose {

struct Machine {
    std::string name; ///< "machine-1" for machine-1.env; empty for the only one
    Variables variables;
    std::vector<Gap> gaps = {};
};

/// `.env` as it is. Files beside it that give values to the variables of the project (`asked`) are machines if one
/// names the other's address: PEER in the first is ADDRESS in the second. Without `.env` and without such pairs a value
/// counts where all files have the same.
std::vector<Machine> findMachines(Reading& reading, const Project& project, const std::set<std::string>& asked);

} // namespace halab::deploy::compose
