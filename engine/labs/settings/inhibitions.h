#pragma once

// The inhibit rules of an alertmanager.yml, for the forms of a design, the way of an alert and an export's test alerts.

#include "alertmanager/config/config.h"
#include "base/yaml.h"
#include "model/labels.h"

#include <functional>
#include <vector>

namespace halab::deploy {

using InhibitRules = std::vector<alertmanager::InhibitRuleConfig>;

/// Reads `inhibit_rules`, also if the rest of the file has placeholders or errors. Empty if a rule is invalid.
InhibitRules readInhibitRules(const yaml::Node& root);

/// Returns a function that tells whether an alert is inhibited while all of `sources` fire.
std::function<bool(const model::Labels&)> makeInhibitionTest(
    const InhibitRules& rules, const std::vector<model::Labels>& sources);

} // namespace halab::deploy
