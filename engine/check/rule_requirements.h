#pragma once

// Records which facts each rule depends on. When a fact is unknown or assumed (a gap), this table tells which rules are
// affected and which errors become uncertain. Individual rules therefore need no code for gaps.

#include "check/finding.h"
#include "check/rule.h"
#include "deploy/gaps.h"

#include <vector>

namespace halab::deploy::lint {

/// Returns true if requirementsByRule() lists which deployment facts the lint rule needs. A rule without such an entry
/// is assumed to need all facts.
bool hasDeclaredRequirements(const LintRule& rule);

/// Returns true if the lint rule needs a fact that `gap` marks as unknown or assumed. `kind` is the kind of server that
/// has the gap; ServerKind::Other means any server.
bool isRuleAffectedByGap(const LintRule& rule, ServerKind kind, const Gap& gap);

/// Downgrades uncertain errors to warnings. Each such warning says which fact is unknown or assumed. An error is
/// uncertain if it rests on an assumption. It is also uncertain if it reports something as missing that may be in an
/// unread input.
void downgradeUncertainErrors(const Deployment& deployment, std::vector<CheckFinding>& findings);

} // namespace halab::deploy::lint
