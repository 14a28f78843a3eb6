#include "running/twin.h"

#include "base/file_path.h"
#include "base/text.h"
#include "base/visible.h"
#include "base/words.h"
#include "deploy/cluster/server_node.h"
#include "deploy/rules/server_facts.h"
#include "running/as_deployment.h"
#include "running/twin_texts.h"

#include <algorithm>
#include <set>

namespace halab::running {

namespace twin_detail {

using deploy::Kind, deploy::Server;

constexpr std::string_view thisMachine = "this machine"; ///< of servers that were named by a loopback address

void setFlag(Server& server, const std::string& name, const std::string& value)
{
    server.flags.push_back({.name = name, .value = {.value = value, .place = server.place}});
}

/// The builder of clusters speaks of files.
std::string aboutServers(std::string text)
{
    for (const auto& [files, servers] : {std::pair("is not in your files", "was not asked"),
             std::pair("Your files run", "Your servers run"), std::pair("your files do not", "the servers do not"),
             std::pair("Your files do not", "The servers do not"), std::pair("in your files", "on your servers")})
        replaceAll(text, files, servers);
    return text;
}

class Twin {
public:
    explicit Twin(const Observation& observation)
        : m_observation(observation)
    {
    }

    Result<deploy::ClusterFiles> make(const std::string& title);

private:
    std::string nameOf(const SeenServer& seen);
    void addPrometheus(const SeenServer& seen, Facts facts);
    void addAlertmanager(const SeenServer& seen, Facts facts);
    void connect();
    void findTold(const std::string& told);
    Server* memberAt(const Address& address);
    void addPeers();
    std::string setup() const;

    struct Member {
        const SeenServer* seen;
        Facts facts;
        std::string name;
    };

    const Observation& m_observation;
    deploy::Deployment m_deployment;
    std::vector<Member> m_members; ///< of the Alertmanagers
    std::set<std::string> m_names;
    std::vector<std::string> m_notes;
};

/// "prometheus-1" for "prometheus-1.example.org". An address and a forwarded port are no names.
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

void Twin::addPrometheus(const SeenServer& seen, Facts facts)
{
    const auto name = nameOf(seen);
    PrometheusFacts& its = *facts.prometheus;
    its.configuration = withoutIdleDefaults(withFoundTargets(its, name, m_notes));
    if (auto firing = rulesOfFiring(its); !firing.empty()) {
        const std::string path = joinPath(its.folder.empty() ? "/etc/prometheus" : its.folder, "firing-now.yml");
        its.configuration = withRuleFile(std::move(its.configuration), path);
        its.rules.push_back({.path = path, .text = std::move(firing)});
        m_notes.push_back(
            filled(Words::tr("The alerts that fired on %1 fire here, too, by the rules in firing-now.yml."), {name}));
    }
    Server server = serverOf(seen, facts);
    server.name = name;
    m_deployment.servers.push_back(std::move(server));
}

void Twin::addAlertmanager(const SeenServer& seen, Facts facts)
{
    auto& configuration = facts.alertmanager->configuration;
    configuration = withSecretFiles(withoutIdleDefaults(configuration));
    const auto templates = missingTemplates(configuration);
    const std::string path = "/etc/alertmanager/copied.tmpl";
    if (!templates.empty())
        configuration = withTemplateFile(std::move(configuration), path);
    Server server = serverOf(seen, facts);
    server.name = nameOf(seen);
    const auto& peers = facts.alertmanager->peers;
    if (const auto own = std::ranges::find(peers, facts.alertmanager->peerName, &PeerFact::name); own != peers.end())
        setFlag(server, "cluster.listen-address", own->address); // else its neighbour's web port could be taken for it
    if (!templates.empty()) {
        server.files.push_back(
            {.path = path, .document = {.text = templates, .place = server.place, .root = {}}, .mount = server.place});
        m_notes.push_back(
            filled(Words::tr("%1 does not show its templates. Here they only say which alert fires."), {server.name}));
    }
    m_members.push_back({.seen = &seen, .facts = std::move(facts), .name = server.name});
    m_deployment.servers.push_back(std::move(server));
}

/// The Alertmanager that a Prometheus calls so, by its address or by that at which it gossips.
Server* Twin::memberAt(const Address& address)
{
    const auto isIt = [&](const Member& member) {
        const auto& facts = *member.facts.alertmanager;
        const auto own = std::ranges::find(facts.peers, facts.peerName, &PeerFact::name);
        const bool isOwnAddress = own != facts.peers.end() && !deploy::lint::isLoopback(address.host()) &&
            deploy::lint::hostAndPort(own->address).host == address.host();
        return member.seen->address == address || isOwnAddress;
    };
    const auto member = std::ranges::find_if(m_members, isIt);
    const auto name = member == m_members.end() ? std::string() : member->name;
    const auto server = std::ranges::find(m_deployment.servers, name, &Server::name);
    return server == m_deployment.servers.end() ? nullptr : &*server;
}

/// Who is told gets the name and the port by which it is.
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
    if (deploy::lint::isLoopback(address->host()))
        for (Server& one : m_deployment.servers)
            one.machine = thisMachine;
}

/// Each has those that it saw in its cluster.
void Twin::addPeers()
{
    for (const Member& member : m_members) {
        const auto server = std::ranges::find(m_deployment.servers, member.name, &Server::name);
        for (const Member& other : m_members) {
            const auto& peers = member.facts.alertmanager->peers;
            const auto& name = other.facts.alertmanager->peerName;
            if (std::ranges::find(peers, name, &PeerFact::name) != peers.end())
                setFlag(*server, "cluster.peer", other.name + ":9094");
        }
    }
    if (!m_members.empty())
        m_notes.push_back(
            Words::tr("Alertmanager does not tell its flags. The peers are those that it saw. All other flags "
                      "have their defaults here, such as --cluster.peer-timeout and --data.retention."));
}

void Twin::connect()
{
    for (Server& server : m_deployment.servers) {
        server.areNamesKnown = server.areFlagsKnown = true; // what is missing is filled in
        server.machine.clear();
        server.names = server.kind == Kind::Alertmanager ? std::vector<std::string>{} : std::vector{server.name};
    }
    std::set<std::string> told;
    for (const SeenServer& seen : m_observation.servers)
        if (const auto facts = factsOf(seen); seen.answered() && facts.prometheus)
            told.insert(facts.prometheus->alertmanagers.begin(), facts.prometheus->alertmanagers.end());
    if (told.empty()) // for some seconds after a start or a reload
        for (const Server& server : m_deployment.servers)
            if (server.prometheus)
                for (const auto& managers : server.prometheus->alertmanagers)
                    for (const auto& address : managers.targets.fixed)
                        told.insert("http://" + address.value);
    // Those that are known take their names first.
    const auto isKnown = [&](const std::string& one) {
        const auto address = readAddress(one);
        return address && memberAt(*address) != nullptr;
    };
    for (const bool wanted : {true, false})
        for (const auto& one : told)
            if (isKnown(one) == wanted)
                findTold(one);
    for (Server& server : m_deployment.servers)
        if (std::ranges::find(server.names, server.name) == server.names.end())
            server.names.push_back(server.name);
    addPeers();
}

std::string Twin::setup() const
{
    std::vector<SilenceFact> silences;
    for (const Member& member : m_members)
        if (member.facts.alertmanager->silences)
            for (const auto& [id, silence] : *member.facts.alertmanager->silences)
                silences.push_back(silence);
    return m_members.empty() ? std::string() : setupOfSilences(silences, m_members.front().name, m_observation.begun);
}

Result<deploy::ClusterFiles> Twin::make(const std::string& title)
{
    for (const SeenServer& seen : m_observation.servers) {
        if (!seen.answered()) {
            m_notes.push_back(
                filled(Words::tr("%1 is missing here, because it could not be asked: %2."), {seen.name, seen.trouble}));
            continue;
        }
        seen.kind == Kind::Prometheus ? addPrometheus(seen, factsOf(seen)) : addAlertmanager(seen, factsOf(seen));
    }
    connect();
    auto out = deploy::clusterOf(m_deployment, title);
    HALAB_TRY(out);
    auto& lab = out->files["lab.yaml"];
    std::string comments;
    for (const std::string& note : m_notes)
        comments += "# - " + visibleLine(note) + "\n"; // a job's name may hold anything
    lab.insert(lab.find("\nhalab: ") + 1, comments);
    if (const auto silences = setup(); !silences.empty())
        lab.insert(lab.find("\ntopology:\n"), "\n" + silences);
    for (std::string& note : out->notes)
        note = aboutServers(std::move(note));
    lab = aboutServers(std::move(lab));
    out->notes.insert(out->notes.begin(), m_notes.begin(), m_notes.end());
    return out;
}

} // namespace twin_detail

Result<deploy::ClusterFiles> twinOf(const Observation& observation, const std::string& title)
{
    return twin_detail::Twin(observation).make(title);
}

} // namespace halab::running
