#include "cluster/nodes/wiring.h"

#include "base/append_unique.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml.h"
#include "base/yaml_access.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/route_text.h"
#include "cluster/nodes/services.h"
#include "host/vocabulary.h"
#include "settings/prometheus_setup.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <fnmatch.h>
#include <set>

namespace halab::lab {

namespace wiring_detail {

using Names = std::vector<std::string>;

void add(const Names& nodes, Names& out)
{
    for (const std::string& node : nodes)
        appendUnique(out, node);
}

/// Those that a job or an entry of `alertmanagers` lists: itself, or in files of the node. `folder` is that of its
/// file.
Names addressesOf(const yaml::Node& job, const NodeSpec& node, const std::string& folder)
{
    Names out;
    const auto take = [&](const std::vector<yaml::Node>& groups) {
        for (const auto& group : groups)
            for (const auto& target : itemsOf(&group, "targets"))
                out.push_back(target.scalar);
    };
    take(itemsOf(&job, "static_configs"));
    for (const auto& source : itemsOf(&job, "file_sd_configs")) {
        for (const auto& name : itemsOf(&source, "files")) {
            const auto pattern = name.scalar.starts_with('/') ? name.scalar : folder + name.scalar;
            for (const auto& [path, text] : node.files)
                if (::fnmatch(pattern.c_str(), path.c_str(), FNM_PATHNAME) == 0)
                    if (const auto groups = yaml::load(text, path, yaml::Dialect::GoV2))
                        take(groups->items);
        }
    }
    return out;
}

/// How all Prometheus servers together scrape a node.
struct Scraped {
    std::set<std::string> jobs, addresses;
};
using ScrapedNodes = std::map<std::string, Scraped>;

void addLinks(const std::string& from, const Names& to, LinkLayer layer, std::vector<LinkView>& out)
{
    for (const auto& name : to) {
        if (name != from)
            out.push_back({.from = from, .to = name, .layer = layer});
    }
}

void prometheusLinks(const NodeSpec& node, const yaml::Node& config, const std::string& folder,
    const NodeNameResolver& names, ScrapedNodes& all, std::vector<LinkView>& out)
{
    Names scraped, told;
    std::map<std::pair<LinkLayer, std::string>, std::uint16_t> wrongPorts; // 0 once any address of the node is right
    const auto notePort = [&](LinkLayer layer, const std::string& address, const Names& found) {
        const auto port = names.findWrongWebPort(node, address);
        for (const auto& name : found)
            if (const auto [entry, isFirst] = wrongPorts.try_emplace({layer, name}, port); !isFirst && port == 0)
                entry->second = 0;
    };
    for (const deploy::ScrapeJob& job : deploy::readJobs(config)) {
        auto addresses = addressesOf(*nodeAt(config, job.path), node, folder);
        if (job.exporterAddress && !addresses.empty())
            addresses = {*job.exporterAddress};
        for (const auto& address : addresses) {
            const auto found = names.resolve(node, address);
            add(found, scraped);
            notePort(LinkLayer::Scrape, address, found);
            for (const auto& name : found) {
                all[name].jobs.insert(job.name.value);
                if (!kernel::HostAliasTable::isLocalhost(
                        address.substr(0, address.rfind(':')))) // others have its real one
                    all[name].addresses.insert(address);
            }
        }
    }
    for (const auto& managers : itemsOf(config.find("alerting"), "alertmanagers"))
        for (const auto& address : addressesOf(managers, node, folder)) {
            const auto found = names.resolve(node, address);
            add(found, told);
            notePort(LinkLayer::Alert, address, found);
        }
    Names stores;
    for (const auto& write : itemsOf(&config, "remote_write"))
        if (const auto* address = write.find("url"))
            if (const auto url = parseUrl(address->scalar)) {
                const Endpoint endpoint{url->host, url->portOrDefault()};
                add(names.resolve(node, endpoint), stores);
                notePort(LinkLayer::Write, endpoint.toString(), names.resolve(node, endpoint));
            }
    const auto firstLink = out.size();
    addLinks(node.name, stores, LinkLayer::Write, out);
    addLinks(node.name, scraped, LinkLayer::Scrape, out);
    addLinks(node.name, told, LinkLayer::Alert, out);
    for (auto i = firstLink; i < out.size(); ++i)
        out[i].wrongPort = wrongPorts[{out[i].layer, out[i].to}];
    for (auto i = firstLink; i < out.size(); ++i)
        if (out[i].layer != LinkLayer::Scrape)
            out[i].externalLabels = stringMapOf(memberAt(&config, "global.external_labels"));
}

/// `routes` is the configuration at `path` if the links are to be labelled, and otherwise nullptr.
void alertmanagerLinks(const NodeSpec& node, const std::string& path, const yaml::Node* routes,
    const NodeNameResolver& names, std::vector<LinkView>& out)
{
    const auto root = routes ? deploy::readRoutes(*routes).route : deploy::DeployedRoute();
    Names receivers;
    std::map<std::string, std::vector<std::string>> configuredNames; // by node
    std::map<std::string, std::uint16_t> wrongPorts; // by node; 0 once any address of the node is right
    for (const auto& service : notificationEndpointsOf(node, path)) {
        add(names.resolve(node, service.endpoint), receivers);
        const auto port = service.integration == "email" ? std::uint16_t{0}
                                                         : names.findWrongWebPort(node, service.endpoint.toString());
        for (const auto& target : names.resolve(node, service.endpoint))
            if (const auto [entry, isFirst] = wrongPorts.try_emplace(target, port); !isFirst && port == 0)
                entry->second = 0;
        for (const auto& target : names.resolve(node, service.endpoint))
            add(service.receivers, configuredNames[target]);
    }
    const auto firstLink = out.size();
    addLinks(node.name, receivers, LinkLayer::Notification, out);
    for (auto i = firstLink; i < out.size(); ++i) {
        out[i].receivers = joined(configuredNames[out[i].to]);
        out[i].wrongPort = wrongPorts[out[i].to];
        out[i].routeText = describeRoutesTo(root, configuredNames[out[i].to]);
    }
}

/// Of a node that passes alerts on.
void targetLinks(
    const NodeSpec& node, std::string_view targetFlag, const NodeNameResolver& names, std::vector<LinkView>& out)
{
    const auto flag = "--" + std::string(targetFlag) + "=";
    Names told;
    for (const auto& argument : node.arguments) {
        if (argument.starts_with(flag))
            add(names.resolve(node, argument.substr(flag.size())), told);
    }
    addLinks(node.name, told, LinkLayer::Alert, out);
}

} // namespace wiring_detail

std::vector<LinkView> wiringOf(const std::vector<NodeSpec>& nodes, bool labelsRoutes)
{
    std::vector<LinkView> out;
    const NodeNameResolver names(nodes);
    wiring_detail::ScrapedNodes scraped;
    for (const auto& node : nodes) {
        for (const auto& [path, text] : node.files) {
            const auto config = yaml::load(text, path, yaml::Dialect::GoV2);
            if (!config)
                continue;
            if (node.kind == NodeKind::Prometheus)
                wiring_detail::prometheusLinks(node, *config, path.substr(0, path.rfind('/') + 1), names, scraped, out);
            else if (node.kind == NodeKind::Alertmanager && config->find("receivers"))
                wiring_detail::alertmanagerLinks(node, path, labelsRoutes ? &*config : nullptr, names, out);
        }
        if (const auto flag = kindOf(node.kind).targetFlag; !flag.empty())
            wiring_detail::targetLinks(node, flag, names, out);
        if (node.kind != NodeKind::Alertmanager)
            continue;
        for (const auto& other : nodes) {
            if (other.kind == NodeKind::Alertmanager && other.name != node.name)
                out.push_back({.from = node.name, .to = other.name, .layer = LinkLayer::Gossip});
        }
    }
    for (auto& link : out) {
        if (link.layer != LinkLayer::Scrape)
            continue;
        const auto& [jobs, addresses] = scraped.at(link.to);
        link.job = jobs.size() == 1 ? *jobs.begin() : std::string();
        link.addressCount = std::clamp(static_cast<int>(addresses.size()), 1, LinkView::addressesMax);
    }
    return out;
}

std::map<std::string, std::size_t> peerGroupsOf(const std::vector<NodeSpec>& nodes)
{
    const auto gossips = [](const NodeSpec& node) {
        return node.kind == NodeKind::Alertmanager &&
            !std::ranges::contains(node.arguments, "--cluster.listen-address=");
    };
    constexpr std::string_view flag = "--cluster.peer=";
    const NodeNameResolver names(nodes);
    std::map<std::string, std::size_t> groups;
    for (const auto& node : nodes)
        groups.emplace(node.name, groups.size());
    const auto join = [&](std::size_t kept, std::size_t merged) {
        for (auto& [name, group] : groups)
            group = group == merged ? kept : group;
    };
    for (const auto& node : nodes)
        for (const auto& argument : node.arguments)
            if (gossips(node) && argument.starts_with(flag))
                for (const auto& peer : names.resolve(node, argument.substr(flag.size())))
                    if (const auto other = std::ranges::find(nodes, peer, &NodeSpec::name);
                        other != nodes.end() && gossips(*other))
                        join(groups.at(node.name), groups.at(peer));
    return groups;
}

void Traffic::add(const Event& event)
{
    const auto& k = event.kind;
    LinkLayer layer = LinkLayer::Scrape;
    if (k == kind::gossipSend)
        layer = LinkLayer::Gossip;
    else if (k == kind::remoteWrite)
        layer = LinkLayer::Write;
    else if (k == kind::alertPost)
        layer = LinkLayer::Alert;
    else if (k == kind::notificationSend)
        layer = LinkLayer::Notification;
    else if (k != kind::scrapeOk && k != kind::scrapeFailed)
        return;
    auto& seconds = m_links[{event.node, field::to(event), layer}];
    const auto second = unixNanoseconds(event.at) / 1'000'000'000;
    const auto slot = static_cast<std::size_t>(second % slots);
    if (seconds.second[slot] != second) {
        seconds.second[slot] = second;
        seconds.count[slot] = 0;
    }
    ++seconds.count[slot];
}

double Traffic::perSecond(const LinkView& link, Time now) const
{
    const auto found = m_links.find(std::tie(link.from, link.to, link.layer));
    if (found == m_links.end())
        return 0;
    const auto second = unixNanoseconds(now) / 1'000'000'000;
    std::int64_t sum = 0;
    for (int i = 0; i < slots; ++i) {
        if (found->second.second[i] > second - slots)
            sum += found->second.count[i];
    }
    return static_cast<double>(sum) / slots;
}

} // namespace halab::lab
