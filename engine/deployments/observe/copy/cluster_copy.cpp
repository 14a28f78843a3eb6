#include "observe/copy/cluster_copy.h"

#include "base/append_unique.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "cluster/design/mock_nodes.h"
#include "convert/server_node.h"
#include "lint/server_facts.h"
#include "observe/as_deployment.h"
#include "observe/connection_health.h"
#include "observe/copy/cluster_copy_config.h"
#include "observe/copy/cluster_copy_state.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::observe {

namespace {

using deploy::ServerKind, deploy::DeployedServer;

/// The machine name of servers that have a loopback address.
constexpr std::string_view localMachineName = "this machine";

void appendFlag(DeployedServer& server, const std::string& name, const std::string& value)
{
    server.flags.push_back({.name = name, .value = {.value = value, .location = server.location}});
}

class ClusterCopyBuilder {
public:
    ClusterCopyBuilder(const ClusterObservation& observation, bool copiesFiringAlerts)
        : m_observation(observation)
        , m_copiesFiringAlerts(copiesFiringAlerts)
    {
    }

    Result<convert::ClusterFiles> buildLabFiles(const std::string& title);
    Result<verdict::DrillInput> buildDrillInput();

private:
    /// Builds the lab nodes, including the faults that the real servers have.
    Result<convert::ClusterNodes> buildNodes();
    std::string allocateNodeName(const ObservedServer& observed);
    void addPrometheus(const ObservedServer& observed, ServerFacts facts);
    void addAlertmanager(const ObservedServer& observed, ServerFacts facts);
    /// Assigns machines, addresses and peers, so that the copied servers reach each other as the real ones do.
    void connectServers();
    void assignAlertmanagerUrl(const std::string& url);
    DeployedServer* findAlertmanagerAt(const ServerAddress& address);
    void configurePeers();
    /// Records a Prometheus' active alerts, down targets and reachable Alertmanagers.
    void recordPrometheusState(const PrometheusFacts& facts);

    const ClusterObservation& m_observation;
    bool m_copiesFiringAlerts;
    deploy::Deployment m_deployment;
    std::vector<CopiedAlertmanager> m_alertmanagers;
    /// The addresses to which a real Prometheus successfully sends alerts.
    std::set<std::string> m_reachableAlertmanagerUrls;
    /// The formatted label sets of the alerts that are pending or firing in the real cluster.
    std::set<std::string> m_activeAlertLabels;
    /// The text `instance="…"` for each target that is down, as it appears in alerts.
    std::set<std::string> m_downInstanceLabels;
    std::set<std::string> m_usedNames;
    /// Messages for the user about how the copy relates to the real cluster.
    convert::ClusterNotes m_notes;
};

/// Returns a unique node name, such as "prometheus-1" for "prometheus-1.example.org". IP and loopback addresses get a
/// numbered name.
std::string ClusterCopyBuilder::allocateNodeName(const ObservedServer& observed)
{
    const auto& host = observed.address.host();
    const bool isName = !lint::isIpLiteral(host) && !lint::isLoopback(host);
    const std::string kind = observed.kind == ServerKind::Prometheus ? "prometheus" : "alertmanager";
    auto name = isName ? host.substr(0, host.find('.')) : kind + "-1";
    for (int number = 2; !m_usedNames.insert(name).second; ++number)
        name = kind + "-" + std::to_string(number);
    return name;
}

void ClusterCopyBuilder::recordPrometheusState(const PrometheusFacts& facts)
{
    for (const AlertFact& alert : facts.alerts)
        m_activeAlertLabels.insert(alert.labels.toString());
    for (const auto& entry : facts.targets)
        for (const TargetFact& target : entry.second)
            if (target.health == "down")
                m_downInstanceLabels.insert("instance=" + goQuote(target.instance));
    for (const std::string& address : facts.alertmanagers)
        if (!failsToSendAlertsTo(facts, address))
            m_reachableAlertmanagerUrls.insert(address);
}

void ClusterCopyBuilder::addPrometheus(const ObservedServer& observed, ServerFacts facts)
{
    const auto name = allocateNodeName(observed);
    PrometheusFacts& prometheusFacts = *facts.prometheus;
    recordPrometheusState(prometheusFacts);
    prometheusFacts.configuration = withoutUnusedDefaults(configWithStaticTargets(prometheusFacts, name, m_notes));
    if (auto firing = prometheusFacts.configuration.empty() || !m_copiesFiringAlerts
            ? ""
            : makeFiringAlertRules(prometheusFacts, name, m_notes);
        !firing.empty()) {
        const std::string path =
            joinPath(prometheusFacts.workingDirectory.empty() ? "/etc/prometheus" : prometheusFacts.workingDirectory,
                "firing-now.yml");
        prometheusFacts.configuration = withListedFile(prometheusFacts.configuration, "rule_files", path);
        prometheusFacts.rules.push_back({.path = path, .text = std::move(firing)});
    }
    if (facts.lastReloadSucceeded == false)
        m_notes.emplace_back(formatText(
            I18n::tr(
                "The last reload of %1 failed. Here it has the files that it loaded before, so it survives a restart."),
            {name}));
    if (prometheusFacts.flags.contains("web.external-url") &&
        observed.responseJson("/api/v1/status/flags")["web.route-prefix"].text() == "/")
        prometheusFacts.flags["web.route-prefix"] = "/"; // It would otherwise default to the path of the reverse proxy.
    DeployedServer server = toDeploymentServer(observed, facts);
    server.name = name;
    server.names = {name, observed.address.host()};
    m_deployment.servers.push_back(std::move(server));
}

void ClusterCopyBuilder::addAlertmanager(const ObservedServer& observed, ServerFacts facts)
{
    auto& configuration = facts.alertmanager->configuration;
    configuration = withSecretFiles(withoutUnusedDefaults(configuration));
    const auto templates = makeMockTemplates(configuration);
    const std::string path = "/etc/alertmanager/copied.tmpl";
    if (!templates.empty())
        configuration = withListedFile(configuration, "templates", path);
    DeployedServer server = toDeploymentServer(observed, facts);
    server.name = allocateNodeName(observed);
    server.names.clear(); // connectServers() assigns the names.
    if (facts.lastReloadSucceeded == false)
        m_notes.emplace_back(formatText(
            I18n::tr(
                "The last reload of %1 failed. Here it has the files that it loaded before, so it survives a restart."),
            {server.name}));
    if (facts.alertmanager->clusterStatus == "disabled")
        appendFlag(server, "cluster.listen-address", {});
    const auto& peers = facts.alertmanager->peers;
    if (const auto ownPeer = std::ranges::find(peers, facts.alertmanager->peerName, &PeerFact::name);
        ownPeer != peers.end())
        // Otherwise another server's web port could be mistaken for its gossip port.
        appendFlag(server, "cluster.listen-address", ownPeer->address);
    if (!templates.empty()) {
        server.files.push_back({.path = path,
            .document = {.text = templates, .location = server.location, .root = {}},
            .mountLocation = server.location});
        m_notes.emplace_back(formatText(
            I18n::tr("%1 does not show its templates. Here they only say which alert fires."), {server.name}));
    }
    m_alertmanagers.push_back({.observed = &observed, .facts = std::move(*facts.alertmanager), .name = server.name});
    m_deployment.servers.push_back(std::move(server));
}

/// Returns the Alertmanager that a Prometheus reaches at `address`, matched by web address or gossip host. Returns
/// nullptr if there is none.
DeployedServer* ClusterCopyBuilder::findAlertmanagerAt(const ServerAddress& address)
{
    const auto matchesAddress = [&](const CopiedAlertmanager& member) {
        const auto& facts = member.facts;
        const auto ownPeer = std::ranges::find(facts.peers, facts.peerName, &PeerFact::name);
        const bool isOwnAddress = ownPeer != facts.peers.end() && !lint::isLoopback(address.host()) &&
            lint::parseHostAndPort(ownPeer->address).host == address.host();
        const Url& queried = member.observed->address.url;
        return (queried.host == address.host() && queried.portOrDefault() == address.url.portOrDefault() &&
                   (queried.path == address.url.path || queried.path.empty() || address.url.path.empty())) ||
            isOwnAddress;
    };
    const auto member = std::ranges::find_if(m_alertmanagers, matchesAddress);
    const auto name = member == m_alertmanagers.end() ? std::string() : member->name;
    const auto server = std::ranges::find(m_deployment.servers, name, &DeployedServer::name);
    return server == m_deployment.servers.end() ? nullptr : &*server;
}

/// Makes a copied Alertmanager reachable at `url`, an address to which a Prometheus sends alerts. The Alertmanager gets
/// the URL's host name, port and path. If no Alertmanager matches the URL, picks the first Alertmanager that has no
/// host name yet.
void ClusterCopyBuilder::assignAlertmanagerUrl(const std::string& url)
{
    const auto address = parseServerAddress(url);
    if (!address)
        return;
    DeployedServer* server = findAlertmanagerAt(*address);
    const auto isUnassigned = [](const DeployedServer& candidate) {
        return candidate.kind == ServerKind::Alertmanager && candidate.names.empty();
    };
    if (server == nullptr) {
        const auto next = std::ranges::find_if(m_deployment.servers, isUnassigned);
        if (next == m_deployment.servers.end())
            return;
        server = &*next;
        m_notes.emplace_back(formatText(
            I18n::tr("“%1” leads to %2 here. The servers do not tell which Alertmanager it is."), {url, server->name}));
    }
    const auto port = std::to_string(address->url.portOrDefault());
    appendUnique(server->names, address->host());
    if (server->flag("web.listen-address") == nullptr)
        appendFlag(*server, "web.listen-address", address->host() + ":" + port);
    if (server->flag("web.route-prefix") == nullptr && !address->url.path.empty())
        appendFlag(*server, "web.route-prefix", address->url.path);
    if (lint::isLoopback(address->host()))
        for (DeployedServer& candidate : m_deployment.servers)
            candidate.machine = localMachineName;
}

/// Makes all Alertmanagers peers of each other, and completes their web addresses. Real partitions are reproduced as
/// link faults.
void ClusterCopyBuilder::configurePeers()
{
    for (const CopiedAlertmanager& member : m_alertmanagers) {
        const auto server = std::ranges::find(m_deployment.servers, member.name, &DeployedServer::name);
        const ServerAddress& queried = member.observed->address;
        if (server->names.empty() && !queried.url.path.empty())
            appendFlag(*server, "web.route-prefix", queried.url.path);
        if (server->names.empty())
            appendFlag(*server, "web.listen-address", ":" + std::to_string(queried.url.portOrDefault()));
        server->names.push_back(server->name);
        if (!lint::isLoopback(queried.host()))
            server->names.push_back(queried.host());
        std::set<std::string> taken;
        for (const CopiedAlertmanager& other : m_alertmanagers)
            if (const auto node = lab::claimNodeName(other.name, taken); m_alertmanagers.size() > 1)
                appendFlag(*server, "cluster.peer", node + ":9094");
        if (member.facts.peers.size() > m_alertmanagers.size())
            m_notes.emplace_back(formatText(I18n::tr("The cluster has %1 Alertmanagers, but only %2 were copied."),
                {std::to_string(member.facts.peers.size()), std::to_string(m_alertmanagers.size())}));
    }
    if (!m_alertmanagers.empty())
        m_notes.emplace_back(I18n::tr("The flags of the Alertmanagers have their defaults here, such as "
                                      "--cluster.peer-timeout and --data.retention. Their notification log is empty."));
}

void ClusterCopyBuilder::connectServers()
{
    const auto isLocal = [](const ObservedServer& observed) { return lint::isLoopback(observed.address.host()); };
    for (DeployedServer& server : m_deployment.servers) {
        server.areNamesKnown = server.areFlagsKnown = true; // Missing values are filled in below.
        server.machine = std::ranges::all_of(m_observation.servers, isLocal) ? localMachineName : "";
    }
    if (m_reachableAlertmanagerUrls.empty()) // This happens for some seconds after a start or a reload.
        for (const DeployedServer& server : m_deployment.servers)
            if (server.prometheus)
                for (const auto& managers : server.prometheus->alertmanagers)
                    for (const auto& address : managers.targets.staticTargets)
                        if (!address.value.contains(convert::unreachableHostSuffix))
                            m_reachableAlertmanagerUrls.insert("http://" + address.value +
                                (managers.pathPrefix.starts_with('/') ? "" : "/") + managers.pathPrefix);
    // Assign the URLs that match a specific Alertmanager first.
    const auto isKnown = [&](const std::string& url) {
        const auto address = parseServerAddress(url);
        return address && findAlertmanagerAt(*address) != nullptr;
    };
    for (const bool knownPass : {true, false})
        for (const auto& url : m_reachableAlertmanagerUrls)
            if (isKnown(url) == knownPass)
                assignAlertmanagerUrl(url);
    configurePeers();
}

/// Returns the names of the alerts whose PromQL expression is constant. Such alerts behave the same in any cluster.
/// Excludes the rules generated by makeFiringAlertRules().
std::set<std::string> constantAlertNames(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    for (const DeployedServer& server : deployment.servers)
        for (std::size_t i = 0; server.prometheus && i < server.prometheus->alerts.size(); ++i) {
            const deploy::AlertRule& alert = server.prometheus->alerts[i];
            const auto expression = promql::parseOfAnyRelease(alert.expression.value);
            if (prometheus::isHeartbeat(expression.get()) && alert.group != firingRuleGroupName)
                out.insert(alert.name.value);
        }
    return out;
}

Result<convert::ClusterNodes> ClusterCopyBuilder::buildNodes()
{
    m_deployment.isRunning = true;
    for (const ObservedServer& observed : m_observation.servers) {
        if (!observed.isAvailable()) {
            m_notes.emplace_back(formatText(
                I18n::tr("%1 is missing here, because it could not be asked: %2."), {observed.name, observed.error}));
            continue;
        }
        observed.kind == ServerKind::Prometheus ? addPrometheus(observed, extractFacts(observed))
                                                : addAlertmanager(observed, extractFacts(observed));
    }
    connectServers();
    auto cluster = convert::makeClusterNodes(m_deployment);
    HALAB_TRY(cluster);
    const auto faults = copyFaults(m_alertmanagers, *cluster);
    m_notes.insert(m_notes.begin(), faults.begin(), faults.end());
    return cluster;
}

Result<verdict::DrillInput> ClusterCopyBuilder::buildDrillInput()
{
    auto cluster = buildNodes();
    HALAB_TRY(cluster);
    cluster->notes.insert(cluster->notes.begin(), m_notes.begin(), m_notes.end());
    cluster->notes.emplace_back(I18n::tr("The alerts that fire now and the silences are not part of the drill."));
    return verdict::makeDrillInput(std::move(m_deployment), std::move(*cluster));
}

Result<convert::ClusterFiles> ClusterCopyBuilder::buildLabFiles(const std::string& title)
{
    auto cluster = buildNodes();
    HALAB_TRY(cluster);
    const auto notes = std::exchange(cluster->notes, m_notes);
    copySilences(m_alertmanagers, m_observation.startedAt, *cluster);
    const auto constant = constantAlertNames(m_deployment);
    convert::silenceSpuriousAlerts(*cluster, [&](const std::string& alert, const std::string& labels) {
        const auto hasLabel = [&](const std::string& label) { return labels.contains(label); };
        return !constant.contains(alert) && !m_activeAlertLabels.contains(labels) &&
            std::ranges::none_of(m_downInstanceLabels, hasLabel);
    });
    cluster->notes.append_range(notes);
    return convert::toLabFolder(*cluster, title);
}

} // namespace

Result<convert::ClusterFiles> copyClusterAsLab(const ClusterObservation& observation, const std::string& title)
{
    return ClusterCopyBuilder(observation, true).buildLabFiles(title);
}

Result<verdict::DrillInput> copyClusterForDrill(const ClusterObservation& observation)
{
    return ClusterCopyBuilder(observation, false).buildDrillInput();
}

} // namespace halab::observe
