#pragma once

// Elects one Prometheus replica per cluster, like the "HA tracker" of Mimir and Cortex. A shared store accepts only the
// elected replica's samples. A decision is made once per update timeout: the elected replica is replaced if it has sent
// nothing for the failover timeout and another replica has been sending. Source: Mimir 2.x
// pkg/distributor/ha_tracker.go, without its jitter.

#include "base/time.h"
#include "host/disk.h"
#include "prometheus/flags/options.h"

#include <map>
#include <optional>
#include <string>

namespace halab::prometheus {

class ReplicaElection {
public:
    /// The outcome for one write request: whether its samples are accepted, and which replica is now elected.
    struct Verdict {
        bool isAccepted = true;
        std::string electedReplica;
        bool isNewlyElected = false; ///< True if this write request made its sender the elected replica.
        /// On a failover, the name of the previously elected Prometheus replica. Otherwise empty.
        std::string previousReplica = {};
        Duration previousIdleTime{}; ///< On a failover, how long the previously elected replica had been silent.
    };

    /// Restores the elected replicas from the state file, if the options specify one.
    ReplicaElection(const ReplicaOptions& options, Disk& disk);

    /// Called when samples from `replica` arrive. Updates the election and returns whether to accept them.
    Verdict checkReplica(const std::string& cluster, const std::string& replica, Time now);

private:
    struct ElectedReplica {
        std::string replica;
        /// When the elected replica last sent a request. Saved to the state file once per update timeout.
        Time lastSeenAt = zeroTime;
        std::optional<Time> otherReplicaSeenAt = {}; ///< the time of the last request from any other replica
    };

    Time nextDecisionTime(Time after) const;
    void loadState();
    void saveState() const;

    const ReplicaOptions& m_options;
    Disk& m_disk;
    /// The elected Prometheus replica of each HA cluster, keyed by cluster name. Holds at most clustersMax entries.
    std::map<std::string, ElectedReplica> m_elected;
};

} // namespace halab::prometheus
