#pragma once

// Compares the requirements of the rules with the facts that are unknown or assumed (the gaps). This tells which rules
// are affected and which errors become uncertain, so individual rules need no code for gaps.

#include "deploy/gaps.h"
#include "lint/finding.h"
#include "lint/rule.h"

#include <vector>

namespace halab::lint {

/// Returns true if the lint rule needs a fact that `gap` marks as unknown or assumed. `kind` is the kind of server that
/// has the gap; ServerKind::Other means any server.
bool isRuleAffectedByGap(const LintRule& rule, deploy::ServerKind kind, const deploy::Gap& gap);

/// Sets CheckFinding::restsOnGuess, and downgrades uncertain errors to warnings that name the unknown fact. A finding
/// is uncertain if it rests on an assumption, or if it reports something as missing that may be in an unread input.
void markUncertainFindings(const deploy::Deployment& deployment, std::vector<CheckFinding>& findings);

} // namespace halab::lint
