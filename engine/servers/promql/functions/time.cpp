#include "promql/functions.h"

#include "base/gotext.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

// The time of evaluation, and parts of dates (UTC).

namespace halab::promql {

namespace time_family {

constexpr std::uint64_t secondsPerDay = 86'400;

/// A time in Go's count: seconds since a year so early that none is negative, wrapping where a number ends. Years
/// repeat after 400.
class Moment {
public:
    explicit Moment(std::int64_t unixSeconds)
    {
        constexpr std::uint64_t unixEpoch = 9'223'372'028'715'321'600ULL; // in that count
        const auto seconds = static_cast<std::uint64_t>(unixSeconds) + unixEpoch;
        secondOfDay = seconds % secondsPerDay;
        weekday = (seconds / secondsPerDay + 1) % 7; // that year began with a Monday
        settleDate(seconds / secondsPerDay);
    }

    std::uint64_t secondOfDay = 0, weekday = 0;
    std::int64_t year = 0;
    std::uint64_t yearDay = 0; ///< from 0
    std::uint64_t month = 0, day = 0, monthDays = 0;

private:
    void settleDate(std::uint64_t days)
    {
        constexpr std::uint64_t perYear = 365;
        constexpr std::uint64_t per4Years = 4 * perYear + 1;
        constexpr std::uint64_t perCentury = 25 * per4Years - 1;
        constexpr std::uint64_t per400Years = 4 * perCentury + 1;
        constexpr std::int64_t firstYear = -292'277'022'399;
        const auto cycles = days / per400Years;
        days %= per400Years;
        const auto centuries = std::min<std::uint64_t>(days / perCentury, 3);
        days -= centuries * perCentury;
        const auto fours = days / per4Years;
        days %= per4Years;
        const auto years = std::min<std::uint64_t>(days / perYear, 3);
        yearDay = days - years * perYear;
        year = static_cast<std::int64_t>(cycles * 400 + centuries * 100 + fours * 4 + years) + firstYear;
        // The first of a cycle is the year 1: leap are the fourth years, but for the last of the first three centuries.
        const bool leap = years == 3 && (fours < 24 || centuries == 3);
        std::array<std::uint64_t, 12> lengths{31, leap ? 29U : 28U, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
        day = yearDay;
        while (day >= lengths[month])
            day -= lengths[month++];
        monthDays = lengths[month];
        ++month;
        ++day;
    }
};

double year(const Moment& m) { return static_cast<double>(m.year); }
double month(const Moment& m) { return static_cast<double>(m.month); }
double dayOfMonth(const Moment& m) { return static_cast<double>(m.day); }
double dayOfWeek(const Moment& m) { return static_cast<double>(m.weekday); }
double dayOfYear(const Moment& m) { return static_cast<double>(m.yearDay + 1); }
double daysInMonth(const Moment& m) { return static_cast<double>(m.monthDays); }
double hour(const Moment& m) { return static_cast<double>(m.secondOfDay / 3600); }
double minute(const Moment& m) { return static_cast<double>(m.secondOfDay / 60 % 60); }

template <double (*part)(const Moment&)>
Result<Block> datePart(BlockCall& call)
{
    if (call.arguments.empty()) {
        std::vector<double> cells(call.grid.steps);
        for (std::size_t step = 0; step < cells.size(); ++step)
            cells[step] = part(Moment(call.grid.time(step) / 1000));
        return Block::scalar(std::move(cells));
    }
    auto block = std::move(call.vector(0));
    mapCells(block, call.stop, [](double v, std::size_t) { return part(Moment(toGoInteger(v))); });
    block.dropNames();
    return block;
}

Result<Block> time(BlockCall& call)
{
    std::vector<double> cells(call.grid.steps);
    for (std::size_t step = 0; step < cells.size(); ++step)
        cells[step] = static_cast<double>(call.grid.time(step)) / 1000;
    return Block::scalar(std::move(cells));
}

/// Of what is not a selector, whose samples' own times the evaluator gives.
Result<Block> timestamp(BlockCall& call)
{
    auto block = std::move(call.vector(0));
    mapCells(block, call.stop, [&](double, std::size_t step) { return static_cast<double>(call.grid.time(step)) / 1000; });
    block.dropNames();
    return block;
}

} // namespace time_family

std::vector<Function> timeFunctions()
{
    using namespace time_family;
    using enum ValueType;
    return {
        {"time", {}, 0, Scalar, time_family::time},
        {"timestamp", {Vector}, 0, Vector, timestamp},
        {"year", {Vector}, 1, Vector, datePart<time_family::year>},
        {"month", {Vector}, 1, Vector, datePart<time_family::month>},
        {"day_of_month", {Vector}, 1, Vector, datePart<dayOfMonth>},
        {"day_of_week", {Vector}, 1, Vector, datePart<dayOfWeek>},
        {"day_of_year", {Vector}, 1, Vector, datePart<dayOfYear>},
        {"days_in_month", {Vector}, 1, Vector, datePart<daysInMonth>},
        {"hour", {Vector}, 1, Vector, datePart<time_family::hour>},
        {"minute", {Vector}, 1, Vector, datePart<time_family::minute>},
    };
}

} // namespace halab::promql
