#include "common/text_wrap.h"

#include "base/text.h"

#include <QChar>
#include <QList>
#include <QString>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

/// One character, or one colour sequence.
struct TerminalGlyph {
    std::size_t bytes = 1;
    int columns = 1;
};

int columnsOfCodePoint(char32_t codePoint)
{
    // The main blocks of wide characters in Unicode's EastAsianWidth.txt. wcwidth() would depend on the locale.
    static constexpr auto wideRanges = std::to_array<std::pair<char32_t, char32_t>>({{0x1100, 0x115F}, {0x231A, 0x231B},
        {0x23E9, 0x23EC}, {0x23F0, 0x23F0}, {0x23F3, 0x23F3}, {0x25FD, 0x25FE}, {0x2614, 0x2615}, {0x2648, 0x2653},
        {0x267F, 0x267F}, {0x2693, 0x2693}, {0x26A1, 0x26A1}, {0x26AA, 0x26AB}, {0x26BD, 0x26BE}, {0x26C4, 0x26C5},
        {0x26CE, 0x26CE}, {0x26D4, 0x26D4}, {0x26EA, 0x26EA}, {0x26F2, 0x26F3}, {0x26F5, 0x26F5}, {0x26FA, 0x26FA},
        {0x26FD, 0x26FD}, {0x2705, 0x2705}, {0x270A, 0x270B}, {0x2728, 0x2728}, {0x274C, 0x274C}, {0x274E, 0x274E},
        {0x2753, 0x2755}, {0x2757, 0x2757}, {0x2795, 0x2797}, {0x27B0, 0x27B0}, {0x27BF, 0x27BF}, {0x2B1B, 0x2B1C},
        {0x2B50, 0x2B50}, {0x2B55, 0x2B55}, {0x2E80, 0xA4CF}, {0xAC00, 0xD7A3}, {0xF900, 0xFAFF}, {0xFE30, 0xFE6F},
        {0xFF00, 0xFF60}, {0xFFE0, 0xFFE6}, {0x1F300, 0x1FAFF}, {0x20000, 0x3FFFD}});
    const auto category = QChar::category(codePoint);
    if (category == QChar::Mark_NonSpacing || category == QChar::Mark_Enclosing)
        return 0;
    const auto contains = [&](const auto& range) { return codePoint >= range.first && codePoint <= range.second; };
    return std::ranges::any_of(wideRanges, contains) ? 2 : 1;
}

TerminalGlyph firstGlyph(std::string_view text)
{
    if (const auto end = text.starts_with("\033[") ? text.find('m') : std::string_view::npos;
        end != std::string_view::npos)
        return {.bytes = end + 1, .columns = 0};
    if (static_cast<unsigned char>(text.front()) < 0x80)
        return {};
    std::size_t bytes = 1;
    while (bytes < text.size() && (static_cast<unsigned char>(text[bytes]) & 0xC0U) == 0x80)
        ++bytes;
    const auto codePoints = QString::fromUtf8(text.data(), qsizetype(bytes)).toUcs4();
    return {.bytes = bytes, .columns = codePoints.isEmpty() ? 0 : columnsOfCodePoint(codePoints.first())};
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

} // namespace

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
    for (int indent = 0; lines.empty() || !text.empty(); indent = hangingIndent) {
        auto end = fittingBytes(text, width - indent);
        if (end < text.size()) {
            const auto space = text.rfind(' ', end);
            const auto lastKept = space == std::string_view::npos ? space : text.find_last_not_of(' ', space);
            if (lastKept != std::string_view::npos)
                end = lastKept + 1;
        }
        lines.push_back(std::string(std::size_t(indent), ' ').append(text.substr(0, end)));
        text.remove_prefix(std::min(text.find_first_not_of(' ', end), text.size()));
    }
    return lines;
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

} // namespace halab::app
