#pragma once
// clang-format off
// Provides std::from_chars for double, which libc++ has since release 20 but Debian's Emscripten lacks. The browser
// build force-includes this file (cmake/HalabBrowser.cmake).

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <string>

namespace std { // NOLINT(cert-dcl58-cpp): the library's own place for it

inline from_chars_result from_chars(const char* begin, const char* end, double& value, chars_format format = chars_format::general)
{
    const bool isNegative = begin != end && *begin == '-';
    const char* const first = begin + (isNegative ? 1 : 0);
    // Unlike from_chars, strtod accepts leading spaces, a plus sign and 0x.
    if (first == end || !(isalnum(static_cast<unsigned char>(*first)) != 0 || *first == '.'))
        return {begin, errc::invalid_argument};
    const string prefix = format == chars_format::hex ? "0x" : "";
    const string text = prefix + string(first, find_if(first, end, [](char c) { return c == 'x' || c == 'X'; }));
    char* stop = nullptr;
    errno = 0;
    const double parsed = strtod(text.c_str(), &stop);
    const auto taken = stop - text.c_str() - static_cast<ptrdiff_t>(prefix.size());
    if (taken <= 0)
        return {begin, errc::invalid_argument};
    if (errno == ERANGE && (parsed == 0 || isinf(parsed)))
        return {first + taken, errc::result_out_of_range};
    value = isNegative ? -parsed : parsed;
    return {first + taken, errc{}};
}

} // namespace std
