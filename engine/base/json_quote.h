#pragma once

// Quotes JSON strings directly into an existing buffer, because a response can have a million labels.

#include <string>
#include <string_view>

namespace halab::json {

/// Appends `text` to `out` as a JSON string, escaped as by quote().
void appendQuoted(std::string& out, std::string_view text);

} // namespace halab::json
