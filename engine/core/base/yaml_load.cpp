// What the syntax of a document means: aliases, merge keys and tags.

#include "base/base64.h"
#include "base/yaml.h"
#include "base/yaml_syntax.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace halab::yaml {

namespace {

    constexpr std::size_t documentBytesMax = 16 * 1024 * 1024;
    constexpr std::size_t textBytesMax = 4 * documentBytesMax;
    constexpr std::string_view tagPrefix = "tag:yaml.org,2002:";

    class Loader {
    public:
        Loader(const SyntaxTree& tree, Dialect dialect)
            : m_tree(tree)
            , m_dialect(dialect)
            , m_isOpen(tree.size())
        {
        }

        Result<Node> node(std::size_t index)
        {
            const auto& syntax = m_tree[index];
            if (syntax.kind == SyntaxNode::Kind::Alias)
                return alias(syntax);
            if (++m_count > nodesMax)
                return failAt(syntax.line, syntax.column, "yaml: document contains excessive aliasing", ErrorKind::Limit);
            Node out;
            out.line = syntax.line;
            out.column = syntax.column;
            if (syntax.kind == SyntaxNode::Kind::Scalar) {
                HALAB_TRY(scalar(syntax, out));
                return out;
            }
            if (m_depth >= depthMax)
                return failAt(syntax.line, syntax.column, "yaml: exceeded max depth of 200", ErrorKind::Limit);
            ++m_depth;
            m_isOpen[index] = true;
            if (syntax.kind == SyntaxNode::Kind::Sequence)
                HALAB_TRY(sequence(syntax, out));
            else
                HALAB_TRY(map(syntax, out));
            m_isOpen[index] = false;
            --m_depth;
            return out;
        }

    private:
        Result<Node> alias(const SyntaxNode& syntax)
        {
            if (m_isOpen[syntax.target])
                return failAt(syntax.line, syntax.column, "yaml: anchor '" + syntax.text + "' value contains itself");
            auto out = node(syntax.target);
            HALAB_TRY(out);
            if (out->anchorLine == 0) {
                out->anchorLine = out->line;
                out->anchorColumn = out->column;
            }
            out->line = syntax.line;
            out->column = syntax.column;
            return out;
        }

        Status scalar(const SyntaxNode& syntax, Node& out)
        {
            m_textBytes += syntax.text.size();
            if (m_textBytes > textBytesMax)
                return failAt(syntax.line, syntax.column, "yaml: document contains excessive aliasing", ErrorKind::Limit);
            constexpr std::array<std::string_view, 5> meant{"!!int", "!!float", "!!bool", "!!null", "!!timestamp"};
            const auto tag = syntax.tag.starts_with(tagPrefix) ? "!!" + syntax.tag.substr(tagPrefix.size()) : syntax.tag;
            const bool isMeant = std::find(meant.begin(), meant.end(), tag) != meant.end();
            out.kind = Node::Kind::Scalar;
            out.scalar = syntax.text;
            out.quoted = tag.empty() ? !syntax.isPlain : !isMeant;
            if (tag == "!!binary") {
                auto bytes = base64Decode(out.scalar);
                if (!bytes)
                    return failAt(out.line, out.column, "yaml: !!binary value contains invalid base64 data");
                out.scalar = std::move(*bytes);
            }
            const auto is = tagOf(out);
            if (isMeant && is != tag && !(is == "!!int" && tag == "!!float"))
                return failAt(out.line, out.column,
                    "yaml: cannot decode " + std::string(is) + " `" + out.scalar + "` as a " + tag);
            if (is == "!!null")
                out.kind = Node::Kind::Null;
            return {};
        }

        Status sequence(const SyntaxNode& syntax, Node& out)
        {
            out.kind = Node::Kind::Sequence;
            out.items.reserve(syntax.children.size());
            for (const auto child : syntax.children) {
                auto item = node(child);
                HALAB_TRY(item);
                out.items.push_back(std::move(*item));
            }
            return {};
        }

        bool isMergeKey(std::size_t index) const
        {
            const auto& key = m_tree[index];
            return key.kind == SyntaxNode::Kind::Scalar && key.text == "<<"
                && (key.tag.empty() ? key.isPlain : key.tag == "tag:yaml.org,2002:merge");
        }

        Status map(const SyntaxNode& syntax, Node& out)
        {
            out.kind = Node::Kind::Map;
            out.members.reserve(syntax.children.size() / 2);
            std::vector<std::pair<std::size_t, std::size_t>> merges; // where the merged members belong; whose
            for (std::size_t i = 0; i + 1 < syntax.children.size(); i += 2) {
                if (isMergeKey(syntax.children[i])) {
                    merges.emplace_back(out.members.size(), i);
                    continue;
                }
                auto key = node(syntax.children[i]);
                HALAB_TRY(key);
                auto value = node(syntax.children[i + 1]);
                HALAB_TRY(value);
                out.members.push_back({std::move(*key), std::move(*value)});
            }
            return merges.empty() ? Status{} : merge(syntax, merges, out);
        }

        /// Puts the members of merged maps where their merge keys stand.
        Status merge(const SyntaxNode& syntax, const std::vector<std::pair<std::size_t, std::size_t>>& merges, Node& out)
        {
            if (m_dialect == Dialect::GoV3 && merges.size() > 1)
                return mergedTwice(m_tree[syntax.children[merges[0].second]], m_tree[syntax.children[merges[1].second]]);
            auto own = std::exchange(out.members, {});
            std::set<std::string, std::less<>> known;
            if (m_dialect != Dialect::GoV2)
                for (const auto& member : own)
                    known.insert(member.key.scalar);
            int parts = 1;
            std::size_t taken = 0;
            const auto takeOwn = [&](std::size_t end) {
                for (; taken < end; ++taken)
                    out.members.push_back(std::move(own[taken]));
            };
            for (const auto& [place, index] : merges) {
                takeOwn(place);
                auto sources = mergedMaps(syntax.children[index + 1]);
                HALAB_TRY(sources);
                for (const auto source : *sources) {
                    auto merged = node(source);
                    HALAB_TRY(merged);
                    int last = 0;
                    for (auto& member : merged->members) {
                        if (m_dialect != Dialect::GoV2 && !known.insert(member.key.scalar).second)
                            continue;
                        last = std::max(last, member.key.part);
                        member.key.part = m_dialect == Dialect::GoV2 ? member.key.part + parts : 0;
                        out.members.push_back(std::move(member));
                    }
                    parts += last + 1;
                }
            }
            takeOwn(own.size());
            return {};
        }

        /// In the order in which they are read. Earlier ones of a list win: GoV2 reads them last.
        Result<std::vector<std::size_t>> mergedMaps(std::size_t index) const
        {
            const auto& value = m_tree[index];
            std::vector<std::size_t> out{index};
            if (value.kind == SyntaxNode::Kind::Sequence)
                out = value.children;
            for (const auto one : out) {
                const auto& source = m_tree[one];
                const auto& meant = source.kind == SyntaxNode::Kind::Alias ? m_tree[source.target] : source;
                if (meant.kind != SyntaxNode::Kind::Map)
                    return failAt(source.line, source.column, "yaml: map merge requires map or sequence of maps as the value");
            }
            if (m_dialect == Dialect::GoV2)
                std::reverse(out.begin(), out.end());
            return out;
        }

        static std::unexpected<Error> mergedTwice(const SyntaxNode& first, const SyntaxNode& second)
        {
            return failAt(second.line, second.column,
                "yaml: unmarshal errors:\n  line " + std::to_string(second.line)
                    + ": mapping key \"<<\" already defined at line " + std::to_string(first.line));
        }

        const SyntaxTree& m_tree;
        Dialect m_dialect;
        std::vector<bool> m_isOpen; ///< the nodes that are being read
        std::size_t m_count = 0;
        std::size_t m_depth = 0;     ///< that of the syntax is bounded, but aliases go on below themselves
        std::size_t m_textBytes = 0; ///< those of aliases each time
    };

    Result<Node> loadText(std::string_view text, Dialect dialect)
    {
        if (text.size() > documentBytesMax)
            return fail(ErrorKind::Limit, "yaml: document is larger than 16 MiB");
        const auto tree = dialect == Dialect::Yaml11 ? parseLabSyntax(text) : parseSyntax(text, dialect);
        HALAB_TRY(tree);
        return tree->empty() ? Node{} : Loader(*tree, dialect).node(0);
    }

} // namespace

Result<Node> load(std::string_view text, std::string_view file, Dialect dialect)
{
    auto loaded = loadText(text, dialect);
    if (!loaded)
        loaded.error().file = file;
    return loaded;
}

} // namespace halab::yaml
