#include "base/byte_units.h"

#include <algorithm>
#include <iterator>

namespace halab {

namespace {

constexpr std::string_view unitLetters = "KMGTPE";

std::unexpected<Error> unitsError(std::string_view what, std::string_view text)
{
    return fail(ErrorKind::InvalidInput, "units: " + std::string(what) + " " + std::string(text));
}

/// The factor of "", "B", "KB", "KiB"; 0 for what is no unit.
double unitFactor(std::string_view unit, bool isLong)
{
    if (unit == "B")
        return 1;
    const auto power = unit.empty() ? std::string_view::npos : unitLetters.find(unit.front());
    if (power == std::string_view::npos || unit.substr(1) != (isLong ? "iB" : "B"))
        return 0;
    double factor = 1;
    for (std::size_t i = 0; i <= power; ++i)
        factor *= 1024;
    return factor;
}

bool isUnitDigit(char c) { return c >= '0' && c <= '9'; }

/// Digits from the front; false where they do not fit.
bool takeDigits(std::string_view& text, double& value, double& scale)
{
    std::int64_t whole = 0;
    for (; !text.empty() && isUnitDigit(text.front()); text.remove_prefix(1)) {
        if (__builtin_mul_overflow(whole, 10, &whole) || __builtin_add_overflow(whole, text.front() - '0', &whole))
            return false;
        scale *= 10;
    }
    value = static_cast<double>(whole);
    return true;
}

/// All units are of one kind: those with "i" or those without.
Result<std::int64_t> parseUnits(std::string_view text, bool isLong)
{
    auto rest = text;
    const bool isNegative = rest.starts_with('-');
    if (isNegative || rest.starts_with('+'))
        rest.remove_prefix(1);
    if (rest == "0")
        return 0;
    if (rest.empty())
        return unitsError("invalid", text);
    double sum = 0;
    while (!rest.empty()) {
        double whole = 0, part = 0, wholeScale = 1, partScale = 1;
        if (!takeDigits(rest, whole, wholeScale))
            return unitsError("invalid", text);
        if (rest.starts_with('.')) {
            rest.remove_prefix(1);
            if (!takeDigits(rest, part, partScale))
                return unitsError("invalid", text);
        }
        if (wholeScale == 1 && partScale == 1)
            return unitsError("invalid", text);
        const auto end = std::find_if(rest.begin(), rest.end(), [](char c) { return c == '.' || isUnitDigit(c); });
        const auto unit = rest.substr(0, static_cast<std::size_t>(end - rest.begin()));
        rest.remove_prefix(unit.size());
        const auto factor = unitFactor(unit, isLong);
        if (factor == 0)
            return unitsError("unknown unit " + std::string(unit) + " in", text);
        sum += (whole + part / partScale) * factor;
    }
    if (sum >= 9223372036854775808.0)
        return fail(ErrorKind::InvalidInput, "units: overflow parsing unit");
    return static_cast<std::int64_t>(isNegative ? -sum : sum);
}

} // namespace

Result<std::int64_t> parseByteUnits(std::string_view text)
{
    auto parsed = parseUnits(text, true);
    return parsed ? parsed : parseUnits(text, false);
}

std::string formatByteUnits(std::int64_t bytes)
{
    std::string out;
    for (std::size_t i = 0; i <= unitLetters.size(); ++i, bytes /= 1024) {
        if (const auto part = bytes % 1024; part != 0 || (i == 0 && bytes == 0))
            out.insert(0, std::to_string(part) + (i == 0 ? "B" : std::string(1, unitLetters[i - 1]) + "iB"));
        if (bytes / 1024 == 0)
            break;
    }
    return out;
}

} // namespace halab
