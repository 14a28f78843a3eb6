// Parses YAML with libyaml. No other file uses that library. Go's YAML packages are ports of libyaml, so they mostly
// accept the same input and report the same errors. This file handles the differences.

#include "base/yaml_syntax.h"

#include "base/letters.h"

#include <yaml.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>

namespace halab::yaml {

namespace {

std::string fromYamlChars(const yaml_char_t* text)
{
    return text == nullptr ? std::string() : reinterpret_cast<const char*>(text);
}

/// Converts a character index in the UTF-8 `text` to a byte offset.
std::size_t byteOffsetOfCharacter(std::string_view text, std::size_t character)
{
    std::size_t at = 0;
    for (; at < text.size(); ++at)
        if ((static_cast<unsigned char>(text[at]) & 0xC0) != 0x80 && character-- == 0)
            break;
    return at;
}

class SyntaxParser {
public:
    SyntaxParser(std::string_view text, Dialect dialect)
        : m_text(text)
        , m_dialect(dialect)
    {
        m_isReady = yaml_parser_initialize(&m_parser) != 0;
        if (m_isReady)
            yaml_parser_set_input_string(&m_parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
    }
    ~SyntaxParser()
    {
        yaml_event_delete(&m_event);
        if (m_isReady)
            yaml_parser_delete(&m_parser);
    }
    SyntaxParser(const SyntaxParser&) = delete;
    SyntaxParser& operator=(const SyntaxParser&) = delete;

    /// Parses the first document. Upstream ignores any others.
    Result<SyntaxTree> parseDocument()
    {
        if (!m_isReady)
            return fail(ErrorKind::Internal, "yaml: no memory for the parser");
        do {
            yaml_event_delete(&m_event);
            if (yaml_parser_parse(&m_parser, &m_event) == 0)
                return syntaxError();
            HALAB_TRY(handleEvent());
        } while (m_event.type != YAML_DOCUMENT_END_EVENT && m_event.type != YAML_STREAM_END_EVENT);
        // In libyaml a directive ends the document, and the rest would be dropped silently.
        const bool endsAtDirective = m_event.type == YAML_DOCUMENT_END_EVENT &&
            m_event.data.document_end.implicit != 0 &&
            m_text.substr(byteOffsetOfCharacter(m_text, m_event.start_mark.index)).starts_with('%');
        if (m_dialect == Dialect::GoV3 && endsAtDirective)
            return failAt(line(), column(), goMessage(line(), "mapping values are not allowed in this context"));
        if (m_dialect == Dialect::GoV3 && m_event.type == YAML_DOCUMENT_END_EVENT && !scanAhead())
            return syntaxError();
        return std::move(m_nodes);
    }

    /// If libyaml rejected a colon in a plain scalar, returns the character offsets of the scalar's start and of the
    /// colon.
    std::optional<std::pair<std::size_t, std::size_t>> rejectedColon() const
    {
        if (m_parser.error != YAML_SCANNER_ERROR || m_parser.problem != std::string_view("found unexpected ':'"))
            return std::nullopt;
        return std::pair{m_parser.context_mark.index, m_parser.problem_mark.index};
    }

private:
    /// A map or sequence whose end has not been reached yet.
    struct OpenCollection {
        std::size_t node = 0;
        bool isFlow = false;
    };

    int line() const { return static_cast<int>(m_event.start_mark.line) + 1; }
    int column() const { return static_cast<int>(m_event.start_mark.column) + 1; }

    /// Scans a few tokens past the end of the document, and returns false on an error. Go's yaml.v3 also looks ahead
    /// before it ends a document, so it reports errors in these tokens.
    bool scanAhead()
    {
        const int tokens = m_event.data.document_end.implicit != 0 ? 3 : 2;
        for (int i = 0; i < tokens; ++i) {
            yaml_token_t token;
            if (yaml_parser_scan(&m_parser, &token) == 0)
                return false;
            const bool isLast = token.type == YAML_STREAM_END_TOKEN || token.type == YAML_NO_TOKEN;
            yaml_token_delete(&token);
            if (isLast)
                break;
        }
        return true;
    }

    Status handleEvent()
    {
        switch (m_event.type) {
        case YAML_DOCUMENT_START_EVENT:
            if (const auto* version = m_event.data.document_start.version_directive; version && version->minor != 1)
                return failAt(line(), column(), goMessage(line() - 1, "found incompatible YAML document"));
            return {};
        case YAML_ALIAS_EVENT:
            return addAlias();
        case YAML_SCALAR_EVENT:
            return addScalar();
        case YAML_SEQUENCE_START_EVENT:
            return openCollection(SyntaxNode::Kind::Sequence, m_event.data.sequence_start.anchor,
                m_event.data.sequence_start.tag, m_event.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE);
        case YAML_MAPPING_START_EVENT:
            return openCollection(SyntaxNode::Kind::Map, m_event.data.mapping_start.anchor,
                m_event.data.mapping_start.tag, m_event.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE);
        case YAML_SEQUENCE_END_EVENT:
        case YAML_MAPPING_END_EVENT:
            m_openCollections.pop_back();
            return {};
        default:
            return {};
        }
    }

    Status addAlias()
    {
        auto name = fromYamlChars(m_event.data.alias.anchor);
        const auto found = m_anchors.find(name);
        if (found == m_anchors.end())
            return failAt(line(), column(), "yaml: unknown anchor '" + name + "' referenced");
        return addNode({.kind = SyntaxNode::Kind::Alias,
            .text = std::move(name),
            .tag = {},
            .children = {},
            .target = found->second});
    }

    Status addScalar()
    {
        const auto& event = m_event.data.scalar;
        std::string text(reinterpret_cast<const char*>(event.value), event.length);
        const bool isPlain = event.style == YAML_PLAIN_SCALAR_STYLE;
        // In a flow collection, the Go ports still treat a question mark as the start of a key.
        if (isPlain && !m_openCollections.empty() && m_openCollections.back().isFlow &&
            text.find('?', 1) != std::string::npos) {
            const bool isMap = m_nodes[m_openCollections.back().node].kind == SyntaxNode::Kind::Map;
            return failAt(line(), column(),
                goMessage(line() - 1, isMap ? "did not find expected ',' or '}'" : "did not find expected ',' or ']'"));
        }
        registerAnchor(event.anchor);
        return addNode({.kind = SyntaxNode::Kind::Scalar,
            .text = std::move(text),
            .tag = fromYamlChars(event.tag),
            .isPlain = event.plain_implicit != 0,
            .children = {}});
    }

    Status openCollection(SyntaxNode::Kind kind, const yaml_char_t* anchor, const yaml_char_t* tag, bool isFlow)
    {
        if (m_openCollections.size() >= depthMax)
            return failAt(
                line(), column(), goMessage(line() > 1 ? line() : 0, "exceeded max depth of 200"), ErrorKind::Limit);
        registerAnchor(anchor);
        HALAB_TRY(addNode({.kind = kind, .text = {}, .tag = fromYamlChars(tag), .children = {}}));
        m_openCollections.push_back({m_nodes.size() - 1, isFlow});
        return {};
    }

    /// Binds `anchor`, unless it is nullptr, to the next node that is added.
    void registerAnchor(const yaml_char_t* anchor)
    {
        if (anchor != nullptr)
            m_anchors[fromYamlChars(anchor)] = m_nodes.size();
    }

    Status addNode(SyntaxNode node)
    {
        if (m_nodes.size() >= nodesMax)
            return failAt(line(), column(), "yaml: document has too many nodes", ErrorKind::Limit);
        node.line = line();
        node.column = column();
        if (!m_openCollections.empty())
            m_nodes[m_openCollections.back().node].children.push_back(m_nodes.size());
        m_nodes.push_back(std::move(node));
        return {};
    }

    /// Formats "yaml: line N: problem". Omits the line if it is 0.
    static std::string goMessage(int line, std::string_view problem)
    {
        return "yaml: " + (line != 0 ? "line " + std::to_string(line) + ": " : std::string()) + std::string(problem);
    }

    std::unexpected<Error> syntaxError() const
    {
        const std::string problem =
            m_parser.problem != nullptr ? m_parser.problem : "unknown problem parsing YAML content";
        if (m_parser.error == YAML_READER_ERROR) {
            const auto before = m_text.substr(0, m_parser.problem_offset);
            return failAt(1 + static_cast<int>(std::ranges::count(before, '\n')), 0, goMessage(0, problem));
        }
        // The Go ports count lines from 0, except in scanner errors. yaml.v3 prefers the context mark, yaml.v2 the
        // problem mark.
        const auto& mark = m_parser.problem_mark;
        const auto& context = m_parser.context_mark;
        const bool isContext = m_dialect == Dialect::GoV3 ? context.line != 0 : mark.line == 0;
        const auto line = static_cast<int>(isContext ? context.line : mark.line);
        const bool isOneBased = m_parser.error == YAML_SCANNER_ERROR && (!isContext || m_dialect == Dialect::GoV3);
        return failAt(static_cast<int>(mark.line) + 1, static_cast<int>(mark.column) + 1,
            goMessage(line != 0 && isOneBased ? line + 1 : line, problem));
    }

    std::string_view m_text;
    Dialect m_dialect;
    yaml_parser_t m_parser{};
    yaml_event_t m_event{};
    bool m_isReady = false;
    SyntaxTree m_nodes;
    std::vector<OpenCollection> m_openCollections;
    std::unordered_map<std::string, std::size_t> m_anchors;
};

/// Returns `text` with single quotes around one plain scalar inside a flow collection. `start` is where the scalar
/// begins, and `colon` is the position of a colon within it. Both are character indices.
std::string quoteFlowScalar(std::string text, std::size_t start, std::size_t colon)
{
    const auto from = byteOffsetOfCharacter(text, start);
    auto end = std::min(text.find_first_of(",?[]{}\n", byteOffsetOfCharacter(text, colon)), text.size());
    end = text.find_last_not_of(" \t\r", end - 1) + 1;
    std::string scalar;
    for (const char c : std::string_view(text).substr(from, end - from))
        scalar.append(c == '\'' ? 2 : 1, c);
    return text.replace(from, end - from, "'" + scalar + "'");
}

} // namespace

std::unexpected<Error> failAt(int line, int column, std::string message, ErrorKind kind)
{
    return std::unexpected(Error{kind, std::move(message), {}, line, column});
}

Result<SyntaxTree> parseSyntax(std::string_view text, Dialect dialect)
{
    // In {regex: (.*):, a: b}, the Go ports treat the colon as part of the scalar, but libyaml rejects it. Quoting the
    // scalar makes libyaml read it the same way.
    constexpr int quotedMax = 100;
    std::string quoted;
    for (int i = 0;; ++i) {
        SyntaxParser parser(text, dialect);
        auto tree = parser.parseDocument();
        const auto rejected = parser.rejectedColon();
        if (tree || !rejected || i == quotedMax)
            return tree;
        quoted = quoteFlowScalar(toUtf8(text), rejected->first, rejected->second);
        text = quoted;
    }
}

} // namespace halab::yaml
