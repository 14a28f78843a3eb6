#include "base/visible.h"

#include "base/utf8.h"

#include <algorithm>
#include <array>

namespace halab {

namespace visible {

struct Range {
    char32_t first, last;
};

/// Code points that control a display or are invisible.
constexpr std::array<Range, 13> hidden{{
    {0x00, 0x1f}, // control characters
    {0x7f, 0x9f}, // DEL and C1 controls, including one-character escapes
    {0xad, 0xad}, // soft hyphen
    {0x61c, 0x61c}, // Arabic letter mark
    {0x180e, 0x180e}, // Mongolian vowel separator
    {0x200b, 0x200b}, // zero width space
    {0x200e, 0x200f}, // direction marks
    {0x2028, 0x202e}, // line and paragraph separators, bidi embeddings and overrides
    {0x2060, 0x206f}, // word joiner, invisible operators, bidi isolates
    {0xfeff, 0xfeff}, // byte order mark
    {0xfff9, 0xfffb}, // interlinear annotations
    {0xfffe, 0xffff}, // noncharacters
    {0xe0000, 0xe007f}, // tags
}};

bool isHidden(char32_t rune)
{
    return std::any_of(
        hidden.begin(), hidden.end(), [&](const Range& range) { return rune >= range.first && rune <= range.last; });
}

/// Returns true for the zero-width joiner and non-joiner. Persian, Indic scripts and emoji need them, but after an
/// ASCII character they are merely invisible.
bool isJoiner(char32_t rune) { return rune == 0x200c || rune == 0x200d; }

void spellHex(std::string& out, std::string_view head, char32_t value, int digits)
{
    out += head;
    for (int shift = 4 * (digits - 1); shift >= 0; shift -= 4)
        out += "0123456789abcdef"[value >> shift & 0xf];
}

void spell(std::string& out, char32_t rune)
{
    if (rune < 0x20)
        return spellHex(out, "\\x", rune, 2);
    if (rune < 0x10000)
        return spellHex(out, "\\u", rune, 4);
    spellHex(out, "\\u", 0xd7c0 + (rune >> 10), 4); // A surrogate pair, as in JSON.
    spellHex(out, "\\u", 0xdc00 + (rune & 0x3ff), 4);
}

std::string shown(std::string_view text, bool keepsLines)
{
    std::string out;
    out.reserve(text.size());
    char32_t before = 0;
    for (std::size_t i = 0; i < text.size();) {
        const auto rune = decodeUtf8(text.substr(i));
        const auto bytes = text.substr(i, rune.size);
        i += rune.size;
        if (keepsLines && rune.value == '\r' && text.substr(i).starts_with('\n'))
            continue; // Drop the CR of a Windows line ending.
        if (!rune.valid)
            spellHex(out, "\\x", static_cast<unsigned char>(bytes.front()), 2);
        else if (rune.value == '\n' || rune.value == '\t')
            out += keepsLines ? bytes : rune.value == '\n' ? "\\n" : "\\t";
        else if (isHidden(rune.value) || (isJoiner(rune.value) && before < 0x80))
            spell(out, rune.value);
        else
            out += bytes;
        before = rune.value;
    }
    return out;
}

} // namespace visible

std::string visibleLine(std::string_view text) { return visible::shown(text, false); }
std::string visibleText(std::string_view text) { return visible::shown(text, true); }

} // namespace halab
