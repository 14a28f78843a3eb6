#pragma once

// Converts and prints free-form settings, which have no schema: a webhook's payload, PagerDuty's details and Jira's
// fields.
// Source: Go's yaml.v2, decoding into interface {}.

#include "base/json.h"
#include "base/yaml.h"

#include <string>

namespace halab::alertmanager {

/// Converts `node` to JSON with YAML's implicit types: `5` is a number, `yes` is true. Keys are always strings.
json::Value parseFreeFormValue(const yaml::Node& node);

/// Appends `value` as YAML, with a final newline. `out` must end with a "key:" that starts in column `indent`.
void appendFreeFormYaml(std::string& out, const json::Value& value, int indent);

} // namespace halab::alertmanager
