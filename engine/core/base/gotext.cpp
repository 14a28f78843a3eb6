#include "base/gotext.h"

#include "base/utf8.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <limits>

namespace halab {

namespace {

    bool formatSpecial(double value, std::string& out)
    {
        if (std::isnan(value))
            out = "NaN";
        else if (std::isinf(value))
            out = value > 0 ? "+Inf" : "-Inf";
        else
            return false;
        return true;
    }

    std::string formatShortest(double value, std::chars_format format)
    {
        // Numbers below 1e16: the longest has 324 + 17 digits behind the point.
        char buffer[400];
        const auto [end, error] = std::to_chars(buffer, buffer + sizeof buffer, value, format);
        return error == std::errc{} ? std::string(buffer, end) : std::string{};
    }

    constexpr double exactMax = 1e15; ///< up to here every digit of the 'f' form is a shortest digit

    int exponentOf(std::string_view scientific)
    {
        const auto e = scientific.rfind('e');
        auto digits = scientific.substr(e + 1);
        if (digits.starts_with('+'))
            digits.remove_prefix(1);
        int exponent = 0;
        std::from_chars(digits.data(), digits.data() + digits.size(), exponent);
        return exponent;
    }

    /// "-1.234e+20" → "-123400000000000000000": zeros behind the shortest digits, where to_chars would
    /// write the exact number.
    std::string withoutExponent(const std::string& scientific)
    {
        std::string digits = scientific.substr(0, scientific.find('e'));
        const std::size_t sign = digits.front() == '-' ? 1 : 0;
        std::erase(digits, '.');
        const auto size = sign + static_cast<std::size_t>(exponentOf(scientific)) + 1;
        if (digits.size() < size)
            digits.append(size - digits.size(), '0');
        else if (digits.size() > size)
            digits.insert(size, 1, '.');
        return digits;
    }

    void appendEscapedByte(std::string& out, unsigned char byte)
    {
        constexpr char digits[] = "0123456789abcdef";
        out += "\\x";
        out += digits[byte >> 4];
        out += digits[byte & 15];
    }

    void appendQuotedAscii(std::string& out, char c)
    {
        switch (c) {
        case '"': out += "\\\""; return;
        case '\\': out += "\\\\"; return;
        case '\a': out += "\\a"; return;
        case '\b': out += "\\b"; return;
        case '\f': out += "\\f"; return;
        case '\n': out += "\\n"; return;
        case '\r': out += "\\r"; return;
        case '\t': out += "\\t"; return;
        case '\v': out += "\\v"; return;
        default: break;
        }
        if (c < ' ' || c == 0x7f)
            appendEscapedByte(out, static_cast<unsigned char>(c));
        else
            out += c;
    }

    void appendEscapedRune(std::string& out, char32_t rune)
    {
        char buffer[16];
        std::snprintf(buffer, sizeof buffer, rune < 0x10000 ? "\\u%04x" : "\\U%08x", static_cast<unsigned>(rune));
        out += buffer;
    }

    bool isDecimalFloat(std::string_view text)
    {
        std::size_t i = 0;
        const auto digits = [&] {
            const auto first = i;
            while (i < text.size() && text[i] >= '0' && text[i] <= '9')
                ++i;
            return i - first;
        };
        if (i < text.size() && (text[i] == '+' || text[i] == '-'))
            ++i;
        auto count = digits();
        if (i < text.size() && text[i] == '.') {
            ++i;
            count += digits();
        }
        if (count == 0)
            return false;
        if (i < text.size() && (text[i] == 'e' || text[i] == 'E')) {
            ++i;
            if (i < text.size() && (text[i] == '+' || text[i] == '-'))
                ++i;
            if (digits() == 0)
                return false;
        }
        return i == text.size();
    }

    bool equalsIgnoringCase(std::string_view text, std::string_view lower)
    {
        if (text.size() != lower.size())
            return false;
        for (std::size_t i = 0; i < text.size(); ++i) {
            const char c = text[i] >= 'A' && text[i] <= 'Z' ? static_cast<char>(text[i] + 32) : text[i];
            if (c != lower[i])
                return false;
        }
        return true;
    }

    bool parseSpecialFloat(std::string_view text, double& value)
    {
        const bool negative = text.starts_with('-');
        const bool isSigned = negative || text.starts_with('+');
        const auto word = isSigned ? text.substr(1) : text;
        if (equalsIgnoringCase(word, "inf") || equalsIgnoringCase(word, "infinity")) {
            value = negative ? -std::numeric_limits<double>::infinity() : std::numeric_limits<double>::infinity();
            return true;
        }
        if (!isSigned && equalsIgnoringCase(word, "nan")) {
            value = std::numeric_limits<double>::quiet_NaN();
            return true;
        }
        return false;
    }

} // namespace

std::string goQuote(std::string_view text)
{
    std::string out;
    out.reserve(text.size() + 2);
    out += '"';
    for (std::size_t i = 0; i < text.size();) {
        if (static_cast<unsigned char>(text[i]) < 0x80) {
            appendQuotedAscii(out, text[i++]);
            continue;
        }
        const auto rune = decodeUtf8(text.substr(i));
        if (!rune.valid)
            appendEscapedByte(out, static_cast<unsigned char>(text[i]));
        else if (isPrintable(rune.value))
            out += text.substr(i, rune.size);
        else
            appendEscapedRune(out, rune.value);
        i += rune.size;
    }
    out += '"';
    return out;
}

std::string goFormatF(double value)
{
    std::string out;
    if (formatSpecial(value, out))
        return out;
    if (std::fabs(value) < exactMax)
        return formatShortest(value, std::chars_format::fixed);
    return withoutExponent(formatShortest(value, std::chars_format::scientific));
}

std::string goFormatE(double value)
{
    std::string out;
    return formatSpecial(value, out) ? out : formatShortest(value, std::chars_format::scientific);
}

std::string goFormatG(double value)
{
    // Go decides as for %.6g when the shortest digits were asked for, however many they are.
    const double size = std::fabs(value);
    if (size != 0 && !(size >= 1e-4 && size < 1e6))
        return goFormatE(value);
    const auto whole = static_cast<int>(value);
    return whole != 0 && whole == value ? std::to_string(whole) : formatShortest(value, std::chars_format::fixed);
}

std::string goFormatG(double value, int precision)
{
    std::string out;
    if (formatSpecial(value, out))
        return out;
    char buffer[400];
    const int size = std::snprintf(buffer, sizeof buffer, "%.*g", std::min(std::max(precision, 0), 300), value);
    return {buffer, static_cast<std::size_t>(size)};
}

namespace {

bool isGoDigit(char c) { return c >= '0' && c <= '9'; }

/// [+-]0x…p[+-]…, where the exponent must be there.
bool parseHexFloat(std::string_view text, double& value)
{
    const bool isNegative = text.starts_with('-');
    if (isNegative || text.starts_with('+'))
        text.remove_prefix(1);
    if (!text.starts_with("0x") && !text.starts_with("0X"))
        return false;
    text.remove_prefix(2);
    const auto p = text.find_first_of("pP");
    if (p == std::string_view::npos || text.starts_with('-'))
        return false;
    // from_chars takes no plus and does without an exponent's digits.
    std::string plain(text);
    auto exponent = p + 1;
    if (exponent < plain.size() && plain[exponent] == '+')
        plain.erase(exponent, 1);
    else if (exponent < plain.size() && plain[exponent] == '-')
        ++exponent;
    if (exponent >= plain.size() || !isGoDigit(plain[exponent]))
        return false;
    double parsed = 0;
    const auto [end, error] = std::from_chars(plain.data(), plain.data() + plain.size(), parsed, std::chars_format::hex);
    if (end != plain.data() + plain.size())
        return false;
    if (error == std::errc::result_out_of_range) {
        parsed = std::strtod(("0x" + plain).c_str(), nullptr);
        if (std::isinf(parsed))
            return false;
    }
    value = isNegative ? -parsed : parsed;
    return true;
}

} // namespace

bool areUnderscoresPlaced(std::string_view text)
{
    char before = '^'; // '0': a digit or a prefix; '_'; '!': anything else
    if (text.starts_with('+') || text.starts_with('-'))
        text.remove_prefix(1);
    const bool isHex = text.starts_with("0x") || text.starts_with("0X");
    if (text.size() > 1 && text[0] == '0' && std::string_view("bBoOxX").contains(text[1])) {
        text.remove_prefix(2);
        before = '0';
    }
    for (const char c : text) {
        const bool isDigit = isGoDigit(c) || (isHex && ((c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F')));
        if (c == '_' ? before != '0' : !isDigit && before == '_')
            return false;
        before = c == '_' ? '_' : isDigit ? '0' : '!';
    }
    return before != '_';
}

bool goParseFloat(std::string_view text, double& value)
{
    if (text.find('_') != std::string_view::npos) {
        std::string plain(text);
        std::erase(plain, '_');
        return areUnderscoresPlaced(text) && goParseFloat(plain, value);
    }
    if (!isDecimalFloat(text))
        return parseSpecialFloat(text, value) || parseHexFloat(text, value);
    if (text.front() == '+')
        text.remove_prefix(1);
    double parsed = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), parsed);
    if (error == std::errc::result_out_of_range) {
        // Too small is 0 for Go, too large an error; from_chars does not say which it was.
        parsed = std::strtod(std::string(text).c_str(), nullptr);
        if (std::isinf(parsed))
            return false;
    }
    value = parsed;
    return end == text.data() + text.size();
}

Result<double> goParseFloat(std::string_view text)
{
    double value = 0;
    if (goParseFloat(text, value))
        return value;
    // Only a number that is too large is well written and yet refused.
    return fail(ErrorKind::InvalidInput,
        "strconv.ParseFloat: parsing " + goQuote(text) + (isDecimalFloat(text) ? ": value out of range" : ": invalid syntax"));
}

bool isValidUtf8(std::string_view text)
{
    constexpr std::uint64_t beyondAscii = 0x8080'8080'8080'8080;
    for (std::size_t i = 0; i < text.size();) {
        std::uint64_t several = beyondAscii;
        if (text.size() - i >= sizeof several)
            std::memcpy(&several, text.data() + i, sizeof several);
        if ((several & beyondAscii) == 0) {
            i += sizeof several;
            continue;
        }
        if (static_cast<unsigned char>(text[i]) < 0x80) {
            ++i;
            continue;
        }
        const auto rune = decodeUtf8(text.substr(i));
        if (!rune.valid)
            return false;
        i += rune.size;
    }
    return true;
}

std::int64_t toGoInteger(double v)
{
    constexpr double limit = 9223372036854775808.0;
    return v >= -limit && v < limit ? static_cast<std::int64_t>(v) : std::numeric_limits<std::int64_t>::min();
}


} // namespace halab
