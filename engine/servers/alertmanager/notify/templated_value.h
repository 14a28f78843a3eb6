#pragma once

// Renders free-form settings whose strings are templates: a webhook's payload, PagerDuty's details and Jira's fields.
// Source: Alertmanager 0.33 template/template.go (DeepCopyWithTemplate).

#include "alertmanager/notify/rendering.h"
#include "base/json.h"

namespace halab::alertmanager {

/// Renders every string in `value` as a template, including member names. Each rendered value is then parsed as YAML,
/// so it can become a number, a list or a map. Strings inside such a list or map are rendered too. A value that renders
/// as an empty string becomes null. Errors are recorded in `rendering`.
json::Value renderValue(const json::Value& value, Rendering& rendering);

} // namespace halab::alertmanager
