#pragma once

// Letters of ASCII alone, whatever the locale: protocol words, schemes, host names. For texts of people see letters.h.

#include <algorithm>
#include <concepts>
#include <string>
#include <string_view>

namespace halab {

/// Accepts bytes and code points alike.
template <std::integral Character> constexpr bool isAsciiDigit(Character c) { return c >= '0' && c <= '9'; }

template <std::integral Character> constexpr bool isAsciiLetter(Character c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

constexpr bool isAsciiAlphanumeric(char c) { return isAsciiLetter(c) || isAsciiDigit(c); }

/// Returns true for the characters of a variable's name: letters, digits and the underscore.
constexpr bool isAsciiWordCharacter(char c) { return isAsciiAlphanumeric(c) || c == '_'; }

constexpr bool isHexDigit(char c) { return isAsciiDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); }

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
