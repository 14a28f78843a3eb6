#include "cluster/design/node_rename.h"

#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/services.h"

#include <cctype>
#include <set>

namespace halab::lab {

namespace {

/// Replaces `name` where it is the whole host of an address: before ":PORT", or after "//".
std::string withHostRenamed(std::string text, const std::string& name, const std::string& newName)
{
    const auto charAt = [&](std::size_t i) { return static_cast<unsigned char>(i < text.size() ? text[i] : ' '); };
    const auto isHostChar = [&](std::size_t i) {
        return std::isalnum(charAt(i)) != 0 || charAt(i) == '-' || charAt(i) == '_' || charAt(i) == '.';
    };
    for (auto at = text.find(name); at != std::string::npos;) {
        const auto end = at + name.size();
        const bool isWholeWord = (at == 0 || !isHostChar(at - 1)) && !isHostChar(end);
        const bool hasPort = charAt(end) == ':' && std::isdigit(charAt(end + 1)) != 0;
        const bool isHost = isWholeWord && (hasPort || (at >= 2 && text.compare(at - 2, 2, "//") == 0));
        if (isHost)
            text.replace(at, name.size(), newName);
        at = text.find(name, at + (isHost ? newName.size() : 1));
    }
    return text;
}

void renameOwnLabels(NodeSpec& node, const std::string& newName)
{
    for (auto& [variable, value] : node.environment)
        if (value == node.name)
            value = newName;
    (void)editNodeConfig(node, [&](edit::YamlEditor& file) {
        const auto* labels = file.at({"global", "external_labels"});
        for (const yaml::Member& label : labels ? std::vector(labels->members) : std::vector<yaml::Member>())
            if (label.value.scalar == node.name)
                (void)file.replace({"global", "external_labels", label.key.scalar}, newName, {});
        return Status();
    });
}

/// Returns the only receiver of the Alertmanager that notifies the node `name`, if it notifies no other. Otherwise
/// returns an empty string.
std::string findReceiverOfNode(const NodeSpec& alertmanager, const NodeNameResolver& names, const std::string& name)
{
    const auto path = mainConfigPathOf(alertmanager);
    std::set<std::string> own, others;
    for (const auto& service : notificationEndpointsOf(path.empty() ? std::string() : alertmanager.files.at(path)))
        (names.resolve(alertmanager, service.endpoint) == std::vector{name} ? own : others)
            .insert(service.receivers.begin(), service.receivers.end());
    return own.size() == 1 && !others.contains(*own.begin()) ? *own.begin() : std::string();
}

} // namespace

void renameNode(std::vector<NodeSpec>& nodes, const std::string& name, const std::string& newName)
{
    const NodeNameResolver names(nodes);
    for (NodeSpec& node : nodes) {
        const auto receiver = node.kind == NodeKind::Alertmanager ? findReceiverOfNode(node, names, name) : "";
        if (!receiver.empty())
            (void)editNodeConfig(node, [&](edit::YamlEditor& file) {
                renameReceiver(file, receiver, newName);
                return Status();
            });
        for (auto& [path, text] : node.files)
            text = withHostRenamed(std::move(text), name, newName);
        for (std::string& argument : node.arguments)
            argument = withHostRenamed(std::move(argument), name, newName);
        if (auto blocked = node.blocked.extract(name)) {
            blocked.key() = newName;
            node.blocked.insert(std::move(blocked));
        }
        if (node.name == name) {
            renameOwnLabels(node, newName);
            node.name = newName;
        }
    }
}

} // namespace halab::lab
