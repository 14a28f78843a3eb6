#include "base/shell_quote.h"

#include <algorithm>

namespace halab {

std::string quotedForShell(std::string_view text)
{
    const auto isPlain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
            std::string_view("-_=.,/:@%+").contains(c);
    };
    if (std::ranges::all_of(text, isPlain))
        return std::string(text);
    std::string out = "'";
    for (const char c : text)
        out += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return out + "'";
}

} // namespace halab
