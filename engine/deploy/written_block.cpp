#include "deploy/written_block.h"

#include "base/edit/line.h"

#include <algorithm>
#include <cstddef>
#include <vector>

namespace halab::deploy {

namespace written_block_detail {

/// Returns true if `node` contains everything in `subset`. Its maps may have additional keys.
bool says(const yaml::Node& node, const yaml::Node& written)
{
    if (node.kind != written.kind || node.scalar != written.scalar || node.items.size() != written.items.size())
        return false;
    for (std::size_t i = 0; i < written.items.size(); ++i)
        if (!says(node.items[i], written.items[i]))
            return false;
    return std::ranges::all_of(written.members, [&](const yaml::Member& member) {
        const auto* its = node.find(member.key.scalar);
        return its != nullptr && says(*its, member.value);
    });
}

/// Returns the unindented block that starts at the 1-based `line` and `column`, or std::nullopt if no block-style value
/// starts there.
std::optional<std::string> blockAt(std::string_view file, int line, int column)
{
    const auto lines = edit::splitLines(file);
    const auto isBlank = [](const std::string& text) { return text.find_first_not_of(' ') == std::string::npos; };
    const auto first = static_cast<std::size_t>(std::max(line, 1) - 1);
    const auto indent = static_cast<std::size_t>(std::max(column, 1) - 1);
    if (line <= 0 || first >= lines.size() || isBlank(lines[first]) || edit::indentOf(lines[first]) != indent ||
        lines[first][indent] == '{' || lines[first][indent] == '[')
        return std::nullopt;
    const bool isList = lines[first][indent] == '-';
    // Include comments between the parent key and the first line.
    const auto isIts = [&](const std::string& text) {
        return isBlank(text) || (edit::isComment(text) && edit::indentOf(text) >= indent);
    };
    const auto belongs = [&](const std::string& text) {
        if (isBlank(text))
            return true;
        const auto blanks = edit::indentOf(text);
        const bool isNextKey = isList && blanks == indent && text[indent] != '-' && text[indent] != '#';
        return blanks >= indent && !isNextKey && !text.starts_with("---");
    };
    std::size_t begin = first, end = first + 1;
    while (begin > 0 && isIts(lines[begin - 1]))
        --begin;
    while (isBlank(lines[begin]))
        ++begin;
    while (end < lines.size() && belongs(lines[end]))
        ++end;
    while (isBlank(lines[end - 1]))
        --end;
    std::string out;
    for (std::size_t i = begin; i < end; ++i)
        out += lines[i].substr(std::min(indent, edit::indentOf(lines[i]))) + "\n";
    return out;
}

} // namespace written_block_detail

std::optional<std::string> blockOf(std::string_view file, const yaml::Node& node, int firstLine)
{
    auto text = written_block_detail::blockAt(file, node.line - firstLine + 1, node.column);
    const auto written = text ? yaml::load(*text, {}, yaml::Dialect::GoV2) : fail(ErrorKind::NotFound, {});
    return written && written_block_detail::says(node, *written) ? text : std::nullopt;
}

} // namespace halab::deploy
