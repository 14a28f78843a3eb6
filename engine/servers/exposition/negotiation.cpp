#include "exposition/negotiation.h"

#include "base/gotext.h"
#include "base/text.h"
#include "exposition/registry.h"

#include <algorithm>
#include <string>
#include <vector>

namespace halab::exposition {

namespace {

    constexpr std::size_t choicesMax = 64;

    struct Choice {
        std::string_view type, version, escaping;
        double quality = 1;
    };

    /// Cuts off what stands before the separator.
    std::string_view takeUntil(std::string_view& rest, char separator)
    {
        const auto end = std::min(rest.find(separator), rest.size());
        const auto part = rest.substr(0, end);
        rest.remove_prefix(std::min(end + 1, rest.size()));
        return trimmed(part);
    }

    Choice readChoice(std::string_view text)
    {
        Choice choice;
        choice.type = takeUntil(text, ';');
        while (!text.empty()) {
            auto value = takeUntil(text, ';');
            const auto name = takeUntil(value, '=');
            value = trimmed(value);
            if (name == "version")
                choice.version = value;
            else if (name == "escaping")
                choice.escaping = value;
            else if (name == "q" && !goParseFloat(value, choice.quality))
                choice.quality = 1;
        }
        return choice;
    }

    /// The best first.
    std::vector<Choice> readChoices(std::string_view accept)
    {
        std::vector<Choice> choices;
        while (!accept.empty() && choices.size() < choicesMax)
            choices.push_back(readChoice(takeUntil(accept, ',')));
        std::stable_sort(
            choices.begin(), choices.end(), [](const Choice& a, const Choice& b) { return a.quality > b.quality; });
        return choices;
    }

    bool isPlainText(const Choice& choice)
    {
        return choice.type == "text/plain" && (choice.version.empty() || choice.version == "0.0.4");
    }

} // namespace

EscapingScheme negotiateEscaping(std::string_view accept)
{
    auto escaping = EscapingScheme::Underscores;
    for (const Choice& choice : readChoices(accept)) {
        escaping = parseEscapingScheme(choice.escaping).value_or(escaping);
        if (isPlainText(choice))
            break;
    }
    return escaping;
}

NegotiatedFormat negotiate(std::string_view accept)
{
    for (const Choice& choice : readChoices(accept)) {
        if (isPlainText(choice))
            break;
        if (choice.type != "application/openmetrics-text")
            continue;
        if (choice.version == "1.0.0")
            return {Format::OpenMetrics, "application/openmetrics-text; version=1.0.0; charset=utf-8"};
        if (choice.version == "0.0.1" || choice.version.empty())
            return {Format::OpenMetrics, "application/openmetrics-text; version=0.0.1; charset=utf-8"};
    }
    return {Format::Text, textContentType};
}

} // namespace halab::exposition
