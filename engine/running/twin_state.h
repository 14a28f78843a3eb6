#pragma once

// What the Alertmanagers of a running cluster have and lack, beyond their configuration.

#include "analysis/cluster/cluster_nodes.h"
#include "running/facts.h"

#include <string>
#include <vector>

namespace halab::running {

struct TwinMember {
    const SeenServer* seen = nullptr;
    AlertmanagerFacts facts;
    std::string name; ///< in the twin's deployment
};

/// Those that do not hear each other do not in the twin, and receivers that fail do there. Returns notes.
std::vector<std::string> keepFaults(const std::vector<TwinMember>& members, deploy::ClusterNodes& cluster);

/// Active silences, each for the time that it has left.
void keepSilences(const std::vector<TwinMember>& members, Time now, deploy::ClusterNodes& cluster);

} // namespace halab::running
