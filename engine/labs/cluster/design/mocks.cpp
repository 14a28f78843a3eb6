#include "cluster/design/mocks.h"

#include "alertmanager/config/config.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/receiver_services.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/design/mock_secrets.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/release.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns where the notifications of `service` end up: mail addresses, channels, or else the service or its host.
std::string describeDestination(const yaml::Node& config, const NotificationEndpoint& service)
{
    const std::string section = service.integration + "_configs";
    std::set<std::string> names;
    for (const yaml::Node& receiver : itemsOf(&config, "receivers"))
        for (const yaml::Node& integration : itemsOf(&receiver, section))
            if (const auto name = memberText(&integration, service.isMail() ? "to" : "channel"); !name.empty() &&
                !name.contains("{{") && std::ranges::contains(service.receivers, memberText(&receiver, "name")))
                names.insert(name);
    const auto known = std::ranges::find(
        receiverServices(), section, [](const ReceiverService& entry) { return std::string_view(entry.section); });
    if (!names.empty())
        return joined(names);
    if (known != receiverServices().end() && (service.isFromFile || service.integration != "webhook"))
        return I18n::tr(known->label);
    return service.isFromFile ? service.integration : service.endpoint.host;
}

/// Collects the addresses at which no node answers, and creates their mocks.
class MockPlanner {
public:
    MockPlanner(const std::vector<NodeSpec>& nodes, const Site& site)
        : m_names(nodes)
        , m_site(site)
    {
        m_taken.insert(site.zones.begin(), site.zones.end());
        for (const MachineSpec& machine : site.machines)
            m_taken.insert(machine.name);
        for (const NodeSpec& node : nodes) {
            m_taken.insert(node.name);
            if (node.plays.empty())
                m_labNodes.insert(node.name);
            m_hasLabReceiver = m_hasLabReceiver || (node.kind == NodeKind::Receiver && node.plays.empty());
            if (node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager)
                for (const HostAlias& alias : aliasesOf(node))
                    m_serverHosts.insert(alias.name);
        }
    }

    void addJob(const NodeSpec& server, const deploy::ScrapeJob& job)
    {
        auto addresses = job.scrapedAddresses();
        bool scrapesLabNodes = false;
        std::erase_if(addresses, [&](const std::string& address) {
            const auto found = m_names.resolve(server, address);
            scrapesLabNodes = scrapesLabNodes || (!found.empty() && m_labNodes.contains(found.front()));
            return !found.empty() || std::ranges::contains(server.unreachable, address);
        });
        for (const std::string& address : addresses) {
            const auto alias = parseHostAlias(address);
            if (!alias || alias->inside != 0 || !isRealHost(alias->name, scrapesLabNodes) ||
                m_serverHosts.contains(alias->name) || !m_seenAddresses.insert(address).second)
                continue;
            m_jobs[{job.name.value, machineAt(alias->name)}].push_back({.host = alias->name, .port = alias->port});
        }
    }

    void addService(const NodeSpec& server, const yaml::Node& config, const NotificationEndpoint& service)
    {
        const Endpoint& endpoint = service.endpoint;
        if ((service.isFromFile || isRealHost(endpoint.host, m_hasLabReceiver)) && parseHostAlias(endpoint.host) &&
            m_names.resolve(server, endpoint).empty() && m_seenAddresses.insert(endpoint.toString()).second)
            m_services.emplace_back(service, describeDestination(config, service));
    }

    void appendMocks(std::vector<NodeSpec>& nodes)
    {
        for (std::size_t i = 0; i < m_services.size(); ++i) {
            const auto& [service, destination] = m_services[i];
            if (i < mocksMax) {
                appendNode(nodes, NodeKind::Receiver,
                    service.receivers.empty() ? service.integration : service.receivers.front());
                nodes.back().plays = destination;
                nodes.back().machine = machineAt(service.endpoint.host);
            }
            addServiceAlias(nodes.back(), service);
        }
        std::size_t count = 0;
        for (const auto& [key, endpoints] : m_jobs) {
            if (count++ < mocksMax) {
                appendNode(nodes, NodeKind::Target, key.first);
                nodes.back().plays = describeJobTargets(key.first, endpoints);
                nodes.back().machine = key.second;
            }
            addTargetAliases(nodes.back(), endpoints);
        }
    }

private:
    /// The limit for receivers, and for targets. The last mock also answers for all that remain.
    static constexpr std::size_t mocksMax = 20;

    static bool isRealHost(const std::string& host, bool isAmongLabNodes)
    {
        const bool isQualified = host.find_first_of(".:") != std::string::npos;
        const bool isSimulatedNode = host.starts_with("172.18.0."); // A mock would take that node's requests.
        return !host.ends_with(".invalid") && !isSimulatedNode && (isQualified || !isAmongLabNodes);
    }

    /// Returns the machine with this host name or address, or an empty string.
    std::string machineAt(const std::string& host) const
    {
        for (const MachineSpec& machine : m_site.machines)
            if (machine.name == host || machine.address == host)
                return machine.name;
        return {};
    }

    void appendNode(std::vector<NodeSpec>& nodes, NodeKind kind, const std::string& name)
    {
        nodes.push_back(makeMockNode(kind, name, m_taken));
        nodes.back().isDerived = true;
    }

    NodeNameResolver m_names;
    const Site& m_site;
    std::set<std::string> m_taken, m_labNodes, m_serverHosts, m_seenAddresses;
    bool m_hasLabReceiver = false;
    std::map<std::pair<std::string, std::string>, std::vector<Endpoint>> m_jobs; ///< By job and machine.
    std::vector<std::pair<NotificationEndpoint, std::string>> m_services; ///< Each with its destination.
};

bool isConfiguredServer(const NodeSpec& node)
{
    return (node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager) &&
        !mainConfigPathOf(node).empty();
}

} // namespace

std::vector<NodeSpec> withMocks(std::vector<NodeSpec> nodes, const Site& site)
{
    MockPlanner planner(nodes, site);
    for (NodeSpec& node : nodes) {
        const auto config = isConfiguredServer(node) ? loadMainConfig(node) : yaml::Node();
        if (!config || config->isNull())
            continue;
        const auto path = mainConfigPathOf(node);
        auto secrets = listSecretMocks(*config, path);
        node.files.merge(secrets.files);
        for (const deploy::ScrapeJob& job : deploy::readJobs(*config))
            planner.addJob(node, job);
        if (node.kind != NodeKind::Alertmanager)
            continue;
        for (const NotificationEndpoint& service : notificationEndpointsOf(node, path))
            planner.addService(node, *config, service);
        for (const NotificationEndpoint& service : secrets.services)
            if (service.integration == "login")
                planner.addService(node, *config, service);
    }
    planner.appendMocks(nodes);
    return nodes;
}

bool areConfigurationsReadable(const std::vector<NodeSpec>& nodes)
{
    return std::ranges::all_of(nodes, [](const NodeSpec& node) {
        if (!isConfiguredServer(node))
            return true;
        const auto path = mainConfigPathOf(node);
        return node.kind == NodeKind::Prometheus
            ? loadMainConfig(node).has_value()
            : alertmanager::loadConfig(node.files.at(path), path, alertmanagerReleaseOf(node)).has_value();
    });
}

} // namespace halab::lab
