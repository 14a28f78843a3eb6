// Parses YAML documents from files and from strings inside other documents, preserving their source locations.

#include "base/utf8.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

/// Calls `adjust` with the line and column of the node and of all its descendants.
template <class Move> void moveAll(yaml::Node& node, const Move& move)
{
    move(node.line, node.column);
    if (node.anchorLine > 0)
        move(node.anchorLine, node.anchorColumn);
    for (yaml::Node& item : node.items)
        moveAll(item, move);
    for (yaml::Member& member : node.members) {
        moveAll(member.key, move);
        moveAll(member.value, move);
    }
}

/// Upstream reads rule files with yaml.v3 and other files with yaml.v2, which accepts merge keys that v3 rejects.
Result<yaml::Node> loadAny(const std::string& text, const std::string& file)
{
    auto root = yaml::load(text, file, yaml::Dialect::GoV3);
    return root ? std::move(root) : yaml::load(text, file, yaml::Dialect::GoV2);
}

std::string_view lineOf(std::string_view text, int line)
{
    for (; line > 1; --line) {
        const auto end = text.find('\n');
        if (end == std::string_view::npos)
            return {};
        text.remove_prefix(end + 1);
    }
    return text.substr(0, text.find('\n'));
}

std::string_view fromColumn(std::string_view line, int column)
{
    for (; column > 1 && !line.empty(); --column)
        line.remove_prefix(decodeUtf8(line).size);
    return line;
}

int blanksBefore(std::string_view line) { return static_cast<int>(std::min(line.find_first_not_of(' '), line.size())); }

/// Returns true for the header of a literal block, which may have an anchor and a tag: "&rules !!str |-".
bool isLiteral(std::string_view head)
{
    while (head.starts_with('&') || head.starts_with('!')) {
        head.remove_prefix(std::min(head.find(' '), head.size()));
        head.remove_prefix(std::min(head.find_first_not_of(' '), head.size()));
    }
    return head.starts_with('|');
}

/// Returns how far the block `text` is indented in `outer`, judging by its first non-blank line.
int indentOf(std::string_view outer, std::string_view text)
{
    while (!text.empty() && !outer.empty()) {
        const auto inner = text.substr(0, text.find('\n'));
        if (inner.find_first_not_of(' ') != std::string_view::npos)
            return std::max(0, blanksBefore(outer) - blanksBefore(inner));
        text.remove_prefix(std::min(inner.size() + 1, text.size()));
        outer.remove_prefix(std::min(outer.find('\n'), outer.size() - 1) + 1);
    }
    return 0;
}

bool isMarker(std::string_view line)
{
    return line.starts_with("---") && (line.size() == 3 || line[3] == ' ' || line[3] == '\t');
}

std::vector<Document> splitDocuments(const std::string& text, const std::string& name)
{
    std::vector<Document> out;
    const auto add = [&](std::size_t from, std::size_t end, int line) {
        auto one = makeDocument(text.substr(from, end - from), {.file = name, .line = line, .column = 1});
        if (one.root == nullptr || !one.root->isNull())
            out.push_back(std::move(one));
    };
    std::size_t begin = 0;
    int beginLine = 1;
    int line = 1;
    for (std::size_t at = 0; at < text.size(); ++line) {
        const auto end = std::min(text.find('\n', at), text.size());
        if (at > begin && isMarker(std::string_view(text).substr(at, end - at))) {
            add(begin, at, beginLine);
            begin = at;
            beginLine = line;
        }
        at = end + 1;
    }
    add(begin, text.size(), beginLine);
    return out;
}

} // namespace

Document makeDocument(std::string text, Place place, int indent)
{
    Document out;
    if (auto root = loadAny(text, place.file)) {
        const int before = std::max(place.line, 1) - 1;
        if (before > 0 || indent > 0)
            moveAll(*root, [&](int& line, int& column) {
                line += before;
                column += indent;
            });
        out.root = std::make_shared<const yaml::Node>(std::move(*root));
    }
    out.text = std::move(text);
    out.place = std::move(place);
    return out;
}

Document embeddedDocument(const Document& outer, const yaml::Node& value)
{
    const int line = value.anchorLine > 0 ? value.anchorLine : value.line;
    const int column = value.anchorLine > 0 ? value.anchorColumn : value.column;
    const int outerLine = std::max(outer.place.line, 1);
    const int outerIndent = std::max(outer.place.column, 1) - 1;
    const auto head = lineOf(outer.text, line - outerLine + 1);
    if (value.quoted && isLiteral(fromColumn(head, column - outerIndent))) {
        const auto end = static_cast<std::size_t>(head.data() - outer.text.data()) + head.size() + 1;
        const auto block = std::string_view(outer.text).substr(std::min(end, outer.text.size()));
        const int indent = outerIndent + indentOf(block, value.scalar);
        return makeDocument(value.scalar, {.file = outer.place.file, .line = line + 1, .column = indent + 1}, indent);
    }
    Document out;
    out.text = value.scalar;
    out.place = {.file = outer.place.file, .line = line, .column = column};
    if (auto root = loadAny(out.text, out.place.file)) {
        moveAll(*root, [&](int& itsLine, int& itsColumn) {
            itsLine = line;
            itsColumn = column;
        });
        out.root = std::make_shared<const yaml::Node>(std::move(*root));
    }
    return out;
}

std::optional<Error> faultIn(const Document& document)
{
    auto loaded = yaml::load(document.text, document.place.file, yaml::Dialect::GoV2);
    if (loaded)
        return std::nullopt;
    Error error = std::move(loaded).error();
    if (error.line > 0)
        error.line += std::max(document.place.line, 1) - 1;
    // Remove Go's line number from the message, because Go counts lines differently.
    constexpr std::string_view head = "yaml: ";
    std::string_view says = error.message;
    if (!says.starts_with(head))
        return error;
    says.remove_prefix(head.size());
    if (const auto colon = says.find(": "); says.starts_with("line ") && colon != std::string_view::npos)
        says.remove_prefix(colon + 2);
    error.message = "this is not valid YAML: " + std::string(says);
    return error;
}

const std::vector<Document>& documentsOf(Reading& reading, const std::string& name)
{
    const auto known = reading.documents.find(name);
    if (known != reading.documents.end())
        return known->second;
    const auto file = reading.files.find(name);
    auto all = file == reading.files.end() ? std::vector<Document>{} : splitDocuments(file->second, name);
    return reading.documents.emplace(name, std::move(all)).first->second;
}

Document documentOf(Reading& reading, const std::string& name)
{
    const auto file = reading.files.find(name);
    if (file == reading.files.end())
        return {.text = {}, .place = {.file = name}, .root = nullptr, .known = false};
    const auto& all = documentsOf(reading, name);
    if (all.size() == 1 && all.front().text.size() == file->second.size())
        return all.front();
    return makeDocument(file->second, {.file = name, .line = 1, .column = 1});
}

} // namespace halab::deploy
