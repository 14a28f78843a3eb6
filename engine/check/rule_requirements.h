#pragma once

// Records which facts each rule depends on. This one table determines which rules a gap blocks and which errors it
// makes uncertain, so that individual rules do not have to.

#include "check/finding.h"
#include "check/rule.h"
#include "deploy/gaps.h"

#include <vector>

namespace halab::deploy::lint {

/// Returns true if the table has an entry for the rule. A rule without one is assumed to depend on everything.
bool hasDeclaredRequirements(const LintRule& rule);

/// Returns true if the rule depends on facts that `gap` hides for a server of this kind. ServerKind::Other means any
/// server.
bool isRuleAffectedByGap(const LintRule& rule, ServerKind kind, const Gap& gap);

/// Downgrades uncertain errors to warnings that say which fact is unknown or assumed. An error is uncertain if it is
/// based on an assumption, or on the absence of something that an unread input may contain.
void downgradeUncertainErrors(const Deployment& deployment, std::vector<CheckFinding>& findings);

} // namespace halab::deploy::lint
