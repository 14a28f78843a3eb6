#pragma once

// Line-based delta encoding for response bodies. A metrics page is polled every second, but few of its lines change.

#include <cstddef>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace halab::lab {

/// Either a range of lines to copy from the previous text (first line, count), or new lines.
using TextPart = std::variant<std::pair<std::size_t, std::size_t>, std::string>;
using TextChange = std::vector<TextPart>;

TextChange changeOf(const std::string& before, const std::string& now);
/// Writes `before` with `change` applied to `out`. Returns false if a line range is invalid or the result is too large.
bool applyChange(const std::string& before, const TextChange& change, std::string& out);

} // namespace halab::lab
