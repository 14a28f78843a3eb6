// Reads manifests, kustomizations, prometheus-operator resources and Helm values.
//
// Each step adds objects or servers for the next: charts produce operator resources, the operator produces pods, and
// the cluster's Services and policies then apply to those pods.

#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/cluster_context.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "deploy/sources/kubernetes/workload_facts.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/readers.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <span>
#include <utility>

namespace halab::deploy {

namespace {

using namespace kubernetes;

/// Marks the DNS names of the Kubernetes namespace used for monitoring as fully known. A name that the manifests do not
/// define then counts as nonexistent. Requires all of the following:
/// - Exactly one namespace has both a Prometheus and an Alertmanager.
/// - The cluster was read completely.
/// - No pod has custom DNS settings.
void addKnownDomains(ClusterContext& site)
{
    site.deployment.sitesWithExternalNames.push_back(site.cluster.site);
    const auto hasServer = [&](ServerKind kind, const std::string& nameSpace) {
        return std::ranges::any_of(site.podGroups, [&](const PodGroup& pods) {
            return pods.nameSpace == nameSpace && !pods.serverIndexes.empty() &&
                site.deployment.servers[pods.serverIndexes.front()].kind == kind;
        });
    };
    std::set<std::string> nameSpaces;
    for (const PodGroup& pods : site.podGroups)
        if (hasServer(ServerKind::Prometheus, pods.nameSpace) && hasServer(ServerKind::Alertmanager, pods.nameSpace))
            nameSpaces.insert(pods.nameSpace);
    const bool hasCustomDns = std::ranges::any_of(site.podGroups, [](const PodGroup& pods) {
        return memberOf(pods.spec, "hostAliases") != nullptr || memberOf(pods.spec, "dnsConfig") != nullptr;
    });
    if (!site.cluster.isComplete || nameSpaces.size() != 1 || hasCustomDns)
        return;
    site.deployment.knownDomains.push_back({.name = {}, .site = site.cluster.site});
    if (const auto& nameSpace = *nameSpaces.begin(); !nameSpace.empty())
        for (const auto* suffix : {"", ".svc", ".svc.cluster.local"})
            site.deployment.knownDomains.push_back({.name = nameSpace + suffix, .site = site.cluster.site});
}

/// Copies a Kubernetes cluster's gaps (unknown or assumed facts) to `input.deployment`. The cluster's servers start at
/// index `firstServer` of the deployment's servers.
/// Gaps with ServerAspect::Other are added to the deployment itself, and all other gaps to each server. If the cluster
/// has no servers, only gaps that mention Prometheus or Alertmanager are kept. If it has servers, it is also registered
/// in `input.variants` as one possible way to deploy them.
void addClusterGaps(DeploymentInput& input, const ManifestCluster& cluster, std::size_t firstServer)
{
    std::vector<DeployedServer*> servers;
    for (DeployedServer& server : std::span(input.deployment.servers).subspan(firstServer))
        if (server.kind != ServerKind::Other)
            servers.push_back(&server);
    for (Gap gap : cluster.gaps) {
        if (servers.empty())
            gap.aspect = ServerAspect::Other;
        if (gap.aspect != ServerAspect::Other)
            for (DeployedServer* server : servers)
                server->gaps.push_back(gap);
        else if (!servers.empty() || mentionsServers(gap.text + gap.location.file))
            input.deployment.gaps.push_back(gap);
    }
    if (!servers.empty())
        input.variants[cluster.site] = {.family = "kubernetes", .file = cluster.file};
}

void readCluster(
    DeploymentInput& input, const ManifestCluster& cluster, const std::vector<const Manifest*>& looseObjects)
{
    const auto firstServer = input.deployment.servers.size();
    ClusterContext site{.input = input, .cluster = cluster};
    for (const Manifest& manifest : cluster.objects) {
        addWorkload(site, manifest);
        if (manifest.kind == "ThanosRuler" || manifest.kind == "VMAlert")
            input.deployment.gaps.push_back(otherSenderGap(manifest.kind + " " + manifest.name, manifest.location));
    }
    addOperatorServers(site);
    addClusterGaps(input, cluster, firstServer);
    if (site.podGroups.empty())
        return;
    addFrontends(site);
    applyNetworkPolicies(site);
    evaluatePlacement(site);
    evaluateBudgets(site);
    describeWorkloads(site, looseObjects);
    addOperatorSetups(site);
    addOperatorFiles(site);
    recordNamespaceMismatches(site);
    addKnownDomains(site);
}

bool hasOperatorManagedServer(const ManifestCluster& cluster)
{
    return std::ranges::any_of(cluster.objects, [](const Manifest& manifest) {
        return manifest.group == operatorGroup && (manifest.kind == "Prometheus" || manifest.kind == "Alertmanager");
    });
}

/// Collects Prometheus Operator resources and Secrets from the manifest sets `clusters`. Searches only the sets that
/// define no operator-managed server. Rules, jobs, routes and Secrets are often applied separately from the servers
/// that use them.
std::vector<Manifest> findOrphanResources(const DeploymentInput& input, const std::vector<ManifestCluster>& clusters)
{
    std::vector<Manifest> out;
    std::set<std::string> seen;
    for (const ManifestCluster& cluster : clusters) {
        if (hasOperatorManagedServer(cluster))
            continue;
        for (const Manifest& manifest : cluster.objects)
            if ((manifest.group == operatorGroup || manifest.kind == "Secret") &&
                !isSamplePath(input.files, folderOf(manifest.location.file) + "/") &&
                seen.insert(manifest.kind + "/" + manifest.nameSpace + "/" + manifest.name).second)
                out.push_back(manifest);
    }
    return out;
}

/// Adds `orphans` to `cluster`, skipping objects that the cluster already defines. An orphan is a Prometheus Operator
/// resource or a Secret whose cluster is unknown, because no file deploys it together with a server. Adding an operator
/// resource is recorded as an assumption in `cluster.gaps`.
void adoptOrphanResources(const std::vector<Manifest>& orphans, ManifestCluster& cluster)
{
    std::set<std::pair<std::string, std::string>> existing;
    for (const Manifest& manifest : cluster.objects)
        existing.emplace(manifest.kind, manifest.name);
    bool isReported = false;
    for (const Manifest& manifest : orphans) {
        if (existing.contains({manifest.kind, manifest.name}))
            continue;
        cluster.objects.push_back(manifest);
        if (manifest.group == operatorGroup && !std::exchange(isReported, true))
            cluster.gaps.push_back({.reason = Gap::Reason::Assumed,
                .location = manifest.location,
                .text =
                    formatText(I18n::tr("No file applies this %1 together with the servers. HA Lab assumes that all "
                                        "such resources are in their cluster."),
                        {manifest.kind})});
    }
}

/// Infers the Helm release name from the `release` label of a Prometheus Operator resource in `orphans`. Returns an
/// empty string if none has the label. kube-prometheus-stack selects rules and jobs by that label. `orphans` are the
/// resources that are not deployed together with any Prometheus or Alertmanager.
std::string inferHelmRelease(const std::vector<Manifest>& orphans)
{
    for (const Manifest& manifest : orphans)
        if (const auto label = manifest.labels.find("release");
            manifest.group == operatorGroup && label != manifest.labels.end() && !isTemplate(label->second))
            return label->second;
    return {};
}

/// Records each PrometheusRule with alerts that shares a cluster with a Prometheus, but is selected in no cluster.
void recordUnselectedRules(const std::vector<ManifestCluster>& clusters, Deployment& deployment)
{
    std::map<SourceLocation, IgnoredSetting> candidates;
    std::set<SourceLocation> selected;
    for (const ManifestCluster& cluster : clusters)
        for (const Manifest& rule : cluster.objects) {
            PrometheusSetup content;
            if (const auto* spec = memberOf(rule.root.get(), "spec"); spec != nullptr && rule.kind == "PrometheusRule")
                addRules(*spec, rule.location.file, content);
            if (content.alerts.empty())
                continue;
            for (const Manifest& owner : cluster.objects) {
                if (owner.kind != "Prometheus" && owner.kind != "ThanosRuler")
                    continue;
                // A chart's own rules have more labels than the emulation gives them.
                if (rule.document == nullptr || selectsResource(cluster, owner, "rule", rule) != Tristate::No)
                    selected.insert(rule.location);
                else if (const auto server = std::ranges::find_if(deployment.servers,
                             [&](const DeployedServer& candidate) {
                                 return candidate.site == cluster.site && candidate.prometheus;
                             });
                         server != deployment.servers.end())
                    candidates[rule.location] = {.reason = IgnoredSetting::Reason::RulesNotSelected,
                        .key = {.value = rule.name, .location = nameLocation(rule)},
                        .subject = server->name};
            }
        }
    for (const auto& [location, setting] : candidates)
        if (!selected.contains(location))
            deployment.ignoredSettings.push_back(setting);
}

} // namespace

void readKubernetes(DeploymentInput& input)
{
    auto clusters = readClusters(input);
    std::vector<ManifestCluster> chartClusters;
    for (ManifestCluster& cluster : clusters)
        std::ranges::move(installCharts(input, cluster), std::back_inserter(chartClusters));
    const auto orphans = findOrphanResources(input, clusters);
    std::ranges::move(chartClusters, std::back_inserter(clusters));
    std::ranges::move(readHelmClusters(input, inferHelmRelease(orphans)), std::back_inserter(clusters));
    const auto looseObjects = findLooseClusterObjects(clusters);
    for (ManifestCluster& cluster : clusters) {
        if (hasOperatorManagedServer(cluster))
            adoptOrphanResources(orphans, cluster);
        readCluster(input, cluster, looseObjects);
    }
    recordUnselectedRules(clusters, input.deployment);
}

} // namespace halab::deploy
