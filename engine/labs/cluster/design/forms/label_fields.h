#pragma once

// The form fields that take labels or matchers, such as `team="db", env="prod"`.

#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/yaml_settings.h"

#include <map>
#include <set>
#include <string>

namespace halab::lab {

inline constexpr char labelsField[] = "labels";

/// Returns why `text` is no list of matchers, or would not mean what it seems to. Empty if it is fine, or empty.
std::string findMatchersProblem(const std::string& text);

/// Returns the field `labelsField`. It refuses `reservedNames`, which other fields set.
FormField makeLabelsField(const FormValues& values, const std::set<std::string>& reservedNames);
std::string formatLabelsValue(const std::map<std::string, std::string>& labels);

/// Returns the labels of the field as YAML members, each on a line that starts with `indent`.
std::string formatLabelMembers(const FormValues& values, const std::string& indent);
/// Applies the change of the field to the key `labels` of the mapping `owner`. Labels that it did not show stay.
Status writeLabelChanges(edit::YamlEditor& file, const edit::YamlPath& owner, const FormChange& change);

} // namespace halab::lab
