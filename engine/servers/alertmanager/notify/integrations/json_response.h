#pragma once

// Parses a service's response body as Go's json.Unmarshal does.

#include "alertmanager/json/json_syntax.h"
#include "alertmanager/notify/setting_values.h"
#include "base/json.h"

#include <string>

namespace halab::alertmanager {

/// Parses `body`. Errors have Go's wording: `unexpected end of JSON input`, `invalid character 'x' looking for
/// beginning of value`.
inline Result<json::Value> parseJsonResponse(const std::string& body)
{
    if (trimSpace(body).empty())
        return fail(ErrorKind::InvalidInput, "unexpected end of JSON input");
    const auto value = api::firstJsonValue(body);
    HALAB_TRY(value);
    return json::parse(*value);
}

} // namespace halab::alertmanager
