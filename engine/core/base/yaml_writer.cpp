#include "base/yaml_writer.h"

#include "base/gotext.h"
#include "base/text.h"

#include <algorithm>
#include <map>

namespace halab::yaml {

namespace {

class BlockStyleWriter {
public:
    enum class ItemStart { AfterDash, BelowDash };

    static std::string write(const Node& node, ItemStart itemStart)
    {
        BlockStyleWriter writer;
        writer.m_itemStart = itemStart;
        writer.writeCollection(node, 0);
        return std::move(writer.m_text);
    }

private:
    std::size_t column() const { return m_text.size() - (m_text.rfind('\n') + 1); }

    void writeCollection(const Node& node, std::size_t indent)
    {
        for (const Node& item : node.items) {
            m_text.append(indent - column(), ' ').append("-");
            writeValue(item, indent + 2, m_itemStart == ItemStart::AfterDash ? ' ' : '\n');
        }
        for (const auto& [key, value] : node.members) {
            m_text.append(indent - column(), ' ').append(quoteScalar(key.text()) + ":");
            writeValue(value, indent + 2, '\n');
        }
    }

    /// `separator` stands before a value that is a collection with entries.
    void writeValue(const Node& node, std::size_t indent, char separator)
    {
        if (!node.items.empty() || !node.members.empty()) {
            m_text += separator;
            return writeCollection(node, indent);
        }
        m_text += ' ';
        if (node.kind != Node::Kind::Scalar)
            m_text += formatFlowYaml(node);
        else if (node.quoted || node.scalar.contains('\n'))
            m_text += blockScalar(node.scalar, indent, column());
        else
            m_text += node.scalar;
        m_text += '\n';
    }

    ItemStart m_itemStart = ItemStart::AfterDash;
    std::string m_text;
};

} // namespace

std::string formatYaml(const Node& node)
{
    return BlockStyleWriter::write(node, BlockStyleWriter::ItemStart::AfterDash);
}

std::string toBlockYaml(const Node& node)
{
    return BlockStyleWriter::write(node, BlockStyleWriter::ItemStart::BelowDash);
}

std::string quoteInFlow(const std::string& text)
{
    std::string out = quoteScalar(text);
    if (out != text || text.find_first_of(",[]{}:?") == std::string::npos)
        return out;
    replaceAll(out, "'", "''");
    return "'" + out + "'";
}

std::string formatFlowYaml(const Node& node)
{
    switch (node.kind) {
    case Node::Kind::Null:
        return "null";
    case Node::Kind::Scalar:
        return !node.quoted && node.scalar.find_first_of(",[]{}:?#\n") == std::string::npos ? node.scalar
                                                                                            : quoteInFlow(node.scalar);
    case Node::Kind::Sequence:
        return "[" + joined(node.items, ", ", formatFlowYaml) + "]";
    case Node::Kind::Map:
        break;
    }
    const auto formatMember = [](const Member& member) {
        return formatFlowYaml(member.key) + ": " + formatFlowYaml(member.value);
    };
    return "{" + joined(node.members, ", ", formatMember) + "}";
}

std::string formatFlowList(const std::vector<std::string>& texts)
{
    return "[" + joined(texts, ", ", quoteInFlow) + "]";
}

std::string canonicalYaml(const Node& node, const std::vector<std::string_view>& excludedKeys)
{
    if (node.kind == Node::Kind::Null)
        return "null";
    if (node.kind == Node::Kind::Scalar)
        return goQuote(node.scalar);
    std::string out;
    if (node.kind == Node::Kind::Sequence) {
        for (const auto& item : node.items)
            out += canonicalYaml(item) + ",";
        return "[" + out + "]";
    }
    std::map<std::string_view, const Node*> members; // the last duplicate key wins
    for (const auto& [key, value] : node.members)
        if (!std::ranges::contains(excludedKeys, key.text()))
            members[key.text()] = &value;
    for (const auto& [key, value] : members)
        out += goQuote(key) + ":" + canonicalYaml(*value) + ",";
    return "{" + out + "}";
}

} // namespace halab::yaml
