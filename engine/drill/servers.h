#pragma once

// What the servers of a cluster have loaded, and which targets they have found.

#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/route.h"
#include "drill/failure.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"

#include <memory>
#include <string>
#include <vector>

namespace halab::lab::drill {

struct Servers {
    struct Target {
        model::Labels labels;
        std::string pool; ///< its job_name
        Duration interval{};
        bool isDown = false;
        std::string server; ///< the Prometheus or Alertmanager of the cluster that it is; empty = none
    };
    struct Prometheus {
        std::string name, configFile;
        prometheus::Config config; ///< variables in its external labels are expanded
        const prometheus::Traits* release = nullptr;
        std::vector<prometheus::RuleGroupConfig> groups = {};
        std::vector<Target> targets = {};
        bool isAstray = false; ///< it looks for Alertmanagers by service discovery, and finds none
    };
    struct Alertmanager {
        std::string name;
        alertmanager::Config config;
        std::shared_ptr<const alertmanager::Route> route;
    };

    std::vector<Prometheus> prometheus;
    std::vector<Alertmanager> alertmanagers;
};

/// Runs the cluster until its targets were scraped. The error is that of a node that does not start.
Result<Servers> serversOf(const Cluster& cluster, std::uint64_t seed);

} // namespace halab::lab::drill
