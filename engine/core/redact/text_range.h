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

} // namespace halab::redact
