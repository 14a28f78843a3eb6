#include "explain/colours.h"

#include <algorithm>
#include <array>

namespace halab::explain {

namespace colours_detail {

/// The start of an escape sequence, raw and as encoded by rsyslog.
constexpr std::array<std::string_view, 2> escapes{"\x1b", "#033["};

/// Returns the length of the escape sequence (ESC, "[", parameters, a letter) at the start of `text`, or 0.
std::size_t sequenceAt(std::string_view text)
{
    std::size_t begin = 0;
    if (text.starts_with(escapes[0]))
        begin = text.substr(1).starts_with('[') ? 2 : 1;
    else if (text.starts_with(escapes[1]))
        begin = escapes[1].size();
    if (begin < 2)
        return begin;
    const auto end = text.find_first_not_of("0123456789;:?", begin);
    return end == std::string_view::npos ? text.size() : end + 1;
}

} // namespace colours_detail

std::string_view withoutColours(std::string_view line, std::string& room)
{
    using namespace colours_detail;
    if (std::ranges::none_of(escapes, [&](auto escape) { return line.find(escape) != std::string_view::npos; }))
        return line;
    room.clear();
    for (std::size_t i = 0; i < line.size();) {
        if (const auto length = sequenceAt(line.substr(i)); length > 0)
            i += length;
        else
            room += line[i++];
    }
    return room;
}

} // namespace halab::explain
