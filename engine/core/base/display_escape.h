#pragma once

// Escapes untrusted text (an alert's label, a comment, a lab's title, a receiver's response) for display.
//
// Such text must not control the display with escape sequences, bidirectional overrides or invisible characters. These
// characters are written as escapes (`\x1b`, `\u202e`), and so are bytes that are not valid UTF-8 (`\xff`). Everything
// else is unchanged, in every script. JSON remains JSON with the same meaning.

#include <string>
#include <string_view>

namespace halab {

/// Escapes `text` for display on one line. Newlines and tabs are escaped too, so the text cannot start a line of its
/// own.
std::string escapeLineForDisplay(std::string_view text);

/// Escapes `text` for a multi-line display. Newlines and tabs are preserved.
std::string escapeForDisplay(std::string_view text);

} // namespace halab
