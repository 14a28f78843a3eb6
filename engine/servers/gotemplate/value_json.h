#pragma once

// Serializes template values as Go's encoding/json does.

#include "gotemplate/value.h"

#include <string>

namespace halab::gotemplate {

/// Returns `value` as JSON. Errors use Go's wording: `json: unsupported value: NaN`, `json: error calling MarshalJSON
/// for type time.Time: …`.
Result<std::string> marshalJson(const Value& value);

} // namespace halab::gotemplate
