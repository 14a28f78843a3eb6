#pragma once

// Generates lab folders for the user's own clusters, either from node counts or from a deployment that was read. The
// result is a lab.yaml without steps, plus the configuration files.

#include "base/result.h"
#include "base/time.h"
#include "convert/cluster_note.h"
#include "deploy/deployment.h"
#include "host/disk.h"

#include <map>
#include <string>
#include <vector>

namespace halab::convert {

/// The size of a cluster for buildCluster().
struct ClusterCounts {
    int prometheus = 2, alertmanagers = 2, targets = 1;
    int machines = 0; ///< Machines to spread the servers over; 0 for a cluster without machines.
    int zones = 1; ///< Zones to spread the machines over; 1 for a cluster without zones.
};

/// The files of a lab folder, by their path in it: "lab.yaml", "conf/alertmanager.yml".
struct ClusterFiles {
    std::map<std::string, std::string> files;
    /// Notes for the user. They say which faults of the real deployment the lab reproduces, and how the lab differs
    /// from that deployment.
    ClusterNotes notes;
    bool lacksBrokenFile = false; ///< True if a file of the deployment could not be parsed.
};

inline constexpr int clusterCountMax = 9; ///< Maximum number of nodes of each kind.
/// Maximum number of machines in a generated cluster. It allows a separate machine for each Prometheus and each
/// Alertmanager.
inline constexpr int clusterMachinesMax = 2 * clusterCountMax;

/// Builds the files of a lab cluster with the numbers of nodes in `counts`. The nodes are configured as in the course's
/// workshop chapter. Each node count is clamped to the range 1 to clusterCountMax.
ClusterFiles buildCluster(const ClusterCounts& counts);

/// Settings for a small lab cluster that reproduces how one alert group was notified. The lab shows why the
/// notification was, or was not, duplicated.
struct NotificationReplaySpec {
    std::size_t alertmanagerCount = 2;
    /// The value of --cluster.peer-timeout, and how long the receiver takes to respond.
    Duration peerTimeout{}, receiverDelay{};
    std::string receiver; ///< The receiver's name, such as "team".
    std::vector<std::string> groupBy; ///< The label names for group_by.
};
ClusterFiles buildReplayCluster(const NotificationReplaySpec& spec);

ClusterFiles buildEmptyCluster(); ///< Returns a cluster without nodes, to draw in.

/// What the mock for a notification service is called.
enum class MockNaming {
    ByService, ///< Such as "webhook-2" or "slack". The IDs of a drill's findings contain these names.
    ByReceiver, ///< Like its receiver in alertmanager.yml, if it has only one.
};

/// Converts a deployment into the files of a lab folder. The servers keep their configuration files, and the addresses
/// in these files resolve to lab nodes. An address that is unreachable in the deployment stays unreachable. Receivers
/// and scrape targets are replaced by simulated nodes. If our Prometheus or Alertmanager rejects a configuration, the
/// error names the user's file and line.
Result<ClusterFiles> makeClusterFiles(
    const deploy::Deployment& deployment, const std::string& title, MockNaming naming = MockNaming::ByService);

/// Writes `files` below `folder`, creating it if necessary. Other files in it are left alone.
Status writeCluster(Disk& disk, const std::string& folder, const ClusterFiles& files);

} // namespace halab::convert
