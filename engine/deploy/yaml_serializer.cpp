#include "deploy/yaml_serializer.h"

namespace halab::deploy {

namespace {

void appendBlockYaml(const yaml::Node& node, std::size_t indent, std::string& out)
{
    const std::string pad(indent, ' ');
    const auto appendValue = [&](const yaml::Node& child) {
        if (!child.items.empty() || !child.members.empty()) {
            out += '\n';
            appendBlockYaml(child, indent + 2, out);
            return;
        }
        const std::size_t column = out.size() - (out.rfind('\n') + 1) + 1;
        out += ' ';
        if (child.kind == yaml::Node::Kind::Sequence || child.kind == yaml::Node::Kind::Map)
            out += child.kind == yaml::Node::Kind::Map ? "{}" : "[]";
        else if (child.kind == yaml::Node::Kind::Scalar)
            out += child.quoted ? yaml::blockScalar(child.scalar, indent + 2, column) : child.scalar;
        else
            out += "null";
        out += '\n';
    };
    for (const auto& item : node.items) {
        out += pad + "-";
        appendValue(item);
    }
    for (const auto& [key, memberValue] : node.members) {
        out += pad + yaml::quoteScalar(key.text()) + ":";
        appendValue(memberValue);
    }
}

} // namespace

std::string toBlockYaml(const yaml::Node& node)
{
    std::string out;
    appendBlockYaml(node, 0, out);
    return out;
}

} // namespace halab::deploy
