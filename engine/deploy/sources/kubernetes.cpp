// Reads manifests, kustomizations, prometheus-operator resources and Helm values.
//
// Each step adds objects or servers for the next: charts produce operator resources, the operator produces pods, and
// the cluster's Services and policies then apply to those pods.

#include "base/words.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/operator.h"
#include "deploy/sources/kubernetes/site.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/readers.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

namespace halab::deploy {

namespace {

using namespace kubernetes;

/// Marks the DNS names of a namespace as fully known if it is the only one with both Prometheus and Alertmanager. Any
/// name that they use in it must then be defined in the input.
void closeNamespaces(Site& site)
{
    site.deployment.sitesWithOtherNames.push_back(site.cluster.site);
    const auto has = [&](Kind kind, const std::string& nameSpace) {
        return std::ranges::any_of(site.pods, [&](const Pods& pods) {
            return pods.nameSpace == nameSpace && !pods.servers.empty() &&
                site.deployment.servers[pods.servers.front()].kind == kind;
        });
    };
    std::set<std::string> nameSpaces;
    for (const Pods& pods : site.pods)
        if (has(Kind::Prometheus, pods.nameSpace) && has(Kind::Alertmanager, pods.nameSpace))
            nameSpaces.insert(pods.nameSpace);
    const bool haveNamesOfTheirOwn = std::ranges::any_of(site.pods, [](const Pods& pods) {
        return memberOf(pods.spec, "hostAliases") != nullptr || memberOf(pods.spec, "dnsConfig") != nullptr;
    });
    if (!site.cluster.isWhole || nameSpaces.size() != 1 || haveNamesOfTheirOwn)
        return;
    site.deployment.domains.push_back({.name = {}, .site = site.cluster.site});
    if (const auto& nameSpace = *nameSpaces.begin(); !nameSpace.empty())
        for (const auto* ending : {"", ".svc", ".svc.cluster.local"})
            site.deployment.domains.push_back({.name = nameSpace + ending, .site = site.cluster.site});
}

/// Assigns the cluster's gaps to its servers, which start at index `firstServer`, and registers it as a variant. If it
/// has no servers, only gaps that mention Prometheus or Alertmanager are retained.
void addGaps(Reading& reading, const Cluster& cluster, std::size_t first)
{
    std::vector<Server*> servers;
    for (Server& server : std::span(reading.deployment.servers).subspan(first))
        if (server.kind != Kind::Other)
            servers.push_back(&server);
    for (Gap gap : cluster.gaps) {
        if (servers.empty())
            gap.aspect = Aspect::Other;
        if (gap.aspect != Aspect::Other)
            for (Server* server : servers)
                server->gaps.push_back(gap);
        else if (!servers.empty() || speaksOfServers(gap.text + gap.place.file))
            reading.deployment.gaps.push_back(gap);
    }
    if (!servers.empty())
        reading.variants[cluster.site] = {
            .family = "kubernetes", .file = cluster.file.empty() ? servers.front()->place.file : cluster.file};
}

void read(Reading& reading, const Cluster& cluster)
{
    const auto first = reading.deployment.servers.size();
    Site site(reading, cluster);
    for (const Manifest& manifest : cluster.objects)
        addWorkload(site, manifest);
    addOperatedServers(site);
    addGaps(reading, cluster, first);
    if (site.pods.empty())
        return;
    addFronts(site);
    addPolicies(site);
    judgePlacement(site);
    judgeBudgets(site);
    addOperatedSetups(site);
    addOperatedFiles(site);
    findNamespaceMatchers(site);
    closeNamespaces(site);
}

bool hasOperatedServer(const Cluster& cluster)
{
    return std::ranges::any_of(cluster.objects, [](const Manifest& one) {
        return one.group == operatorGroup && (one.kind == "Prometheus" || one.kind == "Alertmanager");
    });
}

/// Returns the operator resources and Secrets of clusters without an operator-managed server. Rules, jobs, routes and
/// Secrets are often applied separately from the servers that use them.
std::vector<Manifest> straysOf(const std::vector<Cluster>& clusters)
{
    std::vector<Manifest> out;
    std::set<std::string> seen;
    for (const Cluster& cluster : clusters) {
        if (hasOperatedServer(cluster))
            continue;
        for (const Manifest& one : cluster.objects)
            if ((one.group == operatorGroup || one.kind == "Secret") &&
                seen.insert(one.kind + "/" + one.nameSpace + "/" + one.name).second)
                out.push_back(one);
    }
    return out;
}

/// Adds the `orphans` that `cluster` does not define itself, and records the assumption as a gap.
void lend(const std::vector<Manifest>& strays, Cluster& cluster)
{
    std::set<std::pair<std::string, std::string>> own;
    for (const Manifest& one : cluster.objects)
        own.emplace(one.kind, one.name);
    bool isSaid = false;
    for (const Manifest& one : strays) {
        if (own.contains({one.kind, one.name}))
            continue;
        cluster.objects.push_back(one);
        if (one.group == operatorGroup && !std::exchange(isSaid, true))
            cluster.gaps.push_back({.why = Gap::Why::Assumed,
                .place = one.place,
                .text = filled(Words::tr("No file applies this %1 together with the servers. HA Lab assumes that all "
                                         "such resources are in their cluster."),
                    {one.kind})});
    }
}

/// Returns the Helm release name implied by the `release` label of `orphans`, or an empty string. kube-prometheus-stack
/// selects rules and jobs by that label.
std::string releaseOfStrays(const std::vector<Manifest>& strays)
{
    for (const Manifest& one : strays)
        if (const auto label = one.labels.find("release");
            one.group == operatorGroup && label != one.labels.end() && !isTemplate(label->second))
            return label->second;
    return {};
}

} // namespace

void readKubernetes(Reading& reading)
{
    auto clusters = clustersOf(reading);
    std::vector<Cluster> more;
    for (Cluster& cluster : clusters)
        std::ranges::move(installCharts(reading, cluster), std::back_inserter(more));
    const auto strays = straysOf(clusters);
    std::ranges::move(more, std::back_inserter(clusters));
    std::ranges::move(clustersOfValues(reading, releaseOfStrays(strays)), std::back_inserter(clusters));
    for (Cluster& cluster : clusters) {
        if (hasOperatedServer(cluster))
            lend(strays, cluster);
        read(reading, cluster);
    }
}

} // namespace halab::deploy
