#include "base/edit/edited_yaml.h"

#include "base/letters.h"
#include "base/text.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::edit {

namespace edited_yaml_detail {

bool isSame(const yaml::Node& a, const yaml::Node& b)
{
    const auto sameMember = [](const yaml::Member& x, const yaml::Member& y) {
        return isSame(x.key, y.key) && isSame(x.value, y.value);
    };
    return a.kind == b.kind && a.scalar == b.scalar && std::ranges::equal(a.items, b.items, isSame) &&
        std::ranges::equal(a.members, b.members, sameMember);
}

std::string inBraces(const yaml::Node& node)
{
    if (node.kind == yaml::Node::Kind::Scalar) {
        const bool isPlain = !node.quoted && node.scalar.find_first_of(" ,:#{}[]\"'\\$") == std::string::npos;
        if (isPlain && !node.scalar.empty())
            return node.scalar;
        std::string out = "\"";
        for (const char c : node.scalar)
            out.append(c == '"' || c == '\\' ? "\\" : "").append(1, c);
        return out + "\"";
    }
    std::string out;
    for (const yaml::Node& item : node.items)
        out.append(out.empty() ? "" : ", ").append(inBraces(item));
    for (const yaml::Member& member : node.members)
        out.append(out.empty() ? "" : ", ").append(member.key.scalar + ": ").append(inBraces(member.value));
    return node.kind == yaml::Node::Kind::Map ? "{" + out + "}" : "[" + out + "]";
}

std::string withoutBlanksAtEnds(const std::vector<std::string>& lines)
{
    std::string out;
    for (const std::string& line : lines)
        out.append(line.substr(0, line.find_last_not_of(" \t") + 1)).append("\n");
    return out;
}

} // namespace edited_yaml_detail

Result<EditedYaml> EditedYaml::openVerbatim(std::string_view text, std::string file)
{
    EditedYaml out;
    out.m_file = std::move(file);
    out.m_lines = linesOf(toUtf8(text));
    HALAB_TRY(out.read());
    out.learnStyle(out.m_root);
    out.m_step = out.m_step == 0 ? 2 : out.m_step;
    return out;
}

Result<EditedYaml> EditedYaml::open(std::string_view text, std::string file)
{
    std::string plain = toUtf8(text);
    for (auto at = plain.find('\r'); at != std::string::npos; at = plain.find('\r', at))
        plain.replace(at, plain.compare(at, 2, "\r\n") == 0 ? 2 : 1, "\n");
    auto original = openVerbatim(plain, file);
    HALAB_TRY(original);
    auto trimmed = openVerbatim(edited_yaml_detail::withoutBlanksAtEnds(splitLines(plain)), std::move(file));
    if (trimmed && edited_yaml_detail::isSame(trimmed->m_root, original->m_root))
        return trimmed;
    return original;
}

Status EditedYaml::read()
{
    auto root = yaml::load(textOf(m_lines), m_file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    m_root = std::move(*root);
    return {};
}

void EditedYaml::learnStyle(const yaml::Node& node)
{
    for (const yaml::Member& member : node.members) {
        const yaml::Node& value = member.value;
        const bool isBelow = value.line > member.key.line && value.anchorLine == 0 && member.key.part == 0;
        const auto offset = static_cast<std::size_t>(std::max(value.column - member.key.column, 0));
        if (isBelow && value.kind == yaml::Node::Kind::Map && m_step == 0)
            m_step = offset;
        if (isBelow && value.kind == yaml::Node::Kind::Sequence && !m_isDashKnown) {
            m_isDashKnown = true;
            m_dash = offset;
        }
        learnStyle(value);
    }
    for (const yaml::Node& item : node.items)
        learnStyle(item);
}

std::vector<std::string> EditedYaml::inUsersStyle(std::string_view block, std::size_t indent) const
{
    /// One nesting level, with its indentation in `block` and in the output.
    struct Level {
        std::size_t written = 0, wanted = 0;
        bool isMap = false;
    };
    std::vector<Level> levels{{.written = 0, .wanted = indent}};
    std::vector<std::string> out;
    // Lines before this index are indented. Comments wait for the indentation of the line that they describe.
    std::size_t done = 0;
    for (const std::string& line : splitLines(block)) {
        const auto written = indentOf(line);
        const auto text = line.substr(written);
        out.push_back(text);
        if (text.empty() || text.front() == '#')
            continue;
        while (levels.back().written > written)
            levels.pop_back();
        if (levels.back().written < written)
            levels.push_back({.written = written, .wanted = levels.back().wanted + m_step});
        const bool isItem = isListItem(text);
        const auto wanted = levels.back().wanted + (isItem && levels.back().isMap ? m_dash : 0);
        levels.back().isMap = levels.back().isMap || !isItem;
        if (isItem)
            levels.push_back({.written = written + 2,
                .wanted = wanted + 2,
                .isMap = text.find(": ") != std::string::npos || text.ends_with(':')});
        for (; done < out.size(); ++done)
            out[done].insert(0, out[done].empty() ? 0 : wanted, ' ');
    }
    return out;
}

void EditedYaml::insert(std::size_t line, const std::vector<std::string>& texts, const Reason& reason)
{
    Lines added;
    for (const std::string& text : texts)
        added.push_back({.text = text, .origin = Line::Origin::Added, .reason = reason, .before = {}});
    m_lines.insert(m_lines.begin() + static_cast<std::ptrdiff_t>(line), added.begin(), added.end());
}

void EditedYaml::put(Spot from, Spot to, std::string_view text, const Reason& reason)
{
    Line& line = m_lines[from.line];
    const std::string before = line.text;
    line.text = before.substr(0, from.byte).append(text).append(m_lines[to.line].text.substr(to.byte));
    if (line.origin == Line::Origin::Kept) {
        line.origin = Line::Origin::Changed;
        line.before = before;
    }
    line.reason = reason;
    const auto next = m_lines.begin() + static_cast<std::ptrdiff_t>(from.line + 1);
    m_lines.erase(next, next + static_cast<std::ptrdiff_t>(to.line - from.line));
}

Status EditedYaml::addInBraces(const yaml::Node& node, std::string_view block, const Reason& reason, Where where)
{
    const auto added = yaml::load(block, m_file, yaml::Dialect::GoV2);
    HALAB_TRY(added);
    auto text = edited_yaml_detail::inBraces(*added);
    text = text.substr(1, text.size() - 2);
    const Spot open = valueOf(node);
    const bool isEmpty = node.items.empty() && node.members.empty();
    Spot spot{.line = open.line, .byte = open.byte + 1};
    if (where == Where::First) {
        text += isEmpty ? "" : ", ";
    } else {
        spot = closingOf(open);
        // The closing bracket is first on its line.
        while (spot.line > open.line && spot.byte <= indentOf(m_lines[spot.line].text)) {
            --spot.line;
            spot.byte = m_lines[spot.line].text.size();
        }
        const std::string& line = m_lines[spot.line].text;
        while (spot.byte > 0 && line[spot.byte - 1] == ' ')
            --spot.byte;
        if (spot.byte == line.size() && line.find(" #") != std::string::npos)
            return fail(ErrorKind::Unsupported,
                m_file + ":" + std::to_string(spot.line + 1) +
                    ": write this list with a dash for each item, then something can be added to it");
        text.insert(0, isEmpty ? "" : line[spot.byte - 1] == ',' ? " " : ", ");
    }
    put(spot, spot, text, reason);
    std::vector<std::string> comments;
    for (const std::string& line : splitLines(block))
        if (isComment(line))
            comments.push_back(std::string(indentOf(m_lines[open.line].text), ' ') + line.substr(indentOf(line)));
    insert(open.line, comments, reason);
    return read();
}

Status EditedYaml::addMembers(const YamlPath& map, std::string_view block, const Reason& reason, Where where)
{
    const Found found = find(map);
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
            insert(m_lines.size(), inUsersStyle(block, 0), reason);
            return read();
        }
        const Spot key = spotOf(*found.key);
        const std::string& line = m_lines[key.line].text;
        const auto colon = line.find(':', key.byte + found.key->scalar.size());
        const auto word = std::min(line.find_first_not_of(' ', colon + 1), line.size());
        if (word < line.size() && line[word] != '#') // Remove an explicit `null` or `~`.
            put({.line = key.line, .byte = colon + 1},
                {.line = key.line, .byte = std::min(line.find(' ', word), line.size())}, "", reason);
        insert(key.line + 1, inUsersStyle(block, key.byte + m_step), reason);
        return read();
    }
    if (value.kind != yaml::Node::Kind::Map || value.anchorLine != 0)
        return fail(ErrorKind::Unsupported,
            m_file + ":" + std::to_string(value.line) + ": write this out as a map, then something can be added to it");
    if (isInBraces(value))
        return addInBraces(value, block, reason, where);
    const Spot first = spotOf(value.members.front().key);
    std::size_t line = endOf(value);
    if (where == Where::First && indentOf(m_lines[first.line].text) == first.byte) {
        line = first.line;
        while (line > 0 && isComment(m_lines[line - 1].text))
            --line;
    }
    insert(line, inUsersStyle(block, first.byte), reason);
    return read();
}

Status EditedYaml::addItem(const YamlPath& list, std::string_view block, const Reason& reason, Where where)
{
    const Found found = find(list);
    if (found.value == nullptr || found.value->kind != yaml::Node::Kind::Sequence || found.value->anchorLine != 0)
        return fail(ErrorKind::Unsupported, m_file + ": there is no list to which something can be added");
    if (isInBraces(*found.value))
        return addInBraces(*found.value, block, reason, where);
    const std::size_t first = lineOf({.value = &found.value->items.front()});
    std::size_t line = endOf(*found.value);
    if (where == Where::First) {
        line = first;
        while (line > 0 && isComment(m_lines[line - 1].text))
            --line;
    }
    insert(line, inUsersStyle(block, indentOf(m_lines[first].text)), reason);
    return read();
}

Status EditedYaml::removeItem(const YamlPath& item, const Reason& reason)
{
    const Found found = find(item), list = find(YamlPath(item.begin(), item.end() - 1));
    if (found.value == nullptr || list.value == nullptr || list.value->kind != yaml::Node::Kind::Sequence ||
        (found.value->kind != yaml::Node::Kind::Scalar && isInBraces(*list.value)))
        return fail(ErrorKind::Unsupported, m_file + ": there is no such item in a list");
    const auto& items = list.value->items;
    const bool isLast = found.value == &items.back();
    if (isInBraces(*list.value)) {
        Spot begin = spotOf(*found.value), end = endOfScalar(found, true);
        const std::string& line = m_lines[end.line].text;
        if (const auto comma = line.find(',', end.byte); !isLast && comma != std::string::npos)
            end.byte = std::min(line.find_first_not_of(' ', comma + 1), line.size());
        if (const Spot before = isLast && items.size() > 1 ? endOfScalar({.value = found.value - 1}, true) : begin;
            before.line == begin.line)
            begin = before; // Also remove the preceding comma.
        put(begin, end, "", reason);
        return read();
    }
    std::size_t first = lineOf(found), end = isLast ? endOf(*list.value) : lineOf({.value = found.value + 1});
    while (!isLast && end > first + 1 && isComment(m_lines[end - 1].text))
        --end; // This comment belongs to the next item.
    while (first > 0 && items.size() > 1 && isComment(m_lines[first - 1].text))
        --first;
    if (items.size() == 1 && list.key != nullptr) {
        const Spot key = spotOf(*list.key);
        const auto colon = m_lines[key.line].text.find(':', key.byte + list.key->scalar.size());
        put({.line = key.line, .byte = colon + 1}, {.line = key.line, .byte = colon + 1}, " []", reason);
    }
    const auto at = m_lines.begin() + static_cast<std::ptrdiff_t>(first);
    m_lines.erase(at, at + static_cast<std::ptrdiff_t>(end - first));
    return read();
}

Status EditedYaml::removeMember(const YamlPath& member)
{
    const Found found = find(member);
    if (found.key == nullptr)
        return {};
    const Spot key = spotOf(*found.key);
    if (isPathInBraces(member) || indentOf(m_lines[key.line].text) != key.byte)
        return fail(ErrorKind::Unsupported, m_file + ": “" + member.back() + "” does not begin its line");
    const auto first = m_lines.begin() + static_cast<std::ptrdiff_t>(key.line);
    m_lines.erase(first, std::find_if(first + 1, m_lines.end(), [&](const Line& line) {
        const auto indent = indentOf(line.text);
        return !line.text.empty() &&
            (indent < key.byte || (indent == key.byte && !isListItem(line.text.substr(indent))));
    }));
    return read();
}

Status EditedYaml::editItems(const YamlPath& list, const std::function<Status(EditedYaml& item)>& edit)
{
    const yaml::Node* node = at(list);
    if (node == nullptr || node->anchorLine != 0 || isInBraces(*node))
        return {};
    Lines edited;
    std::size_t next = 0;
    for (const yaml::Node& item : node->items) {
        if (item.members.empty() || item.anchorLine != 0 || isInBraces(item))
            continue;
        const Spot begin = spotOf(item.members.front().key);
        const std::size_t end = endOf(item);
        if (begin.line < next || begin.line >= end || end > m_lines.size())
            return fail(ErrorKind::Unsupported, m_file + ": an item that begins with a merge key cannot be edited");
        EditedYaml document;
        document.m_file = m_file;
        document.m_step = m_step;
        document.m_dash = m_dash;
        for (; next < begin.line; ++next)
            edited.push_back(m_lines[next]);
        for (; next < end; ++next)
            document.m_lines.emplace_back(m_lines[next]).text.erase(0, begin.byte);
        HALAB_TRY(document.read());
        HALAB_TRY(edit(document));
        Lines lines = indented(std::move(document.m_lines), begin.byte);
        if (!lines.empty()) // Restore the dash.
            lines.front().text.replace(0, begin.byte, m_lines[begin.line].text, 0, begin.byte);
        edited.insert(edited.end(), lines.begin(), lines.end());
    }
    edited.insert(edited.end(), m_lines.begin() + static_cast<std::ptrdiff_t>(next), m_lines.end());
    m_lines = std::move(edited);
    return read();
}

Status EditedYaml::substitute(const YamlPath& scalar, std::string_view source)
{
    const std::string name = "“" + joined(scalar, ".") + "”";
    Found found{.value = &m_root};
    const yaml::Node* parent = nullptr;
    bool isFlow = false;
    for (const std::string& key : scalar) {
        parent = found.value;
        if (parent == nullptr)
            break;
        isFlow = isFlow || isInBraces(*parent);
        found = findChild(*parent, key);
    }
    const bool isNew = found.value == nullptr;
    if (isNew && (parent == nullptr || parent->members.empty()))
        return fail(ErrorKind::NotFound, "the file has no " + name);
    if (!isNew && found.value->kind != yaml::Node::Kind::Scalar)
        return fail(ErrorKind::InvalidInput, name + " is not a single value");
    const Spot begin = spotOf(isNew ? parent->members.front().key : *found.value);
    if (begin.line >= m_lines.size())
        return fail(ErrorKind::Unsupported, "the lines of the file do not end with line feeds");
    if (isNew)
        put(begin, begin,
            scalar.back() + ": " + std::string(source) + (isFlow ? ", " : "\n" + std::string(begin.byte, ' ')), {});
    else
        put(begin, endOfScalar(found, isFlow), source, {});
    m_lines = linesOf(textOf(m_lines));
    return read();
}

Status EditedYaml::replace(const YamlPath& scalar, std::string_view value, const Reason& reason)
{
    const Found found = find(scalar);
    if (found.value == nullptr || found.value->scalar == value)
        return {};
    const Spot begin = spotOf(*found.value);
    const char first = at(valueOf(*found.value));
    const bool isQuoted = (first == '"' || first == '\'') && value.find_first_of("\"'\\") == std::string_view::npos;
    const bool isInside = isPathInBraces(scalar);
    const std::string plain = isInside
        ? edited_yaml_detail::inBraces(
              {.kind = yaml::Node::Kind::Scalar, .scalar = std::string(value), .items = {}, .members = {}})
        : yaml::quoteScalar(value);
    put(begin, endOfScalar(found, isInside), isQuoted ? first + std::string(value) + first : plain, reason);
    return read();
}

Status EditedYaml::replaceMember(
    const YamlPath& scalar, std::string_view key, std::string_view value, const Reason& reason)
{
    const Found found = find(scalar);
    if (found.key == nullptr)
        return {};
    const Spot begin = spotOf(*found.key);
    put(begin, endOfScalar(found, isPathInBraces(scalar)), std::string(key) + ": " + yaml::quoteScalar(value), reason);
    return read();
}

void EditedYaml::comment(const YamlPath& path, std::string_view text, const Reason& reason)
{
    const Found found = find(path);
    if (found.value == nullptr)
        return;
    const std::size_t line = lineOf(found);
    const std::string blanks(indentOf(m_lines[line].text), ' ');
    std::vector<std::string> comments;
    for (const std::string& one : splitLines(text))
        comments.emplace_back(blanks).append("# ").append(one);
    const auto isThere = [&](std::size_t i) { return m_lines[line - comments.size() + i].text == comments[i]; };
    bool stands = line >= comments.size();
    for (std::size_t i = 0; stands && i < comments.size(); ++i)
        stands = isThere(i);
    if (stands)
        return;
    insert(line, comments, reason);
    (void)read(); // A comment cannot make the document invalid.
}

void EditedYaml::removeCommentAfter(const YamlPath& scalar, const Reason& reason)
{
    const Found found = find(scalar);
    if (found.value == nullptr)
        return;
    const Spot end = endOfScalar(found, isPathInBraces(scalar));
    const std::string& line = m_lines[end.line].text;
    for (auto byte = end.byte; byte < line.size(); ++byte) {
        if (line.compare(byte, 2, " #") == 0 || line.compare(byte, 2, "\t#") == 0)
            return put({.line = end.line, .byte = line.find_last_not_of(" \t", byte) + 1},
                {.line = end.line, .byte = line.size()}, "", reason);
        if ((line[byte] == '"' || line[byte] == '\'') &&
            std::string_view(" [{,:").find(line[byte - 1]) != std::string_view::npos) {
            const Spot close = endOfQuoted({.line = end.line, .byte = byte});
            if (close.line != end.line)
                return;
            byte = std::max(byte, close.byte - 1);
        }
    }
}

void EditedYaml::head(std::string_view text, const Reason& reason)
{
    std::vector<std::string> comments;
    for (const std::string& one : splitLines(text))
        comments.emplace_back("# ").append(one);
    if (!m_lines.empty() && m_lines.front().text == comments.front())
        return;
    if (!m_lines.empty() && isComment(m_lines.front().text))
        comments.emplace_back(); // A blank line separates it from the user's own comment.
    insert(0, comments, reason);
    (void)read();
}

namespace whole_values_detail {

using Kind = yaml::Node::Kind;

/// Parses `text` as the value of a map member. Returns std::nullopt if it is not exactly one valid value.
std::optional<yaml::Node> readBehindKey(const std::string& text, bool isInBraces)
{
    const auto root =
        yaml::load(isInBraces ? "{k: " + text + "}" : "k: " + text + "\n", "a value", yaml::Dialect::GoV2);
    const bool isOne = root && root->kind == Kind::Map && root->members.size() == 1;
    return isOne ? std::optional(root->members.front().value) : std::nullopt;
}

/// Returns true for texts such as "[a, b]" and "{a: b}". Excludes PromQL such as {job="app"}, which YAML parses as a
/// map of keys without values.
bool isWrittenOut(const std::string& text, const yaml::Node& node)
{
    const auto isEmpty = [](const yaml::Member& member) { return member.value.isNull(); };
    return (text.starts_with('[') && node.kind == Kind::Sequence) ||
        (text.starts_with('{') && node.kind == Kind::Map && std::ranges::none_of(node.members, isEmpty));
}

/// Returns `value` unchanged if it is a valid plain scalar or flow collection, otherwise in quotes.
std::string written(std::string_view value, bool isInBraces)
{
    std::string text(value);
    if (text.find('\n') != std::string::npos)
        return yaml::quoteScalar(value);
    const auto node = readBehindKey(text, isInBraces);
    if (node && ((node->kind == Kind::Scalar && !node->quoted && node->scalar == text) || isWrittenOut(text, *node)))
        return text;
    for (auto at = text.find('\''); at != std::string::npos; at = text.find('\'', at + 2))
        text.insert(at, 1, '\'');
    return "'" + text + "'";
}

} // namespace whole_values_detail

Status EditedYaml::set(const YamlPath& path, std::string_view value, const Reason& reason)
{
    using whole_values_detail::Kind;
    const Found found = find(path);
    if (found.value == nullptr)
        return fail(ErrorKind::NotFound, m_file + ": nothing stands there that can be replaced");
    const yaml::Node& node = *found.value;
    const bool isInside = isPathInBraces(path);
    const std::string text = whole_values_detail::written(value, isInside);
    const auto wanted = whole_values_detail::readBehindKey(text, isInside);
    if (wanted && edited_yaml_detail::isSame(*wanted, node))
        return {};
    const bool isWord = node.kind == Kind::Scalar || node.anchorLine != 0;
    const Spot begin = spotOf(node);
    if (isWord) {
        put(begin, endOfScalar(found, isInside), text, reason);
    } else if (!node.isNull() && isInBraces(node)) {
        const Spot last = closingOf(valueOf(node));
        put(begin, {.line = last.line, .byte = last.byte + 1}, text, reason);
    } else if (found.key == nullptr) { // A list item that is a block or null.
        const std::size_t end = node.isNull() ? begin.line + 1 : endOf(node);
        put(begin, {.line = end - 1, .byte = m_lines[end - 1].text.size()}, text, reason);
    } else {
        replaceBlock(found, text, reason);
    }
    return read();
}

void EditedYaml::replaceBlock(const Found& found, const std::string& text, const Reason& reason)
{
    const Spot key = spotOf(*found.key);
    const auto behindKey = [&] { return m_lines[key.line].text.find(':', key.byte + found.key->scalar.size()) + 1; };
    if (!found.value->isNull()) {
        const std::size_t last = endOf(*found.value) - 1;
        put({.line = key.line, .byte = m_lines[key.line].text.size()},
            {.line = last, .byte = m_lines[last].text.size()}, "", reason);
    }
    const std::string& line = m_lines[key.line].text;
    const auto isBrace = [](char c) { return c == ',' || c == '}'; };
    std::size_t end = behindKey(); // Find the end of an explicit null or of the block's anchor.
    while (end < line.size() && line.compare(end, 2, " #") != 0 && !isBrace(line[end]))
        ++end;
    put({.line = key.line, .byte = behindKey()}, {.line = key.line, .byte = end}, " " + text, reason);
}

} // namespace halab::edit
