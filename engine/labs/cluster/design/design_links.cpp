#include "cluster/design/design_links.h"

#include "base/i18n.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/services.h"
#include "cluster/nodes/wiring.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

struct LayerKeyword {
    LinkLayer layer;
    std::string_view keyword;
};
constexpr std::array<LayerKeyword, 5> designLayerKeywords{{{LinkLayer::Scrape, "scrape"}, {LinkLayer::Alert, "alert"},
    {LinkLayer::Gossip, "gossip"}, {LinkLayer::Notification, "notification"}, {LinkLayer::Write, "write"}}};

struct LinkRule {
    NodeKind from, to;
    LinkLayer layer;
};
/// The links that can be drawn. For each pair of kinds, the likeliest comes first.
constexpr std::array<LinkRule, 9> drawableLinks{{
    {NodeKind::Prometheus, NodeKind::Alertmanager, LinkLayer::Alert},
    {NodeKind::Prometheus, NodeKind::Balancer, LinkLayer::Alert},
    {NodeKind::Balancer, NodeKind::Alertmanager, LinkLayer::Alert},
    {NodeKind::Alertmanager, NodeKind::Alertmanager, LinkLayer::Gossip},
    {NodeKind::Alertmanager, NodeKind::Receiver, LinkLayer::Notification},
    {NodeKind::Prometheus, NodeKind::Store, LinkLayer::Write},
    {NodeKind::Prometheus, NodeKind::Target, LinkLayer::Scrape},
    {NodeKind::Prometheus, NodeKind::Prometheus, LinkLayer::Scrape},
    {NodeKind::Prometheus, NodeKind::Alertmanager, LinkLayer::Scrape},
}};

/// Returns true for an imported mock of a service such as Slack. A webhook to it would not reach the real service
/// after an export, so none can be drawn.
bool isServiceMock(const NodeSpec& node)
{
    return node.kind == NodeKind::Receiver && !node.plays.empty() && !node.isDerived;
}

std::vector<DesignLink> collectDesignLinks(const std::vector<NodeSpec>& nodes, bool includesWrongPorts)
{
    const auto groups = peerGroupsOf(nodes);
    std::vector<DesignLink> out;
    for (const LinkView& link : wiringOf(nodes)) {
        const bool exists = link.layer == LinkLayer::Gossip
            ? link.from < link.to && groups.at(link.from) == groups.at(link.to)
            : includesWrongPorts || link.wrongPort == 0;
        if (exists)
            out.push_back({.from = link.from, .to = link.to, .layer = link.layer});
    }
    return out;
}

/// Returns the "host:port" addresses in a prometheus.yml that it connects to as they are written.
std::vector<std::string> listPrometheusAddresses(const edit::YamlEditor& file)
{
    std::vector<std::string> out;
    forEachTargetList(file, [&](const edit::YamlPath& owner, const edit::YamlPath& list) {
        if (file.at(owner)->find("relabel_configs") == nullptr) // relabelling may replace the address
            for (const yaml::Node& target : file.at(list)->items)
                out.push_back(target.scalar);
    });
    for (const yaml::Node& write : itemsOf(file.at({"remote_write"})))
        if (const auto url = parseUrl(memberText(&write, "url")))
            out.push_back(Endpoint{.host = url->host, .port = url->portOrDefault()}.toString());
    return out;
}

std::vector<std::string> listConfiguredAddresses(const NodeSpec& node)
{
    const auto path = mainConfigPathOf(node);
    if (node.kind == NodeKind::Prometheus && !path.empty()) {
        const auto file = edit::YamlEditor::open(node.files.at(path), path);
        return file ? listPrometheusAddresses(*file) : std::vector<std::string>();
    }
    if (node.kind != NodeKind::Alertmanager)
        return flagValuesOf(node, kindOf(node.kind).targetFlag);
    auto out = flagValuesOf(node, clusterPeerFlag);
    for (const auto& service : notificationEndpointsOf(node, path))
        out.push_back(service.endpoint.toString());
    return out;
}

} // namespace

bool DesignLink::operator==(const DesignLink& other) const
{
    const bool isReversed = layer == LinkLayer::Gossip && from == other.to && to == other.from;
    return layer == other.layer && (isReversed || (from == other.from && to == other.to));
}

DesignEdit makeLinkEdit(const char* verb, const DesignLink& link)
{
    const auto keyword = std::ranges::find(designLayerKeywords, link.layer, &LayerKeyword::layer)->keyword;
    return {.verb = verb, .name = link.from, .to = link.to, .layer = std::string(keyword)};
}

std::optional<DesignLink> linkOfEdit(const DesignEdit& edit)
{
    for (const auto& [layer, keyword] : designLayerKeywords)
        if (keyword == edit.layer)
            return DesignLink{.from = edit.name, .to = edit.to, .layer = layer};
    return std::nullopt;
}

std::vector<DesignLink> listDesignLinks(const std::vector<NodeSpec>& nodes) { return collectDesignLinks(nodes, true); }

std::vector<DesignLink> listPossibleLinks(const std::vector<NodeSpec>& nodes, const std::string& node)
{
    const auto own = std::ranges::find(nodes, node, &NodeSpec::name);
    if (own == nodes.end())
        return {};
    const auto existing = collectDesignLinks(nodes, false);
    std::vector<DesignLink> out;
    for (const LinkRule& rule : drawableLinks) {
        const bool isOutgoing = rule.from == own->kind;
        for (const NodeSpec& other : nodes) {
            const NodeSpec &from = isOutgoing ? *own : other, &to = isOutgoing ? other : *own;
            const DesignLink link{.from = from.name, .to = to.name, .layer = rule.layer};
            if (other.name != node && from.kind == rule.from && to.kind == rule.to && !isServiceMock(to) &&
                !std::ranges::contains(existing, link))
                out.push_back(link);
        }
    }
    return out;
}

std::string explainImpossibleLink(const NodeSpec& first, const NodeSpec& second)
{
    for (const NodeSpec* node : {&first, &second}) {
        if (isServiceMock(*node))
            return formatText(
                I18n::tr("%1 is a mock of a real service. Add that service in the Alertmanager's configuration."),
                {node->name});
        switch (node->kind) {
        case NodeKind::Receiver:
            return I18n::tr("Only an Alertmanager sends notifications to a receiver.");
        case NodeKind::Target:
            return I18n::tr("Only a Prometheus scrapes a target.");
        case NodeKind::Store:
            return I18n::tr("Only a Prometheus writes samples to a store.");
        case NodeKind::Balancer:
            return I18n::tr("A load balancer passes alerts from a Prometheus to an Alertmanager.");
        default:
            break;
        }
    }
    return {};
}

std::vector<std::string> findNodesSharingFile(
    const std::vector<NodeSpec>& nodes, const NodeSpec& node, const std::string& path)
{
    const auto hasSameEntry = [&](const auto& own, const auto& other) {
        return own.contains(path) && other.contains(path) && own.at(path) == other.at(path);
    };
    std::vector<std::string> out;
    for (const NodeSpec& other : nodes)
        if (other.name != node.name && hasSameEntry(node.sources, other.sources) &&
            hasSameEntry(node.files, other.files))
            out.push_back(other.name);
    return out;
}

std::vector<DeadAddress> findDeadAddresses(const std::vector<NodeSpec>& nodes)
{
    const NodeNameResolver names(nodes);
    std::vector<DeadAddress> out;
    for (const NodeSpec& node : nodes) {
        const auto peers = flagValuesOf(node, clusterPeerFlag);
        for (const std::string& address : listConfiguredAddresses(node)) {
            const auto parts = splitHostPort(address);
            const auto peer = std::ranges::find(nodes, parts ? parts->first : std::string(), &NodeSpec::name);
            const bool isWrongPeerPort = std::ranges::contains(peers, address) && peer != nodes.end() &&
                peer->names.empty() && flagValuesOf(*peer, "cluster.listen-address").empty() &&
                parts->second != std::to_string(kindOf(peer->kind).secondaryPort);
            const DeadAddress dead{.node = node.name, .address = address};
            if ((isWrongPeerPort || names.resolve(node, address).empty()) && !std::ranges::contains(out, dead))
                out.push_back(dead);
        }
    }
    return out;
}

} // namespace halab::lab
