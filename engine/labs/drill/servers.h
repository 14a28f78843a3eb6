#pragma once

// Collects the loaded configuration and the discovered targets of the servers in a drill's cluster.

#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/route.h"
#include "drill/failure.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "settings/alert_evaluator.h"

#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab {
class World;
} // namespace halab

namespace halab::drill {

/// The configuration and scrape targets of a cluster's Prometheus servers and Alertmanagers.
struct ServerInventory {
    /// A class with one target. Its `job` is the job_name of the scrape config.
    struct Target : deploy::TargetClass {
        Duration scrapeInterval{};
        bool isDown = false;
        bool isRepresentative = false; ///< See markRepresentativeTargets().
        model::Labels decidingLabels; ///< What rules, relabellings, routes and inhibitions can tell of its labels.
        /// The node name if the target is a Prometheus or Alertmanager of the cluster, otherwise empty.
        std::string server;
        std::string node, machine; ///< The node that answers the scrapes, and its machine. Each is empty if unknown.
    };
    struct Prometheus {
        std::string name, configFile;
        prometheus::Config config; ///< The parsed configuration, with the variables in its external labels expanded.
        deploy::AlertEvaluator evaluator; ///< Its targets point to the representative ones in `targets`.
        std::vector<prometheus::RuleGroupConfig> groups = {};
        std::vector<Target> targets = {};
        /// True if this Prometheus uses service discovery for Alertmanagers and finds none.
        bool discoversNoAlertmanager = false;
        std::set<std::string> metricNames = {}; ///< The stored metrics. Empty if a target has not been scraped yet.
    };
    struct Alertmanager {
        std::string name;
        alertmanager::Config config;
        std::shared_ptr<const alertmanager::Route> route;
        Duration peerTimeout{};
        /// An entry of its notification log is deleted at the first maintenance after the retention.
        Duration retention{}, maintenanceInterval{};
    };

    std::vector<Prometheus> prometheus;
    std::vector<Alertmanager> alertmanagers;
};

/// Returns the configuration of the servers among `nodes` that have started in `world`, without their targets. Returns
/// an error if a configuration cannot be loaded.
Result<ServerInventory> readServerConfigurations(const std::vector<lab::NodeSpec>& nodes, World& world);

/// Runs the cluster briefly and returns the configuration and targets of its servers. Waits up to 80 simulated seconds
/// for the first scrapes. Returns an error if a node fails to start or a configuration cannot be loaded.
Result<ServerInventory> inspectServers(const DrillCluster& cluster, std::uint64_t seed);

} // namespace halab::drill
