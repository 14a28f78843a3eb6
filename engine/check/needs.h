#pragma once

// What each rule has to know. From this one table follow the rules that a gap keeps from being applied, and the errors
// that it makes uncertain. No rule decides that by itself.

#include "check/finding.h"
#include "check/rule.h"
#include "deploy/gaps.h"

#include <vector>

namespace halab::deploy::lint {

/// Whether the table has the rule. One that it lacks is taken to need everything.
bool hasNeeds(const Rule& rule);

/// Whether a rule needs what a gap hides of a server of this kind. `Kind::Other`: of any server.
bool isHindered(const Rule& rule, Kind kind, const Gap& gap);

/// An error rests on read facts. One that rests on an assumption, or on the absence of something that may stand in what
/// was not read, becomes a warning that names the gap.
void weigh(const Deployment& deployment, std::vector<Finding>& findings);

} // namespace halab::deploy::lint
