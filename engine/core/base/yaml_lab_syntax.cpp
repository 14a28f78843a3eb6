// Parses lab files with yaml-cpp. No other file uses that library, and its exceptions are caught here. The two servers'
// files are parsed with libyaml (yaml_syntax.cpp), because they must be accepted and rejected exactly as upstream does.

#include "base/gotext.h"
#include "base/letters.h"
#include "base/utf8.h"
#include "base/yaml_syntax.h"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <utility>

namespace halab::yaml {

namespace {

/// The exception that carries one of our errors out of a yaml-cpp callback.
struct SyntaxException {
    Error error;
};

[[noreturn]] void throwSyntaxError(
    const YAML::Mark& mark, const std::string& message, ErrorKind kind = ErrorKind::InvalidInput)
{
    throw SyntaxException{failAt(mark.line + 1, mark.column + 1, "yaml: " + message, kind).error()};
}

/// Returns the 1-based line of `mark`, clamped to the last line of `text`. yaml-cpp reports some errors past the end of
/// the text.
int clampedErrorLine(const YAML::Mark& mark, std::string_view text)
{
    const auto end = text.find_last_not_of('\n');
    const auto lines = 1 +
        std::count(
            text.begin(), text.begin() + static_cast<std::ptrdiff_t>(end == std::string_view::npos ? 0 : end), '\n');
    return std::min(mark.line + 1, static_cast<int>(lines));
}

/// Returns `error`, or a clearer one if its line is indented with a tab. yaml-cpp names only the consequence.
Error explainTabIndentation(Error error, std::string_view text)
{
    for (int line = 1; line < error.line; ++line)
        text.remove_prefix(text.find('\n') + 1);
    const auto indent = text.find_first_not_of(' ');
    if (error.kind == ErrorKind::InvalidInput && indent != std::string_view::npos && text[indent] == '\t')
        return failAt(error.line, static_cast<int>(indent) + 1, "yaml: this line is indented with a tab; use spaces")
            .error();
    return error;
}

/// Builds a SyntaxTree from yaml-cpp's events.
class SyntaxTreeBuilder final : public YAML::EventHandler {
public:
    explicit SyntaxTreeBuilder(std::string_view text)
        : m_text(text)
    {
    }

    SyntaxTree takeTree() { return std::move(m_nodes); }

    void OnDocumentStart(const YAML::Mark& /*mark*/) override { }
    void OnDocumentEnd() override { }
    void OnAnchor(const YAML::Mark& /*mark*/, const std::string& name) override { m_anchorName = name; }

    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override
    {
        requireColon(mark);
        addNode(mark, anchor, {.text = {}, .tag = {}, .isPlain = true, .children = {}});
    }

    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override
    {
        const auto& [target, name] = m_anchors[anchor];
        addNode(mark, 0, {.kind = SyntaxNode::Kind::Alias, .text = name, .tag = {}, .children = {}, .target = target});
    }

    void OnScalar(
        const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, const std::string& value) override
    {
        requireClosingQuote(mark);
        const bool isPlain = tag == "?", isQuoted = tag == "!";
        addNode(
            mark, anchor, {.text = value, .tag = isPlain || isQuoted ? "" : tag, .isPlain = isPlain, .children = {}});
    }

    void OnSequenceStart(const YAML::Mark& mark, const std::string& /*tag*/, YAML::anchor_t anchor,
        YAML::EmitterStyle::value style) override
    {
        openCollection(mark, anchor, SyntaxNode::Kind::Sequence, style);
    }
    void OnMapStart(const YAML::Mark& mark, const std::string& /*tag*/, YAML::anchor_t anchor,
        YAML::EmitterStyle::value style) override
    {
        openCollection(mark, anchor, SyntaxNode::Kind::Map, style);
    }
    void OnSequenceEnd() override { m_openCollections.pop_back(); }
    void OnMapEnd() override { m_openCollections.pop_back(); }

private:
    /// A map or sequence whose end has not been reached yet.
    struct OpenCollection {
        std::size_t node = 0;
        bool isFlow = false;
    };

    void openCollection(
        const YAML::Mark& mark, YAML::anchor_t anchor, SyntaxNode::Kind kind, YAML::EmitterStyle::value style)
    {
        if (m_openCollections.size() >= depthMax)
            throwSyntaxError(mark, "exceeded max depth of 200", ErrorKind::Limit);
        addNode(mark, anchor, {.kind = kind, .text = {}, .tag = {}, .children = {}});
        m_openCollections.push_back({m_nodes.size() - 1, style == YAML::EmitterStyle::Flow});
    }

    void addNode(const YAML::Mark& mark, YAML::anchor_t anchor, SyntaxNode node)
    {
        if (m_nodes.size() >= nodesMax)
            throwSyntaxError(mark, "document has too many nodes", ErrorKind::Limit);
        node.line = mark.line + 1;
        node.column = mark.column + 1;
        if (anchor != 0)
            m_anchors[anchor] = {m_nodes.size(), m_anchorName};
        if (!m_openCollections.empty())
            m_nodes[m_openCollections.back().node].children.push_back(m_nodes.size());
        m_nodes.push_back(std::move(node));
    }

    /// Rejects a key without a colon. yaml-cpp accepts it, and reports a null value at the key's own position.
    void requireColon(const YAML::Mark& mark) const
    {
        if (m_openCollections.empty() || m_openCollections.back().isFlow)
            return;
        const auto& parent = m_nodes[m_openCollections.back().node];
        if (parent.kind != SyntaxNode::Kind::Map || parent.children.size() % 2 == 0)
            return;
        const auto& key = m_nodes[parent.children.back()];
        if (key.line == mark.line + 1 && key.column == mark.column + 1 && key.kind == SyntaxNode::Kind::Scalar)
            throwSyntaxError(mark, "could not find expected ':'");
    }

    /// Rejects an unterminated quoted scalar, which yaml-cpp would end at the end of the text.
    void requireClosingQuote(const YAML::Mark& mark) const
    {
        const auto start = static_cast<std::size_t>(std::max(mark.pos, 0));
        if (start >= m_text.size() || (m_text[start] != '"' && m_text[start] != '\''))
            return;
        const char quote = m_text[start];
        for (auto i = start + 1; i < m_text.size(); ++i) {
            const bool isEscape = quote == '"' ? m_text[i] == '\\' : m_text.substr(i, 2) == "''";
            if (isEscape)
                ++i;
            else if (m_text[i] == quote)
                return;
        }
        throwSyntaxError(mark, "this quote has no end");
    }

    std::string_view m_text;
    SyntaxTree m_nodes;
    std::vector<OpenCollection> m_openCollections;
    std::map<YAML::anchor_t, std::pair<std::size_t, std::string>> m_anchors;
    std::string m_anchorName;
};

} // namespace

Result<SyntaxTree> parseLabSyntax(std::string_view text)
{
    const auto utf8Text = toUtf8(text) + "\n"; // Without a final newline, the last key would have no value.
    if (!isValidUtf8(utf8Text))
        return fail(ErrorKind::InvalidInput, "yaml: this is not text in UTF-8");
    try {
        std::istringstream stream(utf8Text);
        YAML::Parser parser(stream);
        SyntaxTreeBuilder builder(utf8Text);
        parser.HandleNextDocument(builder);
        return builder.takeTree();
    } catch (SyntaxException& exception) {
        return std::unexpected(explainTabIndentation(std::move(exception.error), utf8Text));
    } catch (const YAML::Exception& exception) {
        const auto error =
            failAt(clampedErrorLine(exception.mark, utf8Text), exception.mark.column + 1, "yaml: " + exception.msg);
        return std::unexpected(explainTabIndentation(error.error(), utf8Text));
    } catch (const std::exception& exception) {
        return fail(ErrorKind::Internal, std::string("yaml: ") + exception.what());
    }
}

} // namespace halab::yaml
