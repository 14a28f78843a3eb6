#include "cli/lesson/lesson_page.h"

#include "base/display_escape.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "common/inline_markdown.h"
#include "exercise/code_blocks.h"
#include "redact/messages.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::app {

namespace {

/// Stands for a space at which a row must not break. Escaped text cannot contain it.
constexpr char unbreakableSpace = '\x01';
constexpr char resetSequence[] = "\033[0m", codeSequence[] = "\033[0;36m";

std::string keepOnOneRow(std::string text, int width)
{
    if (displayWidth(text) <= width)
        std::ranges::replace(text, ' ', unbreakableSpace);
    return text;
}

/// A paragraph, or an item of a list.
struct MarkdownBlock {
    std::string marker; ///< For example "1. " or "  - ". Empty for a paragraph.
    std::string text;
    bool followsGap = false;
};

std::vector<MarkdownBlock> splitMarkdownBlocks(std::string_view text)
{
    static const QRegularExpression listMarker(QStringLiteral("^ {0,8}(?:[-*+]|\\d{1,3}\\.) "));
    std::vector<MarkdownBlock> out;
    bool followsGap = false;
    for (const auto& line : splitAt(text, '\n')) {
        const auto marker = listMarker.match(QString::fromStdString(line)).captured().toStdString();
        const auto content = trimSpace(line.substr(marker.size()));
        if (content.empty())
            followsGap = !out.empty();
        else if (out.empty() || followsGap || !marker.empty())
            out.push_back({.marker = marker, .text = content, .followsGap = std::exchange(followsGap, false)});
        else
            out.back().text += ' ' + content;
    }
    return out;
}

/// Splits a shell command at the spaces outside quotes, where a backslash can continue the line.
std::vector<std::string> splitShellWords(const std::string& command)
{
    std::vector<std::string> words(1);
    char quote = 0;
    bool isEscaped = false;
    for (const char c : command) {
        if (c == ' ' && quote == 0 && !isEscaped) {
            words.emplace_back();
            continue;
        }
        words.back() += c;
        if (!isEscaped && (c == quote || (quote == 0 && (c == '\'' || c == '"'))))
            quote = quote == 0 ? c : '\0';
        isEscaped = !isEscaped && c == '\\' && quote != '\'';
    }
    return words;
}

} // namespace

LessonPage::LessonPage(Output output)
    : m_output(std::move(output))
{
}

int LessonPage::columns() const { return std::min(m_output.columns(), columnsMax); }

std::string LessonPage::sanitize(std::string_view text) const
{
    return escapeLineForDisplay(redact::redactMessage(text, m_secrets));
}

std::string LessonPage::colourOf(Tone tone) const
{
    if (!m_output.hasColour)
        return {};
    switch (tone) {
    case Tone::Bold:
        return std::string(resetSequence) + "\033[1m";
    case Tone::Dim:
        return std::string(resetSequence) + "\033[2m";
    case Tone::Good:
        return "\033[0;32m";
    case Tone::Bad:
        return "\033[0;31m";
    case Tone::Warning:
        return "\033[0;33m";
    case Tone::Plain:
        break;
    }
    return resetSequence;
}

std::string LessonPage::styleInline(const std::string& line, Tone tone, bool isMarkdown) const
{
    constexpr int indentMax = 12;
    static const QRegularExpression spaceBeforeUnit(QStringLiteral(R"((?<=\d) (?=(?:ms|s|min|h)\b))"));
    const auto text = QString::fromStdString(line).replace(spaceBeforeUnit, QString(QLatin1Char(unbreakableSpace)));
    auto out = colourOf(tone);
    for (const auto& span : splitInlineMarkdown(text)) {
        if (span.kind == InlineSpan::Kind::Code)
            out += (m_output.hasColour ? codeSequence : "") +
                keepOnOneRow(span.source.toStdString(), columns() - indentMax) + colourOf(tone);
        else if (span.kind == InlineSpan::Kind::Emphasis && isMarkdown)
            out += colourOf(Tone::Bold) + span.text.toStdString() + colourOf(tone);
        else
            out += (isMarkdown ? span.text : span.source).toStdString();
    }
    return out + colourOf(Tone::Plain);
}

void LessonPage::writeRow(std::string row)
{
    std::ranges::replace(row, unbreakableSpace, ' ');
    m_endsWithGap = displayWidth(row) == 0;
    ++m_rowCount;
    m_output.writeLine(row);
}

void LessonPage::writeWrapped(const std::string& prefix, const std::string& styled, int hangingIndent)
{
    const int prefixWidth = displayWidth(prefix);
    const auto start = keepOnOneRow(prefix, columns() / 2);
    for (auto& row : wrapText(start + styled, columns(), prefixWidth + hangingIndent))
        writeRow(std::move(row));
}

void LessonPage::text(std::string_view text, Tone tone, const std::string& prefix)
{
    auto start = colourOf(tone) + prefix;
    for (const auto& line : splitAt(text, '\n')) {
        writeWrapped(start, styleInline(sanitize(line), tone, false));
        start.assign(std::size_t(displayWidth(prefix)), ' ');
    }
}

void LessonPage::markdown(std::string_view text, const std::string& prefix)
{
    auto start = prefix;
    const auto takeStart = [&] { return std::exchange(start, std::string(std::size_t(displayWidth(prefix)), ' ')); };
    const auto writeProse = [&](std::string_view prose) {
        for (const auto& block : splitMarkdownBlocks(prose)) {
            if (block.followsGap)
                gap();
            writeWrapped(takeStart() + block.marker, styleInline(sanitize(block.text), Tone::Plain, true));
        }
    };
    std::size_t at = 0;
    for (const auto& block : lab::findCodeBlocks(text)) {
        writeProse(text.substr(at, block.begin - at));
        for (const auto& line : block.lines)
            writeWrapped(takeStart() + "    ", sanitize(line), 2);
        at = block.end;
    }
    writeProse(text.substr(at));
}

void LessonPage::response(std::string_view text)
{
    while (text.ends_with('\n'))
        text.remove_suffix(1);
    for (const auto& line : splitAt(text, '\n')) {
        const auto indent = int(std::min(line.find_first_not_of(' '), line.size()));
        for (auto& row : wrapText(sanitize(line), m_output.columns(), indent + 2))
            writeRow(std::move(row));
    }
}

void LessonPage::list(const std::string& prefix, const std::vector<std::string>& items)
{
    const auto keepWhole = [&](const std::string& item) {
        return keepOnOneRow(sanitize(item), columns() - displayWidth(prefix) - 1);
    };
    writeWrapped(colourOf(Tone::Bold) + prefix + colourOf(Tone::Plain), joined(items, ", ", keepWhole));
}

void LessonPage::shellCommand(std::string_view command)
{
    const auto colour = m_output.hasColour ? codeSequence : "";
    std::string row = " ";
    for (const auto& word : splitShellWords(sanitize(command))) {
        // A word that is longer than a row is left to the terminal, which wraps it without adding a line break.
        if (row != " " && displayWidth(row + ' ' + word + " \\") > m_output.columns())
            writeRow(colour + std::exchange(row, "   ") + " \\" + colourOf(Tone::Plain));
        row += ' ' + word;
    }
    writeRow(colour + row + colourOf(Tone::Plain));
}

void LessonPage::heading(std::string_view title, std::string_view note)
{
    const auto right = elideText(sanitize(note), columns());
    auto lines = wrapText(sanitize(title), columns());
    if (displayWidth(lines.back()) + 2 + displayWidth(right) > columns() && !right.empty())
        lines.emplace_back();
    if (!right.empty())
        lines.back() = padText(lines.back(), columns() - displayWidth(right)) + colourOf(Tone::Dim) + right;
    for (const auto& line : lines)
        writeRow(colourOf(Tone::Bold) + line + colourOf(Tone::Plain));
}

void LessonPage::rows(const std::vector<std::string>& rows)
{
    for (const auto& row : rows)
        writeRow(redact::redactMessage(row, m_secrets));
}

void LessonPage::gap()
{
    if (!m_endsWithGap)
        writeRow({});
}

std::string LessonPage::capture(const std::function<void()>& write)
{
    std::string text;
    auto shown = std::exchange(m_output,
        {.columns = [] { return std::numeric_limits<int>::max() / 2; },
            .writeLine = [&text](const std::string& line) { text += line + '\n'; }});
    write();
    m_output = std::move(shown);
    return text;
}

} // namespace halab::app
