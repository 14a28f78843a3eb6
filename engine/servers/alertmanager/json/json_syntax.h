#pragma once

#include "base/result.h"

#include <string_view>

namespace halab::alertmanager::api {

/// The first JSON value of a body, as Go's json.Decoder finds it: what follows it is not looked at. Empty where there
/// is nothing but blanks. Errors in Go's words: `unexpected EOF`, `invalid character 'x' looking for beginning of
/// value`, `exceeded max depth`.
Result<std::string_view> firstJsonValue(std::string_view body);

class JsonBody;

/// The same, kept in `out`. `isV2`: in the words of Go's second encoding/json.
Status readJson(std::string_view body, bool isV2, JsonBody& out);

} // namespace halab::alertmanager::api
