#pragma once

// Offsets into a text that is being searched for secrets.

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace halab::redact {

/// A half-open range of byte offsets in a text.
struct TextRange {
    std::size_t begin = 0, end = 0;

    bool empty() const { return begin >= end; }
    std::string_view slice(std::string_view text) const { return text.substr(begin, end - begin); }
};

/// Returns the offset of the first of `characters` at or after `from`, or text.size() if there is none.
inline std::size_t findOrEnd(std::string_view text, std::string_view characters, std::size_t from)
{
    return std::min(text.find_first_of(characters, from), text.size());
}

/// Returns the part of the line before `offset`, but at most its last 200 bytes. That limit keeps the work linear on
/// very long lines.
inline std::string_view lineBefore(std::string_view text, std::size_t offset)
{
    const auto length = std::min<std::size_t>(offset, 200);
    const auto before = text.substr(offset - length, length);
    return before.substr(before.rfind('\n') + 1);
}

} // namespace halab::redact
