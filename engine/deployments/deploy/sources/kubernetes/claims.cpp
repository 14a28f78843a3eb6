// Binds the claims of a cluster to the PersistentVolumes in the files, to find the pods that get no volume.

#include "deploy/sources/kubernetes/model.h"
#include "deploy/sources/kubernetes/workload_facts.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace halab::deploy::kubernetes {

namespace {

using VolumeSupply = KubernetesWorkload::VolumeSupply;

/// Binding takes quadratic time, so it is skipped for more claims or volumes.
constexpr std::size_t bindableObjectsMax = 1000;

struct VolumeClaim {
    const yaml::Node* spec = nullptr;
    std::string file = {};
    std::string name = {}; ///< Empty for a claim from a template, whose name ends with that of its pod.
    const DeployedServer* server = nullptr; ///< nullptr for the claim of another program.
    KubernetesWorkload* workload = nullptr;
    std::size_t ordinal = 0;
    bool isBound = false;

    std::string volumeName() const { return memberText(spec, "volumeName"); }
    bool hasSelector() const
    {
        return !stringMapOf(memberAt(spec, "selector.matchLabels")).empty() ||
            !itemsOf(memberAt(spec, "selector.matchExpressions")).empty();
    }
    /// The charts write "-" for the empty class.
    std::string className() const
    {
        const std::string out = memberText(spec, "storageClassName");
        return out == "-" ? "" : out;
    }
    bool hasDefaultClass() const { return memberOf(spec, "storageClassName") == nullptr; }
    SourceLocation location() const
    {
        for (const char* key : {"volumeName", "selector", "storageClassName"})
            if (const auto* value = memberOf(spec, key))
                return locationOf(*value, file);
        return locationOf(*spec, file);
    }
};

std::vector<VolumeClaim> listVolumeClaims(const ClusterContext& site, const std::vector<WorkloadOfPods>& workloads)
{
    std::map<const Manifest*, VolumeClaim> objects;
    for (const Manifest& object : site.cluster.objects)
        if (object.kind == "PersistentVolumeClaim" &&
            site.cluster.find(object.kind, object.nameSpace, object.name) == &object)
            objects[&object] = {memberOf(object.root.get(), "spec"), object.location.file, object.name};
    std::vector<VolumeClaim> out;
    for (const auto& [pods, workload] : workloads) {
        std::vector<const yaml::Node*> templates{memberAt(workload->spec.get(), "storage.volumeClaimTemplate")};
        for (const yaml::Node& item : itemsOf(workload->spec.get(), "volumeClaimTemplates"))
            templates.push_back(&item);
        for (std::size_t i = 0; i < pods->serverIndexes.size(); ++i)
            for (const yaml::Node* item : templates)
                out.push_back({.spec = memberOf(item, "spec"),
                    .file = pods->manifest->location.file,
                    .server = &site.deployment.servers[pods->serverIndexes[i]],
                    .workload = workload.get(),
                    .ordinal = i});
        for (const yaml::Node& volume : itemsOf(pods->spec, "volumes"))
            if (const auto claim = objects.find(findClaimOf(site.cluster, *pods, volume)); claim != objects.end()) {
                claim->second.server = &site.deployment.servers[pods->serverIndexes.front()];
                claim->second.workload = workload.get();
            }
    }
    for (const auto& [object, claim] : objects)
        out.push_back(claim);
    std::erase_if(out, [](const VolumeClaim& claim) { return claim.spec == nullptr || containsTemplate(claim.spec); });
    // The claims with the least choice come first, so that no other claim takes their volume.
    std::ranges::stable_sort(out, {}, [](const VolumeClaim& claim) {
        return std::tuple(claim.volumeName().empty(), !claim.hasSelector(), claim.server != nullptr, claim.ordinal);
    });
    return out;
}

double capacityOf(const Manifest* volume)
{
    return parseQuantity(memberText(memberAt(volume->root.get(), "spec.capacity"), "storage")).value_or(0);
}

/// Returns the only node from which `volume` can be used, or an empty string.
std::string nodeOfVolume(const Manifest& volume)
{
    const auto& terms = itemsOf(memberAt(volume.root.get(), "spec.nodeAffinity.required.nodeSelectorTerms"));
    for (const yaml::Node& expression : itemsOf(terms.size() == 1 ? &terms.front() : nullptr, "matchExpressions"))
        if (const auto& values = itemsOf(&expression, "values"); values.size() == 1 &&
            memberText(&expression, "key") == "kubernetes.io/hostname" && memberText(&expression, "operator") == "In")
            return values.front().scalar;
    return {};
}

bool fitsVolume(const VolumeClaim& claim, const Manifest& volume)
{
    const yaml::Node* spec = memberOf(volume.root.get(), "spec");
    if (const std::string owner = memberText(memberOf(spec, "claimRef"), "name"); !owner.empty())
        return claim.name.empty() ? owner.ends_with("-" + claim.server->baseName()) : owner == claim.name;
    const auto isOffered = [&](const yaml::Node& mode) {
        return std::ranges::contains(itemsOf(spec, "accessModes"), mode.scalar, &yaml::Node::scalar);
    };
    const auto size = parseQuantity(memberText(memberAt(claim.spec, "resources.requests"), "storage"));
    return (memberText(spec, "volumeMode") == "Block") == (memberText(claim.spec, "volumeMode") == "Block") &&
        memberText(spec, "storageClassName") == claim.className() && size.value_or(0) <= capacityOf(&volume) &&
        std::ranges::all_of(itemsOf(claim.spec, "accessModes"), isOffered) &&
        (!claim.hasSelector() || selects(memberOf(claim.spec, "selector"), volume.labels) != Tristate::No);
}

/// Returns whether a provisioner makes the volume of `claim`.
Tristate isProvisioned(const VolumeClaim& claim, const std::vector<const Manifest*>& objects)
{
    if (claim.hasSelector() || (!claim.hasDefaultClass() && claim.className().empty()))
        return Tristate::No;
    for (const Manifest* object : objects) {
        const auto annotations = stringMapOf(memberAt(object->root.get(), "metadata.annotations"));
        const auto isDefault = annotations.find("storageclass.kubernetes.io/is-default-class");
        const bool isChosen = claim.hasDefaultClass() ? isDefault != annotations.end() && isDefault->second == "true"
                                                      : object->name == claim.className();
        if (object->kind == "StorageClass" && isChosen)
            return memberText(object->root.get(), "provisioner") == "kubernetes.io/no-provisioner" ? Tristate::No
                                                                                                   : Tristate::Yes;
    }
    return Tristate::Unknown;
}

/// Returns why the unbound `claim` may stay without a volume. Its replicas show how such claims get theirs.
VolumeSupply judgeUnboundClaim(const VolumeClaim& claim, const std::vector<VolumeClaim>& claims,
    const std::vector<const Manifest*>& volumes, Tristate provisioned)
{
    if (!claim.volumeName().empty())
        return VolumeSupply::VolumeTaken;
    if (provisioned == Tristate::Yes)
        return VolumeSupply::Sufficient;
    bool isHandMade = provisioned == Tristate::No;
    for (const VolumeClaim& other : claims) {
        if (!other.isBound || other.server == nullptr || other.server->kind != claim.server->kind ||
            other.className() != claim.className())
            continue;
        if (other.volumeName().empty() || std::ranges::contains(volumes, other.volumeName(), &Manifest::name))
            return VolumeSupply::TooFewVolumes;
        isHandMade = isHandMade || claim.hasDefaultClass();
    }
    return isHandMade ? VolumeSupply::Unknown : VolumeSupply::Sufficient;
}

} // namespace

const Manifest* findClaimOf(const ManifestCluster& cluster, const PodGroup& pods, const yaml::Node& volume)
{
    const std::string name = memberText(memberOf(&volume, "persistentVolumeClaim"), "claimName");
    return name.empty() ? nullptr : cluster.find("PersistentVolumeClaim", pods.nameSpace, name);
}

void bindClaims(const ClusterContext& site, const std::vector<WorkloadOfPods>& workloads,
    const std::vector<const Manifest*>& objects)
{
    std::vector<const Manifest*> volumes, classes;
    for (const Manifest* object : objects) {
        if (object->kind == "PersistentVolume")
            volumes.push_back(object);
        else if (object->kind == "StorageClass")
            classes.push_back(object);
    }
    const auto claimCount = std::ranges::count(site.cluster.objects, "PersistentVolumeClaim", &Manifest::kind);
    if (std::max({volumes.size(), classes.size(), std::size_t(claimCount)}) > bindableObjectsMax)
        return;
    auto claims = listVolumeClaims(site, workloads);
    if (claims.size() > bindableObjectsMax)
        return;
    std::ranges::stable_sort(volumes, {}, capacityOf);
    std::set<std::string> taken;
    std::set<std::pair<ServerKind, std::string>> usedNodes; // replicas prefer volumes on other nodes
    for (VolumeClaim& claim : claims) {
        if (!claim.volumeName().empty()) {
            claim.isBound = taken.insert(claim.volumeName()).second;
            continue;
        }
        const ServerKind kind = claim.server == nullptr ? ServerKind::Other : claim.server->kind;
        const Manifest* chosen = nullptr;
        const auto isOnUsedNode = [&](const Manifest* volume) {
            return usedNodes.contains({kind, nodeOfVolume(*volume)});
        };
        for (const Manifest* volume : volumes)
            if ((chosen == nullptr || (isOnUsedNode(chosen) && !isOnUsedNode(volume))) &&
                !taken.contains(volume->name) && fitsVolume(claim, *volume))
                chosen = volume;
        claim.isBound = chosen != nullptr && taken.insert(chosen->name).second;
        if (const std::string node = claim.isBound ? nodeOfVolume(*chosen) : "";
            !node.empty() && claim.workload != nullptr)
            usedNodes.emplace(kind, claim.workload->volumeNodeByPod[claim.server->name] = node);
    }
    for (const VolumeClaim& claim : claims) {
        if (claim.workload == nullptr)
            continue;
        const VolumeSupply supply = claim.isBound
            ? VolumeSupply::Sufficient
            : judgeUnboundClaim(claim, claims, volumes, isProvisioned(claim, classes));
        if (claim.workload->claimLocation.file.empty() || supply > claim.workload->volumeSupply)
            claim.workload->claimLocation = claim.location();
        if (supply > claim.workload->volumeSupply) {
            claim.workload->volumeSupply = supply;
            claim.workload->podWithoutVolume = claim.server->baseName();
        }
    }
}

} // namespace halab::deploy::kubernetes
