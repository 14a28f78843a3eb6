#pragma once

// Clusters of one's own, as lab folders: built from numbers, or from what a source was read into. Either is a lab.yaml
// without steps, with the configurations beside it.

#include "base/result.h"
#include "base/time.h"
#include "deploy/deployment.h"
#include "host/disk.h"

#include <map>
#include <string>
#include <vector>

namespace halab::deploy {

/// How many of each a cluster that is built here has.
struct ClusterCounts {
    int prometheus = 2, alertmanagers = 2, targets = 1;
    int machines = 0; ///< over which the servers are spread; 0 = the cluster has none
    int zones = 1; ///< over which the machines are spread; 1 = it has none
};

/// The files of a lab folder, by their path in it: "lab.yaml", "conf/alertmanager.yml".
struct ClusterFiles {
    std::map<std::string, std::string> files;
    std::vector<std::string> notes; ///< the faults that it keeps, and how it differs from the original, in sentences
};

inline constexpr int clusterCountMax = 9; ///< of a kind
inline constexpr int clusterMachinesMax = 2 * clusterCountMax; ///< one for each server

/// With the configuration of the workshop's chapter. Numbers beyond 1 to clusterCountMax become the next that is
/// within.
ClusterFiles buildCluster(const ClusterCounts& counts);

/// One group of alerts, its receiver, and members that take turns: to see why a message came twice, or once.
struct PlayedMessage {
    std::size_t members = 2;
    Duration turn{}, answer{}; ///< --cluster.peer-timeout; what the receiver takes
    std::string receiver; ///< "team"
    std::vector<std::string> groupedBy; ///< names of labels
};
ClusterFiles playedCluster(const PlayedMessage& message);

/// Of what a source was read into: its servers run with their files as they are, and what these name is found in the
/// lab. What cannot be reached there cannot be reached here. Receivers and targets are played by stand-ins. Errors are
/// those of our programs, with the user's file and line.
Result<ClusterFiles> clusterOf(const Deployment& deployment, const std::string& title);

/// Writes all of them below the folder, which is made if it is missing. Other files in it stay.
Status writeCluster(Disk& disk, const std::string& folder, const ClusterFiles& files);

} // namespace halab::deploy
