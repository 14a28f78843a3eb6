#pragma once

// Line-based delta encoding for response bodies. A metrics page is polled every second, but few of its lines change.

#include <cstddef>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace halab::lab {

/// Either a range of lines to copy from the previous text (first line, count), or new lines.
using TextDeltaPart = std::variant<std::pair<std::size_t, std::size_t>, std::string>;
using TextDelta = std::vector<TextDeltaPart>;

TextDelta computeTextDelta(const std::string& before, const std::string& after);
/// Applies `change` to the text `before` and stores the result in `out`. Returns false if a line range is invalid or
/// the result is too large.
bool applyTextDelta(const std::string& before, const TextDelta& change, std::string& out);

} // namespace halab::lab
