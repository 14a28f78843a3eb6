#include "explain/formatting.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "base/rfc3339.h"
#include "explain/history/group_history.h"
#include "tracking/group_key.h"

#include <array>
#include <chrono>
#include <cmath>
#include <map>
#include <string_view>

namespace halab::explain {

std::string formatTimeOfDay(Time at)
{
    const auto text = formatRfc3339Milli(at); // 2026-12-20T01:02:39.611Z
    return text.substr(11, 12);
}

std::string formatLongDate(Time at)
{
    static constexpr std::array months{I18n::trNoop("January"), I18n::trNoop("February"), I18n::trNoop("March"),
        I18n::trNoop("April"), I18n::trNoop("May"), I18n::trNoop("June"), I18n::trNoop("July"), I18n::trNoop("August"),
        I18n::trNoop("September"), I18n::trNoop("October"), I18n::trNoop("November"), I18n::trNoop("December")};
    const std::chrono::year_month_day date{std::chrono::floor<std::chrono::days>(at)};
    return formatText(I18n::tr("%1 %2 %3", "day, month, year"),
        {std::to_string(static_cast<unsigned>(date.day())),
            I18n::tr(months.at(static_cast<unsigned>(date.month()) - 1)),
            std::to_string(static_cast<int>(date.year()))});
}

std::string formatOrdinal(std::size_t number)
{
    static constexpr std::array ordinals{I18n::trNoop("first"), I18n::trNoop("second"), I18n::trNoop("third"),
        I18n::trNoop("fourth"), I18n::trNoop("fifth"), I18n::trNoop("sixth"), I18n::trNoop("seventh"),
        I18n::trNoop("eighth"), I18n::trNoop("ninth"), I18n::trNoop("tenth")};
    if (number >= 1 && number <= ordinals.size())
        return I18n::tr(ordinals.at(number - 1));
    if (I18n::language() != "en")
        return std::to_string(number) + ".";
    const auto lastDigit = number % 100 / 10 == 1 ? 0 : number % 10;
    return std::to_string(number) + (lastDigit == 1 ? "st" : lastDigit == 2 ? "nd" : lastDigit == 3 ? "rd" : "th");
}

std::string formatCount(std::size_t number, const std::string& noun)
{
    static const std::map<std::string_view, const char*> pluralForms{
        {"alert", I18n::trNoop("%n alert|%n alerts", nullptr, 1)},
        {"more alert", I18n::trNoop("%n more alert|%n more alerts", nullptr, 1)},
        {"group", I18n::trNoop("%n group|%n groups", nullptr, 1)},
        {"sample", I18n::trNoop("%n sample|%n samples", nullptr, 1)},
        {"Alertmanager", I18n::trNoop("%n Alertmanager|%n Alertmanagers", nullptr, 1)},
        {"notification", I18n::trNoop("%n notification|%n notifications", nullptr, 1)},
        {"more notification", I18n::trNoop("%n more notification|%n more notifications", nullptr, 1)},
        {"log line", I18n::trNoop("%n log line|%n log lines", nullptr, 1)},
        {"attempt", I18n::trNoop("%n attempt|%n attempts", nullptr, 1)},
        {"event", I18n::trNoop("%n event|%n events", nullptr, 1)},
        {"conclusion", I18n::trNoop("%n conclusion|%n conclusions", nullptr, 1)},
        {"more event", I18n::trNoop("%n more event|%n more events", nullptr, 1)},
        {"more group", I18n::trNoop("%n more group|%n more groups", nullptr, 1)}};
    if (const auto found = pluralForms.find(noun); found != pluralForms.end())
        return I18n::tr(found->second, nullptr, static_cast<int>(number));
    return std::to_string(number) + " " + noun + (number == 1 ? "" : "s");
}

std::string formatGroup(const std::string& key, const std::string& other)
{
    return tracking::routeOfGroup(key) == tracking::routeOfGroup(other) ? tracking::parseGroupKey(key).labels : key;
}

std::string memberDisplayName(const std::string& member)
{
    return member.empty() ? I18n::tr("another Alertmanager") : member;
}

} // namespace halab::explain
