// Walking over a loaded document and collecting what is wrong with it.

#include "base/gotext.h"
#include "base/yaml.h"

#include <algorithm>
#include <algorithm>
#include <set>

namespace halab::yaml {

const Node* Node::find(std::string_view key) const
{
    const auto at
        = std::find_if(members.rbegin(), members.rend(), [&](const auto& member) { return member.key.scalar == key; });
    return at == members.rend() ? nullptr : &at->value;
}

void Complaints::add(int line, int column, std::string message)
{
    m_errors.push_back({ErrorKind::InvalidInput, std::move(message), m_file, line, column});
}

void Complaints::addUnknown(const Node& key, const std::string& type)
{
    constexpr std::size_t notedMax = 100;
    UnknownKey unknown{.name = std::string(key.text()), .file = m_file, .line = key.line, .column = key.column};
    if (!m_takesUnknownKeys)
        add(key, "field " + unknown.name + " not found in type " + type);
    else if (m_unknownKeys.size() < notedMax && std::ranges::find(m_unknownKeys, unknown) == m_unknownKeys.end())
        m_unknownKeys.push_back(std::move(unknown));
}

Error Complaints::asError() const
{
    Error error{.kind = ErrorKind::InvalidInput, .message = "yaml: unmarshal errors:", .file = m_file};
    for (const auto& complaint : m_errors)
        error.message += "\n  line " + std::to_string(complaint.line) + ": " + complaint.message;
    if (!m_errors.empty()) {
        error.line = m_errors.front().line;
        error.column = m_errors.front().column;
    }
    return error;
}

void Map::read(std::string_view key, Use use) { m_members.insert_or_assign(std::string(key), std::move(use)); }

void Map::string(std::string_view key, std::string& out)
{
    read(key, [this, &out](const Node& node) {
        out = node.isNull() ? std::string() : toString(node, m_complaints).value_or(out);
    });
}

void Map::boolean(std::string_view key, bool& out)
{
    read(key, [this, &out](const Node& node) { out = !node.isNull() && toBool(node, m_complaints).value_or(out); });
}

void Map::integer(std::string_view key, long long& out)
{
    read(key, [this, &out](const Node& node) {
        out = node.isNull() ? 0 : toInteger(node, m_complaints).value_or(out);
    });
}

void Map::number(std::string_view key, double& out)
{
    read(key, [this, &out](const Node& node) {
        out = node.isNull() ? 0 : toNumber(node, m_complaints).value_or(out);
    });
}

void Map::strings(std::string_view key, std::vector<std::string>& out)
{
    read(key, [this, &out](const Node& node) {
        if (node.isNull())
            out.clear();
        else
            out = toStrings(node, m_complaints).value_or(out);
    });
}

void Map::finish()
{
    if (m_node.isNull())
        return;
    if (m_node.kind != Node::Kind::Map)
        return complainAboutType(m_node, m_type, m_complaints);
    std::set<std::pair<int, std::string_view>> seen; // each merged map may name each field once
    for (const auto& [key, value] : m_node.members) {
        if (key.kind == Node::Kind::Sequence || key.kind == Node::Kind::Map) {
            complainAboutType(key, "string", m_complaints);
            continue;
        }
        const auto name = std::string(key.text());
        const auto known = m_members.find(name);
        if (known == m_members.end())
            m_complaints.addUnknown(key, m_type);
        else if (!seen.emplace(key.part, known->first).second)
            m_complaints.add(key, "field " + name + " already set in type " + m_type);
        else
            known->second(value);
    }
}

void readPairs(const Node& node, std::string_view type, Complaints& complaints,
    const std::function<bool(const Node& key, const Node& value)>& use)
{
    if (node.isNull())
        return;
    if (node.kind != Node::Kind::Map)
        return complainAboutType(node, type, complaints);
    for (const auto& [key, value] : node.members) {
        if (key.kind == Node::Kind::Sequence || key.kind == Node::Kind::Map)
            complainAboutType(key, "string", complaints);
        else if (!use(key, value))
            complaints.add(value, "key " + goQuote(key.text()) + " already set in map");
    }
}

void readTexts(const Node& node, std::string_view type, Complaints& complaints, std::map<std::string, std::string>& out,
    std::string_view valueType)
{
    readPairs(node, type, complaints, [&](const Node& key, const Node& value) {
        auto text = toString(value, complaints, valueType);
        // A value that cannot be read never comes into the map.
        return (!text && !value.isNull()) || out.emplace(key.text(), std::move(text).value_or(std::string())).second;
    });
}

} // namespace halab::yaml
