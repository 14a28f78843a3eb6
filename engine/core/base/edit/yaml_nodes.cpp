#include "base/edit/yaml_nodes.h"

#include "base/edit/annotated_line.h"

#include <utility>

namespace halab::yaml {

Node parseResolvedYaml(const std::string& text)
{
    Node out = load(text, {}, Dialect::GoV2).value_or(Node{});
    if (memberOf(&out, "groups") != nullptr && text.contains("<<")) // rule files merge differently
        out = load(text, {}, Dialect::GoV3).value_or(out);
    removeOverriddenMembers(out);
    return out;
}

Node makeStringNode(std::string text)
{
    return {.kind = Node::Kind::Scalar, .scalar = std::move(text), .quoted = true, .items = {}, .members = {}};
}

Node makeListNode(std::vector<Node> items)
{
    return {.kind = Node::Kind::Sequence, .scalar = {}, .items = std::move(items), .members = {}};
}

Node& ensureMember(Node& map, std::string_view key)
{
    for (Member& member : map.members)
        if (member.key.text() == key)
            return member.value;
    map.kind = Node::Kind::Map;
    Node name;
    setScalar(name, key);
    map.members.push_back({std::move(name), Node{}});
    setPosition(map.members.back().key, map);
    setPosition(map.members.back().value, map);
    return map.members.back().value;
}

Node takeMember(Node& map, std::string_view key)
{
    const Node* found = memberOf(&map, key);
    Node out = found != nullptr ? *found : Node{};
    std::erase_if(map.members, [&](const Member& member) { return member.key.scalar == key; });
    return out;
}

void setScalar(Node& node, std::string_view text)
{
    node.kind = Node::Kind::Scalar;
    node.scalar = text;
    node.items.clear();
    node.members.clear();
}

void setPosition(Node& node, const Node& locationNode)
{
    node.line = locationNode.line;
    node.column = locationNode.column;
    node.anchorLine = node.anchorColumn = 0;
    for (Node& item : node.items)
        setPosition(item, node);
    for (Member& member : node.members) {
        setPosition(member.key, node);
        setPosition(member.value, node);
    }
}

std::string indentedText(std::string_view text, std::size_t spaces)
{
    return edit::textOf(edit::indented(edit::linesOf(text), spaces));
}

} // namespace halab::yaml
