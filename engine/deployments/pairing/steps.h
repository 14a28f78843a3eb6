#pragma once

// The steps that connect the servers on every platform. Each changes only what is missing.

#include "pairing/platform.h"

#include <string>
#include <vector>

namespace halab::pairing {

// server_flags.cpp

struct FlagChange {
    std::string name, value;
    bool isRepeatable = false; ///< If false, it replaces the server's flag of this name.
};
/// Call it at most once for a server between two readings.
Status changeFlags(PairPlatform& platform, const PairMember& member, const std::vector<FlagChange>& changes,
    const std::string& reason);
/// Gives the new servers their own ports and data, and lets the servers of two machines listen to each other.
Status separateSiblings(PairPlatform& platform);
/// Lets the links in a new server's notifications lead to that server.
Status separateExternalUrls(PairPlatform& platform);
Status connectGossip(PairPlatform& platform);
/// Returns the address at which all other servers reach the web port of `member`.
Result<std::string> findWebAddress(const PairPlatform& platform, const PairMember& member);

// connection_repairs.cpp

/// Applies the repairs of `halab check` for replicas that do not work together. Call it before a server is added.
void repairConnections(PairDraft& draft);

// group_intervals.cpp

/// Makes each group_interval longer than the last Alertmanager waits.
Status fitGroupIntervals(PairDraft& draft);

// addresses.cpp

/// Makes each Prometheus send its alerts to each Alertmanager.
Status connectAlerts(PairPlatform& platform);
/// Makes the replicas reach the same targets and receivers, under the labels that these had.
Status shareAddresses(PairPlatform& platform);

// replica_labels.cpp

/// Keeps a new Prometheus from writing the samples of the first one to a remote store again.
Status limitRemoteWrite(PairPlatform& platform);
/// Removes the external labels in which the replicas differ from their alerts.
Status dropDifferingLabels(PairDraft& draft);

// self_monitoring.cpp

/// Adds the targets and the rules with which the servers watch each other.
Status addSelfMonitoring(PairPlatform& platform);
Status addHeartbeat(PairPlatform& platform);

} // namespace halab::pairing
