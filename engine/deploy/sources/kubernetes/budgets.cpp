// Uses the Kubernetes model to determine how node drains affect the pods of each workload.

#include "deploy/sources/kubernetes/model.h"
#include "deploy/yaml_values.h"
#include "kubernetes/budget.h"

#include <algorithm>
#include <set>

namespace halab::deploy::kubernetes {

namespace {

/// The PodDisruptionBudgets that cover the pods of one workload.
struct WorkloadBudgets {
    std::vector<k8s::Budget> budgets;
    Place place; ///< Location of the last budget.
    bool isComplete = true; ///< False if a budget that may cover the pods could not be read.
};

WorkloadBudgets readBudgets(Site& site, const Pods& pods, const std::vector<k8s::Pod>& replicas, Resource& resource)
{
    WorkloadBudgets found;
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.kind != "PodDisruptionBudget" || !mayBeSameNamespace(manifest.nameSpace, pods.nameSpace) ||
            std::ranges::count(found.budgets, manifest.name, &k8s::Budget::name) > 0) // a copy in another file
            continue;
        const auto* spec = memberOf(manifest.root.get(), "spec");
        std::vector<k8s::Mistake> mistakes;
        auto budget = k8s::readBudget(k8s::Field::ofDeployment(spec, mistakes), manifest.name, manifest.nameSpace);
        if (std::ranges::none_of(replicas, [&](const k8s::Pod& pod) { return budget.covers(pod); })) {
            found.isComplete = found.isComplete && selects(memberOf(spec, "selector"), pods.labels) == Answer::No;
        } else if (mistakes.empty()) {
            found.budgets.push_back(std::move(budget));
            found.place = placeOfName(manifest);
        } else {
            found.isComplete = false;
            const auto invalid =
                std::ranges::find_if(mistakes, [](const k8s::Mistake& mistake) { return mistake.key.empty(); });
            if (invalid == mistakes.end())
                addFieldGaps(site, pods, mistakes, manifest.place.file, Aspect::Placement);
            else if (!containsTemplate(spec))
                resource.refusedBudget = Text{.value = invalid->text, .place = placeOfName(manifest)};
        }
    }
    return found;
}

/// Simulates evicting the workload's pods one by one, and records in `resource` whether the budgets allow none or all
/// of the evictions.
void judgeDrains(Site& site, const Pods& pods, Resource& resource)
{
    auto all = modelPods(site, pods);
    if (!resource.replicas && all.size() == 1)
        all.push_back(all.front());
    const auto ownCount = all.size();
    const auto found = readBudgets(site, pods, all, resource);

    // A budget may cover other workloads, too. Only those of Prometheus and Alertmanager are counted exactly.
    bool isCounted = resource.replicas.has_value() && site.cluster.isWhole;
    std::set<const yaml::Node*> seenSpecs{pods.spec};
    for (const Pods& other : site.pods) {
        if (found.budgets.empty() || !seenSpecs.insert(other.spec).second)
            continue;
        for (const k8s::Pod& pod : modelPods(site, other)) {
            if (std::ranges::none_of(found.budgets, [&](const k8s::Budget& budget) { return budget.covers(pod); }))
                continue;
            all.push_back(pod);
            isCounted = isCounted && other.hasResource && site.deployment.resources[other.resource].replicas;
        }
    }

    std::size_t evicted = 0;
    for (; evicted < ownCount && k8s::decideEviction(all[evicted], all, found.budgets).isAllowed; ++evicted)
        all[evicted].isReady = false;
    if (evicted == 0 && isCounted)
        resource.blockingBudget = found.place;
    if (evicted < ownCount)
        resource.mayBeDrainedTogether = Answer::No;
    else if (found.isComplete && site.cluster.isWhole)
        resource.mayBeDrainedTogether = Answer::Yes;
}

} // namespace

void judgeBudgets(Site& site)
{
    for (const Pods& pods : site.pods) {
        if (!pods.hasResource || pods.servers.empty())
            continue;
        Resource& resource = site.deployment.resources[pods.resource];
        if (resource.name.starts_with("daemonset/")) // a drain does not evict DaemonSet pods
            resource.mayBeDrainedTogether = Answer::No;
        else
            judgeDrains(site, pods, resource);
    }
}

} // namespace halab::deploy::kubernetes
