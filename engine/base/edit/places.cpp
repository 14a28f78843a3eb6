// The parts of YamlEditor that map nodes to positions in its lines.

#include "base/edit/edited_yaml.h"

#include <algorithm>
#include <charconv>

namespace halab::edit {

namespace yaml_places_detail {

/// Returns the item of the sequence `node` whose index is written in `name`, or nullptr.
const yaml::Node* child(const yaml::Node& node, std::string_view name)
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
int lastBeginning(const yaml::Node& node)
{
    int last = node.line;
    for (const yaml::Node& item : node.items)
        last = std::max(last, lastBeginning(item));
    for (const yaml::Member& member : node.members)
        if (member.key.part == 0)
            last = std::max({last, member.key.line, member.value.anchorLine != 0 ? 0 : lastBeginning(member.value)});
    return last;
}

} // namespace yaml_places_detail

/// Prefers a mapping's own member to one that a merge key has added.
EditedYaml::Found EditedYaml::findChild(const yaml::Node& parent, const std::string& name)
{
    Found found{.value = yaml_places_detail::child(parent, name)};
    for (const yaml::Member& member : parent.members)
        if (member.key.text() == name && (found.key == nullptr || (found.key->part != 0 && member.key.part == 0)))
            found = {.key = &member.key, .value = &member.value};
    return found;
}

EditedYaml::Found EditedYaml::find(const YamlPath& path) const
{
    Found found{.value = &m_root};
    for (const std::string& name : path) {
        found = findChild(*found.value, name);
        if (found.value == nullptr || (found.key != nullptr && found.key->part != 0))
            return {};
    }
    return found;
}

const yaml::Node* EditedYaml::at(const YamlPath& path) const
{
    const auto* value = find(path).value;
    return value == nullptr || value->isNull() ? nullptr : value;
}

EditedYaml::Spot EditedYaml::spotOf(const yaml::Node& node) const
{
    Spot spot{.line = static_cast<std::size_t>(std::max(node.line, 1) - 1)};
    const std::string_view line = spot.line < m_lines.size() ? std::string_view(m_lines[spot.line].text) : "";
    spot.byte = byteOffsetOfColumn(line, node.column);
    return spot;
}

char EditedYaml::at(Spot spot) const
{
    const bool isInside = spot.line < m_lines.size() && spot.byte < m_lines[spot.line].text.size();
    return isInside ? m_lines[spot.line].text[spot.byte] : '\n';
}

EditedYaml::Spot EditedYaml::valueOf(const yaml::Node& node) const
{
    Spot spot = spotOf(node);
    while (at(spot) == '&' || at(spot) == '!') {
        const std::string& line = m_lines[spot.line].text;
        spot.byte = std::min(line.find_first_not_of(' ', line.find(' ', spot.byte)), line.size());
    }
    return spot;
}

bool EditedYaml::hasAnchor(const yaml::Node& node) const
{
    const Spot begin = spotOf(node);
    return begin.line < m_lines.size() && m_lines[begin.line].text.find('&', begin.byte) < valueOf(node).byte;
}

bool EditedYaml::isInBraces(const yaml::Node& node) const
{
    const char first = at(valueOf(node));
    return first == '{' || first == '[';
}

bool EditedYaml::isPathInBraces(const YamlPath& path) const
{
    for (std::size_t size = 0; size < path.size(); ++size) {
        const auto* value = find(YamlPath(path.begin(), path.begin() + static_cast<std::ptrdiff_t>(size))).value;
        if (value != nullptr && isInBraces(*value))
            return true;
    }
    return false;
}

std::size_t EditedYaml::lineOf(const Found& found) const
{
    const Spot spot = spotOf(found.key != nullptr ? *found.key : *found.value);
    std::size_t line = spot.line;
    const auto isDash = [&](std::size_t i) {
        const std::string_view text = m_lines[i].text;
        return isListItem(text.substr(indentOf(text)));
    };
    // An item may begin below its dash.
    if (found.key == nullptr && indentOf(m_lines[line].text) == spot.byte)
        while (line > 0 && !isDash(line))
            --line;
    return line;
}

std::size_t EditedYaml::endOf(const yaml::Node& node) const
{
    const bool isList = node.kind == yaml::Node::Kind::Sequence;
    const Found first{
        .key = isList ? nullptr : &node.members.front().key, .value = isList ? &node.items.front() : nullptr};
    const std::size_t indent = isList ? indentOf(m_lines[lineOf(first)].text) : spotOf(*first.key).byte;
    auto end = static_cast<std::size_t>(yaml_places_detail::lastBeginning(node));
    for (std::size_t i = end; i < m_lines.size(); ++i) {
        const std::string_view line = m_lines[i].text;
        if (line.empty())
            continue;
        const auto own = indentOf(line);
        const bool isNext = isList && own == indent && !isListItem(line.substr(own));
        if (own < indent || isNext || yaml_places_detail::endsDocument(line))
            break;
        end = i + 1;
    }
    return end;
}

EditedYaml::Spot EditedYaml::closingOf(Spot open) const
{
    int depth = 0;
    char quote = 0;
    for (Spot spot = open; spot.line < m_lines.size(); ++spot.line, spot.byte = 0) {
        const std::string& line = m_lines[spot.line].text;
        for (; spot.byte < line.size(); ++spot.byte) {
            const char c = line[spot.byte];
            if (quote != 0) {
                if (c == '\\' && quote == '"')
                    ++spot.byte;
                else if (c == quote)
                    quote = 0;
            } else if (c == '#' && (spot.byte == 0 || line[spot.byte - 1] == ' ')) {
                break;
            } else if ((c == '"' || c == '\'') &&
                (spot.byte == 0 || std::string_view(" [{,:").find(line[spot.byte - 1]) != std::string_view::npos)) {
                quote = c;
            } else if (c == '{' || c == '[') {
                ++depth;
            } else if ((c == '}' || c == ']') && --depth == 0) {
                return spot;
            }
        }
    }
    return open;
}

EditedYaml::Spot EditedYaml::endOfQuoted(Spot open) const
{
    const char quote = at(open);
    Spot spot{.line = open.line, .byte = open.byte + 1};
    for (; spot.line < m_lines.size(); ++spot.line, spot.byte = 0) {
        const std::string& line = m_lines[spot.line].text;
        for (; spot.byte < line.size(); ++spot.byte) {
            const bool isEscape =
                quote == '"' ? line[spot.byte] == '\\' : std::string_view(line).substr(spot.byte).starts_with("''");
            if (isEscape)
                ++spot.byte;
            else if (line[spot.byte] == quote)
                return {.line = spot.line, .byte = spot.byte + 1};
        }
    }
    return open; // Unreachable for a text that parsed successfully.
}

EditedYaml::Spot EditedYaml::endOfScalar(const Found& found, bool isInBraces) const
{
    const Spot spot = spotOf(*found.value), value = valueOf(*found.value);
    const char first = at(value);
    if (first == '"' || first == '\'')
        return endOfQuoted(value);
    const std::string& line = m_lines[spot.line].text;
    auto end = std::min(line.find(" #", spot.byte), line.size());
    if (isInBraces)
        end = std::min(end, line.find_first_of(",}]", spot.byte));
    end = std::max(line.find_last_not_of(' ', end == 0 ? 0 : end - 1) + 1, spot.byte);
    if (isInBraces)
        return {.line = spot.line, .byte = end};
    // Continuation lines are indented deeper than the key.
    const auto indent = found.key != nullptr ? spotOf(*found.key).byte : indentOf(m_lines[lineOf(found)].text);
    Spot last{.line = spot.line, .byte = end};
    const bool isBlock = first == '|' || first == '>';
    for (std::size_t i = spot.line + 1; i < m_lines.size(); ++i) {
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
