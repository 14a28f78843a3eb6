// Uses the Kubernetes model to determine how node drains affect the pods of each workload.

#include "base/i18n.h"
#include "deploy/sources/kubernetes/model.h"
#include "kubernetes/budget.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <set>

namespace halab::deploy::kubernetes {

namespace {

/// The PodDisruptionBudgets that cover the pods of one workload.
struct WorkloadBudgets {
    std::vector<k8s::PodDisruptionBudget> budgets;
    SourceLocation location; ///< Source location of the last PodDisruptionBudget that was read.
    /// True if `budgets` is complete. False if a PodDisruptionBudget may cover the pods but could not be read.
    bool isComplete = true;
};

WorkloadBudgets readBudgets(
    ClusterContext& site, const PodGroup& pods, const std::vector<k8s::Pod>& replicas, WorkloadResource& resource)
{
    WorkloadBudgets found;
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.kind != "PodDisruptionBudget" || !mayBeSameNamespace(manifest.nameSpace, pods.nameSpace) ||
            std::ranges::contains(
                found.budgets, manifest.name, &k8s::PodDisruptionBudget::name)) // a copy in another file
            continue;
        const auto* spec = memberOf(manifest.root.get(), "spec");
        std::vector<k8s::ManifestError> errors;
        auto budget =
            k8s::readBudget(k8s::ManifestField::forUserDeployment(spec, errors), manifest.name, manifest.nameSpace);
        if (std::ranges::none_of(replicas, [&](const k8s::Pod& pod) { return budget.covers(pod); })) {
            found.isComplete = found.isComplete && selects(memberOf(spec, "selector"), pods.labels) == Tristate::No;
        } else if (errors.empty()) {
            if (memberText(manifest.root.get(), "apiVersion") == "policy/v1beta1")
                addWorkloadGap(site, pods,
                    {.reason = Gap::Reason::Assumed,
                        .aspect = ServerAspect::Placement,
                        .location = nameLocation(manifest),
                        .text = I18n::tr("Kubernetes 1.25 and later refuse a budget of policy/v1beta1. HA Lab assumes "
                                         "that it is in effect."),
                        .impact = AlertingImpact::None});
            found.budgets.push_back(std::move(budget));
            found.location = nameLocation(manifest);
        } else {
            found.isComplete = false;
            const auto invalid =
                std::ranges::find_if(errors, [](const k8s::ManifestError& error) { return error.unknownKey.empty(); });
            if (invalid == errors.end())
                addFieldGaps(site, pods, errors, manifest.location.file, ServerAspect::Placement);
            else if (!containsTemplate(spec))
                resource.rejectedBudget = SourceValue{.value = invalid->message, .location = nameLocation(manifest)};
        }
    }
    return found;
}

/// Simulates evicting the workload's pods one by one. Records in `resource` whether the PodDisruptionBudgets block
/// every eviction, and whether they allow all pods to be evicted at once.
void evaluateDrains(ClusterContext& site, const PodGroup& pods, WorkloadResource& resource)
{
    auto allPods = modelPods(pods);
    if (!resource.replicas && allPods.size() == 1)
        allPods.push_back(allPods.front());
    const auto ownCount = allPods.size();
    const auto found = readBudgets(site, pods, allPods, resource);

    // A budget may also cover the pods of other workloads. Exact pod counts are known only for Prometheus and
    // Alertmanager.
    bool isCountExact = resource.replicas.has_value() && site.cluster.isComplete;
    std::set<const yaml::Node*> seenSpecs{pods.spec};
    for (const PodGroup& other : site.podGroups) {
        if (found.budgets.empty() || !seenSpecs.insert(other.spec).second)
            continue;
        for (const k8s::Pod& pod : modelPods(other)) {
            if (std::ranges::none_of(
                    found.budgets, [&](const k8s::PodDisruptionBudget& budget) { return budget.covers(pod); }))
                continue;
            allPods.push_back(pod);
            isCountExact = isCountExact && other.hasResource && site.deployment.resources[other.resourceIndex].replicas;
        }
    }

    std::size_t evicted = 0;
    for (; evicted < ownCount && k8s::decideEviction(allPods[evicted], allPods, found.budgets).isAllowed; ++evicted)
        allPods[evicted].isReady = false;
    if (evicted == 0 && isCountExact)
        resource.blockingBudget = found.location;
    if (evicted < ownCount)
        resource.mayBeDrainedTogether = Tristate::No;
    else if (found.isComplete && site.cluster.isComplete)
        resource.mayBeDrainedTogether = Tristate::Yes;
}

} // namespace

void evaluateBudgets(ClusterContext& site)
{
    for (const PodGroup& pods : site.podGroups) {
        if (!pods.hasResource || pods.serverIndexes.empty())
            continue;
        WorkloadResource& resource = site.deployment.resources[pods.resourceIndex];
        if (resource.name.starts_with("daemonset/")) // a drain does not evict DaemonSet pods
            resource.mayBeDrainedTogether = Tristate::No;
        else
            evaluateDrains(site, pods, resource);
    }
}

} // namespace halab::deploy::kubernetes
