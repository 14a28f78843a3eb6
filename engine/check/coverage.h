#pragma once

// What a check has looked at, and what not: the end of every report, of files and of running servers.

#include "deploy/gaps.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::deploy::lint {

struct Coverage {
    /// Servers that were taken to stand in for each other, or one that was taken to be alone.
    struct Together {
        Kind kind = Kind::Other;
        std::vector<std::string> servers;
    };
    struct Unchecked {
        ListedGap listed;
        std::vector<std::string> rules; ///< that it keeps from being applied in full
    };

    std::vector<Together> groups;
    std::vector<Unchecked> gaps; ///< none = everything was judged
};

Coverage coverageOf(const Reading& reading);

/// "prometheus-1 and prometheus-2 were checked as a pair."; one sentence for each group of several.
std::vector<std::string> groupSentences(const Coverage& coverage);
/// "Rules that could not be applied in full: single, same-node."; empty without any.
std::string rulesSentence(const std::vector<std::string>& rules);

} // namespace halab::deploy::lint
