#pragma once

// Renders free-form settings whose strings are templates: a webhook's payload, PagerDuty's details and Jira's fields.
// Source: Alertmanager 0.33 template/template.go (DeepCopyWithTemplate).

#include "alertmanager/notify/rendering.h"
#include "base/json.h"

namespace halab::alertmanager {

/// Renders every string in `value`, including member names. A rendered value is parsed as YAML, so it can become a
/// number, or a list or map whose strings are rendered in turn. An empty one becomes null. Errors are recorded in
/// `rendering`.
json::Value renderValue(const json::Value& value, Rendering& rendering);

} // namespace halab::alertmanager
