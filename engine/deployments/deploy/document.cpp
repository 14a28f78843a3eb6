// Parses YAML documents from files and from strings inside other documents, preserving their source locations.

#include "base/edit/annotated_line.h"
#include "base/utf8.h"
#include "deploy/sources/source.h"
#include "redact/messages.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

/// Calls `adjust` with the line and column of the node and of all its descendants.
template <class Adjust> void adjustPositions(yaml::Node& node, const Adjust& adjust)
{
    adjust(node.line, node.column);
    if (node.anchorLine > 0)
        adjust(node.anchorLine, node.anchorColumn);
    for (yaml::Node& item : node.items)
        adjustPositions(item, adjust);
    for (yaml::Member& member : node.members) {
        adjustPositions(member.key, adjust);
        adjustPositions(member.value, adjust);
    }
}

/// Parses `text`, accepting either Go YAML dialect. Upstream reads rule files with yaml.v3 and other files with
/// yaml.v2, which accepts merge keys that v3 rejects.
Result<yaml::Node> loadInEitherDialect(const std::string& text, const std::string& file)
{
    auto root = yaml::load(text, file, yaml::Dialect::GoV3);
    return root ? std::move(root) : yaml::load(text, file, yaml::Dialect::GoV2);
}

std::string_view nthLineOf(std::string_view text, int line)
{
    for (; line > 1; --line) {
        const auto end = text.find('\n');
        if (end == std::string_view::npos)
            return {};
        text.remove_prefix(end + 1);
    }
    return text.substr(0, text.find('\n'));
}

std::string_view suffixFromColumn(std::string_view line, int column)
{
    for (; column > 1 && !line.empty(); --column)
        line.remove_prefix(decodeUtf8(line).size);
    return line;
}

/// Returns true for the header of a literal block, which may have an anchor and a tag: "&rules !!str |-".
bool isLiteralBlockHeader(std::string_view header)
{
    while (header.starts_with('&') || header.starts_with('!')) {
        header.remove_prefix(std::min(header.find(' '), header.size()));
        header.remove_prefix(std::min(header.find_first_not_of(' '), header.size()));
    }
    return header.starts_with('|');
}

/// Returns how far the block `text` is indented in `outer`, judging by its first non-blank line.
int blockIndentOf(std::string_view outer, std::string_view text)
{
    while (!text.empty() && !outer.empty()) {
        const auto inner = text.substr(0, text.find('\n'));
        if (inner.find_first_not_of(' ') != std::string_view::npos)
            return std::max(0, int(edit::indentOf(outer)) - int(edit::indentOf(inner)));
        text.remove_prefix(std::min(inner.size() + 1, text.size()));
        outer.remove_prefix(std::min(outer.find('\n'), outer.size() - 1) + 1);
    }
    return 0;
}

bool isDocumentSeparator(std::string_view line)
{
    return line.starts_with("---") && (line.size() == 3 || line[3] == ' ' || line[3] == '\t');
}

} // namespace

std::vector<SourceDocument> splitDocuments(const std::string& text, const std::string& name)
{
    std::vector<SourceDocument> out;
    const auto add = [&](std::size_t from, std::size_t end, int line) {
        auto document = makeDocument(text.substr(from, end - from), {.file = name, .line = line, .column = 1});
        if (document.root == nullptr || !document.root->isNull())
            out.push_back(std::move(document));
    };
    std::size_t begin = 0;
    int beginLine = 1;
    int line = 1;
    for (std::size_t at = 0; at < text.size(); ++line) {
        const auto end = std::min(text.find('\n', at), text.size());
        if (at > begin && isDocumentSeparator(std::string_view(text).substr(at, end - at))) {
            add(begin, at, beginLine);
            begin = at;
            beginLine = line;
        }
        at = end + 1;
    }
    add(begin, text.size(), beginLine);
    return out;
}

ServerFile unknownFile(std::string path, const SourceLocation& location)
{
    return {.path = std::move(path),
        .document = {.text = {}, .location = location, .root = nullptr, .known = false},
        .mountLocation = location};
}

SourceDocument makeDocument(std::string text, SourceLocation location, int indent)
{
    SourceDocument out;
    if (auto root = loadInEitherDialect(text, location.file)) {
        const int lineOffset = std::max(location.line, 1) - 1;
        if (lineOffset > 0 || indent > 0)
            adjustPositions(*root, [&](int& line, int& column) {
                line += lineOffset;
                column += indent;
            });
        out.root = std::make_shared<const yaml::Node>(std::move(*root));
    }
    out.text = std::move(text);
    out.location = std::move(location);
    return out;
}

SourceDocument embeddedDocument(const SourceDocument& outer, const yaml::Node& value)
{
    const int line = value.anchorLine > 0 ? value.anchorLine : value.line;
    const int column = value.anchorLine > 0 ? value.anchorColumn : value.column;
    const int outerLine = std::max(outer.location.line, 1);
    const int outerIndent = std::max(outer.location.column, 1) - 1;
    const auto header = nthLineOf(outer.text, line - outerLine + 1);
    if (value.quoted && isLiteralBlockHeader(suffixFromColumn(header, column - outerIndent))) {
        const auto end = static_cast<std::size_t>(header.data() - outer.text.data()) + header.size() + 1;
        const auto block = std::string_view(outer.text).substr(std::min(end, outer.text.size()));
        const int indent = outerIndent + blockIndentOf(block, value.scalar);
        return makeDocument(
            value.scalar, {.file = outer.location.file, .line = line + 1, .column = indent + 1}, indent);
    }
    SourceDocument out;
    out.text = value.scalar;
    out.location = {.file = outer.location.file, .line = line, .column = column};
    if (auto root = loadInEitherDialect(out.text, out.location.file)) {
        adjustPositions(*root, [&](int& nodeLine, int& nodeColumn) {
            nodeLine = line;
            nodeColumn = column;
        });
        out.root = std::make_shared<const yaml::Node>(std::move(*root));
    }
    return out;
}

std::optional<Error> findYamlError(const SourceDocument& document)
{
    auto loaded = yaml::load(document.text, document.location.file, yaml::Dialect::GoV2);
    if (loaded)
        return std::nullopt;
    Error error = std::move(loaded).error();
    if (error.line > 0)
        error.line += std::max(document.location.line, 1) - 1;
    // Remove Go's line number from the message, because Go counts lines differently.
    constexpr std::string_view prefix = "yaml: ";
    std::string_view message = error.message;
    if (!message.starts_with(prefix))
        return error;
    message.remove_prefix(prefix.size());
    if (const auto colon = message.find(": "); message.starts_with("line ") && colon != std::string_view::npos)
        message.remove_prefix(colon + 2);
    error.message = "this is not valid YAML: " + redact::redactMessage(message);
    return error;
}

const std::vector<SourceDocument>& documentsOf(DeploymentInput& input, const std::string& name)
{
    const auto cached = input.documents.find(name);
    if (cached != input.documents.end())
        return cached->second;
    const auto file = input.files.find(name);
    auto documents = file == input.files.end() ? std::vector<SourceDocument>{} : splitDocuments(file->second, name);
    return input.documents.emplace(name, std::move(documents)).first->second;
}

SourceDocument documentOf(DeploymentInput& input, const std::string& name)
{
    const auto file = input.files.find(name);
    if (file == input.files.end())
        return {.text = {}, .location = {.file = name}, .root = nullptr, .known = false};
    const auto& documents = documentsOf(input, name);
    if (documents.size() == 1 && documents.front().text.size() == file->second.size())
        return documents.front();
    return makeDocument(file->second, {.file = name, .line = 1, .column = 1});
}

} // namespace halab::deploy
