#include "prometheus/ruletest/alert_format.h"

#include "base/gotext.h"
#include "base/text.h"
#include "promql/functions.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace halab::prometheus {

namespace {

// Like promtool, we use colours without checking that the output is a terminal.
constexpr std::string_view missingColour = "\033[0;31m", unexpectedColour = "\033[0;32m", changedColour = "\033[0;33m",
                           resetColour = "\033[0m";

std::string coloured(std::string_view colour, std::string_view text)
{
    return std::string(colour).append(text).append(resetColour);
}

std::string formatJsonMember(const std::string& name, const std::string& value)
{
    return goQuote(name) + ": " + goQuote(value);
}

std::string formatJsonBlock(std::string_view open, const std::vector<std::string>& items, std::string_view close)
{
    std::string out(open);
    if (items.empty())
        return out.append(close);
    for (std::size_t i = 0; i < items.size(); ++i)
        out.append("\n    ").append(indentAfterNewlines(items[i], "    ")).append(i + 1 < items.size() ? "," : "\n");
    return out.append(close);
}

std::string formatDiff(const LabelPairs& expected, const LabelPairs& actual)
{
    std::map<std::string, std::pair<std::optional<std::string>, std::optional<std::string>>> members;
    for (const auto& [name, value] : expected)
        members[name].first = value;
    for (const auto& [name, value] : actual)
        members[name].second = value;
    std::vector<std::string> items;
    items.reserve(members.size());
    for (const auto& [name, sides] : members) {
        const auto& [expectedValue, actualValue] = sides;
        if (!actualValue)
            items.push_back(coloured(missingColour, formatJsonMember(name, *expectedValue)));
        else if (!expectedValue)
            items.push_back(coloured(unexpectedColour, formatJsonMember(name, *actualValue)));
        else if (expectedValue == actualValue)
            items.push_back(formatJsonMember(name, *actualValue));
        else
            items.push_back(goQuote(name) + ": " +
                coloured(changedColour, goQuote(*expectedValue) + " => " + goQuote(*actualValue)));
    }
    return formatJsonBlock("{", items, "}");
}

std::string formatDiff(const RuleTestAlert& expected, const RuleTestAlert& actual)
{
    return formatJsonBlock("{",
        {"\"Annotations\": " + formatDiff(expected.annotations, actual.annotations),
            "\"Labels\": " + formatDiff(expected.labels, actual.labels)},
        "}");
}

/// Formats an alert that is in only one of the expected and actual lists. The text of each line is coloured, but its
/// indentation is not.
std::string formatUnpairedAlert(std::string_view colour, const RuleTestAlert& alert)
{
    std::string out;
    for (const std::string& line : splitAt(formatDiff(alert, alert), '\n')) {
        const auto indent = std::min(line.find_first_not_of(' '), line.size());
        out += (out.empty() ? "" : "\n") + line.substr(0, indent) + coloured(colour, line.substr(indent));
    }
    return out;
}

} // namespace

std::string indentAfterNewlines(std::string_view lines, std::string_view indent)
{
    std::string out(lines);
    replaceAll(out, "\n", "\n" + std::string(indent));
    return out;
}

std::string stripAnsiColours(std::string text)
{
    for (const auto colour : {missingColour, unexpectedColour, changedColour, resetColour})
        replaceAll(text, colour, "");
    return text;
}

std::string formatLabelPairs(const LabelPairs& pairs, const Traits& traits)
{
    return "{" + joined(pairs, ", ", [&traits](const auto& pair) {
        const bool isPlain = !traits.allowsUtf8Names || promql::isLabelName(pair.first, promql::Semantics::v2_42);
        return (isPlain ? pair.first : goQuote(pair.first)) + "=" + goQuote(pair.second);
    }) + "}";
}

std::string formatAlertList(const std::vector<RuleTestAlert>& alerts, const Traits& traits)
{
    if (alerts.empty())
        return "[]";
    std::string out = "[";
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        const std::string texts = "\nLabels:" + formatLabelPairs(alerts[i].labels, traits) +
            "\nAnnotations:" + formatLabelPairs(alerts[i].annotations, traits);
        out += (i > 0 ? ",\n" : "\n") + std::to_string(i) + ":" + indentAfterNewlines(texts, "  ");
    }
    return out + "\n]";
}

std::string formatAlertDiff(const std::vector<RuleTestAlert>& expected, const std::vector<RuleTestAlert>& actual)
{
    // promtool replaces an empty list with one alert without labels, so that every label shows as a difference.
    const std::vector<RuleTestAlert> placeholder(1);
    const auto& expectedAlerts = expected.empty() ? placeholder : expected;
    const auto& actualAlerts = actual.empty() ? placeholder : actual;
    const auto count = std::max(expectedAlerts.size(), actualAlerts.size());
    std::vector<std::string> items;
    items.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        if (i >= actualAlerts.size())
            items.push_back(formatUnpairedAlert(missingColour, expectedAlerts[i]));
        else if (i >= expectedAlerts.size())
            items.push_back(formatUnpairedAlert(unexpectedColour, actualAlerts[i]));
        else
            items.push_back(formatDiff(expectedAlerts[i], actualAlerts[i]));
    }
    return formatJsonBlock("[", items, "]");
}

} // namespace halab::prometheus
