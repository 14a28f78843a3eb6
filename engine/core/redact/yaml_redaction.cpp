#include "redact/yaml_redaction.h"

#include "base/json.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/yaml_syntax.h"
#include "redact/patterns.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace halab::redact {

namespace {

using NodeKind = yaml::SyntaxNode::Kind;

/// The keys that name a receiver, a job or an alert. Outputs need these names, so they are public.
constexpr std::string_view nameKeys = " alert job_name name receiver ";

/// Returns a "# halab: allow" directive without the explanation after it, and "#" for any other comment.
std::string stripComment(std::string_view comment)
{
    constexpr std::string_view directive = "# halab: allow ";
    const auto end = comment.find_first_not_of("abcdefghijklmnopqrstuvwxyz-,", directive.size());
    return std::string(comment.starts_with(directive) ? comment.substr(0, end) : "#");
}

/// Converts line and column positions in a text to byte offsets. The positions must be queried in ascending order.
class OffsetCursor {
public:
    explicit OffsetCursor(std::string_view text)
        : m_text(text)
    {
    }

    /// Returns where a scalar starts, after its anchor and tag.
    std::size_t beginOf(const yaml::SyntaxNode& node)
    {
        for (; m_offset < m_text.size() && m_position < std::pair(node.line, node.column); ++m_position.second) {
            if (m_text[m_offset] == '\n' || (m_text[m_offset] == '\r' && !m_text.substr(m_offset).starts_with("\r\n")))
                m_position = {m_position.first + 1, 0};
            m_offset += decodeUtf8(m_text.substr(m_offset)).size;
        }
        auto begin = m_offset;
        while (begin < m_text.size() && (m_text[begin] == '&' || m_text[begin] == '!'))
            begin = m_text.find_first_not_of(asciiSpace, m_text.find_first_of(asciiSpace, begin));
        return std::min(begin, m_text.size());
    }

private:
    std::string_view m_text;
    std::size_t m_offset = 0;
    std::pair<int, int> m_position{1, 1};
};

/// Returns the byte range of the scalar that starts at `begin`. The header line of a block scalar is excluded, because
/// that line may contain a comment.
std::pair<std::size_t, std::size_t> findScalarContent(
    const std::string& text, std::size_t begin, const yaml::SyntaxNode& node)
{
    auto end = begin;
    if (const char quote = text[begin]; !node.isPlain && (quote == '"' || quote == '\'')) {
        for (++end; end < text.size() && (text[end] != quote || text.compare(end, 2, "''") == 0); ++end)
            end += text[end] == (quote == '"' ? '\\' : '\'') ? 1 : 0;
        return {begin, std::min(end + 1, text.size())};
    }
    if (text[begin] == '|' || text[begin] == '>')
        end = begin = std::min(text.find('\n', begin), text.size());
    for (const char c : node.text)
        if (!asciiSpace.contains(c))
            end = std::min(text.find_first_not_of(asciiSpace, end), text.size() - 1) + 1;
    return {begin, end};
}

/// Changes a scalar's value from `before` to `after` while keeping its YAML layout. `source` is the scalar as written
/// in the file, and is edited line by line. Returns std::nullopt if the two values have different line counts, or if a
/// line of `before` does not occur verbatim in `source`.
std::optional<std::string> editScalarSource(std::string source, const std::string& before, const std::string& after)
{
    const auto oldLines = splitAt(before, '\n'), newLines = splitAt(after, '\n');
    if (oldLines.size() != newLines.size())
        return std::nullopt;
    for (std::size_t i = 0, offset = 0; i < oldLines.size(); offset += newLines[i++].size()) {
        offset = source.find(oldLines[i], offset);
        if (offset == std::string::npos)
            return std::nullopt;
        source.replace(offset, oldLines[i].size(), newLines[i]);
    }
    return source;
}

/// Holds the state of one redactYaml() call.
class YamlRedaction {
public:
    YamlRedaction(const std::string& text, TextRedactor& redactor)
        : m_text(text)
        , m_redactor(redactor)
    {
    }

    RedactedDocument run()
    {
        if (!redactParsed())
            redactUnparsed();
        return std::move(m_result);
    }

private:
    /// The quoting style in which replaced scalars are written.
    enum class ScalarStyle { Original, DoubleQuoted };

    /// The redacted text of a scalar, and the key that it belongs to.
    struct Replacement {
        std::string key, text;
    };

    /// Redacts the document through its syntax tree. Returns false if it cannot be parsed or rewritten.
    bool redactParsed()
    {
        auto tree = yaml::parseSyntax(m_text, yaml::Dialect::GoV3);
        if (!tree)
            return false;
        m_tree = std::move(*tree);
        declareNames();
        if (!m_tree.empty())
            m_pending.emplace_back(0, ConfigField());
        for (std::size_t visits = 0; !m_pending.empty(); ++visits) {
            if (visits > 2 * yaml::nodesMax) // aliases can multiply the work
                return false;
            const auto [index, field] = std::move(m_pending.back());
            m_pending.pop_back();
            visit(index, field);
        }
        m_hasSecrets = !m_replacements.empty();
        if (!write(ScalarStyle::Original) && !write(ScalarStyle::DoubleQuoted))
            return false;
        for (const auto& [index, replacement] : m_replacements)
            m_result.changes.push_back({.line = m_tree[index].line, .key = replacement.key});
        for (std::size_t i = 0; i < m_tree.size(); ++i)
            m_result.values.append(valueOf(i)).append("\n");
        return true;
    }

    void declareNames()
    {
        for (const auto& node : m_tree)
            for (std::size_t i = 0; node.kind != NodeKind::Sequence && i + 1 < node.children.size(); i += 2)
                if (isListed(nameKeys, m_tree[node.children[i]].text))
                    m_redactor.addName(m_tree[node.children[i + 1]].text);
    }

    /// Returns whether `map` is a Kubernetes Secret.
    bool isSecretObject(const yaml::SyntaxNode& map) const
    {
        for (std::size_t i = 0; i + 1 < map.children.size(); i += 2)
            if (m_tree[map.children[i]].text == "kind")
                return m_tree[map.children[i + 1]].text == "Secret";
        return false;
    }

    /// Redacts the document as unstructured text. This is the fallback for redactParsed().
    void redactUnparsed()
    {
        constexpr auto strictness = TextRedactor::Strictness::Unparsed;
        m_hasSecrets = m_redactor.redactText(m_text, strictness) != m_text;
        const auto withoutComments = redactComments(m_text);
        m_result.values = m_result.text = m_redactor.redactText(withoutComments, strictness);
        m_result.changedUnparsedText = m_result.text != withoutComments;
    }

    /// Returns the text of the node at `index`, after redaction.
    const std::string& valueOf(std::size_t index) const
    {
        const auto replacement = m_replacements.find(index);
        return replacement == m_replacements.end() ? m_tree[index].text : replacement->second.text;
    }

    /// Redacts a scalar, or queues the children of any other node. They are queued in reverse, so that they are visited
    /// in document order.
    void visit(std::size_t index, const ConfigField& field)
    {
        const auto& node = m_tree[index];
        if (node.kind == NodeKind::Alias) {
            if (m_visitedAliases.emplace(node.target, field).second)
                m_pending.emplace_back(node.target, field);
        } else if (node.kind == NodeKind::Scalar) {
            if (auto text = m_redactor.redactValue(field, valueOf(index)); text != valueOf(index))
                m_replacements[index] = {.key = field.key(), .text = std::move(text)};
        } else if (node.kind == NodeKind::Sequence) {
            for (auto i = node.children.size(); i > 0; --i)
                m_pending.emplace_back(node.children[i - 1], field);
        } else {
            const auto named = findNamedField(node);
            for (auto i = node.children.size(); i >= 2; i -= 2) {
                const auto& written = m_tree[node.children[i - 2]].text;
                const std::string key = written == "data" && isSecretObject(node) ? "stringData" : written;
                const bool isNamedValue = named && isListed(" value replacement ", key);
                m_pending.emplace_back(node.children[i - 1],
                    isNamedValue      ? *named
                        : key == "<<" ? field
                                      : field.child(key));
            }
        }
    }

    /// Returns the configuration field that a name/value map defines, or std::nullopt if `map` is not of that form.
    /// Examples of such maps are {name: DB_PASSWORD, value: …} and {target_label: __param_token, replacement: …}.
    std::optional<ConfigField> findNamedField(const yaml::SyntaxNode& map) const
    {
        for (std::size_t i = 0; i + 1 < map.children.size(); i += 2) {
            const auto& key = m_tree[map.children[i]].text;
            if (isListed(" name path target_label targetLabel ", key))
                return ConfigField::atPath(
                    (key.starts_with("target") ? "labels." : "") + m_tree[map.children[i + 1]].text);
        }
        return std::nullopt;
    }

    /// Builds the redacted text. Returns whether it parses to the intended values.
    bool write(ScalarStyle style)
    {
        std::string out;
        OffsetCursor cursor(m_text);
        std::size_t copied = 0;
        const auto copyUpTo = [&](std::size_t end) {
            return redactComments(std::string_view(m_text).substr(copied, end - copied));
        };
        m_lineHasSecret = false;
        for (std::size_t i = 0; i < m_tree.size(); ++i) {
            const auto& node = m_tree[i];
            if (node.kind != NodeKind::Scalar || node.text.empty())
                continue;
            const auto begin = std::max(copied, cursor.beginOf(node));
            const auto [contentBegin, end] = findScalarContent(m_text, begin, node);
            const auto source = m_text.substr(contentBegin, end - contentBegin);
            const bool isReplaced = m_replacements.contains(i);
            std::optional<std::string> edited = source;
            if (isReplaced)
                edited =
                    style == ScalarStyle::Original ? editScalarSource(source, node.text, valueOf(i)) : std::nullopt;
            out += copyUpTo(begin);
            copied = begin;
            m_lineHasSecret = m_lineHasSecret || isReplaced;
            if (edited)
                out += copyUpTo(contentBegin) + *edited;
            else
                out.append(json::quotePlain(valueOf(i)))
                    .append(static_cast<std::size_t>(std::ranges::count(source, '\n')), '\n');
            copied = end;
        }
        // The parser stops at "...", and more text may follow.
        m_result.text = out + m_redactor.redactText(copyUpTo(m_text.size()), TextRedactor::Strictness::Suspected);
        return (!m_hasSecrets && m_result.text == m_text) || parsesAsIntended(m_result.text);
    }

    /// Verifies the redacted YAML `text`. Returns true if it parses, and its nodes differ from the original document
    /// only by the intended replacements.
    bool parsesAsIntended(const std::string& text) const
    {
        const auto tree = yaml::parseSyntax(text, yaml::Dialect::GoV3);
        if (!tree || tree->size() != m_tree.size())
            return false;
        for (std::size_t i = 0; i < m_tree.size(); ++i)
            if ((*tree)[i].text != valueOf(i))
                return false;
        return true;
    }

    std::string redactComment(std::string_view comment)
    {
        const RedactionPolicy& policy = m_redactor.policy();
        if (policy.publishedText.contains(comment) ||
            (policy.comments == CommentHandling::KeepProse && !m_hasSecrets && isProse(comment)))
            return std::string(comment);
        // People note the previous password next to the current one.
        return policy.comments == CommentHandling::Redact && !m_lineHasSecret ? m_redactor.redactComment(comment)
                                                                              : stripComment(comment);
    }

    /// Redacts the comments in `text`. Each "#" at the start or after white space is taken as the start of a comment.
    /// That is exact if `text` lies between two scalars.
    std::string redactComments(std::string_view text)
    {
        std::string out;
        const auto copy = [&](std::string_view part) {
            m_lineHasSecret = m_lineHasSecret && !part.contains('\n');
            out.append(part);
        };
        for (auto begin = text.find('#'); begin != std::string::npos; begin = text.find('#')) {
            const bool isComment = begin == 0 || asciiSpace.contains(text[begin - 1]);
            const auto comment = text.substr(begin, isComment ? text.find_first_of("\r\n", begin) - begin : 1);
            copy(text.substr(0, begin));
            const auto redacted = redactComment(comment);
            m_result.changedComments = m_result.changedComments || redacted != comment;
            out.append(redacted);
            text.remove_prefix(begin + comment.size());
        }
        copy(text);
        return out;
    }

    const std::string& m_text;
    TextRedactor& m_redactor;
    yaml::SyntaxTree m_tree;
    /// The YAML nodes still to visit. They are kept in a list because alias chains can be too deep for recursion.
    std::vector<std::pair<std::size_t, ConfigField>> m_pending;
    std::set<std::pair<std::size_t, ConfigField>> m_visitedAliases;
    /// The replacements for the scalars to redact, keyed by each scalar's index in m_tree.
    std::map<std::size_t, Replacement> m_replacements;
    bool m_hasSecrets = false, m_lineHasSecret = false;
    RedactedDocument m_result;
};

} // namespace

RedactedDocument redactYaml(const std::string& text, TextRedactor& redactor)
{
    return YamlRedaction(text, redactor).run();
}

} // namespace halab::redact
