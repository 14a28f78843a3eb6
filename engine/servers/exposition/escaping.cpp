#include "exposition/escaping.h"

#include "base/gotext.h"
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

struct Utf8Character {
    std::string_view bytes;
    unsigned long codePoint;
};

/// Decodes the first UTF-8 character. For invalid input, returns one byte as U+FFFD.
Utf8Character decodeFirstCharacter(std::string_view text)
{
    const auto lead = static_cast<unsigned char>(text.front());
    const std::size_t size = lead < 0x80 ? 1 : lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
    if (!isValidUtf8(text.substr(0, size)))
        return {.bytes = text.substr(0, 1), .codePoint = 0xFFFD};
    unsigned long codePoint = size == 1 ? lead : lead & (0xFFU >> (size + 1));
    for (const char c : text.substr(1, size - 1))
        codePoint = codePoint << 6 | (static_cast<unsigned char>(c) & 0x3FU);
    return {.bytes = text.substr(0, size), .codePoint = codePoint};
}

std::string hexEscape(unsigned long codePoint)
{
    std::array<char, 24> text{};
    const int size = std::snprintf(text.data(), text.size(), "_%lx_", codePoint);
    return {text.data(), static_cast<std::size_t>(size)};
}

std::string escapeCharacter(const Utf8Character& character, bool isLegacyCharacter, EscapingScheme escaping)
{
    const char c = character.bytes.front();
    if (escaping == EscapingScheme::Underscores)
        return isLegacyCharacter ? std::string(1, c) : "_";
    if (c == '_')
        return "__";
    if (isLegacyCharacter)
        return {c};
    if (escaping == EscapingScheme::Values)
        return hexEscape(character.codePoint);
    return c == '.' ? "_dot_" : "__";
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
        const Utf8Character character = decodeFirstCharacter(name);
        const char c = character.bytes.front();
        out += escapeCharacter(character, isFirst ? isMetricStart(c) : isMetricPart(c), escaping);
        name.remove_prefix(character.bytes.size());
    }
    return out;
}

} // namespace halab::exposition
