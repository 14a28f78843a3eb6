#pragma once

// Measures, wraps and shortens UTF-8 text for a terminal. Colour sequences take no room.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab {

inline constexpr std::size_t wrapColumnsMax = 100;

/// Narrows the width of wrapWithPrefix() for the whole process. Call it before other threads start.
void limitWrapColumns(std::size_t columns);
std::size_t wrapColumns();

/// Returns the number of columns that `text` occupies. East Asian characters take two, and combining marks none.
int displayWidth(std::string_view text);

/// Breaks one line of `text` into lines of at most `width` columns, at spaces where possible. Lines after the first
/// start with `hangingIndent` spaces. A line that fits is returned unchanged.
std::vector<std::string> wrapText(std::string_view text, int width, int hangingIndent = 0);

/// Returns `prefix` and the paragraph `text`, wrapped at wrapColumns() and ended by a newline. A long word, such as a
/// path or a URL, stays whole. Continuation lines are indented by `indent` spaces, by default the width of `prefix`.
/// Returns an empty string if `text` is empty.
std::string wrapWithPrefix(const std::string& prefix, std::string_view text, std::optional<std::size_t> indent = {});

/// Wraps each line of `text`. A row of a table continues below its last column, and a list item below its text.
std::string wrapPage(std::string_view text, int width);

/// Returns `text`, cut to `width` columns with a final "…" if it is longer.
std::string elideText(std::string_view text, int width);

/// Returns `text` followed by enough spaces to fill `width` columns.
std::string padText(std::string text, int width);

} // namespace halab
