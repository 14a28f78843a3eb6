// Infers which servers are replicas of each other, for DeploymentView.

#include "base/ascii.h"
#include "lint/deployment_view.h"
#include "lint/disjoint_sets.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <tuple>

namespace halab::lint {

namespace {

/// Returns the name without its replica suffix: "prometheus-" for "prometheus-1", "am_" for "am_b". Returns an empty
/// string if there is no such suffix.
std::string_view replicaNamePrefix(std::string_view name)
{
    const auto end = name.find_last_not_of("0123456789");
    if (end != std::string_view::npos && end + 1 < name.size())
        return name.substr(0, end + 1);
    const bool hasLetterSuffix = name.size() > 2 && (name[name.size() - 2] == '-' || name[name.size() - 2] == '_');
    return hasLetterSuffix ? name.substr(0, name.size() - 1) : std::string_view{};
}

/// Returns the contents of the server's --config.file, or nullptr if the file is missing or empty.
const std::string* configTextOf(const deploy::DeployedServer& server)
{
    const deploy::SourceValue* path = server.flag("config.file");
    const deploy::ServerFile* file = path == nullptr ? nullptr : server.file(path->value);
    return file == nullptr || file->document.text.empty() ? nullptr : &file->document.text;
}

/// The scrape targets of a Prometheus, used to recognize its replicas. Loopback addresses are excluded. So are
/// Prometheus servers, because replicas often scrape each other.
struct ScrapedTargets {
    /// The addresses of the scrape targets, plus a placeholder for each job that uses service discovery.
    std::set<std::string> allTargets;
    /// The scrape targets that are listed explicitly in the files. Alertmanagers are left out, because several sites
    /// may share the same Alertmanagers.
    std::set<std::string> explicitTargets;
    /// True if the list of scrape targets is complete. False if service discovery supplies some targets.
    bool isKnown = true;
};

ScrapedTargets scrapedTargetsOf(const DeploymentView& view, const deploy::DeployedServer& server)
{
    ScrapedTargets out;
    if (!server.prometheus)
        return out;
    const auto resolvesToKind = [&](const deploy::SourceValue& target, deploy::ServerKind kind) {
        return std::ranges::any_of(view.resolveAddress(server, target, kind).servers,
            [&](const deploy::DeployedServer* resolved) { return resolved->kind == kind; });
    };
    const auto add = [&](const deploy::SourceValue& target) {
        if (isLoopback(parseHostAndPort(target.value).host) || resolvesToKind(target, deploy::ServerKind::Prometheus))
            return;
        out.allTargets.insert(target.value);
        if (!resolvesToKind(target, deploy::ServerKind::Alertmanager))
            out.explicitTargets.insert(target.value);
    };
    for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
        std::ranges::for_each(job.targets.staticTargets, add);
        for (const std::string& target : job.targets.fileSdTargets)
            add({.value = target, .location = {}});
        if (job.targets.discoveryKeys.empty() || job.targets.isFileSdComplete)
            continue;
        out.allTargets.insert(job.name.value + " " + job.canonicalSettings);
        out.isKnown = false;
    }
    return out;
}

bool isShard(const deploy::DeployedServer& server)
{
    return server.prometheus && std::ranges::any_of(server.prometheus->jobs, &deploy::ScrapeJob::isSharded);
}

/// Returns true if more than half of the scrape targets in the larger set are also in the other set. If `areReplicas`
/// is true, exactly half is enough.
bool targetsMostlyOverlap(const std::set<std::string>& a, const std::set<std::string>& b, bool areReplicas)
{
    std::vector<std::string> common;
    std::ranges::set_intersection(a, b, std::back_inserter(common));
    return !common.empty() && 2 * common.size() + (areReplicas ? 1 : 0) > std::max(a.size(), b.size());
}

/// Returns true if the external labels mark the two servers as replicas. The servers must have different values for a
/// label whose name contains "replica". All other external labels must be equal.
bool areLabelledAsReplicas(const deploy::DeployedServer& a, const deploy::DeployedServer& b)
{
    if (!a.prometheus || !b.prometheus)
        return false;
    const auto& labelsA = a.prometheus->externalLabels;
    const auto& labelsB = b.prometheus->externalLabels;
    bool haveReplica = false;
    const bool areAlike = std::ranges::equal(labelsA, labelsB, [&](const auto& labelA, const auto& labelB) {
        const bool isReplica = labelA.first.contains("replica");
        haveReplica = haveReplica || (isReplica && labelA.second.value != labelB.second.value);
        return labelA.first == labelB.first && (isReplica || labelA.second.value == labelB.second.value);
    });
    return areAlike && haveReplica;
}

/// Returns true if the name suggests a label that distinguishes replicas. Other labels ("site", "region") identify
/// where an alert comes from.
bool isReplicaLabelName(std::string_view label)
{
    constexpr std::array<std::string_view, 10> words{
        "replica", "prom", "monitor", "host", "instance", "machine", "node", "server", "pod", "member"};
    const std::string name = lowerAscii(std::string(label));
    return std::ranges::any_of(words, [&](std::string_view word) { return name.contains(word); });
}

/// Returns the external labels of a Prometheus without the replica labels. The remaining labels identify its site. If a
/// label's value refers to a known environment variable, "|" and the variable's value are appended.
std::map<std::string, std::string> siteLabelsOf(const deploy::DeployedServer& server)
{
    std::map<std::string, std::string> out;
    if (!server.prometheus)
        return out;
    for (const auto& [label, labelValue] : server.prometheus->externalLabels) {
        if (isReplicaLabelName(label))
            continue;
        out[label] = labelValue.value;
        for (const std::string& name : variablesIn(labelValue.value))
            if (const auto variable = server.environment.find(name); variable != server.environment.end())
                out[label] += "|" + variable->second.value;
    }
    return out;
}

/// The properties of a server that the pairwise replica comparison needs, computed once.
struct ReplicaCandidate {
    /// Index into Deployment::servers.
    std::size_t index;
    const deploy::DeployedServer* server;
    std::string_view namePrefix;
    const std::string* configText;
    std::size_t configHash;
    ScrapedTargets scraped;
    std::map<std::string, std::string> siteLabels;
};

/// Returns true if the names are equal once all digits are removed, such as "prometheus0_west" and "prometheus1_west".
bool areEqualIgnoringDigits(std::string a, std::string b)
{
    std::erase_if(a, [](char c) { return c >= '0' && c <= '9'; });
    std::erase_if(b, [](char c) { return c >= '0' && c <= '9'; });
    return a == b;
}

/// Returns true if two Prometheus servers scrape the same hosts and differ in a replica label. Returns false if any
/// target's name has no dot, because a name such as "app:80" means a different host in each network.
bool scrapeSameHosts(const ReplicaCandidate& a, const ReplicaCandidate& b)
{
    const auto isQualifiedName = [](const std::string& target) { return target.contains('.'); };
    const auto valuesOf = [](const deploy::DeployedServer& server) {
        std::vector<std::string> out;
        for (const auto& label : server.prometheus->externalLabels)
            out.push_back(label.second.value);
        return out;
    };
    return !a.scraped.explicitTargets.empty() && a.scraped.explicitTargets == b.scraped.explicitTargets &&
        a.siteLabels == b.siteLabels && std::ranges::all_of(a.scraped.explicitTargets, isQualifiedName) &&
        valuesOf(*a.server) != valuesOf(*b.server);
}

/// Returns true if the two servers may run together as replicas. This is assumed for servers with known host names or a
/// known machine. Bare configuration files may instead be variants that never run together. Such files count only if
/// their names or labels indicate a Prometheus pair.
bool mayBePair(const ReplicaCandidate& a, const ReplicaCandidate& b)
{
    if ((a.server->areNamesKnown && b.server->areNamesKnown) || !a.server->machine.empty())
        return true;
    return a.server->prometheus && b.server->prometheus &&
        (areEqualIgnoringDigits(a.server->name, b.server->name) || areLabelledAsReplicas(*a.server, *b.server) ||
            scrapeSameHosts(a, b));
}

/// Returns true if two servers are probably replicas of each other. `areNamedTogether` is true if both are running
/// servers and the user listed them in the same check.
bool areLikelyReplicas(const ReplicaCandidate& a, const ReplicaCandidate& b, bool areNamedTogether)
{
    if (!a.server->resource.empty() && a.server->resource == b.server->resource)
        return true;
    if (areNamedTogether && areLabelledAsReplicas(*a.server, *b.server))
        return true; // the labels decide, whatever targets each has discovered
    const bool areNumbered = areNamedTogether || (!a.namePrefix.empty() && a.namePrefix == b.namePrefix);
    if (!areNumbered && !mayBePair(a, b))
        return false;
    const std::set<std::string>&targetsA = a.scraped.allTargets, &targetsB = b.scraped.allTargets;
    // Two sites may have the same configuration, and even use the same discovery service.
    if (a.server->kind == deploy::ServerKind::Prometheus && a.siteLabels != b.siteLabels)
        return targetsMostlyOverlap(a.scraped.explicitTargets, b.scraped.explicitTargets, false);
    const bool isSameText = a.configText != nullptr && b.configText != nullptr && a.configHash == b.configHash &&
        *a.configText == *b.configText;
    const bool areKnown = a.scraped.isKnown && b.scraped.isKnown;
    if (isSameText && (!areKnown || targetsA == targetsB || targetsMostlyOverlap(targetsA, targetsB, true)))
        return true;
    if (areNumbered && areKnown && targetsMostlyOverlap(a.scraped.explicitTargets, b.scraped.explicitTargets, false))
        return true; // one of them may not scrape the Alertmanagers yet
    return targetsMostlyOverlap(targetsA, targetsB, areNumbered && areLabelledAsReplicas(*a.server, *b.server)) ||
        (areNumbered && targetsA.empty() && targetsB.empty());
}

} // namespace

void DeploymentView::findGroups()
{
    const auto& servers = deployment().servers;
    DisjointSets replicaSets(servers.size());
    const auto indexOf = [&](const deploy::DeployedServer* server) {
        return static_cast<std::size_t>(server - servers.data());
    };
    std::vector<std::size_t> monitoringIndices;
    for (std::size_t i = 0; i < servers.size(); ++i)
        if (servers[i].kind != deploy::ServerKind::Other)
            monitoringIndices.push_back(i);

    // Only servers of the same kind, site group and shard are compared.
    std::map<std::tuple<deploy::ServerKind, std::string_view, std::string_view>, std::vector<ReplicaCandidate>>
        candidates;
    for (const auto i : monitoringIndices) {
        const deploy::DeployedServer& server = servers[i];
        if (isShard(server))
            continue;
        const auto* text = configTextOf(server);
        candidates[{server.kind, m_addresses.siteGroupOf(server), server.shard}].push_back({.index = i,
            .server = &server,
            .namePrefix = replicaNamePrefix(server.name),
            .configText = text,
            .configHash = text == nullptr ? 0 : std::hash<std::string>()(*text),
            .scraped = scrapedTargetsOf(*this, server),
            .siteLabels = siteLabelsOf(server)});
    }
    for (const auto& [key, bucket] : candidates)
        for (auto a = bucket.begin(); a != bucket.end(); ++a)
            for (auto b = a + 1; b != bucket.end(); ++b)
                if (replicaSets.rootOf(a->index) != replicaSets.rootOf(b->index) &&
                    areLikelyReplicas(*a, *b, deployment().isRunning))
                    replicaSets.join(a->index, b->index);

    const auto joinAll = [&](const std::vector<const deploy::DeployedServer*>& members) {
        for (const deploy::DeployedServer* member : members)
            replicaSets.join(indexOf(members.front()), indexOf(member));
    };
    for (const auto i : monitoringIndices) {
        const deploy::DeployedServer& server = servers[i];
        for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer"))
            for (const deploy::DeployedServer* other :
                resolveAddress(server, *peer, deploy::ServerKind::Alertmanager).servers)
                if (other->kind == server.kind)
                    replicaSets.join(i, indexOf(other));
        if (!server.prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
            std::vector<const deploy::DeployedServer*> members;
            for (const deploy::SourceValue& target : entry.targets.staticTargets)
                for (const deploy::DeployedServer* member :
                    resolveAddress(server, target, deploy::ServerKind::Alertmanager).servers)
                    if (member->kind == deploy::ServerKind::Alertmanager)
                        members.push_back(member);
            joinAll(members);
        }
    }

    std::map<std::size_t, std::size_t> groupOfRoot;
    for (const auto i : monitoringIndices) {
        const auto [known, isNew] = groupOfRoot.emplace(replicaSets.rootOf(i), m_groups.size());
        if (isNew)
            m_groups.push_back({.kind = servers[i].kind, .servers = {}});
        ReplicaGroup& group = m_groups[known->second];
        group.servers.push_back(&servers[i]);
        m_groupIndexByServer[&servers[i]] = known->second;
        const deploy::WorkloadResource* resource = resourceOf(servers[i]);
        group.isSizeKnown = group.isSizeKnown && (resource == nullptr || resource->replicas.has_value());
    }
}

} // namespace halab::lint
