#include "cluster/design/growth.h"

#include "base/edit/edited_yaml.h"
#include "base/url.h"
#include "cluster/design/receiver_route.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace halab::lab {

namespace growth_detail {

using namespace edit;

constexpr std::string_view peerFlag = "cluster.peer";

std::vector<const NodeSpec*> ofKind(const std::vector<NodeSpec>& nodes, NodeKind kind)
{
    std::vector<const NodeSpec*> out;
    for (const NodeSpec& node : nodes)
        if (node.kind == kind)
            out.push_back(&node);
    return out;
}

/// Splits "alertmanager-2" into "alertmanager-" and 2. A name without a number gets a trailing dash and 0.
std::pair<std::string, int> withoutNumber(const std::string& name)
{
    const auto end = name.find_last_not_of("0123456789") + 1;
    if (end == name.size() || end == 0 || name.size() - end > 6)
        return {name + "-", 0};
    return {name.substr(0, end), std::stoi(name.substr(end))};
}

/// Returns the next unused name or label value in a sequence: "b" after "a", "prometheus-3" after "prometheus-2".
std::string nextOf(const std::string& last, const std::function<bool(const std::string&)>& isTaken)
{
    if (last.size() == 1 && last.front() >= 'a' && last.front() < 'z') {
        for (std::string next{static_cast<char>(last.front() + 1)}; next.front() <= 'z'; ++next.front())
            if (!isTaken(next))
                return next;
    }
    const auto [stem, number] = withoutNumber(last);
    for (int next = number == 0 ? 2 : number + 1;; ++next)
        if (auto name = stem + std::to_string(next); !isTaken(name))
            return name;
}

std::vector<std::string> valuesOf(const NodeSpec& node, std::string_view flag)
{
    const std::string begin = "--" + std::string(flag) + "=";
    std::vector<std::string> out;
    for (const std::string& argument : node.arguments)
        if (argument.starts_with(begin))
            out.push_back(argument.substr(begin.size()));
    return out;
}

void setValues(NodeSpec& node, std::string_view flag, std::vector<std::string> values)
{
    node.arguments = withFlags(std::move(node.arguments), {{std::string(flag), std::move(values)}});
}

/// Maps each published port of `sibling` to the next host port that no node uses.
std::map<std::uint16_t, std::uint16_t> freePorts(const std::vector<NodeSpec>& nodes, const NodeSpec& sibling)
{
    std::set<std::uint16_t> taken;
    for (const NodeSpec& node : nodes)
        for (const auto& [inside, outside] : node.publish)
            taken.insert(outside);
    std::map<std::uint16_t, std::uint16_t> out;
    for (const auto& [inside, outside] : sibling.publish) {
        auto port = outside;
        while (port != 0 && taken.contains(port))
            ++port;
        if (port != 0)
            taken.insert(out[inside] = port);
    }
    return out;
}

bool isConfiguration(const yaml::Node& root) { return root.find("scrape_configs") || root.find("alerting"); }

/// Returns the labels or variables whose value is unique to the last sibling. If there is only one sibling, returns
/// those whose value is its name or whose name suggests a replica.
std::set<std::string> namesOfReplicas(
    const std::vector<std::map<std::string, std::string>>& all, const std::string& sibling)
{
    std::set<std::string> out;
    for (const auto& [name, value] : all.back()) {
        const auto has = [&, &name = name, &value = value](const auto& one) {
            const auto found = one.find(name);
            return found != one.end() && found->second == value;
        };
        const bool isAlone = all.size() == 1;
        const bool isOwn = value == sibling || name.find("replica") != std::string::npos || name == "REPLICA";
        if (value.find('$') == std::string::npos && (isAlone ? isOwn : std::ranges::count_if(all, has) == 1))
            out.insert(name);
    }
    return out;
}

std::string ownValue(const std::vector<std::map<std::string, std::string>>& all, const std::string& name,
    const std::string& sibling, const std::string& node)
{
    const std::string& last = all.back().at(name);
    if (last == sibling)
        return node;
    return nextOf(last, [&](const std::string& value) {
        return std::ranges::any_of(all, [&](const auto& one) { return one.contains(name) && one.at(name) == value; });
    });
}

std::map<std::string, std::string> externalLabels(const std::string& text)
{
    std::map<std::string, std::string> out;
    const auto root = yaml::load(text, {}, yaml::Dialect::GoV2);
    const auto* global = root ? root->find("global") : nullptr;
    const auto* labels = global ? global->find("external_labels") : nullptr;
    for (std::size_t i = 0; labels && i < labels->members.size(); ++i)
        out[labels->members[i].key.scalar] = labels->members[i].value.scalar;
    return out;
}

/// Gives the node its own values for replica labels and variables, so that its samples differ from those of its
/// siblings.
void takeOwnLabels(const std::vector<const NodeSpec*>& siblings, NodeSpec& node)
{
    const std::string& last = siblings.back()->name;
    std::vector<std::map<std::string, std::string>> environments;
    environments.reserve(siblings.size());
    for (const NodeSpec* one : siblings)
        environments.push_back(one->environment);
    for (const auto& name : namesOfReplicas(environments, last))
        node.environment[name] = ownValue(environments, name, last, node.name);
    for (auto& [path, text] : node.files) {
        std::vector<std::map<std::string, std::string>> labels;
        for (const NodeSpec* one : siblings)
            if (const auto file = one->files.find(path); file != one->files.end())
                labels.push_back(externalLabels(file->second));
        auto file = EditedYaml::open(text, path);
        if (!file || labels.empty() || labels.back().empty())
            continue;
        for (const auto& name : namesOfReplicas(labels, last))
            (void)file->replace({"global", "external_labels", name}, ownValue(labels, name, last, node.name), {});
        text = edit::textOf(file->lines());
    }
}

/// Calls `visit` with each static target list of a prometheus.yml, and with the job or Alertmanager entry that owns it.
void eachList(const EditedYaml& file, const std::function<void(const YamlPath& owner, const YamlPath& list)>& use)
{
    for (const YamlPath& section : {YamlPath{"alerting", "alertmanagers"}, YamlPath{"scrape_configs"}}) {
        const auto* owners = file.at(section);
        for (std::size_t i = 0; owners && i < owners->items.size(); ++i) {
            const YamlPath groups = section / i / "static_configs";
            const auto* all = file.at(groups);
            for (std::size_t k = 0; all && k < all->items.size(); ++k)
                if (file.at(groups / k / "targets"))
                    use(section / i, groups / k / "targets");
        }
    }
}

/// A target to add, and the list to add it to.
struct Place {
    YamlPath list;
    std::string target;
};

/// Returns one insertion for each job and Alertmanager entry that lists a sibling of `node` but not `node` itself.
std::vector<Place> placesBesideSiblings(
    const EditedYaml& file, const NodeSpec& reader, const std::vector<NodeSpec>& nodes, const NodeSpec& node)
{
    const NodeNames names(nodes);
    std::map<YamlPath, Place> out;
    std::set<YamlPath> known;
    eachList(file, [&](const YamlPath& owner, const YamlPath& list) {
        for (const yaml::Node& target : file.at(list)->items) {
            if (kernel::Aliases::isLocalhost(target.scalar.substr(0, target.scalar.rfind(':'))))
                continue; // each server scrapes itself at localhost
            for (const std::string& name : names.at(reader, target.scalar)) {
                const auto sibling = std::ranges::find(nodes, name, &NodeSpec::name);
                if (name == node.name)
                    known.insert(owner);
                else if (sibling != nodes.end() && sibling->kind == node.kind)
                    out[owner] = {.list = list, .target = node.name + ":" + std::to_string(node.webPort)};
            }
        }
    });
    std::vector<Place> places;
    for (const auto& [owner, place] : out)
        if (!known.contains(owner))
            places.push_back(place);
    return places;
}

/// Adds a node that has no sibling in the file. An Alertmanager is added under `alerting`, and a target joins the first
/// job. Other kinds are not added.
Status addFirst(EditedYaml& file, const NodeSpec& node)
{
    const std::string item = "- " + node.name + ":" + std::to_string(node.webPort) + "\n";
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

Status write(NodeSpec& reader, const std::vector<NodeSpec>& nodes, const NodeSpec& node)
{
    for (auto& [path, text] : reader.files) {
        auto file = EditedYaml::open(text, path);
        if (!file || !isConfiguration(file->root()))
            continue;
        const auto places = placesBesideSiblings(*file, reader, nodes, node);
        for (const Place& place : places)
            HALAB_TRY(file->addItem(place.list, "- " + place.target + "\n", {}));
        bool isNamed = !places.empty();
        eachList(*file, [&](const YamlPath&, const YamlPath& list) {
            for (const yaml::Node& target : file->at(list)->items)
                isNamed = isNamed || target.scalar.starts_with(node.name + ":");
        });
        if (!isNamed)
            HALAB_TRY(addFirst(*file, node));
        text = edit::textOf(file->lines());
    }
    return {};
}

Status strike(NodeSpec& reader, const NodeNames& names, const std::string& node)
{
    for (auto& [path, text] : reader.files) {
        auto file = EditedYaml::open(text, path);
        if (!file || !isConfiguration(file->root()))
            continue;
        const auto next = [&] {
            std::optional<YamlPath> found;
            eachList(*file, [&](const YamlPath&, const YamlPath& list) {
                const auto& items = file->at(list)->items;
                for (std::size_t i = 0; !found && i < items.size(); ++i)
                    if (names.at(reader, items[i].scalar) == std::vector{node})
                        found = list / i;
            });
            return found;
        };
        bool isChanged = false;
        for (auto item = next(); item; item = next()) {
            HALAB_TRY(file->removeItem(*item, {}));
            isChanged = true;
        }
        if (isChanged)
            text = edit::textOf(file->lines());
    }
    return {};
}

/// Returns the flag with which the node lists Alertmanagers, as peers or as load balancer backends. Empty if it has
/// none.
std::string_view flagNaming(const NodeSpec& node)
{
    return node.kind == NodeKind::Alertmanager ? peerFlag : kindOf(node.kind).targetFlag;
}

/// Returns true if --cluster.listen-address is empty. Such a member gets no peers.
bool isAlone(const NodeSpec& member)
{
    const auto listen = valuesOf(member, "cluster.listen-address");
    return !listen.empty() && listen.back().empty();
}

/// Adds a new Alertmanager to the peer lists of the cluster and to the backends of its load balancers.
void introduce(std::vector<NodeSpec>& nodes, const NodeSpec& added)
{
    const NodeNames names(nodes);
    const auto hasNamed = [&](const NodeSpec& one, const std::vector<std::string>& values, const std::string& name) {
        return std::ranges::any_of(
            values, [&](const std::string& value) { return names.at(one, value) == std::vector{name}; });
    };
    const bool areItselves = std::ranges::any_of(nodes, [&](const NodeSpec& one) { // all members share one peer list
        return one.kind == added.kind && one.name != added.name && hasNamed(one, valuesOf(one, peerFlag), one.name);
    });
    for (NodeSpec& one : nodes) {
        const auto flag = flagNaming(one);
        auto values = flag.empty() ? std::vector<std::string>{} : valuesOf(one, flag);
        const bool isMember = one.kind == added.kind;
        if (flag.empty() || (isMember ? isAlone(one) : values.empty()))
            continue;
        const std::string port = std::to_string(isMember ? kindOf(added.kind).otherPort : added.webPort);
        for (const NodeSpec* member : ofKind(nodes, added.kind)) {
            const bool isWanted =
                member->name == one.name ? areItselves : one.name == added.name || member->name == added.name;
            if (isWanted && !isAlone(*member) && !hasNamed(one, values, member->name))
                values.push_back(member->name + ":" + port);
        }
        setValues(one, flag, values);
    }
}

} // namespace growth_detail

NodeSpec furtherNode(const std::vector<NodeSpec>& nodes, NodeKind kind, const std::set<std::string>& taken)
{
    namespace detail = growth_detail;
    auto siblings = detail::ofKind(nodes, kind);
    if (kind == NodeKind::Receiver) // a new receiver is not a stand-in
        std::erase_if(siblings, [](const NodeSpec* one) { return !one->plays.empty(); });
    const auto isTaken = [&](const std::string& name) {
        return taken.contains(name) || std::ranges::find(nodes, name, &NodeSpec::name) != nodes.end();
    };
    if (siblings.empty()) {
        auto node = workshopNode(kind, nodes);
        if (isTaken(node.name))
            node.name = detail::nextOf(node.name, isTaken);
        node.publish = detail::freePorts(nodes, node);
        return node;
    }
    const NodeSpec& sibling = *siblings.back();
    NodeSpec node = sibling;
    node.name = detail::nextOf(sibling.name, isTaken);
    node.publish = detail::freePorts(nodes, sibling);
    node.names.clear();
    node.start = true;
    node.plays.clear();
    node.blocked.clear();
    node.machine.clear(); // the caller chooses the machine
    node.mayShareMachine = false;
    if (kind == NodeKind::Prometheus)
        detail::takeOwnLabels(siblings, node);
    return node;
}

Result<std::vector<NodeSpec>> grown(std::vector<NodeSpec> nodes, NodeSpec node)
{
    namespace detail = growth_detail;
    nodes.push_back(std::move(node));
    const NodeSpec added = nodes.back();
    for (NodeSpec& one : nodes) {
        if (one.kind == NodeKind::Prometheus)
            HALAB_TRY(detail::write(one, nodes, added));
        if (one.kind == NodeKind::Alertmanager && added.kind == NodeKind::Receiver && added.plays.empty())
            HALAB_TRY(addRoute(one, added));
    }
    if (added.kind == NodeKind::Alertmanager)
        detail::introduce(nodes, added);
    return nodes;
}

Result<std::vector<NodeSpec>> parted(std::vector<NodeSpec> nodes, const std::string& name)
{
    namespace detail = growth_detail;
    const NodeNames names(nodes);
    std::erase_if(nodes, [&](const NodeSpec& node) { return node.name == name; });
    for (NodeSpec& one : nodes) {
        if (one.kind == NodeKind::Prometheus)
            HALAB_TRY(detail::strike(one, names, name));
        if (one.kind == NodeKind::Alertmanager)
            HALAB_TRY(removeRoute(one, name));
        const auto flag = detail::flagNaming(one);
        auto values = flag.empty() ? std::vector<std::string>{} : detail::valuesOf(one, flag);
        if (std::erase_if(values, [&](const std::string& value) { return names.at(one, value) == std::vector{name}; }) >
            0)
            detail::setValues(one, flag, values);
    }
    return nodes;
}

} // namespace halab::lab
