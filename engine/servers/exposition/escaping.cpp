#include "exposition/escaping.h"

#include "base/utf8.h"
#include "exposition/characters.h"
#include "model/labels.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <utility>

namespace halab::exposition {

namespace {

constexpr std::array<std::pair<std::string_view, EscapingScheme>, 4> escapingSchemeNames{
    {{"allow-utf-8", EscapingScheme::AllowUtf8}, {"underscores", EscapingScheme::Underscores},
        {"dots", EscapingScheme::Dots}, {"values", EscapingScheme::Values}}};

std::string hexEscape(unsigned long codePoint)
{
    std::array<char, 24> text{};
    const int size = std::snprintf(text.data(), text.size(), "_%lx_", codePoint);
    return {text.data(), static_cast<std::size_t>(size)};
}

std::string escapeCharacter(char32_t rune, bool isLegacyCharacter, EscapingScheme escaping)
{
    if (escaping == EscapingScheme::Underscores)
        return isLegacyCharacter ? std::string(1, static_cast<char>(rune)) : "_";
    if (rune == '_')
        return "__";
    if (isLegacyCharacter)
        return {static_cast<char>(rune)};
    if (escaping == EscapingScheme::Values)
        return hexEscape(rune);
    return rune == '.' ? "_dot_" : "__";
}

} // namespace

std::optional<EscapingScheme> parseEscapingScheme(std::string_view name)
{
    const auto* found = std::ranges::find(escapingSchemeNames, name, &decltype(escapingSchemeNames)::value_type::first);
    return found == escapingSchemeNames.end() ? std::nullopt : std::optional(found->second);
}

std::string_view escapingSchemeName(EscapingScheme escaping)
{
    return std::ranges::find(escapingSchemeNames, escaping, &decltype(escapingSchemeNames)::value_type::second)->first;
}

std::string escapeName(std::string_view name, EscapingScheme escaping)
{
    if (escaping == EscapingScheme::AllowUtf8 || name.empty() || model::isValidMetricName(name))
        return std::string(name);
    std::string out = escaping == EscapingScheme::Values ? "U__" : "";
    for (bool isFirst = true; !name.empty(); isFirst = false) {
        const DecodedRune rune = decodeUtf8(name);
        const char c = name.front();
        out += escapeCharacter(rune.value, isFirst ? isMetricStart(c) : isMetricPart(c), escaping);
        name.remove_prefix(rune.size);
    }
    return out;
}

} // namespace halab::exposition
