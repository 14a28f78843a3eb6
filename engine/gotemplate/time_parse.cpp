// Parses a time according to a layout, as Go's time.Parse does.

#include "base/ascii.h"
#include "base/gotext.h"
#include "gotemplate/go_time.h"

#include <algorithm>
#include <optional>

namespace halab::gotemplate {

namespace time_parse {

constexpr std::string_view decimalDigits = "0123456789";

struct Parts {
    int year = 0, month = 1, day = 1, yearDay = 0, hour = 0, minute = 0, second = 0;
};

/// A layout element that stands for a number, such as "2006".
struct NumberPiece {
    std::string_view layout;
    std::size_t digitsMin, digitsMax;
    int Parts::*part;
    int least, most;
    /// Name of the field in error messages.
    const char* name;
};

constexpr auto numberPieces = std::to_array<NumberPiece>({
    {"2006", 4, 4, &Parts::year, 0, 9999, "year"},
    {"06", 2, 2, &Parts::year, 0, 99, "year"},
    {"01", 2, 2, &Parts::month, 1, 12, "month"},
    {"1", 1, 2, &Parts::month, 1, 12, "month"},
    {"02", 2, 2, &Parts::day, 1, 31, "day"},
    {"2", 1, 2, &Parts::day, 1, 31, "day"},
    {"_2", 1, 2, &Parts::day, 1, 31, "day"},
    {"002", 3, 3, &Parts::yearDay, 1, 366, "day-of-year"},
    {"__2", 1, 3, &Parts::yearDay, 1, 366, "day-of-year"},
    {"15", 1, 2, &Parts::hour, 0, 23, "hour"},
    {"03", 2, 2, &Parts::hour, 0, 12, "hour"},
    {"3", 1, 2, &Parts::hour, 0, 12, "hour"},
    {"04", 2, 2, &Parts::minute, 0, 59, "minute"},
    {"4", 1, 2, &Parts::minute, 0, 59, "minute"},
    {"05", 2, 2, &Parts::second, 0, 59, "second"},
    {"5", 1, 2, &Parts::second, 0, 59, "second"},
});

/// Consumes a time string one layout element at a time. The parse functions return false on a mismatch.
class TimeReader {
public:
    explicit TimeReader(std::string_view text)
        : m_rest(text)
    {
    }

    std::string_view rest() const { return m_rest; }
    /// Returns the name of a field whose value is out of range, or nullptr.
    const char* outOfRange() const { return m_outOfRange; }

    bool read(std::string_view piece, std::string_view behind)
    {
        if (piece == "_2006")
            return literal('_') && read("2006", behind);
        if (const auto* found = std::ranges::find(numberPieces, piece, &NumberPiece::layout);
            found != numberPieces.end())
            return number(*found, behind);
        if (piece.size() == 1)
            return literal(piece.front());
        if (piece.starts_with("Jan"))
            return name(monthName, 1, 12, piece.size() == 3, m_parts.month);
        if (int weekday = 0; piece.starts_with("Mon"))
            return name(weekdayName, 0, 6, piece.size() == 3, weekday);
        if (piece == "PM" || piece == "pm") {
            m_isAfternoon = accept(piece);
            return *m_isAfternoon || accept(piece == "PM" ? "AM" : "am");
        }
        if (piece == "MST")
            return zone();
        if (piece.front() == '.' || piece.front() == ',')
            return decimals(piece[1] == '0' ? piece.size() - 1 : 0) || piece[1] == '9';
        return offset(piece);
    }

    GoTime time()
    {
        Parts& p = m_parts;
        if (m_isAfternoon && p.hour <= 12)
            p.hour = p.hour % 12 + (*m_isAfternoon ? 12 : 0);
        const auto days = p.yearDay > 0 ? daysOf(p.year, 1, p.yearDay) : daysOf(p.year, p.month, p.day);
        if (days >= (p.yearDay > 0 ? daysOf(p.year + 1, 1, 1) : daysOf(p.year, p.month + 1, 1)))
            m_outOfRange = p.yearDay > 0 ? "day-of-year" : "day";
        m_time.seconds = ((days * 24 + p.hour) * 60 + p.minute) * 60 + p.second - m_time.offset;
        return m_time;
    }

private:
    /// Consumes `text` if the input starts with it, and returns whether it did.
    bool accept(std::string_view text)
    {
        const bool isThere = m_rest.starts_with(text);
        m_rest.remove_prefix(isThere ? text.size() : 0);
        return isThere;
    }
    /// Consumes `c`. One space in the layout matches a run of spaces.
    bool literal(char c)
    {
        const bool isThere = accept({&c, 1}) || (c == ' ' && m_rest.empty());
        while (c == ' ' && accept(" ")) { }
        return isThere;
    }
    bool digits(std::size_t least, std::size_t most, int& out)
    {
        const auto count = std::min({m_rest.find_first_not_of(decimalDigits), m_rest.size(), most});
        out = 0;
        for (const char c : m_rest.substr(0, count))
            out = out * 10 + (c - '0');
        m_rest.remove_prefix(count);
        return count >= least;
    }
    bool number(const NumberPiece& piece, std::string_view behind)
    {
        while (piece.layout.front() == '_' && accept(" ")) { }
        int& value = m_parts.*piece.part;
        if (!digits(piece.digitsMin, piece.digitsMax, value))
            return false;
        if (value < piece.least || value > piece.most)
            m_outOfRange = piece.name;
        if (piece.layout == "06")
            value += value >= 69 ? 1900 : 2000;
        // Seconds may have a fraction even if the layout has none.
        if (piece.part == &Parts::second && !behind.starts_with('.') && !behind.starts_with(','))
            decimals(0);
        return m_outOfRange == nullptr;
    }
    /// Parses fractional seconds with exactly `count` digits, or with any number of digits if `count` is 0.
    bool decimals(std::size_t count)
    {
        if (!m_rest.starts_with('.') && !m_rest.starts_with(','))
            return false;
        const auto length = std::min(m_rest.find_first_not_of(decimalDigits, 1), m_rest.size()) - 1;
        if (length == 0 || length < count)
            return false;
        std::string written(m_rest.substr(1, count > 0 ? count : length));
        m_rest.remove_prefix(written.size() + 1);
        written.resize(9, '0');
        m_time.nanoseconds = std::stoi(written);
        return true;
    }
    /// Parses a month or weekday name, ignoring case, and stores its number in `out`.
    bool name(const char* (*nameOf)(std::int64_t), int first, int last, bool isShort, int& out)
    {
        for (out = first; out <= last; ++out) {
            const auto wanted = std::string_view(nameOf(out)).substr(0, isShort ? 3 : std::string_view::npos);
            if (equalIgnoringCase(m_rest.substr(0, wanted.size()), wanted))
                return accept(m_rest.substr(0, wanted.size()));
        }
        return false;
    }
    bool zone()
    {
        const auto letters = m_rest.substr(0, m_rest.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
        if (letters.size() < 3 || letters.size() > 5)
            return false;
        std::ranges::copy(letters, m_time.zone.begin());
        return accept(letters);
    }
    /// Parses a UTC offset in a form such as -07, -07:00 or Z070000.
    bool offset(std::string_view form)
    {
        if (form.front() == 'Z' && accept("Z"))
            return true;
        const bool isWest = accept("-");
        if (!isWest && !accept("+"))
            return false;
        const bool hasColons = form.find(':') != std::string_view::npos;
        const auto parts = hasColons ? form.size() / 3 : form.size() / 2;
        int unit = 3600;
        for (std::size_t i = 0; i < parts; ++i, unit /= 60) {
            int value = 0;
            if ((i > 0 && hasColons && !accept(":")) || !digits(2, 2, value))
                return false;
            m_time.offset += (isWest ? -value : value) * unit;
        }
        return true;
    }

    /// The input that has not been consumed yet.
    std::string_view m_rest;
    Parts m_parts;
    GoTime m_time;
    std::optional<bool> m_isAfternoon;
    const char* m_outOfRange = nullptr;
};

} // namespace time_parse

Result<GoTime> parseTime(std::string_view layout, std::string_view text)
{
    time_parse::TimeReader reader(text);
    const auto wrong = [&](const std::string& what) {
        const char* const part = reader.outOfRange();
        return fail(ErrorKind::InvalidInput,
            "parsing time " + goQuote(text) + (part != nullptr ? ": " + std::string(part) + " out of range" : what));
    };
    for (std::string_view left = layout; !left.empty();) {
        const auto piece = left.substr(0, layoutPieceLength(left)), before = reader.rest();
        left.remove_prefix(piece.size());
        while (piece == " " && left.starts_with(' '))
            left.remove_prefix(1);
        if (!reader.read(piece, left))
            return wrong(" as " + goQuote(layout) + ": cannot parse " + goQuote(before) + " as " + goQuote(piece));
    }
    if (!reader.rest().empty())
        return wrong(": extra text: " + goQuote(reader.rest()));
    const GoTime time = reader.time();
    if (reader.outOfRange() != nullptr)
        return wrong({});
    return time;
}

} // namespace halab::gotemplate
