// Classifies the external labels that differ between Prometheus servers. Replica labels distinguish servers with the
// same targets, and must be dropped from alerts to avoid duplicates. Site labels identify an alert's origin, and are
// kept.

#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"

#include <algorithm>
#include <array>
#include <map>

namespace halab::deploy {

namespace sites_detail {

/// Whether two Prometheus servers scrape mostly the same targets.
enum class Same { Yes, No, Unknown };

/// The external labels and scrape targets of one Prometheus.
struct Known {
    const Server* server = nullptr;
    std::map<std::string, std::string> labels;
    std::set<std::string> targets; ///< Excludes the Prometheus servers and Alertmanagers.
};

Known knownOf(const Deployment& deployment, const Server& server)
{
    Known out{.server = &server, .labels = {}, .targets = {}};
    const File* main = mainFile(server);
    if (main == nullptr)
        return out;
    out.labels = textsOf(memberOf(memberOf(main->document.root.get(), "global"), "external_labels"));
    const auto add = [&](const std::string& address) {
        const std::string host = lint::hostAndPort(address).host;
        const bool isOfPair = std::ranges::any_of(deployment.servers, [&](const Server& one) {
            return one.kind != Kind::Other &&
                (one.name == host || std::ranges::find(one.names, host) != one.names.end());
        });
        const bool isOfSite = host.find('.') == std::string::npos; // a short name resolves only within its site
        if (!lint::isLoopback(host) && !isOfPair)
            out.targets.insert((isOfSite ? server.site + " " : std::string()).append(address));
    };
    if (server.prometheus)
        for (const ScrapeJob& job : server.prometheus->jobs)
            for (const Text& target : job.targets.fixed)
                add(target.value);
    for (const File* file : filesNamedBy(server, *main)) // lists of targets
        for (const yaml::Node& group : itemsOf(file->document.root.get()))
            for (const yaml::Node& target : itemsOf(memberOf(&group, "targets")))
                add(target.scalar);
    return out;
}

/// Returns Yes if more than half of the larger target set is shared, and Unknown if either set is empty.
Same scrapeTheSame(const Known& a, const Known& b)
{
    if (a.targets.empty() || b.targets.empty())
        return Same::Unknown;
    const auto both = std::ranges::count_if(a.targets, [&](const std::string& one) { return b.targets.contains(one); });
    return 2 * static_cast<std::size_t>(both) > std::max(a.targets.size(), b.targets.size()) ? Same::Yes : Same::No;
}

std::string valueOf(const Known& known, const std::string& label)
{
    const auto found = known.labels.find(label);
    return found == known.labels.end() ? std::string() : found->second;
}

/// Returns whether the server's alert relabelling already removes `label`.
bool isDropped(const Known& known, const std::string& label)
{
    if (!known.server->prometheus || valueOf(known, label).empty())
        return false;
    model::Labels labels{{"alertname", "Any"}, {label, valueOf(known, label)}};
    return !prometheus::relabel(labels, known.server->prometheus->alertRelabelling) || !labels.has(label);
}

/// Guesses from its name whether a label identifies a site. Used only if the targets are unknown.
bool soundsLikeSite(const std::string& label)
{
    constexpr auto words = std::to_array<std::string_view>({"site", "region", "zone", "datacenter", "datacentre", "dc",
        "location", "country", "cluster", "env", "environment", "stage", "tenant", "customer"});
    return std::ranges::find(words, label) != words.end();
}

/// Finds the external labels that differ between servers, and decides which of them identify replicas.
class Apart {
public:
    Apart(const Deployment& deployment, const std::vector<const Server*>& servers)
    {
        std::set<std::string> names;
        for (const Server* server : servers) {
            m_servers.push_back(knownOf(deployment, *server));
            for (const auto& [name, value] : m_servers.back().labels)
                names.insert(name);
        }
        for (const std::string& name : names)
            if (std::ranges::any_of(m_servers,
                    [&](const Known& one) { return valueOf(one, name) != valueOf(m_servers.front(), name); }))
                m_labels.insert(name);
    }

    const std::set<std::string>& labels() const { return m_labels; }

    bool tellsReplicas(const std::string& label) const
    {
        if (std::ranges::any_of(m_servers, [&](const Known& one) { return isDropped(one, label); }))
            return true;
        for (auto a = m_servers.begin(); a != m_servers.end(); ++a)
            for (auto b = a + 1; b != m_servers.end(); ++b) {
                const Same same = valueOf(*a, label) == valueOf(*b, label) ? Same::No : scrapeTheSame(*a, *b);
                if (same == Same::Yes && !(hasGroups(label) && m_labels.size() > 1))
                    return true;
                if (same == Same::Unknown && !hasGroups(label) && !soundsLikeSite(label) && !isOutdone(label))
                    return true;
            }
        return false;
    }

private:
    /// Returns whether each value of `label` is used by several servers, which another label must then distinguish.
    bool hasGroups(const std::string& label) const
    {
        std::map<std::string, int> counts;
        for (const Known& one : m_servers)
            ++counts[valueOf(one, label)];
        return std::ranges::all_of(counts, [](const auto& one) { return one.second > 1; });
    }
    /// Returns whether another differing label has "replica" in its name while this one does not.
    bool isOutdone(const std::string& label) const
    {
        const auto says = [](const std::string& one) { return one.find("replica") != std::string::npos; };
        return !says(label) && std::ranges::any_of(m_labels, says);
    }

    std::vector<Known> m_servers;
    std::set<std::string> m_labels;
};

} // namespace sites_detail

LabelsApart labelsApart(const Deployment& deployment, const std::vector<const Server*>& servers)
{
    LabelsApart out;
    const sites_detail::Apart apart(deployment, servers);
    for (const std::string& label : apart.labels())
        (apart.tellsReplicas(label) ? out.replicas : out.sites).insert(label);
    return out;
}

std::vector<const Server*> ofFirstSite(const Deployment& deployment, const std::vector<const Server*>& servers)
{
    namespace detail = sites_detail;
    const auto sites = servers.size() > 1 ? labelsApart(deployment, servers).sites : std::set<std::string>{};
    std::vector<const Server*> out;
    for (const Server* server : servers) {
        const auto known = detail::knownOf(deployment, *server), first = detail::knownOf(deployment, *servers.front());
        if (std::ranges::all_of(sites, [&](const std::string& label) {
                return detail::valueOf(known, label) == detail::valueOf(first, label);
            }))
            out.push_back(server);
    }
    return out;
}

} // namespace halab::deploy
