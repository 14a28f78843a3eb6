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

constexpr std::array<std::pair<std::string_view, Escaping>, 4> words{{{"allow-utf-8", Escaping::AllowUtf8},
    {"underscores", Escaping::Underscores}, {"dots", Escaping::Dots}, {"values", Escaping::Values}}};

struct Character {
    std::string_view bytes;
    unsigned long point;
};

/// Decodes the first UTF-8 character. For invalid input, returns one byte as U+FFFD.
Character firstCharacter(std::string_view text)
{
    const auto lead = static_cast<unsigned char>(text.front());
    const std::size_t size = lead < 0x80 ? 1 : lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
    if (!isValidUtf8(text.substr(0, size)))
        return {.bytes = text.substr(0, 1), .point = 0xFFFD};
    unsigned long point = size == 1 ? lead : lead & (0xFFU >> (size + 1));
    for (const char c : text.substr(1, size - 1))
        point = point << 6 | (static_cast<unsigned char>(c) & 0x3FU);
    return {.bytes = text.substr(0, size), .point = point};
}

std::string hexadecimal(unsigned long point)
{
    std::array<char, 24> text{};
    const int size = std::snprintf(text.data(), text.size(), "_%lx_", point);
    return {text.data(), static_cast<std::size_t>(size)};
}

std::string replacement(const Character& character, bool isKnown, Escaping escaping)
{
    const char c = character.bytes.front();
    if (escaping == Escaping::Underscores)
        return isKnown ? std::string(1, c) : "_";
    if (c == '_')
        return "__";
    if (isKnown)
        return {c};
    if (escaping == Escaping::Values)
        return hexadecimal(character.point);
    return c == '.' ? "_dot_" : "__";
}

} // namespace

std::optional<Escaping> escapingNamed(std::string_view word)
{
    const auto* found = std::ranges::find(words, word, &decltype(words)::value_type::first);
    return found == words.end() ? std::nullopt : std::optional(found->second);
}

std::string_view escapingWord(Escaping escaping)
{
    return std::ranges::find(words, escaping, &decltype(words)::value_type::second)->first;
}

std::string escapeName(std::string_view name, Escaping escaping)
{
    if (escaping == Escaping::AllowUtf8 || name.empty() || model::isValidMetricName(name))
        return std::string(name);
    std::string out = escaping == Escaping::Values ? "U__" : "";
    for (bool isFirst = true; !name.empty(); isFirst = false) {
        const Character character = firstCharacter(name);
        const char c = character.bytes.front();
        out += replacement(character, isFirst ? isMetricStart(c) : isMetricPart(c), escaping);
        name.remove_prefix(character.bytes.size());
    }
    return out;
}

} // namespace halab::exposition
