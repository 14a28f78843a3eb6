// Classifies the external labels that differ between Prometheus servers. Replica labels distinguish servers with the
// same targets, and must be dropped from alerts to avoid duplicates. Site labels identify an alert's origin, and are
// kept.

#include "export/plan.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <map>

namespace halab::exports {

namespace {

/// Whether two Prometheus servers scrape mostly the same targets.
enum class SameTargets { Yes, No, Unknown };

/// The external labels and scrape targets of one Prometheus.
struct ScrapeProfile {
    const deploy::DeployedServer* server = nullptr;
    std::map<std::string, std::string> labels;
    std::set<std::string> targets; ///< The server's scrape targets, other than Prometheus servers and Alertmanagers.
};

ScrapeProfile scrapeProfileOf(const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    ScrapeProfile out{.server = &server, .labels = {}, .targets = {}};
    const deploy::ServerFile* main = mainConfigFile(server);
    if (main == nullptr)
        return out;
    out.labels = yaml::stringMapOf(yaml::memberAt(main->document.root.get(), "global.external_labels"));
    const auto add = [&](const std::string& address) {
        const std::string host = lint::parseHostAndPort(address).host;
        const bool isMonitoringServer =
            std::ranges::any_of(deployment.servers, [&](const deploy::DeployedServer& candidate) {
                return candidate.kind != deploy::ServerKind::Other &&
                    (candidate.name == host || std::ranges::contains(candidate.names, host));
            });
        const bool isSiteLocal = !host.contains('.'); // a short name resolves only within its site
        if (!lint::isLoopback(host) && !isMonitoringServer)
            out.targets.insert((isSiteLocal ? server.site + " " : std::string()).append(address));
    };
    if (server.prometheus)
        for (const deploy::ScrapeJob& job : server.prometheus->jobs)
            for (const deploy::SourceValue& target : job.targets.staticTargets)
                add(target.value);
    for (const deploy::ServerFile* file : filesReferencedBy(server, *main)) // lists of targets
        for (const yaml::Node& group : yaml::itemsOf(file->document.root.get()))
            for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&group, "targets")))
                add(target.scalar);
    return out;
}

/// Decides whether two servers scrape the same targets. Returns Yes if they share more than half of the larger target
/// set, Unknown if either set is empty, and No otherwise.
SameTargets compareTargets(const ScrapeProfile& a, const ScrapeProfile& b)
{
    if (a.targets.empty() || b.targets.empty())
        return SameTargets::Unknown;
    const auto sharedCount =
        std::ranges::count_if(a.targets, [&](const std::string& target) { return b.targets.contains(target); });
    return 2 * static_cast<std::size_t>(sharedCount) > std::max(a.targets.size(), b.targets.size()) ? SameTargets::Yes
                                                                                                    : SameTargets::No;
}

std::string externalLabelValue(const ScrapeProfile& profile, const std::string& label)
{
    const auto found = profile.labels.find(label);
    return found == profile.labels.end() ? std::string() : found->second;
}

/// Returns true if the server's alert relabelling already removes `label`, or drops a test alert that has the label.
bool isDroppedFromAlerts(const ScrapeProfile& profile, const std::string& label)
{
    if (!profile.server->prometheus || externalLabelValue(profile, label).empty())
        return false;
    model::Labels labels{{"alertname", "Any"}, {label, externalLabelValue(profile, label)}};
    return !prometheus::relabel(labels, profile.server->prometheus->alertRelabelling) || !labels.has(label);
}

/// Guesses from its name whether a label identifies a site. Used only if the targets are unknown.
bool isTypicalSiteLabel(const std::string& label)
{
    constexpr auto siteLabelNames = std::to_array<std::string_view>({"site", "region", "zone", "datacenter",
        "datacentre", "dc", "location", "country", "cluster", "env", "environment", "stage", "tenant", "customer"});
    return std::ranges::contains(siteLabelNames, label);
}

/// Finds the external labels that differ between servers, and decides which of them identify replicas.
class LabelClassifier {
public:
    LabelClassifier(const deploy::Deployment& deployment, const std::vector<const deploy::DeployedServer*>& servers)
    {
        std::set<std::string> names;
        for (const deploy::DeployedServer* server : servers) {
            m_servers.push_back(scrapeProfileOf(deployment, *server));
            for (const auto& [name, value] : m_servers.back().labels)
                names.insert(name);
        }
        for (const std::string& name : names)
            if (std::ranges::any_of(m_servers, [&](const ScrapeProfile& profile) {
                    return externalLabelValue(profile, name) != externalLabelValue(m_servers.front(), name);
                }))
                m_differingLabels.insert(name);
    }

    const std::set<std::string>& differingLabels() const { return m_differingLabels; }

    bool isReplicaLabel(const std::string& label) const
    {
        if (std::ranges::any_of(
                m_servers, [&](const ScrapeProfile& profile) { return isDroppedFromAlerts(profile, label); }))
            return true;
        for (auto a = m_servers.begin(); a != m_servers.end(); ++a)
            for (auto b = a + 1; b != m_servers.end(); ++b) {
                const SameTargets same = externalLabelValue(*a, label) == externalLabelValue(*b, label)
                    ? SameTargets::No
                    : compareTargets(*a, *b);
                if (same == SameTargets::Yes && !(isEveryValueShared(label) && m_differingLabels.size() > 1))
                    return true;
                if (same == SameTargets::Unknown && !isEveryValueShared(label) && !isTypicalSiteLabel(label) &&
                    !hasBetterReplicaLabel(label))
                    return true;
            }
        return false;
    }

private:
    /// Returns true if every value of `label` is used by at least two servers. Such a label cannot identify a single
    /// server.
    bool isEveryValueShared(const std::string& label) const
    {
        std::map<std::string, int> counts;
        for (const ScrapeProfile& profile : m_servers)
            ++counts[externalLabelValue(profile, label)];
        return std::ranges::all_of(counts, [](const auto& entry) { return entry.second > 1; });
    }
    /// Returns true if another label is more likely to be the replica label. That is the case if the other label has
    /// "replica" in its name and `label` does not.
    bool hasBetterReplicaLabel(const std::string& label) const
    {
        const auto mentionsReplica = [](const std::string& name) { return name.contains("replica"); };
        return !mentionsReplica(label) && std::ranges::any_of(m_differingLabels, mentionsReplica);
    }

    std::vector<ScrapeProfile> m_servers;
    std::set<std::string> m_differingLabels;
};

} // namespace

DistinguishingLabels findDistinguishingLabels(
    const deploy::Deployment& deployment, const std::vector<const deploy::DeployedServer*>& servers)
{
    DistinguishingLabels out;
    const LabelClassifier classifier(deployment, servers);
    for (const std::string& label : classifier.differingLabels())
        (classifier.isReplicaLabel(label) ? out.replicas : out.sites).insert(label);
    return out;
}

std::vector<const deploy::DeployedServer*> serversOfFirstSite(
    const deploy::Deployment& deployment, const std::vector<const deploy::DeployedServer*>& servers)
{
    const auto sites =
        servers.size() > 1 ? findDistinguishingLabels(deployment, servers).sites : std::set<std::string>{};
    std::vector<const deploy::DeployedServer*> out;
    for (const deploy::DeployedServer* server : servers) {
        const auto profile = scrapeProfileOf(deployment, *server),
                   first = scrapeProfileOf(deployment, *servers.front());
        if (std::ranges::all_of(sites, [&](const std::string& label) {
                return externalLabelValue(profile, label) == externalLabelValue(first, label);
            }))
            out.push_back(server);
    }
    return out;
}

} // namespace halab::exports
