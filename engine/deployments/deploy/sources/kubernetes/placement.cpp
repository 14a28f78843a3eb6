// Uses the Kubernetes model to determine where the pods of each workload may run.

#include "base/i18n.h"
#include "deploy/sources/kubernetes/model.h"
#include "kubernetes/scheduler.h"
#include "kubernetes/worst_case.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <map>

namespace halab::deploy::kubernetes {

namespace {

using Separation = WorkloadResource::AntiAffinity;

/// The data needed to evaluate where one Kubernetes workload's pods may run: its parsed pod description, its entry in
/// Deployment::resources, and its pods as the scheduler model sees them.
struct Workload {
    const PodGroup* podGroup;
    WorkloadResource* resource;
    std::vector<k8s::Pod> pods;
    /// True if the workload's scheduling rules are fully known. False if they depend on templates or unknown
    /// namespaces.
    bool isKnown = true;
};

/// Records each topology key that Kubernetes does not set itself. A rule keeps nothing apart on nodes without its
/// label.
void addTopologyKeyGaps(ClusterContext& site, const PodGroup& pods, const std::vector<k8s::SeparationRule>& rules,
    const SourceLocation& location)
{
    for (const k8s::SeparationRule& rule : rules)
        if (!rule.topologyKey.empty() && !rule.topologyKey.contains("kubernetes.io/") && !isTemplate(rule.topologyKey))
            addWorkloadGap(site, pods,
                {.reason = Gap::Reason::Assumed,
                    .aspect = ServerAspect::Placement,
                    .location = location,
                    .text = formatText(I18n::tr("The topologyKey %1 keeps pods apart only if your nodes have this "
                                                "label. HA Lab assumes that they do."),
                        {rule.topologyKey})});
}

Workload readWorkload(ClusterContext& site, const PodGroup& pods)
{
    Workload workload{
        .podGroup = &pods, .resource = &site.deployment.resources[pods.resourceIndex], .pods = modelPods(pods)};
    std::vector<k8s::ManifestError> errors;
    auto rules = k8s::readSchedulingRules(k8s::ManifestField::forUserDeployment(pods.spec, errors));
    addFieldGaps(site, pods, errors, workload.resource->location.file, ServerAspect::Placement);
    addTopologyKeyGaps(site, pods, rules.antiAffinity, workload.resource->location);
    addTopologyKeyGaps(site, pods, rules.spread, workload.resource->location);
    for (auto& term : rules.nodeTerms)
        std::erase_if(term.requirements,
            [](const auto& requirement) { return std::ranges::any_of(requirement.values, isTemplate); });
    if (isTemplate(rules.nodeName))
        rules.nodeName.clear();
    rules.hostPorts = pods.hostPorts;
    if (workload.resource->name.starts_with("daemonset/")) // a unique fake host port enforces one pod per node
        rules.hostPorts.push_back(k8s::maxPort + 1 + static_cast<int>(pods.resourceIndex));
    workload.isKnown = !rules.hostPorts.empty() ||
        (!containsTemplate(memberOf(pods.spec, "affinity")) &&
            !containsTemplate(memberOf(pods.spec, "topologySpreadConstraints")) &&
            std::ranges::all_of(rules.antiAffinity, [&](const k8s::SeparationRule& term) {
                return term.namespaceSelector.canDecideNamespace(pods.nameSpace) &&
                    (term.namespaces.empty() || !pods.nameSpace.empty());
            }));
    for (k8s::Pod& pod : workload.pods)
        pod.scheduling = rules;
    return workload;
}

/// Returns whether the scheduling rules require or prefer that `pods` run on different nodes.
Separation separationOf(std::vector<k8s::Pod> pods)
{
    if (!k8s::canShareNode(pods))
        return Separation::Required;
    for (k8s::Pod& pod : pods)
        for (auto* rules : {&pod.scheduling.antiAffinity, &pod.scheduling.spread})
            for (k8s::SeparationRule& rule : *rules)
                rule.isRequired = true;
    return k8s::canShareNode(pods) ? Separation::No : Separation::Preferred;
}

/// Returns how strictly the workload's pods are kept on different nodes. A workload with one replica gets its
/// redundancy from other workloads of the same server kind. Its pod is therefore compared with their pods, and the
/// strictest separation counts.
Separation separationOf(const Workload& workload, const std::vector<Workload>& workloads)
{
    auto pods = workload.pods;
    pods.resize(std::max<std::size_t>(pods.size(), 2), workload.pods.front());
    if (workload.resource->replicas != 1 || !workload.podGroup->hostPorts.empty())
        return separationOf(pods);
    Separation best = Separation::No;
    for (const Workload& other : workloads)
        if (&other != &workload && other.resource->kind == workload.resource->kind)
            best = std::max(best, separationOf({workload.pods.front(), other.pods.front()}));
    return best;
}

/// Assigns each server a machine and a zone. Assumes the worst case: the pods run as close together as their Kubernetes
/// scheduling rules allow.
void placeServers(ClusterContext& site, const std::vector<Workload>& workloads)
{
    std::vector<k8s::Pod> pods;
    std::map<std::pair<const void*, std::size_t>, std::size_t> podByReplica; // containers of one pod share its spec
    std::vector<std::pair<DeployedServer*, std::size_t>> servers;
    for (const Workload& workload : workloads) {
        const void* identity =
            workload.podGroup->spec != nullptr ? static_cast<const void*>(workload.podGroup->spec) : &workload;
        for (std::size_t i = 0; i < workload.pods.size(); ++i) {
            const auto [entry, isNew] = podByReplica.try_emplace({identity, i}, pods.size());
            if (isNew)
                pods.push_back(workload.pods[i]);
            servers.emplace_back(&site.deployment.servers[workload.podGroup->serverIndexes[i]], entry->second);
        }
    }
    const auto placements = k8s::placeTogether(pods);
    for (const auto& entry : servers) {
        const k8s::PodPlacement& placement = placements[entry.second];
        const auto mayShareNode = [&](const auto& other) {
            const k8s::PodPlacement& otherPlacement = placements[other.second];
            return other.second != entry.second && other.first->kind == entry.first->kind &&
                !(placement.isNodePinned && otherPlacement.isNodePinned) &&
                (placement.node == otherPlacement.node || k8s::canShareNode({pods[entry.second], pods[other.second]}));
        };
        entry.first->placement = {.machine = placement.node,
            .zone = placement.zone,
            .source = placement.isNodePinned ? ServerPlacement::Source::Files : ServerPlacement::Source::Scheduler,
            .isZoneAssumed = !placement.zone.empty() && !placement.isZonePinned,
            .mayShareMachine = std::ranges::any_of(servers, mayShareNode)};
    }
}

} // namespace

void evaluatePlacement(ClusterContext& site)
{
    // placement takes quadratic time, so it is skipped entirely for more servers
    constexpr std::size_t maxPlacedServers = 200;
    std::vector<Workload> workloads;
    std::size_t serverCount = 0;
    for (const PodGroup& pods : site.podGroups)
        if (pods.hasResource && !pods.serverIndexes.empty())
            serverCount += workloads.emplace_back(readWorkload(site, pods)).pods.size();
    const bool isSmall = serverCount <= maxPlacedServers;
    for (const Workload& workload : workloads) {
        WorkloadResource& resource = *workload.resource;
        if (!workload.isKnown || (!isSmall && resource.replicas == 1))
            continue;
        resource.antiAffinity = separationOf(workload, workloads);
        // Count pending pods only if the rules name specific nodes or zones. Without such a restriction, the cluster
        // may always have another node.
        const auto& rules = workload.pods.front().scheduling;
        if (resource.replicas && (!rules.nodeTerms.empty() || !rules.nodeName.empty()))
            resource.pendingPods = static_cast<int>(
                std::ranges::count_if(k8s::placeTogether(workload.pods), &k8s::PodPlacement::isPending));
    }
    if (isSmall)
        placeServers(site, workloads);
}

} // namespace halab::deploy::kubernetes
