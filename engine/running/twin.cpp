#include "running/twin.h"

#include "analysis/cluster/server_node.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"
#include "running/as_deployment.h"
#include "running/signs.h"
#include "running/twin_state.h"
#include "running/twin_texts.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::running {

namespace twin_detail {

using deploy::Kind, deploy::Server;

constexpr std::string_view thisMachine = "this machine"; ///< The machine name of servers that have a loopback address.

void setFlag(Server& server, const std::string& name, const std::string& value)
{
    server.flags.push_back({.name = name, .value = {.value = value, .place = server.place}});
}

class Twin {
public:
    Twin(const Observation& observation, bool keepsAlerts)
        : m_observation(observation)
        , m_keepsAlerts(keepsAlerts)
    {
    }

    Result<deploy::ClusterFiles> make(const std::string& title);
    Result<deploy::Subject> subject();

private:
    /// Builds the lab nodes, including the faults that the real servers have.
    Result<deploy::ClusterNodes> nodes();
    std::string nameOf(const SeenServer& seen);
    void addPrometheus(const SeenServer& seen, Facts facts);
    void addAlertmanager(const SeenServer& seen, Facts facts);
    /// Assigns machines, addresses and peers, so that the copied servers reach each other as the real ones do.
    void connect();
    void findTold(const std::string& told);
    Server* memberAt(const Address& address);
    void addPeers();
    /// Records a Prometheus' active alerts, down targets and reachable Alertmanagers.
    void noteReal(const PrometheusFacts& facts);

    const Observation& m_observation;
    bool m_keepsAlerts;
    deploy::Deployment m_deployment;
    std::vector<TwinMember> m_members;
    std::set<std::string> m_told; ///< The addresses to which a real Prometheus successfully sends alerts.
    /// The formatted label sets of the alerts that are pending or firing in the real cluster.
    std::set<std::string> m_real;
    std::set<std::string> m_down; ///< The text `instance="…"` for each target that is down, as it appears in alerts.
    std::set<std::string> m_names;
    /// Messages for the user about how the copy relates to the real cluster.
    std::vector<std::string> m_notes;
};

/// Returns a unique node name, such as "prometheus-1" for "prometheus-1.example.org". IP and loopback addresses get a
/// numbered name.
std::string Twin::nameOf(const SeenServer& seen)
{
    const auto& host = seen.address.host();
    const bool isName = !deploy::lint::isAddress(host) && !deploy::lint::isLoopback(host);
    const std::string kind = seen.kind == Kind::Prometheus ? "prometheus" : "alertmanager";
    auto name = isName ? host.substr(0, host.find('.')) : kind + "-1";
    for (int number = 2; !m_names.insert(name).second; ++number)
        name = kind + "-" + std::to_string(number);
    return name;
}

void Twin::noteReal(const PrometheusFacts& facts)
{
    for (const AlertFact& alert : facts.alerts)
        m_real.insert(alert.labels.toString());
    for (const auto& entry : facts.targets)
        for (const TargetFact& target : entry.second)
            if (target.health == "down")
                m_down.insert("instance=" + goQuote(target.instance));
    for (const std::string& address : facts.alertmanagers)
        if (!doRequestsFail(facts, address))
            m_told.insert(address);
}

void Twin::addPrometheus(const SeenServer& seen, Facts facts)
{
    const auto name = nameOf(seen);
    PrometheusFacts& its = *facts.prometheus;
    noteReal(its);
    its.configuration = withoutIdleDefaults(withFoundTargets(its, name, m_notes));
    if (auto firing = its.configuration.empty() || !m_keepsAlerts ? "" : rulesOfFiring(its, name, m_notes);
        !firing.empty()) {
        const std::string path = joinPath(its.folder.empty() ? "/etc/prometheus" : its.folder, "firing-now.yml");
        its.configuration = withRuleFile(its.configuration, path);
        its.rules.push_back({.path = path, .text = std::move(firing)});
    }
    if (facts.isReloaded == false)
        m_notes.push_back(filled(
            Words::tr(
                "The last reload of %1 failed. Here it has the files that it loaded before, so it survives a restart."),
            {name}));
    if (its.flags.contains("web.external-url") && seen.value("/api/v1/status/flags")["web.route-prefix"].text() == "/")
        its.flags["web.route-prefix"] = "/"; // It would otherwise default to the path of the reverse proxy.
    Server server = serverOf(seen, facts);
    server.name = name;
    server.names = {name, seen.address.host()};
    m_deployment.servers.push_back(std::move(server));
}

void Twin::addAlertmanager(const SeenServer& seen, Facts facts)
{
    auto& configuration = facts.alertmanager->configuration;
    configuration = withSecretFiles(withoutIdleDefaults(configuration));
    const auto templates = missingTemplates(configuration);
    const std::string path = "/etc/alertmanager/copied.tmpl";
    if (!templates.empty())
        configuration = withTemplateFile(configuration, path);
    Server server = serverOf(seen, facts);
    server.name = nameOf(seen);
    server.names.clear(); // connectServers() assigns the names.
    if (facts.isReloaded == false)
        m_notes.push_back(filled(
            Words::tr(
                "The last reload of %1 failed. Here it has the files that it loaded before, so it survives a restart."),
            {server.name}));
    if (facts.alertmanager->clusterStatus == "disabled")
        setFlag(server, "cluster.listen-address", {});
    const auto& peers = facts.alertmanager->peers;
    if (const auto own = std::ranges::find(peers, facts.alertmanager->peerName, &PeerFact::name); own != peers.end())
        // Otherwise another server's web port could be mistaken for its gossip port.
        setFlag(server, "cluster.listen-address", own->address);
    if (!templates.empty()) {
        server.files.push_back(
            {.path = path, .document = {.text = templates, .place = server.place, .root = {}}, .mount = server.place});
        m_notes.push_back(
            filled(Words::tr("%1 does not show its templates. Here they only say which alert fires."), {server.name}));
    }
    m_members.push_back({.seen = &seen, .facts = std::move(*facts.alertmanager), .name = server.name});
    m_deployment.servers.push_back(std::move(server));
}

/// Returns the Alertmanager that a Prometheus reaches at `address`, matched by web address or gossip host. Returns
/// nullptr if there is none.
Server* Twin::memberAt(const Address& address)
{
    const auto isIt = [&](const TwinMember& member) {
        const auto& facts = member.facts;
        const auto own = std::ranges::find(facts.peers, facts.peerName, &PeerFact::name);
        const bool isOwnAddress = own != facts.peers.end() && !deploy::lint::isLoopback(address.host()) &&
            deploy::lint::hostAndPort(own->address).host == address.host();
        const Url& asked = member.seen->address.url;
        return (asked.host == address.host() && asked.portOrDefault() == address.url.portOrDefault() &&
                   (asked.path == address.url.path || asked.path.empty() || address.url.path.empty())) ||
            isOwnAddress;
    };
    const auto member = std::ranges::find_if(m_members, isIt);
    const auto name = member == m_members.end() ? std::string() : member->name;
    const auto server = std::ranges::find(m_deployment.servers, name, &Server::name);
    return server == m_deployment.servers.end() ? nullptr : &*server;
}

/// Gives an Alertmanager the host name, port and path of `url`, to which a Prometheus sends alerts. If none matches the
/// URL, picks one that has no name yet.
void Twin::findTold(const std::string& told)
{
    const auto address = readAddress(told);
    if (!address)
        return;
    Server* server = memberAt(*address);
    const auto isFree = [](const Server& one) { return one.kind == Kind::Alertmanager && one.names.empty(); };
    if (server == nullptr) {
        const auto next = std::ranges::find_if(m_deployment.servers, isFree);
        if (next == m_deployment.servers.end())
            return;
        server = &*next;
        m_notes.push_back(filled(Words::tr("“%1” leads to %2 here. The servers do not tell which Alertmanager it is."),
            {told, server->name}));
    }
    const auto port = std::to_string(address->url.portOrDefault());
    if (std::ranges::find(server->names, address->host()) == server->names.end())
        server->names.push_back(address->host());
    if (server->flag("web.listen-address") == nullptr)
        setFlag(*server, "web.listen-address", address->host() + ":" + port);
    if (server->flag("web.route-prefix") == nullptr && !address->url.path.empty())
        setFlag(*server, "web.route-prefix", address->url.path);
    if (deploy::lint::isLoopback(address->host()))
        for (Server& one : m_deployment.servers)
            one.machine = thisMachine;
}

/// Makes all Alertmanagers peers of each other, and completes their web addresses. Real partitions are reproduced as
/// link faults.
void Twin::addPeers()
{
    for (const TwinMember& member : m_members) {
        const auto server = std::ranges::find(m_deployment.servers, member.name, &Server::name);
        const Address& asked = member.seen->address;
        if (server->names.empty() && !asked.url.path.empty())
            setFlag(*server, "web.route-prefix", asked.url.path);
        if (server->names.empty())
            setFlag(*server, "web.listen-address", ":" + std::to_string(asked.url.portOrDefault()));
        server->names.push_back(server->name);
        if (!deploy::lint::isLoopback(asked.host()))
            server->names.push_back(asked.host());
        std::set<std::string> taken;
        for (const TwinMember& other : m_members)
            if (const auto node = deploy::nodeName(other.name, taken); m_members.size() > 1)
                setFlag(*server, "cluster.peer", node + ":9094");
        if (member.facts.peers.size() > m_members.size())
            m_notes.push_back(filled(Words::tr("The cluster has %1 Alertmanagers, but only %2 were copied."),
                {std::to_string(member.facts.peers.size()), std::to_string(m_members.size())}));
    }
    if (!m_members.empty())
        m_notes.push_back(Words::tr("The flags of the Alertmanagers have their defaults here, such as "
                                    "--cluster.peer-timeout and --data.retention. Their notification log is empty."));
}

void Twin::connect()
{
    const auto isAtHome = [](const SeenServer& seen) { return deploy::lint::isLoopback(seen.address.host()); };
    for (Server& server : m_deployment.servers) {
        server.areNamesKnown = server.areFlagsKnown = true; // Missing values are filled in below.
        server.machine = std::ranges::all_of(m_observation.servers, isAtHome) ? thisMachine : "";
    }
    if (m_told.empty()) // This happens for some seconds after a start or a reload.
        for (const Server& server : m_deployment.servers)
            if (server.prometheus)
                for (const auto& managers : server.prometheus->alertmanagers)
                    for (const auto& address : managers.targets.fixed)
                        if (address.value.find(deploy::unreachableEnding) == std::string::npos)
                            m_told.insert("http://" + address.value +
                                (managers.pathPrefix.starts_with('/') ? "" : "/") + managers.pathPrefix);
    // Assign the URLs that match a specific Alertmanager first.
    const auto isKnown = [&](const std::string& one) {
        const auto address = readAddress(one);
        return address && memberAt(*address) != nullptr;
    };
    for (const bool wanted : {true, false})
        for (const auto& one : m_told)
            if (isKnown(one) == wanted)
                findTold(one);
    addPeers();
}

/// Returns the names of the alerts whose expression needs no series, so that they fire in any cluster.
std::set<std::string> alertsWithoutSeries(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    for (const Server& server : deployment.servers)
        for (std::size_t i = 0; server.prometheus && i < server.prometheus->alerts.size(); ++i) {
            const deploy::AlertRule& alert = server.prometheus->alerts[i];
            const auto expression = promql::parseOfAnyRelease(alert.expression.value);
            if (expression && prometheus::isConstant(*expression) && alert.group != firingGroup)
                out.insert(alert.name.value);
        }
    return out;
}

Result<deploy::ClusterNodes> Twin::nodes()
{
    m_deployment.isRunning = true;
    for (const SeenServer& seen : m_observation.servers) {
        if (!seen.answered()) {
            m_notes.push_back(
                filled(Words::tr("%1 is missing here, because it could not be asked: %2."), {seen.name, seen.trouble}));
            continue;
        }
        seen.kind == Kind::Prometheus ? addPrometheus(seen, factsOf(seen)) : addAlertmanager(seen, factsOf(seen));
    }
    connect();
    auto cluster = deploy::nodesOf(m_deployment);
    HALAB_TRY(cluster);
    const auto faults = keepFaults(m_members, *cluster);
    m_notes.insert(m_notes.begin(), faults.begin(), faults.end());
    return cluster;
}

Result<deploy::Subject> Twin::subject()
{
    auto cluster = nodes();
    HALAB_TRY(cluster);
    cluster->notes.insert(cluster->notes.begin(), m_notes.begin(), m_notes.end());
    cluster->notes.push_back(Words::tr("The alerts that fire now and the silences are not part of the drill."));
    return deploy::subjectOf(std::move(m_deployment), std::move(*cluster));
}

Result<deploy::ClusterFiles> Twin::make(const std::string& title)
{
    auto cluster = nodes();
    HALAB_TRY(cluster);
    const auto notes = std::exchange(cluster->notes, m_notes);
    keepSilences(m_members, m_observation.begun, *cluster);
    const auto constant = alertsWithoutSeries(m_deployment);
    deploy::silenceInvented(*cluster, [&](const std::string& alert, const std::string& labels) {
        const auto isAbout = [&](const std::string& label) { return labels.find(label) != std::string::npos; };
        return !constant.contains(alert) && !m_real.contains(labels) && std::ranges::none_of(m_down, isAbout);
    });
    cluster->notes.insert(cluster->notes.end(), notes.begin(), notes.end());
    return deploy::labFolderOf(*cluster, title);
}

} // namespace twin_detail

Result<deploy::ClusterFiles> twinOf(const Observation& observation, const std::string& title)
{
    return twin_detail::Twin(observation, true).make(title);
}

Result<deploy::Subject> subjectOf(const Observation& observation)
{
    return twin_detail::Twin(observation, false).subject();
}

} // namespace halab::running
