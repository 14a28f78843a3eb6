#include "export/configuration/disabled_settings.h"

#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::exports {

namespace {

/// The names of YAML maps whose keys the user chooses freely. A key inside such a map must not be mistaken for a
/// setting.
constexpr auto freeFormMapKeys = std::to_array<std::string_view>({"labels", "external_labels", "annotations", "details",
    "headers", "params", "match", "match_re", "source_match", "source_match_re", "target_match", "target_match_re"});

/// A 0-based line index and a byte offset in that line.
struct LinePosition {
    std::size_t line = 0, byte = 0;
};

LinePosition linePositionOf(const deploy::AnnotatedLines& lines, const yaml::Node& node)
{
    const auto line = static_cast<std::size_t>(node.line - 1);
    std::string_view rest = lines[line].text;
    for (int column = node.column; column > 1 && !rest.empty(); --column)
        rest.remove_prefix(decodeUtf8(rest).size);
    return {.line = line, .byte = lines[line].text.size() - rest.size()};
}

/// Deletes an element of a YAML flow collection, and one adjacent comma. The element cannot be commented out, because
/// that would also disable the rest of the line.
void removeFlowElement(deploy::AnnotatedLines& lines, LinePosition begin, const deploy::EditReason& reason)
{
    int depth = 0;
    char quote = 0;
    LinePosition end = begin;
    for (bool isAtEnd = false; !isAtEnd && end.line < lines.size();) {
        const std::string& text = lines[end.line].text;
        if (end.byte >= text.size()) {
            end = {.line = end.line + 1, .byte = 0};
            continue;
        }
        const char c = text[end.byte];
        const char before = end.byte == 0 ? ' ' : text[end.byte - 1];
        if (quote != 0)
            quote = c == quote && before != '\\' ? char{} : quote;
        else if ((c == '"' || c == '\'') && std::string_view(" [{,:").contains(before))
            quote = c;
        else if (c == '[' || c == '{')
            ++depth;
        else if (c == ']' || c == '}')
            isAtEnd = depth-- == 0;
        else if (c == ',')
            isAtEnd = depth == 0;
        end.byte += isAtEnd ? 0 : 1;
    }
    if (end.line >= lines.size())
        return;
    const std::string& last = lines[end.line].text;
    if (last[end.byte] == ',')
        end.byte = std::min(last.find_first_not_of(' ', end.byte + 1), last.size());
    else if (const auto comma = lines[begin.line].text.find_last_not_of(' ', begin.byte - 1);
             begin.byte > 0 && comma != std::string::npos && lines[begin.line].text[comma] == ',')
        begin.byte = comma;
    for (std::size_t i = begin.line; i <= end.line; ++i) {
        std::string text = lines[i].text;
        const auto from = i == begin.line ? begin.byte : 0;
        text.erase(from, i == end.line ? end.byte - from : std::string::npos);
        changeLine(lines[i], text.substr(0, text.find_last_not_of(' ') + 1), reason);
    }
}

/// Comments out all lines of the block that starts at `begin`.
void commentOutBlock(deploy::AnnotatedLines& lines, LinePosition begin, bool isList, const deploy::EditReason& reason)
{
    std::size_t end = begin.line + 1;
    for (std::size_t i = end; i < lines.size(); ++i) {
        const std::string& text = lines[i].text;
        const auto indent = deploy::indentOf(text);
        const bool isBlankOrComment = indent == text.size() || text[indent] == '#';
        const bool isInBlock =
            indent > begin.byte || (isList && indent == begin.byte && deploy::isListItem(text.substr(indent)));
        if (isInBlock && !isBlankOrComment)
            end = i + 1;
        else if (!isBlankOrComment)
            break;
    }
    for (std::size_t i = begin.line; i < end; ++i)
        if (std::string text = lines[i].text; text.size() > begin.byte)
            changeLine(lines[i], text.insert(begin.byte, "# "), reason);
}

} // namespace

void changeLine(deploy::AnnotatedLine& line, std::string text, const deploy::EditReason& reason)
{
    if (line.text == text)
        return;
    if (line.origin == deploy::AnnotatedLine::Origin::Unchanged) {
        line.origin = deploy::AnnotatedLine::Origin::Changed;
        line.originalText = line.text;
    }
    line.text = std::move(text);
    line.reason = reason;
}

std::optional<YamlElement> findElementByKey(
    const yaml::Node& node, const std::function<bool(const yaml::Node& key)>& matches)
{
    for (const yaml::Node& item : node.items) {
        if (item.members.size() == 1 && matches(item.members.front().key))
            return YamlElement{.key = nullptr, .value = &item, .parent = &node};
        if (auto found = findElementByKey(item, matches))
            return found;
    }
    for (const yaml::Member& member : node.members) {
        if (member.key.part != 0 || member.value.anchorLine != 0)
            continue; // defined elsewhere, by a merge or an alias
        if (matches(member.key))
            return YamlElement{.key = &member.key, .value = &member.value, .parent = &node};
        if (auto found = std::ranges::contains(freeFormMapKeys, member.key.text())
                ? std::nullopt
                : findElementByKey(member.value, matches))
            return found;
    }
    return std::nullopt;
}

void disableElement(deploy::AnnotatedLines& lines, const YamlElement& element, const deploy::EditReason& reason)
{
    LinePosition parent = linePositionOf(lines, *element.parent);
    const std::string& opening = lines[parent.line].text;
    while (parent.byte < opening.size() && (opening[parent.byte] == '&' || opening[parent.byte] == '!')) // anchor, tag
        parent.byte = opening.find_first_not_of(' ', std::min(opening.find(' ', parent.byte), opening.size()));
    const bool isFlowStyle =
        parent.byte < opening.size() && (opening[parent.byte] == '{' || opening[parent.byte] == '[');
    LinePosition begin = linePositionOf(lines, element.key != nullptr ? *element.key : *element.value);
    if (isFlowStyle)
        return removeFlowElement(lines, begin, reason);
    if (element.key == nullptr) // include the list item's dash
        begin.byte = std::min(lines[begin.line].text.rfind('-', begin.byte), begin.byte);
    commentOutBlock(lines, begin, element.key != nullptr && element.value->kind == yaml::Node::Kind::Sequence, reason);
}

} // namespace halab::exports
