#include "base/edit/annotated_line.h"

#include "base/utf8.h"

#include <algorithm>
#include <utility>

namespace halab::edit {

std::string textOf(const AnnotatedLines& lines)
{
    std::string out;
    for (const AnnotatedLine& line : lines)
        out.append(line.text).append("\n");
    return out;
}

std::vector<std::string> splitLines(std::string_view text)
{
    std::vector<std::string> out;
    while (!text.empty()) {
        const auto end = std::min(text.find('\n'), text.size());
        out.emplace_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return out;
}

AnnotatedLines linesOf(std::string_view text, AnnotatedLine::Origin origin, const EditReason& reason)
{
    AnnotatedLines out;
    for (std::string& line : splitLines(text))
        out.push_back({.text = std::move(line), .origin = origin, .reason = reason, .originalText = {}});
    return out;
}

std::size_t indentOf(std::string_view line) { return std::min(line.find_first_not_of(' '), line.size()); }

std::size_t byteOffsetOfColumn(std::string_view line, int column)
{
    std::size_t offset = 0;
    for (; column > 1 && offset < line.size(); --column)
        offset += decodeUtf8(line.substr(offset)).size;
    return offset;
}

bool isComment(std::string_view line)
{
    const auto indent = indentOf(line);
    return indent < line.size() && line[indent] == '#';
}

bool isListItem(std::string_view text) { return text == "-" || text.starts_with("- "); }

AnnotatedLines indented(AnnotatedLines lines, std::size_t spaces)
{
    for (AnnotatedLine& line : lines)
        if (!line.text.empty())
            line.text.insert(0, spaces, ' ');
    return lines;
}

} // namespace halab::edit
