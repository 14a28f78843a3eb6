#include "prometheus/ruletest/alert_texts.h"

#include "base/gotext.h"
#include "base/text.h"
#include "promql/functions.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace halab::prometheus {

namespace alert_texts {

// Like promtool, we use colours without checking that the output is a terminal.
constexpr std::string_view missing = "\033[0;31m", besides = "\033[0;32m", changed = "\033[0;33m", plain = "\033[0m";

std::string coloured(std::string_view colour, std::string_view text)
{
    return std::string(colour).append(text).append(plain);
}

std::string member(const std::string& name, const std::string& value) { return goQuote(name) + ": " + goQuote(value); }

std::string block(std::string_view open, const std::vector<std::string>& items, std::string_view close)
{
    std::string out(open);
    if (items.empty())
        return out.append(close);
    for (std::size_t i = 0; i < items.size(); ++i)
        out.append("\n    ").append(indented(items[i], "    ")).append(i + 1 < items.size() ? "," : "\n");
    return out.append(close);
}

std::string differenceOf(const LabelPairs& expected, const LabelPairs& got)
{
    std::map<std::string, std::pair<std::optional<std::string>, std::optional<std::string>>> members;
    for (const auto& [name, value] : expected)
        members[name].first = value;
    for (const auto& [name, value] : got)
        members[name].second = value;
    std::vector<std::string> items;
    items.reserve(members.size());
    for (const auto& [name, sides] : members) {
        const auto& [wanted, there] = sides;
        if (!there)
            items.push_back(coloured(missing, member(name, *wanted)));
        else if (!wanted)
            items.push_back(coloured(besides, member(name, *there)));
        else if (wanted == there)
            items.push_back(member(name, *there));
        else
            items.push_back(goQuote(name) + ": " + coloured(changed, goQuote(*wanted) + " => " + goQuote(*there)));
    }
    return block("{", items, "}");
}

std::string differenceOf(const AlertTexts& expected, const AlertTexts& got)
{
    return block("{",
        {"\"Annotations\": " + differenceOf(expected.annotations, got.annotations),
            "\"Labels\": " + differenceOf(expected.labels, got.labels)},
        "}");
}

/// Formats an alert that is in only one of the lists. Each line is coloured after its indentation.
std::string whole(std::string_view colour, const AlertTexts& alert)
{
    std::string out;
    for (const std::string& line : splitAt(differenceOf(alert, alert), '\n')) {
        const auto indent = std::min(line.find_first_not_of(' '), line.size());
        out += (out.empty() ? "" : "\n") + line.substr(0, indent) + coloured(colour, line.substr(indent));
    }
    return out;
}

} // namespace alert_texts

std::string indented(std::string_view lines, std::string_view by)
{
    std::string out;
    for (const char c : lines) {
        out += c;
        if (c == '\n')
            out += by;
    }
    return out;
}

std::string withoutColours(std::string text)
{
    for (const auto colour : {alert_texts::missing, alert_texts::besides, alert_texts::changed, alert_texts::plain})
        replaceAll(text, colour, "");
    return text;
}

std::string pairsText(const LabelPairs& pairs, const Traits& traits)
{
    return "{" + joined(pairs, ", ", [&traits](const auto& pair) {
        const bool isPlain = !traits.readsUtf8 || promql::isLabelName(pair.first, promql::Semantics::v2_42);
        return (isPlain ? pair.first : goQuote(pair.first)) + "=" + goQuote(pair.second);
    }) + "}";
}

std::string alertsText(const std::vector<AlertTexts>& alerts, const Traits& traits)
{
    if (alerts.empty())
        return "[]";
    std::string out = "[";
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        const std::string texts = "\nLabels:" + pairsText(alerts[i].labels, traits) +
            "\nAnnotations:" + pairsText(alerts[i].annotations, traits);
        out += (i > 0 ? ",\n" : "\n") + std::to_string(i) + ":" + indented(texts, "  ");
    }
    return out + "\n]";
}

std::string alertsDifference(const std::vector<AlertTexts>& expected, const std::vector<AlertTexts>& got)
{
    // promtool replaces an empty list with one alert without labels, so that every label shows as a difference.
    const std::vector<AlertTexts> none(1);
    const auto& wanted = expected.empty() ? none : expected;
    const auto& there = got.empty() ? none : got;
    const auto count = std::max(wanted.size(), there.size());
    std::vector<std::string> items;
    items.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        if (i >= there.size())
            items.push_back(alert_texts::whole(alert_texts::missing, wanted[i]));
        else if (i >= wanted.size())
            items.push_back(alert_texts::whole(alert_texts::besides, there[i]));
        else
            items.push_back(alert_texts::differenceOf(wanted[i], there[i]));
    }
    return alert_texts::block("[", items, "]");
}

} // namespace halab::prometheus
