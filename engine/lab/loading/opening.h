#pragma once

// Summarizes what a lab does on this computer, for users to review before they open a lab from someone else.

#include "exercise/exercise.h"
#include "host/world.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The nodes, ports, files and external addresses that a lab uses.
struct Opening {
    std::vector<std::string> nodes; ///< "alertmanager-1 (Alertmanager)"
    std::vector<std::string> ports; ///< "127.0.0.1:9093 (alertmanager-1)"
    std::vector<std::string> files; ///< The nodes' files, by their paths in lab.yaml.
    std::vector<std::string> outside; ///< Addresses outside the lab in the nodes' configurations and flags.
    Reach wanted = Reach::Lab; ///< The least network access that covers externalAddresses.
};

Opening openingOf(const Exercise& exercise);

} // namespace halab::lab
