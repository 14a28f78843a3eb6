#pragma once

// Formats the expected and actual alerts of rule tests as promtool prints them.

#include "model/labels.h"
#include "prometheus/traits.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

using LabelPairs = std::vector<model::Labels::Pair>;

struct RuleTestAlert {
    LabelPairs labels, annotations; ///< The alert's labels and annotations, each sorted by name.
    auto operator<=>(const RuleTestAlert&) const = default;
};

/// Formats the pairs as `{a="b", c="d"}`, including empty values. Since 3.0, names that do not match
/// `[a-zA-Z_][a-zA-Z0-9_]*` are quoted.
std::string formatLabelPairs(const LabelPairs& pairs, const Traits& traits);

/// Formats the alerts as a numbered, multi-line list.
std::string formatAlertList(const std::vector<RuleTestAlert>& alerts, const Traits& traits);

/// Returns a JSON diff of the two lists with ANSI colours: red for missing, green for unexpected and yellow for changed
/// entries.
std::string formatAlertDiff(const std::vector<RuleTestAlert>& expected, const std::vector<RuleTestAlert>& actual);

/// Removes the colour codes that formatAlertDiff() adds, for output that does not go to a terminal.
std::string stripAnsiColours(std::string text);

/// Inserts `indent` after each newline. The first line is not indented.
std::string indentAfterNewlines(std::string_view lines, std::string_view indent);

} // namespace halab::prometheus
