#pragma once

// Makes up samples with which an alerting rule of the input fires, and gives the same samples to its exported
// counterpart. Each side stores and evaluates them with its own release, targets and recording rules.

#include "export/review/alerting_setup.h"

#include <optional>

namespace halab::exports {

/// A rule, and the deployment that has it.
struct ProbedRule {
    const AlertingSetup& setup;
    const DeployedRule& rule;
};

/// The labels of one result of the expression on each side.
struct RuleProbeResult {
    model::Labels before;
    std::optional<model::Labels> after; ///< std::nullopt if the exported rule fires for none of the samples that work.
};

/// Returns std::nullopt if no samples were found with which the input's rule fires.
std::optional<RuleProbeResult> probeRule(const ProbedRule& before, const ProbedRule& after);

} // namespace halab::exports
