#include "explain/words.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/rfc3339.h"
#include "base/words.h"
#include "explain/group_history.h"

#include <array>
#include <chrono>
#include <cmath>
#include <map>
#include <string_view>

namespace halab::explain {

std::string clockWords(Time at)
{
    const auto text = formatRfc3339Milli(at); // 2026-12-20T01:02:39.611Z
    return text.substr(11, 12);
}

std::string dateWords(Time at)
{
    static constexpr std::array months{Words::marked("January"), Words::marked("February"), Words::marked("March"),
        Words::marked("April"), Words::marked("May"), Words::marked("June"), Words::marked("July"),
        Words::marked("August"), Words::marked("September"), Words::marked("October"), Words::marked("November"),
        Words::marked("December")};
    const std::chrono::year_month_day date{std::chrono::floor<std::chrono::days>(at)};
    return filled(Words::tr("%1 %2 %3", "day, month, year"),
        {std::to_string(static_cast<unsigned>(date.day())),
            Words::tr(months.at(static_cast<unsigned>(date.month()) - 1)),
            std::to_string(static_cast<int>(date.year()))});
}

std::string ordinalWords(std::size_t number)
{
    static constexpr std::array words{Words::marked("first"), Words::marked("second"), Words::marked("third"),
        Words::marked("fourth"), Words::marked("fifth"), Words::marked("sixth"), Words::marked("seventh"),
        Words::marked("eighth"), Words::marked("ninth"), Words::marked("tenth")};
    if (number >= 1 && number <= words.size())
        return Words::tr(words.at(number - 1));
    if (Words::language() != "en")
        return std::to_string(number) + ".";
    const auto last = number % 100 / 10 == 1 ? 0 : number % 10;
    return std::to_string(number) + (last == 1 ? "st" : last == 2 ? "nd" : last == 3 ? "rd" : "th");
}

std::string countWords(std::size_t number, const std::string& noun)
{
    static const std::map<std::string_view, const char*> known{
        {"alert", Words::marked("%n alert|%n alerts", nullptr, 1)},
        {"more alert", Words::marked("%n more alert|%n more alerts", nullptr, 1)},
        {"group", Words::marked("%n group|%n groups", nullptr, 1)},
        {"sample", Words::marked("%n sample|%n samples", nullptr, 1)},
        {"Alertmanager", Words::marked("%n Alertmanager|%n Alertmanagers", nullptr, 1)},
        {"notification", Words::marked("%n notification|%n notifications", nullptr, 1)},
        {"message", Words::marked("%n message|%n messages", nullptr, 1)},
        {"more notification", Words::marked("%n more notification|%n more notifications", nullptr, 1)},
        {"log line", Words::marked("%n log line|%n log lines", nullptr, 1)},
        {"attempt", Words::marked("%n attempt|%n attempts", nullptr, 1)},
        {"event", Words::marked("%n event|%n events", nullptr, 1)},
        {"conclusion", Words::marked("%n conclusion|%n conclusions", nullptr, 1)},
        {"more event", Words::marked("%n more event|%n more events", nullptr, 1)},
        {"more group", Words::marked("%n more group|%n more groups", nullptr, 1)}};
    if (const auto found = known.find(noun); found != known.end())
        return Words::tr(found->second, nullptr, static_cast<int>(number));
    return std::to_string(number) + " " + noun + (number == 1 ? "" : "s");
}

std::string groupWords(const std::string& key, const std::string& other)
{
    return routeOfGroup(key) == routeOfGroup(other) ? readGroupKey(key).labels : key;
}

std::string memberWords(const std::string& member)
{
    return member.empty() ? Words::tr("another Alertmanager") : member;
}

} // namespace halab::explain
