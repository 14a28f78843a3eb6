#pragma once

// Summarizes what a check covered and what it could not evaluate. Every report ends with this, for files and for
// running servers.

#include "base/result.h"
#include "deploy/gaps.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::lint {

struct CheckCoverage {
    /// Servers that were checked as replicas of each other, or a single server that was checked on its own.
    struct ReplicaGroup {
        deploy::ServerKind kind = deploy::ServerKind::Other;
        std::vector<std::string> servers;
    };
    struct UncheckedGap {
        deploy::GapWithServers listed;
        /// IDs of the lint rules that could not be fully applied because this information is missing.
        std::vector<std::string> rules;
    };

    std::vector<ReplicaGroup> groups;
    /// The missing information that kept lint rules from being fully applied. Empty if everything was evaluated.
    std::vector<UncheckedGap> gaps;
    std::vector<Error> brokenFiles = {}; ///< The files that could not be parsed.
    std::vector<std::string> conclusions = {}; ///< What follows from a scrap. See scrap_check.h.
};

CheckCoverage coverageOf(const deploy::DeploymentInput& input);

/// Returns a sentence for each group of several servers, such as "prometheus-1 and prometheus-2 were checked as
/// replicas of each other."
std::vector<std::string> describeCheckedGroups(const CheckCoverage& coverage);
/// Returns a sentence such as "Rules that could not be applied in full: single, same-node.", or an empty string if
/// `rules` is empty.
std::string describeIncompleteRules(const std::vector<std::string>& rules);

} // namespace halab::lint
