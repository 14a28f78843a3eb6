// Converts the servers that were read into nodes. One configuration can represent several instances.

#include "base/append_unique.h"
#include "base/i18n.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/nodes/release.h"
#include "convert/mocks.h"
#include "convert/server_node.h"
#include "convert/translation/translation.h"
#include "lint/rules/sending.h"

#include <algorithm>

namespace halab::convert::translation {

namespace {

constexpr std::size_t instancesMax = 9; ///< The maximum number of lab nodes created from one server configuration.

/// Returns true if only the server's configuration is known, and neither its flags nor its host names.
bool isConfigOnly(const deploy::DeployedServer& server) { return !server.areNamesKnown && !server.areFlagsKnown; }

} // namespace

std::vector<std::string> DeploymentTranslator::addressesOf(const deploy::DeployedServer& configOnlyServer) const
{
    const auto configOnlyCount =
        std::ranges::count_if(m_input.deployment.servers, [&](const deploy::DeployedServer& other) {
            return isConfigOnly(other) && other.kind == configOnlyServer.kind;
        });
    std::vector<std::string> out;
    const auto collect = [&](const deploy::SourceValue& address) {
        const auto endpoint = endpointOf(address.value);
        const bool refersToServer = configOnlyCount == 1 || endpoint.host == configOnlyServer.name ||
            endpoint.host.starts_with(configOnlyServer.name + ".");
        const bool matchesKind = configOnlyServer.kind == deploy::ServerKind::Alertmanager ||
            (endpoint.port == 9090 && endpoint.host.contains("prom"));
        if (address.known && refersToServer && matchesKind && !lint::isLoopback(endpoint.host) &&
            out.size() < instancesMax)
            appendUnique(out, address.value);
    };
    for (const deploy::DeployedServer* server : m_input.deployment.serversOfKind(deploy::ServerKind::Prometheus)) {
        if (!server->prometheus)
            continue;
        for (const auto& entry : server->prometheus->alertmanagers)
            if (configOnlyServer.kind == deploy::ServerKind::Alertmanager)
                std::ranges::for_each(entry.targets.staticTargets, collect);
        for (const auto& job : server->prometheus->jobs)
            if (configOnlyServer.kind == deploy::ServerKind::Prometheus)
                std::ranges::for_each(job.targets.staticTargets, collect);
    }
    return out;
}

std::vector<std::string> DeploymentTranslator::addressesOfUnreadPeers(const deploy::DeployedServer& server) const
{
    constexpr auto kind = deploy::ServerKind::Alertmanager;
    std::set<std::string> peerHosts;
    for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer"))
        if (peer->known && !m_view.resolveAddress(server, *peer, kind).isKnown)
            peerHosts.insert(endpointOf(peer->value).host);
    std::vector<std::string> out;
    if (server.kind != kind || m_input.deployment.serversOfKind(kind).size() > 1)
        return out;
    for (const deploy::DeployedServer& sender : m_input.deployment.servers)
        for (std::size_t i = 0; sender.prometheus && i < sender.prometheus->alertmanagers.size(); ++i)
            for (const deploy::SourceValue& target : sender.prometheus->alertmanagers[i].targets.staticTargets)
                if (out.size() < instancesMax && peerHosts.erase(endpointOf(target.value).host) > 0)
                    out.push_back(target.value);
    return out.size() > 1 && !server.areNamesKnown ? out : std::vector<std::string>();
}

void DeploymentTranslator::addInstances(const deploy::DeployedServer& server, const NodeSpec& node)
{
    const bool isAlertmanager = server.kind == deploy::ServerKind::Alertmanager;
    const auto addresses = isConfigOnly(server) ? addressesOf(server) : addressesOfUnreadPeers(server);
    const bool hasAlertingConfig =
        std::ranges::any_of(m_input.deployment.servers, [](const deploy::DeployedServer& other) {
            return other.prometheus && !other.prometheus->alertmanagers.empty();
        });
    const auto* resource = m_view.resourceOf(server);
    const auto serversOfResource = std::ranges::count_if(m_input.deployment.servers,
        [&](const deploy::DeployedServer& other) { return m_view.resourceOf(other) == resource; });
    const bool isReplicaCountUnknown = resource != nullptr && !resource->replicas && serversOfResource == 1;
    const bool isPair = isAlertmanager && isReplicaCountUnknown &&
        (isConfigOnly(server) ? !hasAlertingConfig
                              : addresses.empty() && !lab::flagValuesOf(node, "cluster.peer").empty());
    const std::size_t count = isPair ? 2 : std::max<std::size_t>(addresses.size(), 1);
    std::vector<std::string> peers;
    for (std::size_t i = 0; i < count; ++i) {
        NodeSpec instance = node;
        instance.isInvented = isPair && i > 0 && isConfigOnly(server);
        m_machines.assignPlacement(server, instance);
        if (count > 1) // The files describe the machine of only one instance.
            instance.machine.clear();
        instance.hasOwnLocalhost = instance.hasOwnLocalhost && count == 1;
        const auto endpoint = i < addresses.size() ? endpointOf(addresses[i]) : Endpoint{};
        const bool hasName = !endpoint.host.empty() && !lint::isIpLiteral(endpoint.host);
        if (count > 1 || hasName) {
            const std::string defaultName = (isAlertmanager ? "alertmanager-" : "prometheus-") + std::to_string(i + 1);
            if (i == 0)
                m_takenNames.erase(node.name);
            instance.name = lab::claimNodeName(
                hasName ? endpoint.host.substr(0, endpoint.host.find('.')) : defaultName, m_takenNames);
        }
        if (i < addresses.size()) {
            m_servedAddresses.insert(addresses[i]);
            if (endpoint.host != instance.name || endpoint.port != instance.webPort)
                lab::addNodeAlias(instance, lab::formatNodeAlias(instance, endpoint, instance.webPort));
        }
        peers.push_back(instance.name + ":" + std::to_string(gossipPort));
        m_nodeIndices[&server].push_back(m_nodes.size());
        m_nodes.push_back(std::move(instance));
    }
    if (count < 2)
        return;
    for (NodeSpec* instance : nodesOf(server))
        if (isAlertmanager)
            setFlag(*instance, "cluster.peer", peers);
    // The files of a server with flags describe one machine, so the others are a guess.
    (isPair || isConfigOnly(server) ? m_notes : m_guesses)
        .emplace_back(
            formatText(isPair ? I18n::tr("%1 Alertmanagers use %2, because your files do not say how many you have.")
                              : I18n::tr("%1 servers use %2, because your files name that many."),
                {std::to_string(count), server.location.file}));
    if (isAlertmanager && (isPair || isConfigOnly(server)))
        m_notes.emplace_back(I18n::tr("The peers of the Alertmanagers are not known. Here they form one cluster."));
}

Status DeploymentTranslator::addServers()
{
    for (const deploy::ServerKind kind : {deploy::ServerKind::Alertmanager, deploy::ServerKind::Prometheus})
        for (const deploy::DeployedServer* server : m_input.deployment.serversOfKind(kind)) {
            auto node = makeServerNode(*server, m_takenNames, m_notes);
            HALAB_TRY(node);
            std::vector<lab::NotificationEndpoint> secretServices;
            if (node->kind != lab::NodeKind::Prometheus || !lab::prometheusReleaseOf(*node).skipsLegacyKeys)
                secretServices = addMockSecrets(*node);
            if (kind == deploy::ServerKind::Alertmanager && m_mockNaming == MockNaming::ByReceiver)
                addReceiverNames(*node, secretServices);
            if (kind == deploy::ServerKind::Alertmanager)
                addMockTemplates(*server, *node, m_guesses);
            addInstances(*server, *node);
            addServices(*server, std::move(secretServices));
        }
    return {};
}

void DeploymentTranslator::addServices(
    const deploy::DeployedServer& from, std::vector<lab::NotificationEndpoint> services)
{
    for (lab::NotificationEndpoint& service : services) {
        // A mock must not take the address of a server, whose alerts and scrapes it would then get.
        if (const auto* server = lint::findServerAt(m_view, from, service.endpoint.host, service.endpoint.port)) {
            routeToNode(*nodesOf(*server).front(), from, service.endpoint, nodesOf(*server).front()->webPort);
            continue;
        }
        for (const std::string& proxy : service.proxyHosts)
            m_proxyMachines[service.endpoint.host].insert(proxy.empty() ? proxy : machineAt(from, proxy));
        auto& machineServices = m_missing[machineAt(from, service.endpoint.host)].services;
        machineServices.push_back(std::move(service));
    }
}

void DeploymentTranslator::publishWebPorts()
{
    std::set<std::uint16_t> taken;
    for (NodeSpec& node : m_nodes) {
        if (node.kind != NodeKind::Prometheus && node.kind != NodeKind::Alertmanager)
            continue;
        auto port = node.webPort;
        while (!taken.insert(port).second)
            ++port;
        node.publish = {{node.webPort, port}};
    }
}

} // namespace halab::convert::translation
