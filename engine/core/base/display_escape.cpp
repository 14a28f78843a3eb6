#include "base/display_escape.h"

#include "base/utf8.h"

#include <algorithm>
#include <array>

namespace halab {

namespace {

struct CodePointRange {
    char32_t first, last;
};

/// Code points that control a display or are invisible.
constexpr std::array<CodePointRange, 13> invisibleRanges{{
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

bool isControlOrInvisible(char32_t rune)
{
    return std::ranges::any_of(
        invisibleRanges, [&](const CodePointRange& range) { return rune >= range.first && rune <= range.last; });
}

/// Returns true for the zero-width joiner and non-joiner. Persian, Indic scripts and emoji need them, but after an
/// ASCII character they are merely invisible.
bool isJoiner(char32_t rune) { return rune == 0x200c || rune == 0x200d; }

void appendHexEscape(std::string& out, std::string_view prefix, char32_t value, int digits)
{
    out += prefix;
    for (int shift = 4 * (digits - 1); shift >= 0; shift -= 4)
        out += "0123456789abcdef"[value >> shift & 0xf];
}

void appendCodePointEscape(std::string& out, char32_t rune)
{
    if (rune < 0x20)
        return appendHexEscape(out, "\\x", rune, 2);
    if (rune < 0x10000)
        return appendHexEscape(out, "\\u", rune, 4);
    appendHexEscape(out, "\\u", 0xd7c0 + (rune >> 10), 4); // A surrogate pair, as in JSON.
    appendHexEscape(out, "\\u", 0xdc00 + (rune & 0x3ff), 4);
}

std::string escapeInvisible(std::string_view text, bool preservesLines)
{
    std::string out;
    out.reserve(text.size());
    char32_t previous = 0;
    for (std::size_t i = 0; i < text.size();) {
        const auto rune = decodeUtf8(text.substr(i));
        const auto bytes = text.substr(i, rune.size);
        i += rune.size;
        if (preservesLines && rune.value == '\r' && text.substr(i).starts_with('\n'))
            continue; // Drop the CR of a Windows line ending.
        if (!rune.valid)
            appendHexEscape(out, "\\x", static_cast<unsigned char>(bytes.front()), 2);
        else if (rune.value == '\n' || rune.value == '\t')
            out += preservesLines ? bytes : rune.value == '\n' ? "\\n" : "\\t";
        else if (isControlOrInvisible(rune.value) || (isJoiner(rune.value) && previous < 0x80))
            appendCodePointEscape(out, rune.value);
        else
            out += bytes;
        previous = rune.value;
    }
    return out;
}

} // namespace

std::string escapeLineForDisplay(std::string_view text) { return escapeInvisible(text, false); }
std::string escapeForDisplay(std::string_view text) { return escapeInvisible(text, true); }

} // namespace halab
