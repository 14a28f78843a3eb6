#include "explain/logs/colours.h"

#include <algorithm>
#include <array>

namespace halab::explain {

namespace {

/// The start of an escape sequence, raw and as encoded by rsyslog.
constexpr std::array<std::string_view, 2> escapePrefixes{"\x1b", "#033["};

/// Returns the length of the escape sequence (ESC, "[", parameters, a letter) at the start of `text`, or 0.
std::size_t escapeSequenceLength(std::string_view text)
{
    std::size_t begin = 0;
    if (text.starts_with(escapePrefixes[0]))
        begin = text.substr(1).starts_with('[') ? 2 : 1;
    else if (text.starts_with(escapePrefixes[1]))
        begin = escapePrefixes[1].size();
    if (begin < 2)
        return begin;
    const auto end = text.find_first_not_of("0123456789;:?", begin);
    return end == std::string_view::npos ? text.size() : end + 1;
}

} // namespace

std::string_view withoutColours(std::string_view line, std::string& buffer)
{
    if (std::ranges::none_of(escapePrefixes, [&](auto escape) { return line.contains(escape); }))
        return line;
    buffer.clear();
    for (std::size_t i = 0; i < line.size();) {
        if (const auto length = escapeSequenceLength(line.substr(i)); length > 0)
            i += length;
        else
            buffer += line[i++];
    }
    return buffer;
}

} // namespace halab::explain
