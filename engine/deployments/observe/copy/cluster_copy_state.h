#pragma once

// Copies the runtime state of real Alertmanagers, their faults and silences, into a cluster copy.

#include "convert/cluster_nodes.h"
#include "convert/cluster_note.h"
#include "observe/facts.h"

#include <string>
#include <vector>

namespace halab::observe {

struct CopiedAlertmanager {
    const ObservedServer* observed = nullptr;
    AlertmanagerFacts facts;
    std::string name; ///< This Alertmanager's name in the Deployment that models the running cluster.
};

/// Reproduces the broken gossip links and failing receivers of the running Alertmanagers `members` in their lab copy,
/// `cluster`. Returns notes for the user.
convert::ClusterNotes copyFaults(const std::vector<CopiedAlertmanager>& members, convert::ClusterNodes& cluster);

/// Adds the active silences to `cluster`, each with the duration that remains at `now`.
void copySilences(const std::vector<CopiedAlertmanager>& members, Time now, convert::ClusterNodes& cluster);

} // namespace halab::observe
