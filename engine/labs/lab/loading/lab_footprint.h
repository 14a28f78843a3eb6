#pragma once

// Summarizes what a lab does on this computer, for users to review before they open a lab from someone else.

#include "exercise/exercise.h"
#include "host/world.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The nodes, ports, files and external addresses that a lab uses.
struct LabFootprint {
    std::vector<std::string> nodes; ///< The name and kind of each node, such as "alertmanager-1 (Alertmanager)".
    /// The local ports that the lab exposes, as display text: "127.0.0.1:9093 (alertmanager-1)".
    std::vector<std::string> ports;
    std::vector<std::string> files; ///< The nodes' files, by their paths in lab.yaml.
    std::vector<std::string> externalAddresses; ///< Addresses outside the lab in the nodes' configurations and flags.
    /// The most restrictive network access level that still lets the lab connect to all `externalAddresses`.
    Reach requiredReach = Reach::Lab;
};

LabFootprint footprintOf(const Exercise& exercise);

} // namespace halab::lab
