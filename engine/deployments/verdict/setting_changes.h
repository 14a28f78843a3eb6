#pragma once

// Settings that the drill tries on its copy of the cluster, when it cannot write them into the user's files.

#include "drill/failure.h"

#include <string>
#include <vector>

namespace halab::verdict {

struct SettingChange {
    enum class Scope {
        PrometheusFlag,
        AlertmanagerFlag,
        Global, ///< A key of the `global` section of prometheus.yml.
        Job, ///< A key of the scrape job `subject`.
        Route, ///< A key of each route that leads to the receiver `subject`.
        NewRoute, ///< A key of a new first route, which leads the alert `alert` to the receiver `subject`.
        Rule, ///< A key of each alerting rule with the name `subject`.
        RuleGroup, ///< A key of each group that has such a rule.
    };

    Scope scope = Scope::AlertmanagerFlag;
    std::string key, value;
    std::string subject = {}, alert = {};
};

/// Returns `cluster` with the changes made to every server that they concern.
drill::DrillCluster withSettings(drill::DrillCluster cluster, const std::vector<SettingChange>& changes);

} // namespace halab::verdict
