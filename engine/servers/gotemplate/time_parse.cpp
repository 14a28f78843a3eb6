// Parses a time according to a layout, as Go's time.Parse does.

#include "base/ascii.h"
#include "base/gotext.h"
#include "gotemplate/go_time.h"

#include <algorithm>
#include <optional>

namespace halab::gotemplate {

namespace {

constexpr std::string_view decimalDigits = "0123456789";

struct DateTimeFields {
    int year = 0, month = 1, day = 1, yearDay = 0, hour = 0, minute = 0, second = 0;
};

/// A numeric element of a Go time layout, such as "2006" for the year.
struct NumericLayoutElement {
    std::string_view layout;
    std::size_t digitsMin, digitsMax;
    int DateTimeFields::*field;
    int minValue, maxValue;
    /// Name of the field in error messages.
    const char* name;
};

constexpr auto numericLayoutElements = std::to_array<NumericLayoutElement>({
    {"2006", 4, 4, &DateTimeFields::year, 0, 9999, "year"},
    {"06", 2, 2, &DateTimeFields::year, 0, 99, "year"},
    {"01", 2, 2, &DateTimeFields::month, 1, 12, "month"},
    {"1", 1, 2, &DateTimeFields::month, 1, 12, "month"},
    {"02", 2, 2, &DateTimeFields::day, 1, 31, "day"},
    {"2", 1, 2, &DateTimeFields::day, 1, 31, "day"},
    {"_2", 1, 2, &DateTimeFields::day, 1, 31, "day"},
    {"002", 3, 3, &DateTimeFields::yearDay, 1, 366, "day-of-year"},
    {"__2", 1, 3, &DateTimeFields::yearDay, 1, 366, "day-of-year"},
    {"15", 1, 2, &DateTimeFields::hour, 0, 23, "hour"},
    {"03", 2, 2, &DateTimeFields::hour, 0, 12, "hour"},
    {"3", 1, 2, &DateTimeFields::hour, 0, 12, "hour"},
    {"04", 2, 2, &DateTimeFields::minute, 0, 59, "minute"},
    {"4", 1, 2, &DateTimeFields::minute, 0, 59, "minute"},
    {"05", 2, 2, &DateTimeFields::second, 0, 59, "second"},
    {"5", 1, 2, &DateTimeFields::second, 0, 59, "second"},
});

/// Consumes a time string one layout element at a time. The parse functions return false on a mismatch.
class TimeParser {
public:
    explicit TimeParser(std::string_view text)
        : m_rest(text)
    {
    }

    std::string_view rest() const { return m_rest; }
    /// Returns the name of a field whose value is out of range, or nullptr.
    const char* outOfRangeField() const { return m_outOfRangeField; }

    bool parseElement(std::string_view element, std::string_view remainingLayout)
    {
        if (element == "_2006")
            return parseLiteral('_') && parseElement("2006", remainingLayout);
        if (const auto* found = std::ranges::find(numericLayoutElements, element, &NumericLayoutElement::layout);
            found != numericLayoutElements.end())
            return parseNumber(*found, remainingLayout);
        if (element.size() == 1)
            return parseLiteral(element.front());
        if (element.starts_with("Jan"))
            return parseName(monthName, 1, 12, element.size() == 3, m_fields.month);
        if (int weekday = 0; element.starts_with("Mon"))
            return parseName(weekdayName, 0, 6, element.size() == 3, weekday);
        if (element == "PM" || element == "pm") {
            m_isAfternoon = accept(element);
            return *m_isAfternoon || accept(element == "PM" ? "AM" : "am");
        }
        if (element == "MST")
            return parseZoneAbbreviation();
        if (element.front() == '.' || element.front() == ',')
            return parseFraction(element[1] == '0' ? element.size() - 1 : 0) || element[1] == '9';
        return parseZoneOffset(element);
    }

    GoTime buildTime()
    {
        DateTimeFields& p = m_fields;
        if (m_isAfternoon && p.hour <= 12)
            p.hour = p.hour % 12 + (*m_isAfternoon ? 12 : 0);
        const auto days = p.yearDay > 0 ? daysOf(p.year, 1, p.yearDay) : daysOf(p.year, p.month, p.day);
        if (days >= (p.yearDay > 0 ? daysOf(p.year + 1, 1, 1) : daysOf(p.year, p.month + 1, 1)))
            m_outOfRangeField = p.yearDay > 0 ? "day-of-year" : "day";
        m_time.seconds = ((days * 24 + p.hour) * 60 + p.minute) * 60 + p.second - m_time.offset;
        return m_time;
    }

private:
    /// Consumes `text` if the input starts with it, and returns whether it did.
    bool accept(std::string_view text)
    {
        const bool matches = m_rest.starts_with(text);
        m_rest.remove_prefix(matches ? text.size() : 0);
        return matches;
    }
    /// Consumes `c`. One space in the layout matches a run of spaces.
    bool parseLiteral(char c)
    {
        const bool matches = accept({&c, 1}) || (c == ' ' && m_rest.empty());
        while (c == ' ' && accept(" ")) { }
        return matches;
    }
    bool parseDigits(std::size_t minCount, std::size_t maxCount, int& out)
    {
        const auto count = std::min({m_rest.find_first_not_of(decimalDigits), m_rest.size(), maxCount});
        out = 0;
        for (const char c : m_rest.substr(0, count))
            out = out * 10 + (c - '0');
        m_rest.remove_prefix(count);
        return count >= minCount;
    }
    bool parseNumber(const NumericLayoutElement& element, std::string_view remainingLayout)
    {
        while (element.layout.front() == '_' && accept(" ")) { }
        int& value = m_fields.*element.field;
        if (!parseDigits(element.digitsMin, element.digitsMax, value))
            return false;
        if (value < element.minValue || value > element.maxValue)
            m_outOfRangeField = element.name;
        if (element.layout == "06")
            value += value >= 69 ? 1900 : 2000;
        // Seconds may have a fraction even if the layout has none.
        if (element.field == &DateTimeFields::second && !remainingLayout.starts_with('.') &&
            !remainingLayout.starts_with(','))
            parseFraction(0);
        return m_outOfRangeField == nullptr;
    }
    /// Parses fractional seconds with exactly `count` digits, or with any number of digits if `count` is 0.
    bool parseFraction(std::size_t count)
    {
        if (!m_rest.starts_with('.') && !m_rest.starts_with(','))
            return false;
        const auto length = std::min(m_rest.find_first_not_of(decimalDigits, 1), m_rest.size()) - 1;
        if (length == 0 || length < count)
            return false;
        std::string fraction(m_rest.substr(1, count > 0 ? count : length));
        m_rest.remove_prefix(fraction.size() + 1);
        fraction.resize(9, '0');
        m_time.nanoseconds = std::stoi(fraction);
        return true;
    }
    /// Parses a month or weekday name, ignoring case, and stores its number in `out`.
    bool parseName(const char* (*nameOf)(std::int64_t), int first, int last, bool isShort, int& out)
    {
        for (out = first; out <= last; ++out) {
            const auto candidate = std::string_view(nameOf(out)).substr(0, isShort ? 3 : std::string_view::npos);
            if (equalIgnoringCase(m_rest.substr(0, candidate.size()), candidate))
                return accept(m_rest.substr(0, candidate.size()));
        }
        return false;
    }
    bool parseZoneAbbreviation()
    {
        const auto letters = m_rest.substr(0, m_rest.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
        if (letters.size() < 3 || letters.size() > 5)
            return false;
        std::ranges::copy(letters, m_time.zone.begin());
        return accept(letters);
    }
    /// Parses a UTC offset in a form such as -07, -07:00 or Z070000.
    bool parseZoneOffset(std::string_view form)
    {
        if (form.front() == 'Z' && accept("Z"))
            return true;
        const bool isWest = accept("-");
        if (!isWest && !accept("+"))
            return false;
        const bool hasColons = form.contains(':');
        const auto parts = hasColons ? form.size() / 3 : form.size() / 2;
        int unit = 3600;
        for (std::size_t i = 0; i < parts; ++i, unit /= 60) {
            int value = 0;
            if ((i > 0 && hasColons && !accept(":")) || !parseDigits(2, 2, value))
                return false;
            m_time.offset += (isWest ? -value : value) * unit;
        }
        return true;
    }

    /// The input that has not been consumed yet.
    std::string_view m_rest;
    DateTimeFields m_fields;
    GoTime m_time;
    std::optional<bool> m_isAfternoon;
    const char* m_outOfRangeField = nullptr;
};

} // namespace

Result<GoTime> parseTime(std::string_view layout, std::string_view text)
{
    TimeParser parser(text);
    const auto parseError = [&](const std::string& detail) {
        const char* const field = parser.outOfRangeField();
        return fail(ErrorKind::InvalidInput,
            "parsing time " + goQuote(text) +
                (field != nullptr ? ": " + std::string(field) + " out of range" : detail));
    };
    for (std::string_view remainingLayout = layout; !remainingLayout.empty();) {
        const auto element = remainingLayout.substr(0, layoutPieceLength(remainingLayout)), input = parser.rest();
        remainingLayout.remove_prefix(element.size());
        while (element == " " && remainingLayout.starts_with(' '))
            remainingLayout.remove_prefix(1);
        if (!parser.parseElement(element, remainingLayout))
            return parseError(
                " as " + goQuote(layout) + ": cannot parse " + goQuote(input) + " as " + goQuote(element));
    }
    if (!parser.rest().empty())
        return parseError(": extra text: " + goQuote(parser.rest()));
    const GoTime time = parser.buildTime();
    if (parser.outOfRangeField() != nullptr)
        return parseError({});
    return time;
}

} // namespace halab::gotemplate
