#pragma once

// The field of a job's form in which the user ticks the ready-made rules for its exporter.

#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/ready_made_rules.h"

#include <optional>
#include <string_view>

namespace halab::lab {

inline constexpr char rulesField[] = "rules";

/// Returns the values of a rule's form that make `rule`.
FormValues valuesOfReadyMadeRule(const ClusterDesign& design, const ReadyMadeRule& rule);

/// Returns the value of the field: the ready-made rules that `server` has, of any exporter.
std::string readRuleChoice(const NodeSpec& server);
/// Returns the field, or std::nullopt if there is no ready-made rule for `exporter`.
std::optional<FormField> makeRuleChoiceField(std::string_view exporter);
/// Adds the ticked rules of `exporter` to `server`, and removes those whose tick was taken away.
Status writeRuleChoice(ClusterDesign& design, NodeSpec& server, std::string_view exporter, const FormChange& change);

} // namespace halab::lab
