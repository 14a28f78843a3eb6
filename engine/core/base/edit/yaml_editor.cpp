#include "base/edit/yaml_editor.h"

#include "base/letters.h"
#include "base/text.h"
#include "base/text_file.h"

#include <algorithm>
#include <cassert>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace halab::edit {

namespace {

bool isSameYaml(const yaml::Node& a, const yaml::Node& b)
{
    const auto sameMember = [](const yaml::Member& x, const yaml::Member& y) {
        return isSameYaml(x.key, y.key) && isSameYaml(x.value, y.value);
    };
    return a.kind == b.kind && a.scalar == b.scalar && std::ranges::equal(a.items, b.items, isSameYaml) &&
        std::ranges::equal(a.members, b.members, sameMember);
}

std::string formatFlowStyle(const yaml::Node& node)
{
    if (node.kind == yaml::Node::Kind::Scalar) {
        const bool isPlain = !node.quoted && node.scalar.find_first_of(" ,:#{}[]\"'\\$") == std::string::npos;
        if (isPlain && !node.scalar.empty() && node.scalar.find_first_of("*&!|>%@`?") != 0)
            return node.scalar;
        std::string out = "\"";
        for (const char c : node.scalar)
            out.append(c == '"' || c == '\\' ? "\\" : "").append(1, c);
        return out + "\"";
    }
    std::string out;
    for (const yaml::Node& item : node.items)
        out.append(out.empty() ? "" : ", ").append(formatFlowStyle(item));
    for (const yaml::Member& member : node.members)
        out.append(out.empty() ? "" : ", ").append(member.key.scalar + ": ").append(formatFlowStyle(member.value));
    return node.kind == yaml::Node::Kind::Map ? "{" + out + "}" : "[" + out + "]";
}

/// Returns true if YAML 1.1 sees a line break inside `line`: https://yaml.org/spec/1.1/, "Line Break Characters".
bool hasInnerLineBreak(const AnnotatedLine& line)
{
    std::string_view text = line.text;
    text.remove_suffix(text.ends_with('\r') ? 1 : 0);
    const auto contains = [&](std::string_view lineBreak) { return text.contains(lineBreak); };
    return contains("\r") || contains("\u0085") || contains("\u2028") || contains("\u2029");
}

std::string joinWithoutTrailingSpace(const std::vector<std::string>& lines)
{
    std::string out;
    for (const std::string& line : lines)
        out.append(line.substr(0, line.find_last_not_of(" \t") + 1)).append("\n");
    return out;
}

} // namespace

Result<YamlEditor> YamlEditor::openVerbatim(std::string_view text, std::string file)
{
    YamlEditor out;
    out.m_file = std::move(file);
    out.m_lines = linesOf(toUtf8(text));
    HALAB_TRY(out.reparse());
    out.detectIndentation(out.m_root);
    out.m_mapIndent = out.m_mapIndent == 0 ? 2 : out.m_mapIndent;
    return out;
}

Result<YamlEditor> YamlEditor::open(std::string_view text, std::string file)
{
    const auto normalized = decodeTextFile(text);
    auto original = openVerbatim(normalized, file);
    HALAB_TRY(original);
    auto trimmed = openVerbatim(joinWithoutTrailingSpace(splitLines(normalized)), std::move(file));
    if (trimmed && isSameYaml(trimmed->m_root, original->m_root))
        return trimmed;
    return original;
}

Status YamlEditor::reparse()
{
    // The line numbers of the nodes must be indices into m_lines.
    if (const auto line = std::ranges::find_if(m_lines, hasInnerLineBreak); line != m_lines.end())
        return fail(ErrorKind::Unsupported,
            m_file + ":" + std::to_string(line - m_lines.begin() + 1) +
                ": the lines of the file do not end with line feeds");
    auto root = yaml::load(textOf(m_lines), m_file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    m_root = std::move(*root);
    return {};
}

void YamlEditor::detectIndentation(const yaml::Node& node)
{
    for (const yaml::Member& member : node.members) {
        const yaml::Node& value = member.value;
        const bool isBelow = value.line > member.key.line && value.anchorLine == 0 && member.key.part == 0;
        const auto offset = static_cast<std::size_t>(std::max(value.column - member.key.column, 0));
        if (isBelow && value.kind == yaml::Node::Kind::Map && m_mapIndent == 0)
            m_mapIndent = offset;
        if (isBelow && value.kind == yaml::Node::Kind::Sequence && !m_isListIndentKnown) {
            m_isListIndentKnown = true;
            m_listIndent = offset;
        }
        detectIndentation(value);
    }
    for (const yaml::Node& item : node.items)
        detectIndentation(item);
}

std::vector<std::string> YamlEditor::reindent(std::string_view block, std::size_t indent) const
{
    /// One nesting level, with its indentation in `block` and in the output.
    struct Level {
        std::size_t sourceIndent = 0, targetIndent = 0;
        bool isMap = false;
    };
    std::vector<Level> levels{{.sourceIndent = 0, .targetIndent = indent}};
    std::vector<std::string> out;
    // Lines before this index are indented. Comments wait for the indentation of the line that they describe.
    std::size_t indentedCount = 0;
    for (const std::string& line : splitLines(block)) {
        const auto sourceIndent = indentOf(line);
        const auto text = line.substr(sourceIndent);
        out.push_back(text);
        if (text.empty() || text.front() == '#')
            continue;
        while (levels.back().sourceIndent > sourceIndent)
            levels.pop_back();
        if (levels.back().sourceIndent < sourceIndent)
            levels.push_back({.sourceIndent = sourceIndent, .targetIndent = levels.back().targetIndent + m_mapIndent});
        const bool isItem = isListItem(text);
        const auto targetIndent = levels.back().targetIndent + (isItem && levels.back().isMap ? m_listIndent : 0);
        levels.back().isMap = levels.back().isMap || !isItem;
        if (isItem)
            levels.push_back({.sourceIndent = sourceIndent + 2,
                .targetIndent = targetIndent + 2,
                .isMap = text.contains(": ") || text.ends_with(':')});
        for (; indentedCount < out.size(); ++indentedCount)
            out[indentedCount].insert(0, out[indentedCount].empty() ? 0 : targetIndent, ' ');
    }
    return out;
}

void YamlEditor::insertLines(std::size_t line, const std::vector<std::string>& texts, const EditReason& reason)
{
    assert(line <= m_lines.size());
    AnnotatedLines added;
    for (const std::string& text : texts)
        added.push_back({.text = text, .origin = AnnotatedLine::Origin::Added, .reason = reason, .originalText = {}});
    m_lines.insert(m_lines.begin() + static_cast<std::ptrdiff_t>(line), added.begin(), added.end());
}

void YamlEditor::replaceRange(TextPosition from, TextPosition to, std::string_view text, const EditReason& reason)
{
    assert(from.line <= to.line && to.line < m_lines.size());
    AnnotatedLine& line = m_lines[from.line];
    const std::string before = line.text;
    line.text = before.substr(0, from.byte).append(text).append(m_lines[to.line].text.substr(to.byte));
    if (line.origin == AnnotatedLine::Origin::Unchanged) {
        line.origin = AnnotatedLine::Origin::Changed;
        line.originalText = before;
    }
    line.reason = reason;
    const auto next = m_lines.begin() + static_cast<std::ptrdiff_t>(from.line + 1);
    m_lines.erase(next, next + static_cast<std::ptrdiff_t>(to.line - from.line));
}

Status YamlEditor::addToFlowCollection(
    const yaml::Node& node, std::string_view block, const EditReason& reason, InsertAt where)
{
    assert(isFlowStyle(node));
    const auto added = yaml::load(block, m_file, yaml::Dialect::GoV2);
    HALAB_TRY(added);
    auto text = formatFlowStyle(*added);
    text = text.substr(1, text.size() - 2);
    const TextPosition open = valueStart(node);
    const bool isEmpty = node.items.empty() && node.members.empty();
    TextPosition position{.line = open.line, .byte = open.byte + 1};
    if (where == InsertAt::First) {
        text += isEmpty ? "" : ", ";
    } else {
        position = findClosingBracket(open);
        // The closing bracket is first on its line.
        while (position.line > open.line && position.byte <= indentOf(m_lines[position.line].text)) {
            --position.line;
            position.byte = m_lines[position.line].text.size();
        }
        const std::string& line = m_lines[position.line].text;
        while (position.byte > 0 && line[position.byte - 1] == ' ')
            --position.byte;
        if (position.byte == line.size() && line.contains(" #"))
            return fail(ErrorKind::Unsupported,
                m_file + ":" + std::to_string(position.line + 1) +
                    ": write this list with a dash for each item, then something can be added to it");
        text.insert(0, isEmpty ? "" : line[position.byte - 1] == ',' ? " " : ", ");
    }
    replaceRange(position, position, text, reason);
    std::vector<std::string> comments;
    for (const std::string& line : splitLines(block))
        if (isComment(line))
            comments.push_back(std::string(indentOf(m_lines[open.line].text), ' ') + line.substr(indentOf(line)));
    insertLines(open.line, comments, reason);
    return reparse();
}

Status YamlEditor::addMembers(const YamlPath& map, std::string_view block, const EditReason& reason, InsertAt where)
{
    const YamlElement found = find(map);
    if (found.value == nullptr) {
        const YamlPath parent(map.begin(), map.end() - 1);
        // A new top-level section gets a blank line before it.
        std::string wrapped = (parent.empty() && !m_lines.empty() ? "\n" : "") + map.back() + ":\n";
        for (const std::string& line : splitLines(block))
            wrapped.append(line.empty() ? "" : "  ").append(line).append("\n");
        return addMembers(parent, wrapped, reason);
    }
    const yaml::Node& value = *found.value;
    if (value.isNull()) {
        if (found.key == nullptr) { // The file is empty.
            insertLines(m_lines.size(), reindent(block, 0), reason);
            return reparse();
        }
        const TextPosition key = positionOf(*found.key);
        const std::string& line = m_lines[key.line].text;
        const auto colon = line.find(':', key.byte + found.key->scalar.size());
        const auto valueBegin = std::min(line.find_first_not_of(' ', colon + 1), line.size());
        if (valueBegin < line.size() && line[valueBegin] != '#') // Remove an explicit `null` or `~`.
            replaceRange({.line = key.line, .byte = colon + 1},
                {.line = key.line, .byte = std::min(line.find(' ', valueBegin), line.size())}, "", reason);
        insertLines(key.line + 1, reindent(block, key.byte + m_mapIndent), reason);
        return reparse();
    }
    if (value.kind != yaml::Node::Kind::Map || value.anchorLine != 0)
        return fail(ErrorKind::Unsupported,
            m_file + ":" + std::to_string(value.line) + ": write this out as a map, then something can be added to it");
    if (isFlowStyle(value))
        return addToFlowCollection(value, block, reason, where);
    const TextPosition first = firstKeyOf(value);
    std::size_t line = endLineOf(value);
    if (where == InsertAt::First && indentOf(m_lines[first.line].text) == first.byte) {
        line = first.line;
        while (line > 0 && isComment(m_lines[line - 1].text))
            --line;
    }
    insertLines(line, reindent(block, first.byte), reason);
    return reparse();
}

Status YamlEditor::addItem(const YamlPath& list, std::string_view block, const EditReason& reason, InsertAt where)
{
    return insertItem(list, where == InsertAt::First ? 0 : std::string::npos, block, reason);
}

Status YamlEditor::insertItem(const YamlPath& list, std::size_t index, std::string_view block, const EditReason& reason)
{
    const YamlElement found = find(list);
    if (found.value == nullptr || found.value->kind != yaml::Node::Kind::Sequence || found.value->anchorLine != 0)
        return fail(ErrorKind::Unsupported, m_file + ": there is no list to which something can be added");
    if (isFlowStyle(*found.value))
        return addToFlowCollection(*found.value, block, reason, index == 0 ? InsertAt::First : InsertAt::Last);
    const std::size_t first = firstLineOf({.value = &found.value->items.front()});
    std::size_t line = endLineOf(*found.value);
    if (index < found.value->items.size()) {
        line = firstLineOf({.value = &found.value->items[index]});
        while (line > 0 && isComment(m_lines[line - 1].text))
            --line;
    }
    insertLines(line, reindent(block, indentOf(m_lines[first].text)), reason);
    return reparse();
}

Status YamlEditor::removeItem(const YamlPath& item, const EditReason& reason)
{
    assert(!item.empty());
    const YamlElement found = find(item), list = find(YamlPath(item.begin(), item.end() - 1));
    if (found.value == nullptr || list.value == nullptr || list.value->kind != yaml::Node::Kind::Sequence ||
        (found.value->kind != yaml::Node::Kind::Scalar && isFlowStyle(*list.value)))
        return fail(ErrorKind::Unsupported, m_file + ": there is no such item in a list");
    const auto& items = list.value->items;
    const bool isLast = found.value == &items.back();
    if (isFlowStyle(*list.value)) {
        TextPosition begin = positionOf(*found.value), end = endOfScalar(found, true);
        const std::string& line = m_lines[end.line].text;
        if (const auto comma = line.find(',', end.byte); !isLast && comma != std::string::npos)
            end.byte = std::min(line.find_first_not_of(' ', comma + 1), line.size());
        if (const TextPosition before =
                isLast && items.size() > 1 ? endOfScalar({.value = found.value - 1}, true) : begin;
            before.line == begin.line)
            begin = before; // Also remove the preceding comma.
        replaceRange(begin, end, "", reason);
        return reparse();
    }
    std::size_t first = firstLineOf(found),
                end = isLast ? endLineOf(*list.value) : firstLineOf({.value = found.value + 1});
    while (!isLast && end > first + 1 && isComment(m_lines[end - 1].text))
        --end; // This comment belongs to the next item.
    while (first > 0 && items.size() > 1 && isComment(m_lines[first - 1].text))
        --first;
    if (items.size() == 1 && list.key != nullptr) {
        const TextPosition key = positionOf(*list.key);
        const auto colon = m_lines[key.line].text.find(':', key.byte + list.key->scalar.size());
        replaceRange({.line = key.line, .byte = colon + 1}, {.line = key.line, .byte = colon + 1}, " []", reason);
    }
    const auto at = m_lines.begin() + static_cast<std::ptrdiff_t>(first);
    m_lines.erase(at, at + static_cast<std::ptrdiff_t>(end - first));
    return reparse();
}

Status YamlEditor::removeMember(const YamlPath& member)
{
    const YamlElement found = find(member);
    if (found.key == nullptr)
        return {};
    const TextPosition key = positionOf(*found.key);
    if (isPathInFlow(member) || indentOf(m_lines[key.line].text) != key.byte)
        return fail(ErrorKind::Unsupported, m_file + ": “" + member.back() + "” does not begin its line");
    const auto first = m_lines.begin() + static_cast<std::ptrdiff_t>(key.line);
    auto end = first + 1;
    for (auto line = end; line != m_lines.end(); ++line) {
        const auto indent = indentOf(line->text);
        if (indent > key.byte || (indent == key.byte && isListItem(line->text.substr(indent))))
            end = line + 1;
        else if (!line->text.empty() && !isComment(line->text))
            break;
    }
    m_lines.erase(first, end);
    return reparse();
}

Status YamlEditor::editItems(const YamlPath& list, const std::function<Status(YamlEditor& item)>& edit)
{
    const yaml::Node* node = at(list);
    if (node == nullptr || node->anchorLine != 0 || isFlowStyle(*node))
        return {};
    AnnotatedLines edited;
    std::size_t next = 0;
    for (const yaml::Node& item : node->items) {
        if (item.members.empty() || item.anchorLine != 0 || isFlowStyle(item))
            continue;
        const TextPosition begin = positionOf(item.members.front().key);
        const std::size_t end = endLineOf(item);
        if (begin.line < next || begin.line >= end || end > m_lines.size())
            return fail(ErrorKind::Unsupported, m_file + ": an item that begins with a merge key cannot be edited");
        YamlEditor document;
        document.m_file = m_file;
        document.m_mapIndent = m_mapIndent;
        document.m_listIndent = m_listIndent;
        for (; next < begin.line; ++next)
            edited.push_back(m_lines[next]);
        for (; next < end; ++next)
            document.m_lines.emplace_back(m_lines[next])
                .text.erase(0, next == begin.line ? begin.byte : std::min(begin.byte, indentOf(m_lines[next].text)));
        HALAB_TRY(document.reparse());
        HALAB_TRY(edit(document));
        AnnotatedLines lines = indented(std::move(document.m_lines), begin.byte);
        if (!lines.empty()) // Restore the dash.
            lines.front().text.replace(0, begin.byte, m_lines[begin.line].text, 0, begin.byte);
        edited.append_range(lines);
    }
    edited.insert(edited.end(), m_lines.begin() + static_cast<std::ptrdiff_t>(next), m_lines.end());
    m_lines = std::move(edited);
    return reparse();
}

Status YamlEditor::substitute(const YamlPath& scalar, std::string_view source)
{
    const std::string name = "“" + joined(scalar, ".") + "”";
    YamlElement found{.value = &m_root};
    const yaml::Node* parent = nullptr;
    bool isFlow = false;
    for (const std::string& key : scalar) {
        parent = found.value;
        if (parent == nullptr)
            break;
        isFlow = isFlow || isFlowStyle(*parent);
        found = findChild(*parent, key);
    }
    const bool isNew = found.value == nullptr;
    if (isNew && (parent == nullptr || parent->members.empty()))
        return fail(ErrorKind::NotFound, "the file has no " + name);
    if (!isNew && found.value->kind != yaml::Node::Kind::Scalar)
        return fail(ErrorKind::InvalidInput, name + " is not a single value");
    const TextPosition begin = positionOf(isNew ? parent->members.front().key : *found.value);
    if (begin.line >= m_lines.size())
        return fail(ErrorKind::Unsupported, "the lines of the file do not end with line feeds");
    if (isNew)
        replaceRange(begin, begin,
            scalar.back() + ": " + std::string(source) + (isFlow ? ", " : "\n" + std::string(begin.byte, ' ')), {});
    else
        replaceRange(begin, endOfScalar(found, isFlow), source, {});
    m_lines = linesOf(textOf(m_lines));
    return reparse();
}

Status YamlEditor::replace(const YamlPath& scalar, std::string_view value, const EditReason& reason)
{
    const YamlElement found = find(scalar);
    if (found.value == nullptr || found.value->scalar == value)
        return {};
    const TextPosition begin = positionOf(*found.value);
    const char first = charAt(valueStart(*found.value));
    const bool isQuoted = (first == '"' || first == '\'') && value.find_first_of("\"'\\") == std::string_view::npos;
    const bool isInFlow = isPathInFlow(scalar);
    const std::string plain = isInFlow
        ? formatFlowStyle({.kind = yaml::Node::Kind::Scalar, .scalar = std::string(value), .items = {}, .members = {}})
        : yaml::quoteScalar(value);
    replaceRange(begin, endOfScalar(found, isInFlow), isQuoted ? first + std::string(value) + first : plain, reason);
    return reparse();
}

Status YamlEditor::replaceMember(
    const YamlPath& scalar, std::string_view key, std::string_view value, const EditReason& reason)
{
    return replaceMembers({{.scalar = scalar, .key = std::string(key), .value = std::string(value)}}, reason);
}

Status YamlEditor::replaceMembers(const std::vector<MemberReplacement>& replacements, const EditReason& reason)
{
    // From the end of the file, so that no edit moves the text of the next. An alias repeats a position.
    std::map<std::pair<std::size_t, std::size_t>, std::pair<TextPosition, std::string>, std::greater<>> edits;
    for (const auto& [scalar, key, value] : replacements)
        if (const YamlElement found = find(scalar); found.key != nullptr) {
            const TextPosition begin = positionOf(*found.key);
            edits.try_emplace({begin.line, begin.byte}, endOfScalar(found, isPathInFlow(scalar)),
                key + ": " + yaml::quoteScalar(value));
        }
    for (const auto& [begin, edit] : edits)
        replaceRange({.line = begin.first, .byte = begin.second}, edit.first, edit.second, reason);
    return edits.empty() ? Status() : reparse();
}

void YamlEditor::addCommentAbove(const YamlPath& path, std::string_view text, const EditReason& reason)
{
    const YamlElement found = find(path);
    if (found.value == nullptr)
        return;
    const std::size_t line = firstLineOf(found);
    const std::string indentation(indentOf(m_lines[line].text), ' ');
    std::vector<std::string> comments;
    for (const std::string& textLine : splitLines(text))
        comments.emplace_back(indentation).append("# ").append(textLine);
    const auto isLinePresent = [&](std::size_t i) { return m_lines[line - comments.size() + i].text == comments[i]; };
    bool isAlreadyPresent = line >= comments.size();
    for (std::size_t i = 0; isAlreadyPresent && i < comments.size(); ++i)
        isAlreadyPresent = isLinePresent(i);
    if (isAlreadyPresent)
        return;
    insertLines(line, comments, reason);
    (void)reparse(); // A comment cannot make the document invalid.
}

void YamlEditor::removeCommentAfter(const YamlPath& scalar, const EditReason& reason)
{
    const YamlElement found = find(scalar);
    if (found.value == nullptr)
        return;
    const TextPosition end = endOfScalar(found, isPathInFlow(scalar));
    const std::string& line = m_lines[end.line].text;
    for (auto byte = end.byte; byte < line.size(); ++byte) {
        if (line.compare(byte, 2, " #") == 0 || line.compare(byte, 2, "\t#") == 0)
            return replaceRange({.line = end.line, .byte = line.find_last_not_of(" \t", byte) + 1},
                {.line = end.line, .byte = line.size()}, "", reason);
        if ((line[byte] == '"' || line[byte] == '\'') && std::string_view(" [{,:").contains(line[byte - 1])) {
            const TextPosition close = endOfQuoted({.line = end.line, .byte = byte});
            if (close.line != end.line)
                return;
            byte = std::max(byte, close.byte - 1);
        }
    }
}

void YamlEditor::addHeaderComment(std::string_view text, const EditReason& reason)
{
    assert(!text.empty());
    std::vector<std::string> comments;
    for (const std::string& textLine : splitLines(text))
        comments.emplace_back("# ").append(textLine);
    if (!m_lines.empty() && m_lines.front().text == comments.front())
        return;
    if (!m_lines.empty() && isComment(m_lines.front().text))
        comments.emplace_back(); // A blank line separates it from the user's own comment.
    insertLines(0, comments, reason);
    (void)reparse();
}

namespace {

using YamlKind = yaml::Node::Kind;

/// Parses `text` as the value of a map member. Returns std::nullopt if it is not exactly one valid value.
std::optional<yaml::Node> parseAsMemberValue(const std::string& text, bool isInFlow)
{
    const auto root = yaml::load(isInFlow ? "{k: " + text + "}" : "k: " + text + "\n", "a value", yaml::Dialect::GoV2);
    const bool isSingleMember = root && root->kind == YamlKind::Map && root->members.size() == 1;
    return isSingleMember ? std::optional(root->members.front().value) : std::nullopt;
}

/// Returns true for texts such as "[a, b]" and "{a: b}". Excludes PromQL such as {job="app"}, which YAML parses as a
/// map of keys without values.
bool isFlowCollection(const std::string& text, const yaml::Node& node)
{
    const auto isEmpty = [](const yaml::Member& member) { return member.value.isNull(); };
    return (text.starts_with('[') && node.kind == YamlKind::Sequence) ||
        (text.starts_with('{') && node.kind == YamlKind::Map && std::ranges::none_of(node.members, isEmpty));
}

/// Returns `value` unchanged if it is a valid plain scalar or flow collection, otherwise in quotes.
std::string quoteValueIfNeeded(std::string_view value, bool isInFlow)
{
    std::string text(value);
    if (text.contains('\n'))
        return yaml::quoteScalar(value);
    const auto node = parseAsMemberValue(text, isInFlow);
    if (node &&
        ((node->kind == YamlKind::Scalar && !node->quoted && node->scalar == text) || isFlowCollection(text, *node)))
        return text;
    for (auto at = text.find('\''); at != std::string::npos; at = text.find('\'', at + 2))
        text.insert(at, 1, '\'');
    return "'" + text + "'";
}

} // namespace

Status YamlEditor::set(const YamlPath& path, std::string_view value, const EditReason& reason)
{
    const YamlElement found = find(path);
    if (found.value == nullptr)
        return fail(ErrorKind::NotFound, m_file + ": nothing stands there that can be replaced");
    const yaml::Node& node = *found.value;
    const bool isInFlow = isPathInFlow(path);
    const std::string text = quoteValueIfNeeded(value, isInFlow);
    const auto newNode = parseAsMemberValue(text, isInFlow);
    if (newNode && isSameYaml(*newNode, node))
        return {};
    const bool isScalarOrAlias = node.kind == YamlKind::Scalar || node.anchorLine != 0;
    const TextPosition begin = positionOf(node);
    if (isScalarOrAlias) {
        replaceRange(begin, endOfScalar(found, isInFlow), text, reason);
    } else if (!node.isNull() && isFlowStyle(node)) {
        const TextPosition last = findClosingBracket(valueStart(node));
        replaceRange(begin, {.line = last.line, .byte = last.byte + 1}, text, reason);
    } else if (found.key == nullptr) { // A list item that is a block or null.
        const std::size_t end = node.isNull() ? begin.line + 1 : endLineOf(node);
        replaceRange(begin, {.line = end - 1, .byte = m_lines[end - 1].text.size()}, text, reason);
    } else {
        replaceBlock(found, text, reason);
    }
    return reparse();
}

void YamlEditor::replaceBlock(const YamlElement& found, const std::string& text, const EditReason& reason)
{
    assert(found.key != nullptr && found.value != nullptr);
    const TextPosition key = positionOf(*found.key);
    const auto afterColon = [&] { return m_lines[key.line].text.find(':', key.byte + found.key->scalar.size()) + 1; };
    if (!found.value->isNull()) {
        const std::size_t last = endLineOf(*found.value) - 1;
        replaceRange({.line = key.line, .byte = m_lines[key.line].text.size()},
            {.line = last, .byte = m_lines[last].text.size()}, "", reason);
    }
    const std::string& line = m_lines[key.line].text;
    const auto isFlowDelimiter = [](char c) { return c == ',' || c == '}'; };
    std::size_t end = afterColon(); // Find the end of an explicit null or of the block's anchor.
    while (end < line.size() && line.compare(end, 2, " #") != 0 && !isFlowDelimiter(line[end]))
        ++end;
    replaceRange({.line = key.line, .byte = afterColon()}, {.line = key.line, .byte = end}, " " + text, reason);
}

} // namespace halab::edit
