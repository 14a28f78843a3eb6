#pragma once

// Wraps text for the terminal: help pages, findings and explanations.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace halab {

inline constexpr std::size_t wrapColumnsMax = 100;

/// Narrows the width for the whole process. Call it before other threads start.
void limitWrapColumns(std::size_t columns);
std::size_t wrapColumns();

/// Returns `prefix` and `text`, wrapped at wrapColumns() and ended by a newline. Continuation lines are indented by
/// `indent` spaces, by default the length of `prefix`. Returns an empty string if `text` is empty.
std::string wrapWithPrefix(const std::string& prefix, std::string_view text, std::optional<std::size_t> indent = {});

} // namespace halab
