#include "base/edit/text_edit.h"

#include "base/edit/line.h"
#include "base/text.h"
#include "base/words.h"
#include "base/yaml.h"

#include <algorithm>
#include <tuple>

namespace halab::edit {

namespace {

/// Sorts the edits from last to first, so that applying one does not move the others, and removes duplicates.
void sortLastFirst(std::vector<TextEdit>& edits)
{
    const auto key = [](const TextEdit& one) { return std::tie(one.place, one.before, one.after); };
    std::ranges::sort(edits, std::greater{}, key);
    const auto twice = std::ranges::unique(edits, {}, key);
    edits.erase(twice.begin(), twice.end());
}

std::size_t offsetOf(const std::string& text, const SourceLocation& place)
{
    std::size_t at = 0;
    for (int line = 1; line < place.line && at < text.size(); ++line)
        at = std::min(text.find('\n', at), text.size()) + 1;
    at = std::min(at, text.size());
    return at + byteOffsetOfColumn(std::string_view(text).substr(at), place.column);
}

/// Returns true if `text` consists only of spaces and list dashes.
bool isBlockStart(std::string_view text) { return text.find_first_not_of(" -") == std::string_view::npos; }

/// Returns the scalar at the start of `text` as written, including its quotes.
std::string_view scalarToken(std::string_view text)
{
    if (text.starts_with('"') || text.starts_with('\''))
        return text.substr(0, text.find(text.front(), 1) + 1);
    return text.substr(0, text.find_first_of(" \t,]}#"));
}

} // namespace

Result<FileTexts> withEdits(FileTexts texts, std::vector<TextEdit> edits)
{
    sortLastFirst(edits);
    for (const auto& [place, before, after] : edits) {
        const auto file = texts.find(place.file);
        const auto at = file == texts.end() ? 0 : offsetOf(file->second, place);
        if (file == texts.end() || place.line <= 0 || file->second.compare(at, before.size(), before) != 0)
            return fail(ErrorKind::InvalidInput, filled(Words::tr("The repair does not fit %1."), {place.file}));
        file->second.replace(at, before.size(), after);
    }
    return texts;
}

std::vector<ChangedLines> changedLines(const FileTexts& texts, std::vector<TextEdit> edits)
{
    sortLastFirst(edits);
    std::ranges::reverse(edits);
    std::vector<ChangedLines> out;
    for (const auto& [place, before, after] : edits) {
        const std::string& text = texts.at(place.file);
        const auto at = offsetOf(text, place), behind = at + before.size();
        const auto first = offsetOf(text, {.file = {}, .line = place.line});
        const std::string head = text.substr(first, at - first);
        const std::string tail = text.substr(behind, text.find('\n', behind) - behind);
        ChangedLines one{.place = {.file = place.file, .line = place.line},
            .before = splitLines(head + before + tail + "\n"),
            .after = splitLines(head + after + tail + "\n")};
        const auto has = [&] { return !one.before.empty() && !one.after.empty(); };
        for (; has() && one.before.back() == one.after.back(); one.after.pop_back())
            one.before.pop_back();
        for (; has() && one.before.front() == one.after.front(); ++one.place.line) {
            one.before.erase(one.before.begin());
            one.after.erase(one.after.begin());
        }
        out.push_back(std::move(one));
    }
    return out;
}

TextEdit newValue(const yaml::Node& scalar, const std::string& file, const std::string& value)
{
    return {.place = {.file = file, .line = scalar.line, .column = scalar.column + (scalar.quoted ? 1 : 0)},
        .before = scalar.scalar,
        .after = value};
}

std::vector<std::string> SourceFiles::linesOfItem(const SourceLocation& item) const
{
    const std::size_t indent = dashOf(item).size();
    std::vector<std::string> out;
    for (SourceLocation place = item; indent > 0; ++place.line) {
        const auto line = lineAt(place);
        if (!out.empty() && (line.size() <= indent || indentOf(line) < indent))
            break;
        out.emplace_back(line.substr(indent));
    }
    return out;
}

std::optional<TextEdit> SourceFiles::removeItem(const SourceLocation& item) const
{
    auto out = insertItem(item, linesOfItem(item));
    if (out)
        std::swap(out->before, out->after);
    return out;
}

std::optional<TextEdit> SourceFiles::insertItem(const SourceLocation& item, const std::vector<std::string>& lines) const
{
    const std::string dash = dashOf(item);
    if (dash.empty() || lines.empty())
        return std::nullopt;
    return TextEdit{.place = {.file = item.file, .line = item.line, .column = 1},
        .before = {},
        .after = dash + joined(lines, "\n" + std::string(dash.size(), ' ')) + "\n"};
}

std::string_view SourceFiles::lineAt(const SourceLocation& place) const
{
    const auto file = m_texts.find(place.file);
    if (file == m_texts.end() || place.line <= 0)
        return {};
    const auto [lines, isNew] = m_lines.try_emplace(file->first);
    for (std::string_view rest = file->second; isNew && !rest.empty();) {
        lines->second.push_back(rest.substr(0, rest.find('\n')));
        rest.remove_prefix(std::min(lines->second.back().size() + 1, rest.size()));
    }
    const auto index = static_cast<std::size_t>(place.line - 1);
    return index < lines->second.size() ? lines->second[index] : std::string_view();
}

std::string_view SourceFiles::textBefore(const SourceLocation& place) const
{
    const auto line = lineAt(place);
    return line.substr(0, byteOffsetOfColumn(line, place.column));
}

/// Returns the indentation and dash before a list item, or an empty string if any other text precedes it.
std::string SourceFiles::dashOf(const SourceLocation& item) const
{
    const auto before = textBefore(item);
    return trimmed(before) == "-" ? std::string(before) : std::string();
}

std::optional<TextEdit> SourceFiles::addElement(
    const SourceLocation& place, const std::string& last, const std::string& element) const
{
    const auto line = lineAt(place);
    const auto start = textBefore(place);
    const std::string token(scalarToken(line.substr(start.size())));
    const bool isQuoted = token.starts_with('"') || token.starts_with('\'');
    if (token.substr(isQuoted ? 1 : 0, last.size()) != last)
        return std::nullopt;
    const std::string added = isQuoted ? token.front() + element + token.front() : element;
    const auto dash = start.rfind('-');
    if (isBlockStart(start) && dash != std::string_view::npos)
        return TextEdit{.place = place,
            .before = token,
            .after = token + "\n" + std::string(dash, ' ') + std::string(start.substr(dash)) + added};
    if (start.find('[') == std::string_view::npos)
        return std::nullopt;
    return TextEdit{.place = place, .before = token, .after = token + ", " + added};
}

std::optional<TextEdit> SourceFiles::addMember(const SourceLocation& map, const std::string& member) const
{
    const auto line = lineAt(map);
    const auto start = textBefore(map);
    if (start.size() == line.size())
        return std::nullopt;
    SourceLocation place = map;
    if (line[start.size()] == '{') {
        ++place.column;
        return TextEdit{.place = place, .before = {}, .after = member + ", "};
    }
    if (!isBlockStart(start))
        return std::nullopt;
    return TextEdit{.place = place, .before = {}, .after = member + "\n" + std::string(start.size(), ' ')};
}

std::optional<TextEdit> SourceFiles::replace(
    const SourceLocation& place, const std::string& before, const std::string& after) const
{
    const auto line = lineAt(place);
    const auto start = textBefore(place);
    if (before.empty())
        return std::nullopt;
    const auto at = line.find(before, start.size());
    if (at == std::string_view::npos || line.find(before, at + 1) != std::string_view::npos)
        return std::nullopt;
    SourceLocation exact = place;
    const auto beginsCharacter = [](unsigned char byte) { return (byte & 0xC0U) != 0x80U; };
    exact.column = static_cast<int>(std::ranges::count_if(line.substr(0, at), beginsCharacter)) + 1;
    return TextEdit{.place = exact, .before = before, .after = after};
}

} // namespace halab::edit
