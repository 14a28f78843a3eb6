#include "cluster/design/cluster_scaling.h"

#include "base/edit/yaml_editor.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/receiver_route.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/wiring.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace halab::lab {

namespace {

using namespace edit;

std::vector<const NodeSpec*> nodesOfKind(const std::vector<NodeSpec>& nodes, NodeKind kind)
{
    std::vector<const NodeSpec*> out;
    for (const NodeSpec& node : nodes)
        if (node.kind == kind)
            out.push_back(&node);
    return out;
}

/// Splits "alertmanager-2" into "alertmanager-" and 2. A name without a number gets a trailing dash and 0.
std::pair<std::string, int> splitNumberSuffix(const std::string& name)
{
    const auto end = name.find_last_not_of("0123456789") + 1;
    if (end == name.size() || end == 0 || name.size() - end > 6)
        return {name + "-", 0};
    return {name.substr(0, end), std::stoi(name.substr(end))};
}

/// Returns the next unused name or label value in a sequence: "b" after "a", "prometheus-3" after "prometheus-2".
std::string nextFreeName(const std::string& last, const std::function<bool(const std::string&)>& isTaken)
{
    if (last.size() == 1 && last.front() >= 'a' && last.front() < 'z') {
        for (std::string next{static_cast<char>(last.front() + 1)}; next.front() <= 'z'; ++next.front())
            if (!isTaken(next))
                return next;
    }
    const auto [stem, number] = splitNumberSuffix(last);
    for (int next = number == 0 ? 2 : number + 1;; ++next)
        if (auto name = stem + std::to_string(next); !isTaken(name))
            return name;
}

/// Chooses host ports for a new node that publishes the same ports as the existing node `sibling`. Returns a map from
/// each node port to the next host port that none of `nodes` uses.
std::map<std::uint16_t, std::uint16_t> allocatePublishedPorts(
    const std::vector<NodeSpec>& nodes, const NodeSpec& sibling)
{
    std::set<std::uint16_t> taken;
    for (const NodeSpec& node : nodes)
        for (const auto& [nodePort, hostPort] : node.publish)
            taken.insert(hostPort);
    std::map<std::uint16_t, std::uint16_t> out;
    for (const auto& [nodePort, hostPort] : sibling.publish) {
        auto port = hostPort;
        while (port != 0 && taken.contains(port))
            ++port;
        if (port != 0)
            taken.insert(out[nodePort] = port);
    }
    return out;
}

bool isPrometheusConfig(const YamlEditor& file)
{
    return file.root().find("scrape_configs") || file.root().find("alerting");
}

/// Returns the names of the labels or variables that distinguish replicas. `siblingValues` has one name-to-value map
/// per existing replica. `sibling` is the node name of the last replica.
/// - With several replicas, a name is returned if the last replica's value for it is unique.
/// - With one replica, a name is returned if it suggests a replica label, or if its value equals `sibling`.
/// A name whose value contains "$" is never returned.
std::set<std::string> findReplicaKeys(
    const std::vector<std::map<std::string, std::string>>& siblingValues, const std::string& sibling)
{
    std::set<std::string> out;
    for (const auto& [name, value] : siblingValues.back()) {
        const auto has = [&](const auto& other) { return other.contains(name) && other.at(name) == value; };
        const bool isAlone = siblingValues.size() == 1;
        const bool isOwn = value == sibling || name.contains("replica") || name == "REPLICA";
        if (!value.contains('$') && (isAlone ? isOwn : std::ranges::count_if(siblingValues, has) == 1))
            out.insert(name);
    }
    return out;
}

std::string nextReplicaValue(const std::vector<std::map<std::string, std::string>>& siblingValues,
    const std::string& name, const std::string& sibling, const std::string& node)
{
    const std::string& last = siblingValues.back().at(name);
    if (last == sibling)
        return node;
    return nextFreeName(last, [&](const std::string& value) {
        return std::ranges::any_of(
            siblingValues, [&](const auto& other) { return other.contains(name) && other.at(name) == value; });
    });
}

std::map<std::string, std::string> parseExternalLabels(const std::string& text)
{
    const auto root = yaml::load(text, {}, yaml::Dialect::GoV2).value_or(yaml::Node());
    return stringMapOf(memberAt(&root, "global.external_labels"));
}

/// Gives the node its own values for replica labels and variables, so that its samples differ from those of its
/// siblings.
void assignReplicaLabels(const std::vector<const NodeSpec*>& siblings, NodeSpec& node)
{
    const std::string& last = siblings.back()->name;
    std::vector<std::map<std::string, std::string>> environments;
    environments.reserve(siblings.size());
    for (const NodeSpec* other : siblings)
        environments.push_back(other->environment);
    for (const auto& name : findReplicaKeys(environments, last))
        node.environment[name] = nextReplicaValue(environments, name, last, node.name);
    for (auto& [path, text] : node.files) {
        std::vector<std::map<std::string, std::string>> labels;
        for (const NodeSpec* other : siblings)
            if (const auto file = other->files.find(path); file != other->files.end())
                labels.push_back(parseExternalLabels(file->second));
        auto file = YamlEditor::open(text, path);
        if (!file || labels.empty() || labels.back().empty())
            continue;
        for (const auto& name : findReplicaKeys(labels, last))
            (void)file->replace(
                {"global", "external_labels", name}, nextReplicaValue(labels, name, last, node.name), {});
        text = edit::textOf(file->lines());
    }
}

/// A planned edit of prometheus.yml: the address `target` is to be added to the target list at the YAML path `list`.
struct TargetInsertion {
    YamlPath list;
    std::string target;
};

/// Finds the target lists in `file` to which `node` must be added. A scrape job or `alertmanagers` entry needs an
/// insertion if it lists one of `siblings`, but not `node`.
std::vector<TargetInsertion> findTargetInsertions(const YamlEditor& file, const NodeSpec& server,
    const std::vector<NodeSpec>& nodes, const NodeSpec& node, const std::set<std::string>& siblings)
{
    const NodeNameResolver names(nodes);
    std::map<YamlPath, TargetInsertion> out;
    std::set<YamlPath> alreadyListed;
    forEachTargetList(file, [&](const YamlPath& owner, const YamlPath& list) {
        for (const yaml::Node& target : file.at(list)->items) {
            if (kernel::HostAliasTable::isLocalhost(target.scalar.substr(0, target.scalar.rfind(':'))))
                continue; // each server scrapes itself at localhost
            for (const std::string& name : names.resolve(server, target.scalar)) {
                if (name == node.name)
                    alreadyListed.insert(owner);
                else if (siblings.contains(name))
                    out[owner] = {.list = list, .target = webAddressOf(node)};
            }
        }
    });
    std::vector<TargetInsertion> insertions;
    for (const auto& [owner, insertion] : out)
        if (!alreadyListed.contains(owner))
            insertions.push_back(insertion);
    return insertions;
}

/// Adds `node` to a prometheus.yml that lists no node of its kind yet. An Alertmanager is added under `alerting`, and a
/// target joins the first job. Other kinds are not added.
Status addFirstTargetOfKind(YamlEditor& file, const NodeSpec& node)
{
    const std::string item = "- " + webAddressOf(node) + "\n";
    const std::string list = "- static_configs:\n  - targets:\n    " + item;
    if (node.kind == NodeKind::Alertmanager)
        return file.at({"alerting", "alertmanagers"}) ? file.addItem({"alerting", "alertmanagers"}, list, {})
                                                      : file.addMembers({"alerting"}, "alertmanagers:\n" + list, {});
    if (node.kind != NodeKind::Target)
        return {};
    const YamlPath jobs{"scrape_configs"},
        first = jobs / std::size_t{0} / "static_configs" / std::size_t{0} / "targets";
    if (file.at(first))
        return file.addItem(first, item, {});
    const std::string job = "- job_name: " + node.name + "\n  static_configs:\n  - targets:\n    " + item;
    return file.at(jobs) ? file.addItem(jobs, job, {}) : file.addMembers({}, "scrape_configs:\n" + job, {});
}

/// Adds `node` to the target lists that have one of `siblings`. Returns true if there was such a list.
Result<bool> joinTargetLists(YamlEditor& file, const NodeSpec& server, const std::vector<NodeSpec>& nodes,
    const NodeSpec& node, const std::set<std::string>& siblings)
{
    const auto insertions = findTargetInsertions(file, server, nodes, node, siblings);
    for (const TargetInsertion& insertion : insertions)
        HALAB_TRY(file.addItem(insertion.list, "- " + insertion.target + "\n", {}));
    return !insertions.empty();
}

Status addToTargetLists(
    NodeSpec& server, const std::vector<NodeSpec>& nodes, const NodeSpec& node, const std::set<std::string>& siblings)
{
    return editConfigFiles(server, isPrometheusConfig, [&](YamlEditor& file) -> Result<bool> {
        const auto hasJoined = joinTargetLists(file, server, nodes, node, siblings);
        HALAB_TRY(hasJoined);
        bool isNamed = *hasJoined;
        forEachTargetList(file, [&](const YamlPath&, const YamlPath& list) {
            for (const yaml::Node& target : file.at(list)->items)
                isNamed = isNamed || target.scalar.starts_with(node.name + ":");
        });
        if (!isNamed)
            HALAB_TRY(addFirstTargetOfKind(file, node));
        return true;
    });
}

Status removeFromTargetLists(NodeSpec& server, const NodeNameResolver& names, const std::string& node)
{
    return editConfigFiles(server, isPrometheusConfig, [&](YamlEditor& file) -> Result<bool> {
        const auto next = [&] {
            std::optional<YamlPath> found;
            forEachTargetList(file, [&](const YamlPath&, const YamlPath& list) {
                const auto& items = file.at(list)->items;
                for (std::size_t i = 0; !found && i < items.size(); ++i)
                    if (names.resolve(server, items[i].scalar) == std::vector{node})
                        found = list / i;
            });
            return found;
        };
        bool isChanged = false;
        for (auto item = next(); item; item = next()) {
            HALAB_TRY(file.removeItem(*item, {}));
            isChanged = true;
        }
        return isChanged;
    });
}

/// Returns the name of the flag in which the node lists Alertmanagers: its peers, or a load balancer's backends.
/// Returns an empty string if this kind of node has no such flag.
std::string_view alertmanagerListFlag(const NodeSpec& node)
{
    return node.kind == NodeKind::Alertmanager ? clusterPeerFlag : kindOf(node.kind).targetFlag;
}

/// Makes a new Alertmanager a peer of `peers`, and adds it to the backends of the load balancers.
void addToPeerLists(std::vector<NodeSpec>& nodes, const NodeSpec& added, std::set<std::string> peers)
{
    peers.insert(added.name);
    const NodeNameResolver names(nodes);
    const auto listsNode = [&](const NodeSpec& other, const std::vector<std::string>& values, const std::string& name) {
        return std::ranges::any_of(
            values, [&](const std::string& value) { return names.resolve(other, value) == std::vector{name}; });
    };
    // If a member lists itself, the members are assumed to share one peer list.
    const bool peersListThemselves = std::ranges::any_of(nodes, [&](const NodeSpec& other) {
        return other.kind == added.kind && other.name != added.name &&
            listsNode(other, flagValuesOf(other, clusterPeerFlag), other.name);
    });
    for (NodeSpec& other : nodes) {
        const auto flag = alertmanagerListFlag(other);
        auto values = flagValuesOf(other, flag);
        const bool isMember = other.kind == added.kind;
        if (flag.empty() || (isMember ? hasGossipDisabled(other) || !peers.contains(other.name) : values.empty()))
            continue;
        const std::string port = std::to_string(isMember ? kindOf(added.kind).secondaryPort : added.webPort);
        for (const NodeSpec* member : nodesOfKind(nodes, added.kind)) {
            const bool isWanted = member->name == other.name ? peersListThemselves
                                                             : other.name == added.name || member->name == added.name;
            if (isWanted && peers.contains(member->name) && !hasGossipDisabled(*member) &&
                !listsNode(other, values, member->name))
                values.push_back(member->name + ":" + port);
        }
        setFlagValues(other, flag, values);
    }
}

std::function<bool(const std::string&)> makeNameTest(
    const std::vector<NodeSpec>& nodes, const std::set<std::string>& reservedNames)
{
    return [&](const std::string& name) {
        return reservedNames.contains(name) || std::ranges::contains(nodes, name, &NodeSpec::name);
    };
}

} // namespace

NodeSpec makeAdditionalNode(
    const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& reservedNames)
{
    auto siblings = nodesOfKind(nodes, kind);
    if (kind == NodeKind::Receiver) // a new receiver is not a mock
        std::erase_if(siblings, [](const NodeSpec* other) { return !other->plays.empty(); });
    if (!siblings.empty())
        return makeReplica(nodes, *siblings.back(), reservedNames);
    auto node = workshopNode(kind, nodes);
    if (const auto isTaken = makeNameTest(nodes, reservedNames); isTaken(node.name))
        node.name = nextFreeName(node.name, isTaken);
    node.publish = allocatePublishedPorts(nodes, node);
    return node;
}

NodeSpec makeUnlinkedNode(const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& reservedNames)
{
    std::string name(kindOf(kind).firstNodeName);
    if (const auto isTaken = makeNameTest(nodes, reservedNames); isTaken(name))
        name = nextFreeName(name, isTaken);
    auto node = unlinkedWorkshopNode(kind, name);
    node.publish = allocatePublishedPorts(nodes, node);
    return node;
}

NodeSpec makeReplica(
    const std::vector<NodeSpec>& nodes, const NodeSpec& model, const std::set<std::string>& reservedNames)
{
    auto siblings = nodesOfKind(nodes, model.kind);
    std::ranges::stable_partition(siblings, [&](const NodeSpec* other) { return other->name != model.name; });
    NodeSpec node = model;
    node.name = nextFreeName(model.name, makeNameTest(nodes, reservedNames));
    node.publish = allocatePublishedPorts(nodes, model);
    node.isInvented = false;
    node.names.clear();
    node.start = true;
    node.plays.clear();
    node.blocked.clear();
    node.machine.clear(); // the caller chooses the machine
    node.mayShareMachine = false;
    if (node.kind == NodeKind::Prometheus)
        assignReplicaLabels(siblings, node);
    return node;
}

Result<std::vector<NodeSpec>> withNodeAdded(std::vector<NodeSpec> nodes, NodeSpec node)
{
    nodes.push_back(std::move(node));
    const NodeSpec added = nodes.back();
    std::set<std::string> siblings;
    for (const NodeSpec* other : nodesOfKind(nodes, added.kind))
        siblings.insert(other->name);
    for (NodeSpec& other : nodes) {
        if (other.kind == NodeKind::Prometheus)
            HALAB_TRY(addToTargetLists(other, nodes, added, siblings));
        if (other.kind == NodeKind::Alertmanager && added.kind == NodeKind::Receiver && added.plays.empty())
            HALAB_TRY(addReceiverRoute(other, added));
    }
    if (added.kind == NodeKind::Alertmanager)
        addToPeerLists(nodes, added, siblings);
    return nodes;
}

Result<std::vector<NodeSpec>> withReplicaAdded(
    std::vector<NodeSpec> nodes, const NodeSpec& replica, const std::string& original)
{
    const auto groups = peerGroupsOf(nodes);
    std::set<std::string> peers;
    for (const auto& [name, group] : groups)
        if (group == groups.at(original))
            peers.insert(name);
    nodes.push_back(replica);
    for (NodeSpec& other : nodes)
        if (other.kind == NodeKind::Prometheus)
            HALAB_TRY(editConfigFiles(other, isPrometheusConfig,
                [&](YamlEditor& file) { return joinTargetLists(file, other, nodes, replica, {original}); }));
    if (replica.kind == NodeKind::Alertmanager)
        addToPeerLists(nodes, replica, peers);
    return nodes;
}

Result<std::vector<NodeSpec>> withNodeRemoved(std::vector<NodeSpec> nodes, const std::string& name)
{
    const NodeNameResolver names(nodes);
    std::erase_if(nodes, [&](const NodeSpec& node) { return node.name == name; });
    for (NodeSpec& other : nodes) {
        if (other.kind == NodeKind::Prometheus)
            HALAB_TRY(removeFromTargetLists(other, names, name));
        if (other.kind == NodeKind::Alertmanager)
            HALAB_TRY(removeReceiverRoute(other, name));
        const auto flag = alertmanagerListFlag(other);
        auto values = flag.empty() ? std::vector<std::string>{} : flagValuesOf(other, flag);
        if (std::erase_if(
                values, [&](const std::string& value) { return names.resolve(other, value) == std::vector{name}; }) > 0)
            setFlagValues(other, flag, values);
    }
    return nodes;
}

Result<std::vector<NodeSpec>> withNodeRestored(
    std::vector<NodeSpec> nodes, const std::vector<NodeSpec>& nodesAtRemoval, const std::string& name)
{
    Result<std::vector<NodeSpec>> updated = nodesAtRemoval;
    for (const NodeSpec& other : nodes)
        if (updated && !std::ranges::contains(nodesAtRemoval, other.name, &NodeSpec::name))
            updated = withNodeAdded(*updated, other);
    for (const NodeSpec& other : nodesAtRemoval)
        if (updated && other.name != name && !std::ranges::contains(nodes, other.name, &NodeSpec::name))
            updated = withNodeRemoved(*updated, other.name);
    HALAB_TRY(updated);
    const auto formerIndex = std::ranges::find(nodesAtRemoval, name, &NodeSpec::name) - nodesAtRemoval.begin();
    auto out = withNodeAdded(std::move(nodes), *std::ranges::find(*updated, name, &NodeSpec::name));
    if (out)
        std::rotate(out->begin() + std::min(formerIndex, std::ssize(*out) - 1), out->end() - 1, out->end());
    return out;
}

} // namespace halab::lab
