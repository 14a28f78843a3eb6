// Uses the Kubernetes model to determine where the pods of each workload may run.

#include "deploy/sources/kubernetes/model.h"
#include "deploy/yaml_values.h"
#include "kubernetes/scheduler.h"
#include "kubernetes/worst_case.h"

#include <algorithm>
#include <map>

namespace halab::deploy::kubernetes {

namespace {

using Apart = Resource::Apart;

/// A pod group together with its resource and its pods in the scheduling model.
struct Workload {
    const Pods* source;
    Resource* resource;
    std::vector<k8s::Pod> pods;
    /// False if its scheduling rules depend on templates or unknown namespaces.
    bool isKnown = true;
};

Workload readWorkload(Site& site, const Pods& pods)
{
    Workload workload{
        .source = &pods, .resource = &site.deployment.resources[pods.resource], .pods = modelPods(site, pods)};
    std::vector<k8s::Mistake> mistakes;
    auto rules = k8s::readSchedulingRules(k8s::Field::ofDeployment(pods.spec, mistakes));
    addFieldGaps(site, pods, mistakes, workload.resource->place.file, Aspect::Placement);
    for (auto& term : rules.nodeTerms)
        std::erase_if(term.requirements, [](const auto& one) { return std::ranges::any_of(one.values, isTemplate); });
    if (isTemplate(rules.nodeName))
        rules.nodeName.clear();
    rules.hostPorts = pods.hostPorts;
    if (workload.resource->name.starts_with("daemonset/")) // a unique fake host port enforces one pod per node
        rules.hostPorts.push_back(k8s::maxPort + 1 + static_cast<int>(pods.resource));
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
Apart separationOf(std::vector<k8s::Pod> pods)
{
    if (!k8s::canShareNode(pods))
        return Apart::Required;
    for (k8s::Pod& pod : pods)
        for (auto* rules : {&pod.scheduling.antiAffinity, &pod.scheduling.spread})
            for (k8s::SeparationRule& rule : *rules)
                rule.isRequired = true;
    return k8s::canShareNode(pods) ? Apart::No : Apart::Preferred;
}

/// Returns how strictly the workload's pods are kept on different nodes. A single replica is compared with the other
/// workloads of its kind, which provide its redundancy.
Apart separationOf(const Workload& workload, const std::vector<Workload>& all)
{
    auto pods = workload.pods;
    pods.resize(std::max<std::size_t>(pods.size(), 2), workload.pods.front());
    if (workload.resource->replicas != 1 || !workload.source->hostPorts.empty())
        return separationOf(pods);
    Apart best = Apart::No;
    for (const Workload& other : all)
        if (&other != &workload && other.resource->kind == workload.resource->kind)
            best = std::max(best, separationOf({workload.pods.front(), other.pods.front()}));
    return best;
}

/// Assigns each server a machine and zone, using the worst placement that the rules allow.
void placeServers(Site& site, const std::vector<Workload>& workloads)
{
    std::vector<k8s::Pod> pods;
    std::map<std::pair<const void*, std::size_t>, std::size_t> podByReplica; // containers of one pod share its spec
    std::vector<std::pair<Server*, std::size_t>> servers;
    for (const Workload& workload : workloads) {
        const void* identity =
            workload.source->spec != nullptr ? static_cast<const void*>(workload.source->spec) : &workload;
        for (std::size_t i = 0; i < workload.pods.size(); ++i) {
            const auto [entry, isNew] = podByReplica.try_emplace({identity, i}, pods.size());
            if (isNew)
                pods.push_back(workload.pods[i]);
            servers.emplace_back(&site.deployment.servers[workload.source->servers[i]], entry->second);
        }
    }
    const auto placements = k8s::placeTogether(pods);
    for (const auto& entry : servers) {
        const k8s::PodPlacement& placement = placements[entry.second];
        const auto mayJoin = [&](const auto& other) {
            const k8s::PodPlacement& its = placements[other.second];
            return other.second != entry.second && other.first->kind == entry.first->kind &&
                !(placement.isNodePinned && its.isNodePinned) &&
                (placement.node == its.node || k8s::canShareNode({pods[entry.second], pods[other.second]}));
        };
        entry.first->placement = {.machine = placement.node,
            .zone = placement.zone,
            .by = placement.isNodePinned ? Placement::By::Files : Placement::By::Scheduler,
            .isZoneAssumed = !placement.zone.empty() && !placement.isZonePinned,
            .mayShare = std::ranges::any_of(servers, mayJoin)};
    }
}

} // namespace

void judgePlacement(Site& site)
{
    constexpr std::size_t maxPlacedServers = 200; // the cost is quadratic; above this, none are placed
    std::vector<Workload> workloads;
    std::size_t serverCount = 0;
    for (const Pods& pods : site.pods)
        if (pods.hasResource && !pods.servers.empty())
            serverCount += workloads.emplace_back(readWorkload(site, pods)).pods.size();
    const bool isSmall = serverCount <= maxPlacedServers;
    for (const Workload& workload : workloads) {
        Resource& resource = *workload.resource;
        if (!workload.isKnown || (!isSmall && resource.replicas == 1))
            continue;
        resource.areKeptApart = separationOf(workload, workloads);
        // Pods can only stay pending if they are restricted to named nodes or zones; otherwise another node may always
        // exist.
        const auto& rules = workload.pods.front().scheduling;
        if (resource.replicas && (!rules.nodeTerms.empty() || !rules.nodeName.empty()))
            resource.pendingPods = static_cast<int>(
                std::ranges::count_if(k8s::placeTogether(workload.pods), &k8s::PodPlacement::isPending));
    }
    if (isSmall)
        placeServers(site, workloads);
}

} // namespace halab::deploy::kubernetes
