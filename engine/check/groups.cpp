// Infers which servers are replicas of each other, for DeploymentView.

#include "base/ascii.h"
#include "check/server_facts.h"
#include "check/view.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

namespace halab::deploy::lint {

namespace groups {

/// A union-find structure over the indices 0 to count - 1.
class Joined {
public:
    explicit Joined(std::size_t count)
        : m_parents(count)
    {
        std::iota(m_parents.begin(), m_parents.end(), std::size_t{0});
    }

    std::size_t rootOf(std::size_t one) const
    {
        while (m_parents[one] != one)
            one = m_parents[one];
        return one;
    }
    void join(std::size_t a, std::size_t b)
    {
        const std::size_t first = rootOf(a);
        const std::size_t second = rootOf(b);
        m_parents[std::max(first, second)] = std::min(first, second);
    }

private:
    std::vector<std::size_t> m_parents;
};

/// Returns the name without its replica suffix: "prometheus-" for "prometheus-1", "am_" for "am_b". Returns an empty
/// string if there is no such suffix.
std::string_view stemOf(std::string_view name)
{
    const auto end = name.find_last_not_of("0123456789");
    if (end != std::string_view::npos && end + 1 < name.size())
        return name.substr(0, end + 1);
    const bool hasLetter = name.size() > 2 && (name[name.size() - 2] == '-' || name[name.size() - 2] == '_');
    return hasLetter ? name.substr(0, name.size() - 1) : std::string_view{};
}

/// Returns the contents of the server's --config.file, or nullptr if the file is missing or empty.
const std::string* configurationOf(const Server& server)
{
    const Text* path = server.flag("config.file");
    const File* file = path == nullptr ? nullptr : server.file(path->value);
    return file == nullptr || file->document.text.empty() ? nullptr : &file->document.text;
}

/// The targets of a Prometheus, excluding loopback addresses and Prometheus servers, which often scrape each other.
struct Scraped {
    std::set<std::string> all; ///< also has a placeholder for each job that uses service discovery
    std::set<std::string> named; ///< targets listed in the files, except Alertmanagers, which several sites may share
    bool isKnown = true; ///< false if service discovery supplies some targets
};

Scraped scrapedBy(const View& view, const Server& server)
{
    Scraped out;
    if (!server.prometheus)
        return out;
    const auto isOf = [&](const Text& target, Kind kind) {
        return std::ranges::any_of(
            view.reach(server, target, kind).servers, [&](const Server* one) { return one->kind == kind; });
    };
    const auto add = [&](const Text& target) {
        if (isLoopback(hostAndPort(target.value).host) || isOf(target, Kind::Prometheus))
            return;
        out.all.insert(target.value);
        if (!isOf(target, Kind::Alertmanager))
            out.named.insert(target.value);
    };
    for (const ScrapeJob& job : server.prometheus->jobs) {
        std::ranges::for_each(job.targets.fixed, add);
        for (const std::string& target : job.targets.listed)
            add({.value = target, .place = {}});
        if (job.targets.discovered.empty() || job.targets.areListsKnown)
            continue;
        out.all.insert(job.name.value + " " + job.settings);
        out.isKnown = false;
    }
    return out;
}

bool isShare(const Server& server)
{
    return server.prometheus && std::ranges::any_of(server.prometheus->jobs, &ScrapeJob::isShare);
}

/// Returns true if the sets share more than half of the larger one. Exactly half is enough if `areReplicas` is true.
bool scrapeMostlyTheSame(const std::set<std::string>& a, const std::set<std::string>& b, bool areReplicas)
{
    std::vector<std::string> both;
    std::ranges::set_intersection(a, b, std::back_inserter(both));
    return !both.empty() && 2 * both.size() + (areReplicas ? 1 : 0) > std::max(a.size(), b.size());
}

/// Returns true if the external labels of the two servers differ in, and only in, a label with "replica" in its name.
bool areReplicas(const Server& a, const Server& b)
{
    if (!a.prometheus || !b.prometheus)
        return false;
    const auto& its = a.prometheus->externalLabels;
    const auto& others = b.prometheus->externalLabels;
    bool haveReplica = false;
    const bool areAlike = std::ranges::equal(its, others, [&](const auto& one, const auto& other) {
        const bool isReplica = one.first.find("replica") != std::string::npos;
        haveReplica = haveReplica || (isReplica && one.second.value != other.second.value);
        return one.first == other.first && (isReplica || one.second.value == other.second.value);
    });
    return areAlike && haveReplica;
}

/// Returns true if the name suggests a label that distinguishes replicas. Other labels ("site", "region") identify
/// where an alert comes from.
bool namesReplica(std::string_view label)
{
    constexpr std::array<std::string_view, 10> words{
        "replica", "prom", "monitor", "host", "instance", "machine", "node", "server", "pod", "member"};
    const std::string name = lowerAscii(std::string(label));
    return std::ranges::any_of(words, [&](std::string_view word) { return name.find(word) != std::string::npos; });
}

/// Returns the external labels that identify the server's site. The values of known environment variables are appended
/// to the labels that use them.
std::map<std::string, std::string> placeLabelsOf(const Server& server)
{
    std::map<std::string, std::string> out;
    if (!server.prometheus)
        return out;
    for (const auto& [label, written] : server.prometheus->externalLabels) {
        if (namesReplica(label))
            continue;
        out[label] = written.value;
        for (const std::string& name : variablesIn(written.value))
            if (const auto given = server.environment.find(name); given != server.environment.end())
                out[label] += "|" + given->second.value;
    }
    return out;
}

/// The properties of a server that the pairwise replica comparison needs, computed once.
struct Candidate {
    /// Index into Deployment::servers.
    std::size_t index;
    const Server* server;
    std::string_view stem;
    const std::string* configuration;
    std::size_t textHash;
    Scraped scraped;
    std::map<std::string, std::string> placeLabels;
};

/// Returns true for names such as "prometheus0_west" and "prometheus1_west".
bool differInNumbers(std::string a, std::string b)
{
    std::erase_if(a, [](char c) { return c >= '0' && c <= '9'; });
    std::erase_if(b, [](char c) { return c >= '0' && c <= '9'; });
    return a == b;
}

/// Returns true if the servers scrape the same hosts and differ in a replica label. All targets must have qualified
/// names, because "app:80" is a different host in each network.
bool watchTheSameMachines(const Candidate& a, const Candidate& b)
{
    const auto hasWholeName = [](const std::string& target) { return target.find('.') != std::string::npos; };
    const auto valuesOf = [](const Server& server) {
        std::vector<std::string> out;
        for (const auto& label : server.prometheus->externalLabels)
            out.push_back(label.second.value);
        return out;
    };
    return !a.scraped.named.empty() && a.scraped.named == b.scraped.named && a.placeLabels == b.placeLabels &&
        std::ranges::all_of(a.scraped.named, hasWholeName) && valuesOf(*a.server) != valuesOf(*b.server);
}

/// Returns true if the two servers may run together as replicas. Configuration files without a deployment may also be
/// variants that never run together, so their names or labels must indicate a pair.
bool mayBePair(const Candidate& a, const Candidate& b)
{
    if ((a.server->areNamesKnown && b.server->areNamesKnown) || !a.server->machine.empty())
        return true;
    return a.server->prometheus && b.server->prometheus &&
        (differInNumbers(a.server->name, b.server->name) || areReplicas(*a.server, *b.server) ||
            watchTheSameMachines(a, b));
}

/// Decides whether two servers belong to the same replica group. `areNamedTogether` is true for running servers that
/// the user passed to one check.
bool standInForEachOther(const Candidate& a, const Candidate& b, bool areNamedTogether)
{
    if (!a.server->resource.empty() && a.server->resource == b.server->resource)
        return true;
    if (areNamedTogether && areReplicas(*a.server, *b.server))
        return true; // the labels decide, whatever targets each has discovered
    const bool areNumbered = areNamedTogether || (!a.stem.empty() && a.stem == b.stem);
    if (!areNumbered && !mayBePair(a, b))
        return false;
    const std::set<std::string>&its = a.scraped.all, &others = b.scraped.all;
    // Two sites may have the same configuration, and even use the same discovery service.
    if (a.server->kind == Kind::Prometheus && a.placeLabels != b.placeLabels)
        return scrapeMostlyTheSame(a.scraped.named, b.scraped.named, false);
    const bool isSameText = a.configuration != nullptr && b.configuration != nullptr && a.textHash == b.textHash &&
        *a.configuration == *b.configuration;
    const bool areKnown = a.scraped.isKnown && b.scraped.isKnown;
    if (isSameText && (!areKnown || its == others || scrapeMostlyTheSame(its, others, true)))
        return true;
    if (areNumbered && areKnown && scrapeMostlyTheSame(a.scraped.named, b.scraped.named, false))
        return true; // one of them may not scrape the Alertmanagers yet
    return scrapeMostlyTheSame(its, others, areNumbered && areReplicas(*a.server, *b.server)) ||
        (areNumbered && its.empty() && others.empty());
}

} // namespace groups

void View::findGroups()
{
    const auto& servers = deployment().servers;
    groups::Joined joined(servers.size());
    const auto indexOf = [&](const Server* server) { return static_cast<std::size_t>(server - servers.data()); };
    std::vector<std::size_t> ours;
    for (std::size_t i = 0; i < servers.size(); ++i)
        if (servers[i].kind != Kind::Other)
            ours.push_back(i);

    // Only servers of the same kind, realm and shard can be replicas.
    std::map<std::tuple<Kind, std::string_view, std::string_view>, std::vector<groups::Candidate>> candidates;
    for (const auto i : ours) {
        const Server& server = servers[i];
        if (groups::isShare(server))
            continue;
        const auto* text = groups::configurationOf(server);
        candidates[{server.kind, m_addresses.realmOf(server), server.share}].push_back({.index = i,
            .server = &server,
            .stem = groups::stemOf(server.name),
            .configuration = text,
            .textHash = text == nullptr ? 0 : std::hash<std::string>()(*text),
            .scraped = groups::scrapedBy(*this, server),
            .placeLabels = groups::placeLabelsOf(server)});
    }
    for (const auto& [place, all] : candidates)
        for (auto a = all.begin(); a != all.end(); ++a)
            for (auto b = a + 1; b != all.end(); ++b)
                if (joined.rootOf(a->index) != joined.rootOf(b->index) &&
                    groups::standInForEachOther(*a, *b, deployment().isRunning))
                    joined.join(a->index, b->index);

    const auto joinAll = [&](const std::vector<const Server*>& members) {
        for (const Server* member : members)
            joined.join(indexOf(members.front()), indexOf(member));
    };
    for (const auto i : ours) {
        const Server& server = servers[i];
        for (const Text* peer : server.flagsNamed("cluster.peer"))
            for (const Server* other : reach(server, *peer, Kind::Alertmanager).servers)
                if (other->kind == server.kind)
                    joined.join(i, indexOf(other));
        if (!server.prometheus)
            continue;
        for (const AlertmanagerTargets& told : server.prometheus->alertmanagers) {
            std::vector<const Server*> members;
            for (const Text& target : told.targets.fixed)
                for (const Server* member : reach(server, target, Kind::Alertmanager).servers)
                    if (member->kind == Kind::Alertmanager)
                        members.push_back(member);
            joinAll(members);
        }
    }

    std::map<std::size_t, std::size_t> groupOfRoot;
    for (const auto i : ours) {
        const auto [known, isNew] = groupOfRoot.emplace(joined.rootOf(i), m_groups.size());
        if (isNew)
            m_groups.push_back({.kind = servers[i].kind, .servers = {}});
        Group& group = m_groups[known->second];
        group.servers.push_back(&servers[i]);
        m_groupOf[&servers[i]] = known->second;
        const Resource* resource = resourceOf(servers[i]);
        group.isCounted = group.isCounted && (resource == nullptr || resource->replicas.has_value());
    }
}

} // namespace halab::deploy::lint
