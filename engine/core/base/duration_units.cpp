#include "base/duration_units.h"

#include "base/ascii.h"
#include "base/gotext.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>

namespace halab {

Result<Duration> parseDurationWithUnitErrors(std::string_view text)
{
    auto duration = parseDuration(text);
    if (duration)
        return duration;
    static constexpr std::array<std::string_view, 7> units{"y", "w", "d", "h", "m", "s", "ms"};
    const auto* firstAllowedUnit = units.begin();
    for (const auto* at = text.begin(); at != text.end() && isAsciiDigit(*at);) {
        const auto* begin = std::find_if_not(at, text.end(), isAsciiDigit<char>);
        if (std::uint64_t count = 0; std::from_chars(at, begin, count).ec != std::errc{})
            return fail(ErrorKind::InvalidInput, "not a valid duration string: " + goQuote(text));
        at = std::find_if(begin, text.end(), isAsciiDigit<char>);
        const std::string_view unit(begin, static_cast<std::size_t>(at - begin));
        const auto* known = std::ranges::find(units, unit);
        if (!unit.empty() && known == units.end())
            return fail(ErrorKind::InvalidInput, "unknown unit " + goQuote(unit) + " in duration " + goQuote(text));
        if (unit.empty() || known < firstAllowedUnit) // The generic error takes precedence.
            break;
        firstAllowedUnit = known + 1;
    }
    return duration;
}

} // namespace halab
