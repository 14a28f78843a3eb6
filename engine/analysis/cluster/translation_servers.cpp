// Converts the servers that were read into nodes. One configuration can represent several instances.

#include "analysis/cluster/server_node.h"
#include "analysis/cluster/stand_ins.h"
#include "analysis/cluster/translation.h"
#include "base/text.h"
#include "base/words.h"
#include "cluster/nodes/release.h"

#include <algorithm>

namespace halab::deploy::translation {

namespace {

constexpr std::size_t instancesMax = 9; ///< Maximum number of nodes created from one configuration.

/// Returns true if only the server's configuration is known, and neither its flags nor its host names.
bool isPlain(const Server& server) { return !server.areNamesKnown && !server.areFlagsKnown; }

} // namespace

std::vector<std::string> Translation::addressesOf(const Server& plain) const
{
    const auto alike = std::ranges::count_if(
        m_reading.deployment.servers, [&](const Server& one) { return isPlain(one) && one.kind == plain.kind; });
    std::vector<std::string> out;
    const auto look = [&](const Text& address) {
        const auto place = endpointOf(address.value);
        const bool isIts = alike == 1 || place.host == plain.name || place.host.starts_with(plain.name + ".");
        const bool isProgram =
            plain.kind == Kind::Alertmanager || (place.port == 9090 && place.host.find("prom") != std::string::npos);
        if (address.known && isIts && isProgram && !lint::isLoopback(place.host) &&
            std::ranges::find(out, address.value) == out.end() && out.size() < instancesMax)
            out.push_back(address.value);
    };
    for (const Server* server : m_reading.deployment.ofKind(Kind::Prometheus)) {
        if (!server->prometheus)
            continue;
        for (const auto& managers : server->prometheus->alertmanagers)
            if (plain.kind == Kind::Alertmanager)
                std::ranges::for_each(managers.targets.fixed, look);
        for (const auto& job : server->prometheus->jobs)
            if (plain.kind == Kind::Prometheus)
                std::ranges::for_each(job.targets.fixed, look);
    }
    return out;
}

void Translation::addInstances(const Server& server, const NodeSpec& node)
{
    const bool isAlertmanager = server.kind == Kind::Alertmanager;
    const auto addresses = isPlain(server) ? addressesOf(server) : std::vector<std::string>{};
    const bool isTold = std::ranges::any_of(m_reading.deployment.servers,
        [](const Server& one) { return one.prometheus && !one.prometheus->alertmanagers.empty(); });
    const auto* resource = m_view.resourceOf(server);
    const auto shown = std::ranges::count_if(
        m_reading.deployment.servers, [&](const Server& one) { return m_view.resourceOf(one) == resource; });
    const bool isUncounted = resource != nullptr && !resource->replicas && shown == 1;
    const bool isPair =
        isAlertmanager && isUncounted && (isPlain(server) ? !isTold : !flagValues(node, "cluster.peer").empty());
    const std::size_t count = isPair ? 2 : std::max<std::size_t>(addresses.size(), 1);
    std::vector<std::string> peers;
    for (std::size_t i = 0; i < count; ++i) {
        NodeSpec one = node;
        m_machines.place(server, one);
        if (count > 1) // The files describe the machine of only one instance.
            one.machine.clear();
        one.hasOwnLocalhost = one.hasOwnLocalhost && count == 1;
        const auto place = i < addresses.size() ? endpointOf(addresses[i]) : Endpoint{};
        const bool hasName = !place.host.empty() && !lint::isAddress(place.host);
        if (count > 1 || hasName) {
            const std::string usual = (isAlertmanager ? "alertmanager-" : "prometheus-") + std::to_string(i + 1);
            if (i == 0)
                m_taken.erase(node.name);
            one.name = nodeName(hasName ? place.host.substr(0, place.host.find('.')) : usual, m_taken);
        }
        if (i < addresses.size()) {
            m_answered.insert(addresses[i]);
            if (place.host != one.name || place.port != one.webPort)
                addName(one, nameWithPort(one, place, one.webPort));
        }
        peers.push_back(one.name + ":" + std::to_string(gossipPort));
        m_indexes[&server].push_back(m_nodes.size());
        m_nodes.push_back(std::move(one));
    }
    if (count < 2)
        return;
    for (NodeSpec* one : nodesOf(server))
        if (isAlertmanager)
            setFlag(*one, "cluster.peer", peers);
    m_notes.push_back(
        filled(isPair ? Words::tr("%1 Alertmanagers use %2, because your files do not say how many you have.")
                      : Words::tr("%1 servers use %2, because your files name that many."),
            {std::to_string(count), server.place.file}));
    if (isAlertmanager)
        m_notes.push_back(Words::tr("The peers of the Alertmanagers are not known. Here they form one cluster."));
}

Status Translation::addServers()
{
    for (const Kind kind : {Kind::Alertmanager, Kind::Prometheus})
        for (const Server* server : m_reading.deployment.ofKind(kind)) {
            auto node = nodeOf(*server, m_taken, m_notes);
            HALAB_TRY(node);
            std::vector<lab::ServicePlace> secrets;
            if (node->kind != lab::NodeKind::Prometheus || !lab::prometheusReleaseOf(*node).passesOverOldKeys)
                secrets = addSecrets(*node);
            addInstances(*server, *node);
            addServices(*server, std::move(secrets));
        }
    return {};
}

void Translation::addServices(const Server& from, std::vector<lab::ServicePlace> services)
{
    for (lab::ServicePlace& service : services) {
        auto& here = m_missing[machineAt(from, service.place.host)].services;
        here.push_back(std::move(service));
    }
}

void Translation::addPublished()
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

} // namespace halab::deploy::translation
