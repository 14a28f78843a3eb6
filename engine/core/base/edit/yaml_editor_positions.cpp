// The parts of YamlEditor that map nodes to positions in its lines.

#include "base/edit/yaml_editor.h"

#include <algorithm>
#include <cassert>
#include <charconv>

namespace halab::edit {

namespace {

/// Returns the item of the sequence `node` whose index is written in `name`, or nullptr.
const yaml::Node* sequenceItemAt(const yaml::Node& node, std::string_view name)
{
    std::size_t index = 0;
    const auto parsed = std::from_chars(name.data(), name.data() + name.size(), index);
    const bool isIndex = parsed.ptr == name.data() + name.size() && index < node.items.size();
    return isIndex && node.kind == yaml::Node::Kind::Sequence ? &node.items[index] : nullptr;
}

bool endsDocument(std::string_view line)
{
    return line == "---" || line == "..." || line.starts_with("--- ") || line.starts_with("... ");
}

/// Returns the last line (1-based) on which the node or one of its descendants begins.
int lastStartLine(const yaml::Node& node)
{
    int last = node.line;
    for (const yaml::Node& item : node.items)
        last = std::max(last, lastStartLine(item));
    for (const yaml::Member& member : node.members)
        if (member.key.part == 0)
            last = std::max({last, member.key.line, member.value.anchorLine != 0 ? 0 : lastStartLine(member.value)});
    return last;
}

} // namespace

/// Returns the member or list item of `parent` that `name` selects. A mapping's own member takes precedence over a
/// member added by a merge key.
YamlElement YamlEditor::findChild(const yaml::Node& parent, const std::string& name)
{
    YamlElement found{.value = sequenceItemAt(parent, name)};
    for (const yaml::Member& member : parent.members)
        if (member.key.text() == name && (found.key == nullptr || (found.key->part != 0 && member.key.part == 0)))
            found = {.key = &member.key, .value = &member.value};
    return found;
}

YamlElement YamlEditor::find(const YamlPath& path) const
{
    YamlElement found{.value = &m_root};
    for (const std::string& name : path) {
        found = findChild(*found.value, name);
        if (found.value == nullptr || (found.key != nullptr && found.key->part != 0))
            return {};
    }
    return found;
}

const yaml::Node* YamlEditor::at(const YamlPath& path) const
{
    const auto* value = find(path).value;
    return value == nullptr || value->isNull() ? nullptr : value;
}

YamlEditor::TextPosition YamlEditor::positionOf(const yaml::Node& node) const
{
    TextPosition position{.line = static_cast<std::size_t>(std::max(node.line, 1) - 1)};
    const std::string_view line = position.line < m_lines.size() ? std::string_view(m_lines[position.line].text) : "";
    position.byte = byteOffsetOfColumn(line, node.column);
    return position;
}

YamlEditor::TextPosition YamlEditor::firstKeyOf(const yaml::Node& map) const
{
    if (map.members.front().key.part == 0)
        return positionOf(map.members.front().key);
    TextPosition position = valueStart(map);
    while (
        (charAt(position) == '\n' || charAt(position) == '#') && position.line + 1 < m_lines.size()) // after an anchor
        position = {.line = position.line + 1, .byte = indentOf(m_lines[position.line + 1].text)};
    return position;
}

char YamlEditor::charAt(TextPosition position) const
{
    const bool isInside = position.line < m_lines.size() && position.byte < m_lines[position.line].text.size();
    return isInside ? m_lines[position.line].text[position.byte] : '\n';
}

YamlEditor::TextPosition YamlEditor::valueStart(const yaml::Node& node) const
{
    TextPosition position = positionOf(node);
    while (charAt(position) == '&' || charAt(position) == '!') {
        const std::string& line = m_lines[position.line].text;
        position.byte = std::min(line.find_first_not_of(' ', line.find(' ', position.byte)), line.size());
    }
    return position;
}

bool YamlEditor::hasAnchor(const yaml::Node& node) const
{
    const TextPosition begin = positionOf(node);
    return begin.line < m_lines.size() && m_lines[begin.line].text.find('&', begin.byte) < valueStart(node).byte;
}

bool YamlEditor::isFlowStyle(const yaml::Node& node) const
{
    const char first = charAt(valueStart(node));
    return first == '{' || first == '[';
}

bool YamlEditor::isPathInFlow(const YamlPath& path) const
{
    for (std::size_t size = 0; size < path.size(); ++size) {
        const auto* value = find(YamlPath(path.begin(), path.begin() + static_cast<std::ptrdiff_t>(size))).value;
        if (value != nullptr && isFlowStyle(*value))
            return true;
    }
    return false;
}

std::size_t YamlEditor::firstLineOf(const YamlElement& found) const
{
    assert(found.key != nullptr || found.value != nullptr);
    const TextPosition position = positionOf(found.key != nullptr ? *found.key : *found.value);
    std::size_t line = position.line;
    const auto isDash = [&](std::size_t i) {
        const std::string_view text = m_lines[i].text;
        return isListItem(text.substr(indentOf(text)));
    };
    // An item may begin below its dash.
    if (found.key == nullptr && indentOf(m_lines[line].text) == position.byte)
        while (line > 0 && !isDash(line))
            --line;
    return line;
}

std::size_t YamlEditor::endLineOf(const yaml::Node& node) const
{
    assert(!node.items.empty() || !node.members.empty());
    const bool isList = node.kind == yaml::Node::Kind::Sequence;
    const std::size_t indent =
        isList ? indentOf(m_lines[firstLineOf({.value = &node.items.front()})].text) : firstKeyOf(node).byte;
    auto end = static_cast<std::size_t>(lastStartLine(node));
    for (std::size_t i = end; i < m_lines.size(); ++i) {
        const std::string_view line = m_lines[i].text;
        if (line.empty())
            continue;
        const auto lineIndent = indentOf(line);
        const bool isNextKey = isList && lineIndent == indent && !isListItem(line.substr(lineIndent));
        if (lineIndent < indent || isNextKey || endsDocument(line))
            break;
        end = i + 1;
    }
    return end;
}

YamlEditor::TextPosition YamlEditor::findClosingBracket(TextPosition open) const
{
    int depth = 0;
    char quote = 0;
    for (TextPosition position = open; position.line < m_lines.size(); ++position.line, position.byte = 0) {
        const std::string& line = m_lines[position.line].text;
        for (; position.byte < line.size(); ++position.byte) {
            const char c = line[position.byte];
            if (quote != 0) {
                if (c == '\\' && quote == '"')
                    ++position.byte;
                else if (c == quote)
                    quote = 0;
            } else if (c == '#' && (position.byte == 0 || line[position.byte - 1] == ' ')) {
                break;
            } else if ((c == '"' || c == '\'') &&
                (position.byte == 0 || std::string_view(" [{,:").contains(line[position.byte - 1]))) {
                quote = c;
            } else if (c == '{' || c == '[') {
                ++depth;
            } else if ((c == '}' || c == ']') && --depth == 0) {
                return position;
            }
        }
    }
    return open;
}

YamlEditor::TextPosition YamlEditor::endOfQuoted(TextPosition open) const
{
    const char quote = charAt(open);
    TextPosition position{.line = open.line, .byte = open.byte + 1};
    for (; position.line < m_lines.size(); ++position.line, position.byte = 0) {
        const std::string& line = m_lines[position.line].text;
        for (; position.byte < line.size(); ++position.byte) {
            const bool isEscape = quote == '"' ? line[position.byte] == '\\'
                                               : std::string_view(line).substr(position.byte).starts_with("''");
            if (isEscape)
                ++position.byte;
            else if (line[position.byte] == quote)
                return {.line = position.line, .byte = position.byte + 1};
        }
    }
    return open; // Unreachable for a text that parsed successfully.
}

YamlEditor::TextPosition YamlEditor::endOfScalar(const YamlElement& found, bool isInFlow) const
{
    const TextPosition position = positionOf(*found.value), value = valueStart(*found.value);
    const char first = charAt(value);
    if (first == '"' || first == '\'')
        return endOfQuoted(value);
    const std::string& line = m_lines[position.line].text;
    auto end = std::min(line.find(" #", position.byte), line.size());
    if (isInFlow)
        end = std::min(end, line.find_first_of(",}]", position.byte));
    end = std::max(line.find_last_not_of(' ', end == 0 ? 0 : end - 1) + 1, position.byte);
    if (isInFlow)
        return {.line = position.line, .byte = end};
    // Continuation lines are indented deeper than the key.
    const auto indent = found.key != nullptr ? positionOf(*found.key).byte : indentOf(m_lines[firstLineOf(found)].text);
    TextPosition last{.line = position.line, .byte = end};
    const bool isBlock = first == '|' || first == '>';
    for (std::size_t i = position.line + 1; i < m_lines.size(); ++i) {
        const std::string& next = m_lines[i].text;
        if (next.find_first_not_of(" \t\r") == std::string::npos)
            continue;
        if (indentOf(next) <= indent || (!isBlock && isComment(next)))
            break;
        last = {.line = i, .byte = next.size()};
    }
    return last;
}

} // namespace halab::edit
