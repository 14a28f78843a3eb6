#pragma once

// The ways that alerts take through a cluster: which servers raise them, what their relabelling leaves, and which
// routes and inhibitions they meet. One rule stands for each way.

#include "drill/servers.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// A rule and one of its targets, as one Prometheus has them.
struct Source {
    const Servers::Prometheus* server = nullptr;
    const prometheus::RuleGroupConfig* group = nullptr;
    const prometheus::RuleConfig* rule = nullptr;
    const Servers::Target* target = nullptr; ///< null: no server has one for the rule
    model::Labels series = {}; ///< what the expression gives
    std::vector<model::Labels> sent = {}; ///< to each entry of `alertmanagers` that does not drop it

    Duration evaluation() const;
    /// Until an evaluation sees a change, at the longest.
    Duration seen() const;
};

/// Points into the Servers that it was found in.
struct Way {
    std::string name; ///< of the alert
    std::vector<Source> sources;
    model::Labels assumedLabels = {}; ///< that only routes ask for
    std::vector<const alertmanager::Route*> routes = {}; ///< of all Alertmanagers; only those that notify somebody
    std::vector<std::string> mixedGroups = {}; ///< keys of its groups that alerts of other names join, too
    std::vector<std::string> alike = {};

    Duration hold() const; ///< the shortest `for`
};

struct Ways {
    std::vector<Way> ways; ///< those of most servers first; those that notify nobody last
    std::vector<std::string> heartbeats;
};

/// Rules about the servers themselves are taken only where no other rule notifies somebody.
Ways waysOf(const Servers& servers);

} // namespace halab::lab::drill
