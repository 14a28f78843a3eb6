#pragma once

// Quotes JSON strings directly into an existing buffer, because a response can have a million labels.

#include <string>
#include <string_view>

namespace halab::json {

/// Appends `text` to `out` as a JSON string, escaped as by quote().
void appendQuoted(std::string& out, std::string_view text);

/// Writes `text` in quotes to `out`, which must have room for that, and returns the end. Sets `needsEscaping` if
/// appendQuoted() may write something else. This is the fast path for short texts.
char* writeQuotedVerbatim(char* out, std::string_view text, bool& needsEscaping);

} // namespace halab::json
