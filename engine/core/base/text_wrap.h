#pragma once

// Measures, wraps and shortens UTF-8 text for a terminal. Colour sequences take no room.

#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

/// Returns the number of columns that `text` occupies. East Asian characters take two, and combining marks none.
int displayWidth(std::string_view text);

/// Breaks one line of `text` into lines of at most `width` columns, at spaces where possible. Lines after the first
/// start with `hangingIndent` spaces. A line that fits is returned unchanged.
std::vector<std::string> wrapText(std::string_view text, int width, int hangingIndent = 0);

/// Wraps each line of `text`. A row of a table continues below its last column, and a list item below its text.
std::string wrapPage(std::string_view text, int width);

/// Returns `text`, cut to `width` columns with a final "…" if it is longer.
std::string elideText(std::string_view text, int width);

/// Returns `text` followed by enough spaces to fill `width` columns.
std::string padText(std::string text, int width);

} // namespace halab::app
