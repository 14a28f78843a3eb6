#pragma once

// Letters of ASCII alone, whatever the locale: protocol words, schemes, host names. For texts of people see letters.h.

#include <algorithm>
#include <concepts>
#include <string>
#include <string_view>

namespace halab {

/// Accepts bytes and code points alike.
template <std::integral Character> constexpr bool isAsciiDigit(Character c) { return c >= '0' && c <= '9'; }

inline char lowerAscii(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c; }

inline std::string lowerAscii(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(), [](char c) { return lowerAscii(c); });
    return text;
}

inline std::string upperAscii(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(),
        [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - ('a' - 'A')) : c; });
    return text;
}

inline bool equalIgnoringCase(std::string_view a, std::string_view b)
{
    return std::equal(
        a.begin(), a.end(), b.begin(), b.end(), [](char x, char y) { return lowerAscii(x) == lowerAscii(y); });
}

} // namespace halab
