#pragma once

// Summarizes what a check covered and what it could not evaluate. Every report ends with this, for files and for
// running servers.

#include "deploy/gaps.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::deploy::lint {

struct Coverage {
    /// Servers that were checked as replicas of each other, or a single server that was checked on its own.
    struct Together {
        Kind kind = Kind::Other;
        std::vector<std::string> servers;
    };
    struct Unchecked {
        ListedGap listed;
        std::vector<std::string> rules; ///< IDs of the rules that could not be fully applied because of this gap.
    };

    std::vector<Together> groups;
    std::vector<Unchecked> gaps; ///< Empty if everything was evaluated.
};

Coverage coverageOf(const Reading& reading);

/// Returns a sentence for each group of several servers, such as "prometheus-1 and prometheus-2 were checked as
/// replicas of each other."
std::vector<std::string> groupSentences(const Coverage& coverage);
/// Returns a sentence such as "Rules that could not be applied in full: single, same-node.", or an empty string if
/// `rules` is empty.
std::string rulesSentence(const std::vector<std::string>& rules);

} // namespace halab::deploy::lint
