#include "deploy/sources/kubernetes/workload_facts.h"

#include "base/yaml_writer.h"
#include "deploy/paths.h"
#include "deploy/sources/kubernetes/model.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <functional>
#include <map>

namespace halab::deploy::kubernetes {

namespace {

bool isClusterObject(const Manifest& object)
{
    return object.kind == "PersistentVolume" || object.kind == "StorageClass" || object.kind == "PodDisruptionBudget";
}

/// Returns the name of the volume that holds `dataPath`, or an empty string.
std::string findDataVolume(const PodGroup& pods, const std::string& dataPath)
{
    std::map<std::string, std::string> byPath{{"", ""}};
    for (const yaml::Node& container : itemsOf(pods.spec, "containers"))
        for (const yaml::Node& mount : itemsOf(&container, "volumeMounts"))
            if (const auto path = normalizePath(memberText(&mount, "mountPath"));
                memberText(&container, "name") == pods.container && (dataPath + "/").starts_with(path + "/"))
                byPath[path] = memberText(&mount, "name");
    return byPath.rbegin()->second;
}

/// Appends the contents of the objects with hashed names that `node` refers to.
void appendReferencedContents(
    const ManifestCluster& cluster, const PodGroup& pods, const yaml::Node& node, std::string& out)
{
    for (const yaml::Node& item : node.items)
        appendReferencedContents(cluster, pods, item, out);
    for (const auto& [key, value] : node.members) {
        const char* kind = key.scalar.starts_with("secret") ? "Secret" : "ConfigMap";
        const bool isReference = key.scalar.starts_with("secret") || key.scalar.starts_with("configMap");
        const std::string name = memberText(&value, "name") + memberText(&value, "secretName");
        const Manifest* source = isReference ? cluster.find(kind, pods.nameSpace, name) : nullptr;
        if (source != nullptr && source->hasNameSuffixHash)
            for (const auto& [file, document] : filesOf(*source))
                out += file + document.text;
        appendReferencedContents(cluster, pods, value, out);
    }
}

std::size_t digestPod(const ClusterContext& site, const PodGroup& pods, const DeployedServer& server)
{
    // The operator puts remote write into the configuration, and the number of Alertmanagers into their flags.
    std::string text = canonicalYaml(*pods.spec, {"replicas", "remoteWrite"});
    for (const ServerFlag& flag : server.flags)
        text += flag.name + flag.value.value;
    appendReferencedContents(site.cluster, pods, *pods.spec, text);
    return std::hash<std::string>()(text);
}

void readUpdateStrategy(const Manifest& manifest, KubernetesWorkload& workload)
{
    using enum KubernetesWorkload::Update;
    const bool isDeployment = manifest.kind == "Deployment";
    const yaml::Node* strategy = memberOf(workload.spec.get(), isDeployment ? "strategy" : "updateStrategy");
    workload.updateLocation =
        strategy == nullptr ? nameLocation(manifest) : locationOf(*strategy, manifest.location.file);
    if (manifest.unreadValues || containsTemplate(strategy)) // the charts stop the old pod first
        return;
    const std::string type = memberText(strategy, "type");
    const std::string surge = memberText(memberOf(strategy, "rollingUpdate"), "maxSurge");
    if (type == "OnDelete")
        workload.update = WaitsForDelete;
    else if (numberOf(memberAt(strategy, "rollingUpdate.partition")).value_or(0) > 0)
        workload.update = SkipsFirstPod;
    else if (isDeployment && type != "Recreate" && surge != "0" && surge != "0%")
        workload.update = StartsNewPodFirst;
}

bool holdsVolumeAlone(
    const ClusterContext& site, const PodGroup& pods, const DeployedServer& server, const std::string& dataVolume)
{
    const auto isExclusive = [](const yaml::Node& mode) { return mode.scalar.starts_with("ReadWriteOnce"); };
    const bool locksData = server.kind == ServerKind::Prometheus && server.flag("storage.tsdb.no-lockfile") == nullptr;
    return std::ranges::any_of(itemsOf(pods.spec, "volumes"), [&](const yaml::Node& volume) {
        if (locksData && memberText(&volume, "name") == dataVolume && volume.find("persistentVolumeClaim") != nullptr)
            return true;
        const Manifest* claim = findClaimOf(site.cluster, pods, volume);
        const auto& modes = itemsOf(claim == nullptr ? nullptr : memberAt(claim->root.get(), "spec.accessModes"));
        return !modes.empty() && std::ranges::all_of(modes, isExclusive);
    });
}

bool hasBudget(const PodGroup& pods, const std::vector<const Manifest*>& objects)
{
    const auto replicas = modelPods(pods);
    return std::ranges::any_of(objects, [&](const Manifest* object) {
        return object->kind == "PodDisruptionBudget" && mayBeSameNamespace(object->nameSpace, pods.nameSpace) &&
            std::ranges::any_of(replicas, [&](const k8s::Pod& pod) {
                return selects(memberAt(object->root.get(), "spec.selector"), pod.labels) != Tristate::No;
            });
    });
}

} // namespace

std::vector<const Manifest*> findLooseClusterObjects(const std::vector<ManifestCluster>& clusters)
{
    std::vector<const Manifest*> out;
    for (const ManifestCluster& cluster : clusters)
        if (std::ranges::none_of(cluster.objects, mayDefineServer))
            for (const Manifest& object : cluster.objects)
                if (isClusterObject(object))
                    out.push_back(&object);
    return out;
}

void describeWorkloads(ClusterContext& site, const std::vector<const Manifest*>& looseObjects)
{
    std::vector<const Manifest*> objects = looseObjects;
    for (const Manifest& object : site.cluster.objects)
        if (isClusterObject(object))
            objects.push_back(&object);
    std::vector<WorkloadOfPods> workloads;
    for (const PodGroup& pods : site.podGroups) {
        if (!pods.hasResource || pods.serverIndexes.empty() || pods.spec == nullptr)
            continue;
        const Manifest& manifest = *pods.manifest;
        const DeployedServer& server = site.deployment.servers[pods.serverIndexes.front()];
        const auto workload = std::make_shared<KubernetesWorkload>(KubernetesWorkload{.kind = manifest.kind,
            .name = manifest.name,
            .nameSpace = manifest.nameSpace,
            .container = pods.container,
            .spec = {manifest.root, memberOf(manifest.root.get(), "spec")},
            .pod = {manifest.root, pods.spec},
            .dataVolume = findDataVolume(pods, server.storage.path),
            .podDigest = digestPod(site, pods, server),
            .hasHostPorts = !pods.hostPorts.empty() || isTrue(memberOf(pods.spec, "hostNetwork")),
            .hasBudget = hasBudget(pods, objects)});
        readUpdateStrategy(manifest, *workload);
        workload->holdsVolumeAlone = holdsVolumeAlone(site, pods, server, workload->dataVolume);
        site.deployment.resources[pods.resourceIndex].kubernetes = workload;
        workloads.push_back({&pods, workload});
    }
    bindClaims(site, workloads, objects);
}

} // namespace halab::deploy::kubernetes
