#include "base/text_wrap.h"

#include "base/text.h"
#include "base/utf8.h"

#include <algorithm>
#include <clocale>
#include <cwchar>

namespace halab {

namespace {

std::size_t processWrapColumns = wrapColumnsMax;

/// One character, or one colour sequence.
struct TerminalGlyph {
    std::size_t bytes = 1;
    int columns = 1;
};

int columnsOfCodePoint(char32_t codePoint)
{
    // wcwidth() knows Unicode only in a UTF-8 locale, and the user's may be another.
    static auto* const unicodeLocale = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    auto* const previousLocale = uselocale(unicodeLocale);
    const int columns = wcwidth(static_cast<wchar_t>(codePoint));
    uselocale(previousLocale);
    return columns < 0 ? 1 : columns;
}

TerminalGlyph firstGlyph(std::string_view text)
{
    if (const auto end = text.starts_with("\033[") ? text.find('m') : std::string_view::npos;
        end != std::string_view::npos)
        return {.bytes = end + 1, .columns = 0};
    if (static_cast<unsigned char>(text.front()) < 0x80)
        return {};
    const auto rune = decodeUtf8(text);
    return {.bytes = rune.size, .columns = columnsOfCodePoint(rune.value)};
}

int hangingIndentMax(int width) { return width * 3 / 5; }

/// Returns the column at which the rest of a long `line` continues.
int chooseHangingIndent(std::string_view line, int width)
{
    const auto start = std::min(line.find_first_not_of(' '), line.size());
    int indent = int(start) + (start == 0 || line.substr(start).starts_with("- ") ? 2 : 0);
    for (auto gap = line.find("  ", start); gap != std::string_view::npos; gap = line.find("  ", gap)) {
        gap = line.find_first_not_of(' ', gap);
        const int column = displayWidth(line.substr(0, gap));
        if (column > hangingIndentMax(width))
            break;
        indent = column;
    }
    return indent;
}

/// Returns the length in bytes of the longest prefix of `text` that fits into `width` columns.
std::size_t fittingBytes(std::string_view text, int width)
{
    std::size_t at = 0;
    while (at < text.size()) {
        const auto glyph = firstGlyph(text.substr(at));
        if (glyph.columns > width)
            break;
        width -= glyph.columns;
        at += glyph.bytes;
    }
    return at;
}

enum class LongWords { Break, Keep };

/// Removes the first line of at most `width` columns from `text`, with the spaces after it, and returns that line.
std::string_view takeWrappedLine(std::string_view& text, int width, LongWords longWords)
{
    auto end = fittingBytes(text, width);
    if (end < text.size()) {
        const auto space = text.rfind(' ', end);
        const auto lastKept = space == std::string_view::npos ? space : text.find_last_not_of(' ', space);
        if (lastKept != std::string_view::npos)
            end = lastKept + 1;
        else if (longWords == LongWords::Keep)
            end = std::min(text.find(' ', end), text.size());
    }
    const auto line = text.substr(0, end);
    text.remove_prefix(std::min(text.find_first_not_of(' ', end), text.size()));
    return line;
}

} // namespace

void limitWrapColumns(std::size_t columns) { processWrapColumns = std::min(columns, wrapColumnsMax); }

std::size_t wrapColumns() { return processWrapColumns; }

int displayWidth(std::string_view text)
{
    int width = 0;
    while (!text.empty()) {
        const auto glyph = firstGlyph(text);
        width += glyph.columns;
        text.remove_prefix(glyph.bytes);
    }
    return width;
}

std::vector<std::string> wrapText(std::string_view text, int width, int hangingIndent)
{
    width = std::max(width, 4);
    hangingIndent = std::clamp(hangingIndent, 0, hangingIndentMax(width));
    std::vector<std::string> lines;
    for (int indent = 0; lines.empty() || !text.empty(); indent = hangingIndent)
        lines.push_back(padText({}, indent).append(takeWrappedLine(text, width - indent, LongWords::Break)));
    return lines;
}

std::string wrapWithPrefix(const std::string& prefix, std::string_view text, std::optional<std::size_t> indent)
{
    auto paragraph = trimSpace(text);
    std::ranges::replace(paragraph, '\n', ' ');
    std::string out, margin = prefix;
    for (std::string_view rest = paragraph; !rest.empty();) {
        out += margin;
        out += takeWrappedLine(rest, int(wrapColumns()) - displayWidth(margin), LongWords::Keep);
        out += '\n';
        margin.assign(indent.value_or(std::size_t(displayWidth(prefix))), ' ');
    }
    return out;
}

std::string wrapPage(std::string_view text, int width)
{
    std::string out;
    while (!text.empty()) {
        const auto line = text.substr(0, text.find('\n'));
        out += joined(wrapText(line, width, chooseHangingIndent(line, width)), "\n");
        out += text.substr(line.size(), 1);
        text.remove_prefix(std::min(line.size() + 1, text.size()));
    }
    return out;
}

std::string elideText(std::string_view text, int width)
{
    if (fittingBytes(text, width) == text.size())
        return std::string(text);
    return std::string(text.substr(0, fittingBytes(text, width - 1))) + "…";
}

std::string padText(std::string text, int width)
{
    text.append(std::size_t(std::max(0, width - displayWidth(text))), ' ');
    return text;
}

} // namespace halab
