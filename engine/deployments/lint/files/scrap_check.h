#pragma once

// Checks a scrap (deploy/sources/scraps.h) with the rules that need nothing else, and says what follows from it.

#include "deploy/sources/scraps.h"
#include "lint/finding.h"

#include <string>
#include <vector>

namespace halab::lint {

struct ScrapReport {
    std::vector<CheckFinding> findings; ///< Only those at lines that the user wrote.
    std::vector<std::string> conclusions; ///< Sentences that begin with a file and a line.
    std::vector<deploy::Gap> gaps; ///< One for each scrap that belongs to no server.
};

/// Checks the scraps of `input`. Beside servers, it takes only those of a few files that the user has named, and only
/// describes one that a server uses.
ScrapReport checkScraps(const deploy::DeploymentInput& input);

} // namespace halab::lint
