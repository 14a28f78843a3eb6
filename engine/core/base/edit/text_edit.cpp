#include "base/edit/text_edit.h"

#include "base/edit/annotated_line.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml.h"

#include <algorithm>
#include <cassert>
#include <tuple>

namespace halab::edit {

namespace {

/// Sorts the edits from last to first, so that applying one does not move the others, and removes duplicates.
void sortLastFirst(std::vector<TextEdit>& edits)
{
    const auto key = [](const TextEdit& edit) { return std::tie(edit.location, edit.before, edit.after); };
    std::ranges::sort(edits, std::greater{}, key);
    const auto duplicates = std::ranges::unique(edits, {}, key);
    edits.erase(duplicates.begin(), duplicates.end());
}

std::size_t offsetOf(const std::string& text, const SourceLocation& location)
{
    std::size_t at = 0;
    for (int line = 1; line < location.line && at < text.size(); ++line)
        at = std::min(text.find('\n', at), text.size()) + 1;
    at = std::min(at, text.size());
    return at + byteOffsetOfColumn(std::string_view(text).substr(at), location.column);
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
    for (const auto& [location, before, after] : edits) {
        const auto file = texts.find(location.file);
        const auto at = file == texts.end() ? 0 : offsetOf(file->second, location);
        if (file == texts.end() || location.line <= 0 || file->second.compare(at, before.size(), before) != 0)
            return fail(ErrorKind::InvalidInput, formatText(I18n::tr("The repair does not fit %1."), {location.file}));
        file->second.replace(at, before.size(), after);
    }
    return texts;
}

std::vector<ChangedLines> changedLines(const FileTexts& texts, std::vector<TextEdit> edits)
{
    sortLastFirst(edits);
    std::ranges::reverse(edits);
    std::vector<ChangedLines> out;
    for (const auto& [location, before, after] : edits) {
        const std::string& text = texts.at(location.file);
        assert(location.line > 0);
        const auto at = offsetOf(text, location), editEnd = at + before.size();
        const auto first = offsetOf(text, {.file = {}, .line = location.line});
        const std::string head = text.substr(first, at - first);
        const std::string tail = text.substr(editEnd, text.find('\n', editEnd) - editEnd);
        ChangedLines change{.location = {.file = location.file, .line = location.line},
            .before = splitLines(head + before + tail + "\n"),
            .after = splitLines(head + after + tail + "\n")};
        const auto hasBothSides = [&] { return !change.before.empty() && !change.after.empty(); };
        for (; hasBothSides() && change.before.back() == change.after.back(); change.after.pop_back())
            change.before.pop_back();
        for (; hasBothSides() && change.before.front() == change.after.front(); ++change.location.line) {
            change.before.erase(change.before.begin());
            change.after.erase(change.after.begin());
        }
        out.push_back(std::move(change));
    }
    return out;
}

TextEdit newValue(const yaml::Node& scalar, const std::string& file, const std::string& value)
{
    return {.location = {.file = file, .line = scalar.line, .column = scalar.column + (scalar.quoted ? 1 : 0)},
        .before = scalar.scalar,
        .after = value};
}

std::vector<std::string> SourceFiles::linesOfItem(const SourceLocation& item) const
{
    const std::size_t indent = listItemPrefix(item).size();
    std::vector<std::string> out;
    for (SourceLocation location = item; indent > 0; ++location.line) {
        const auto line = lineAt(location);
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
    const std::string dash = listItemPrefix(item);
    if (dash.empty() || lines.empty())
        return std::nullopt;
    return TextEdit{.location = {.file = item.file, .line = item.line, .column = 1},
        .before = {},
        .after = dash + joined(lines, "\n" + std::string(dash.size(), ' ')) + "\n"};
}

std::string_view SourceFiles::lineAt(const SourceLocation& location) const
{
    const auto file = m_texts.find(location.file);
    if (file == m_texts.end() || location.line <= 0)
        return {};
    const auto [lines, isNew] = m_lines.try_emplace(file->first);
    for (std::string_view rest = file->second; isNew && !rest.empty();) {
        lines->second.push_back(rest.substr(0, rest.find('\n')));
        rest.remove_prefix(std::min(lines->second.back().size() + 1, rest.size()));
    }
    const auto index = static_cast<std::size_t>(location.line - 1);
    return index < lines->second.size() ? lines->second[index] : std::string_view();
}

std::string_view SourceFiles::textBefore(const SourceLocation& location) const
{
    const auto line = lineAt(location);
    return line.substr(0, byteOffsetOfColumn(line, location.column));
}

/// Returns the indentation and dash before a list item, or an empty string if any other text precedes it.
std::string SourceFiles::listItemPrefix(const SourceLocation& item) const
{
    const auto before = textBefore(item);
    return trimmed(before) == "-" ? std::string(before) : std::string();
}

std::optional<TextEdit> SourceFiles::addElement(
    const SourceLocation& location, const std::string& last, const std::string& element) const
{
    const auto line = lineAt(location);
    const auto start = textBefore(location);
    const std::string token(scalarToken(line.substr(start.size())));
    const bool isQuoted = token.starts_with('"') || token.starts_with('\'');
    if (token.substr(isQuoted ? 1 : 0, last.size()) != last)
        return std::nullopt;
    const std::string added = isQuoted ? token.front() + element + token.front() : element;
    const auto dash = start.rfind('-');
    if (isBlockStart(start) && dash != std::string_view::npos)
        return TextEdit{.location = location,
            .before = token,
            .after = token + "\n" + std::string(dash, ' ') + std::string(start.substr(dash)) + added};
    if (!start.contains('['))
        return std::nullopt;
    return TextEdit{.location = location, .before = token, .after = token + ", " + added};
}

std::optional<TextEdit> SourceFiles::addMember(const SourceLocation& map, const std::string& member) const
{
    const auto line = lineAt(map);
    const auto start = textBefore(map);
    if (start.size() == line.size())
        return std::nullopt;
    SourceLocation location = map;
    if (line[start.size()] == '{') {
        ++location.column;
        return TextEdit{.location = location, .before = {}, .after = member + ", "};
    }
    if (!isBlockStart(start))
        return std::nullopt;
    return TextEdit{.location = location, .before = {}, .after = member + "\n" + std::string(start.size(), ' ')};
}

std::optional<TextEdit> SourceFiles::replace(
    const SourceLocation& location, const std::string& before, const std::string& after) const
{
    const auto line = lineAt(location);
    const auto start = textBefore(location);
    if (before.empty())
        return std::nullopt;
    const auto at = line.find(before, start.size());
    if (at == std::string_view::npos || line.find(before, at + 1) != std::string_view::npos)
        return std::nullopt;
    SourceLocation exact = location;
    const auto beginsCharacter = [](unsigned char byte) { return (byte & 0xC0U) != 0x80U; };
    exact.column = static_cast<int>(std::ranges::count_if(line.substr(0, at), beginsCharacter)) + 1;
    return TextEdit{.location = exact, .before = before, .after = after};
}

} // namespace halab::edit
