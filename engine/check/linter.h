#pragma once

// All rules at once.

#include "check/finding.h"
#include "deploy/sources/source.h"

#include <string_view>
#include <vector>

namespace halab::deploy::lint {

/// What the rules say about a deployment, what cannot start first, then by files and lines. A comment "halab: allow
/// RULE" on the line of a finding or on the one above keeps it quiet, in every kind of file.
std::vector<Finding> check(const Reading& reading);

/// Whether a finding is what a loader says about a file. An editor that asks the loaders itself leaves these out.
bool isOfLoader(const Finding& finding);

/// Whether a line allows a rule: "# halab: allow same-node, single".
bool allows(std::string_view line, std::string_view rule);

} // namespace halab::deploy::lint
