#include "deploy/yaml_block.h"

#include "base/edit/annotated_line.h"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <vector>

namespace halab::deploy {

namespace {

/// Returns true if `node` equals `subset`, except that the maps in `node` may have additional keys.
bool isYamlSuperset(const yaml::Node& node, const yaml::Node& subset)
{
    if (node.kind != subset.kind || node.scalar != subset.scalar || node.items.size() != subset.items.size())
        return false;
    for (std::size_t i = 0; i < subset.items.size(); ++i)
        if (!isYamlSuperset(node.items[i], subset.items[i]))
            return false;
    return std::ranges::all_of(subset.members, [&](const yaml::Member& member) {
        const auto* value = node.find(member.key.scalar);
        return value != nullptr && isYamlSuperset(*value, member.value);
    });
}

/// Returns the YAML document of `fileText` that has the 1-based `line`, and makes `line` relative to it.
std::string_view narrowToDocument(std::string_view fileText, int& line)
{
    const char *at = fileText.data(), *begin = at, *const end = at + fileText.size();
    const int target = line;
    for (int number = 1; at < end; ++number) {
        if (*at == '-' && std::string_view(at, end).starts_with("---")) {
            if (number > target)
                break;
            begin = at;
            line = target - number + 1;
        }
        const auto* lineEnd = static_cast<const char*>(std::memchr(at, '\n', static_cast<std::size_t>(end - at)));
        at = lineEnd == nullptr ? end : lineEnd + 1;
    }
    return {begin, at};
}

/// Returns the text of the block-style YAML value that starts at the 1-based `line` and `column`, with its indentation
/// removed. Returns std::nullopt if no such value starts at that position.
std::optional<std::string> extractBlockAt(std::string_view fileText, int line, int column)
{
    const auto lines = edit::splitLines(narrowToDocument(fileText, line));
    const auto isBlank = [](const std::string& text) { return text.find_first_not_of(' ') == std::string::npos; };
    const auto first = static_cast<std::size_t>(std::max(line, 1) - 1);
    const auto indent = static_cast<std::size_t>(std::max(column, 1) - 1);
    if (line <= 0 || first >= lines.size() || isBlank(lines[first]) || edit::indentOf(lines[first]) != indent ||
        lines[first][indent] == '{' || lines[first][indent] == '[')
        return std::nullopt;
    const bool isList = lines[first][indent] == '-';
    // Include comments between the parent key and the first line.
    const auto isLeadingLine = [&](const std::string& text) {
        return isBlank(text) || (edit::isComment(text) && edit::indentOf(text) >= indent);
    };
    const auto isInBlock = [&](const std::string& text) {
        if (isBlank(text))
            return true;
        const auto lineIndent = edit::indentOf(text);
        const bool isNextKey = isList && lineIndent == indent && text[indent] != '-' && text[indent] != '#';
        return lineIndent >= indent && !isNextKey && !text.starts_with("---");
    };
    std::size_t begin = first, end = first + 1;
    while (begin > 0 && isLeadingLine(lines[begin - 1]))
        --begin;
    while (isBlank(lines[begin]))
        ++begin;
    while (end < lines.size() && isInBlock(lines[end]))
        ++end;
    while (isBlank(lines[end - 1]))
        --end;
    std::string out;
    for (std::size_t i = begin; i < end; ++i)
        out += lines[i].substr(std::min(indent, edit::indentOf(lines[i]))) + "\n";
    return out;
}

} // namespace

std::optional<std::string> extractYamlBlock(std::string_view fileText, const yaml::Node& node, int firstLine)
{
    auto text = extractBlockAt(fileText, node.line - firstLine + 1, node.column);
    const auto parsed = text ? yaml::load(*text, {}, yaml::Dialect::GoV2) : fail(ErrorKind::NotFound, {});
    return parsed && isYamlSuperset(node, *parsed) ? text : std::nullopt;
}

} // namespace halab::deploy
