#include "deploy/sources/kubernetes/volumes.h"

#include "deploy/paths.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns true if a storage class or driver name suggests a network file system: "nfs-client",
/// "cluster.local/nfs-subdir-external-provisioner", "efs.csi.aws.com".
bool suggestsNetworkFileSystem(std::string_view text)
{
    constexpr std::array<std::string_view, 4> words{"nfs", "efs", "azurefile", "filestore"};
    while (!text.empty()) {
        const auto word = text.substr(0, text.find_first_of("-_./"));
        if (std::ranges::contains(words, word))
            return true;
        text.remove_prefix(std::min(text.size(), word.size() + 1));
    }
    return false;
}

/// Returns whether a PersistentVolume spec or a pod volume, which have the same fields, is on a network file system.
Tristate isNetworkVolume(const yaml::Node* volume)
{
    if (memberOf(volume, "nfs") != nullptr || memberOf(volume, "azureFile") != nullptr ||
        suggestsNetworkFileSystem(memberText(memberOf(volume, "csi"), "driver")))
        return Tristate::Yes;
    constexpr std::array<std::string_view, 5> disks{
        "local", "hostPath", "awsElasticBlockStore", "gcePersistentDisk", "emptyDir"};
    const bool isDisk = std::ranges::any_of(disks, [&](auto type) { return memberOf(volume, type) != nullptr; });
    return isDisk ? Tristate::No : Tristate::Unknown;
}

Tristate isNetworkClaim(const ManifestCluster& cluster, const yaml::Node* spec, const std::string& nameSpace)
{
    if (const auto* volume = cluster.find("PersistentVolume", nameSpace, memberText(spec, "volumeName")))
        return isNetworkVolume(memberOf(volume->root.get(), "spec"));
    const std::string name = memberText(spec, "storageClassName");
    if (const auto* storageClass = cluster.find("StorageClass", nameSpace, name))
        return suggestsNetworkFileSystem(memberText(storageClass->root.get(), "provisioner")) ? Tristate::Yes
                                                                                              : Tristate::No;
    return suggestsNetworkFileSystem(name) ? Tristate::Yes : Tristate::Unknown;
}

bool isSameOrParentFolder(const std::string& folder, const std::string& path)
{
    return folder == path || (path + "/").starts_with(folder.ends_with('/') ? folder : folder + "/");
}

} // namespace

PodVolumes::PodVolumes(
    const ManifestCluster& cluster, const yaml::Node* pod, const yaml::Node* claims, const Manifest& manifest)
    : m_cluster(cluster)
    , m_manifest(manifest)
{
    for (const auto& claim : itemsOf(claims))
        m_volumes[memberText(memberOf(&claim, "metadata"), "name")] = {
            .node = &claim, .isClaimTemplate = true, .files = {}};
    for (const auto& node : itemsOf(memberOf(pod, "volumes"))) {
        Volume volume{.node = &node, .files = {}};
        if (const auto* map = memberOf(&node, "configMap"))
            loadVolumeFiles("ConfigMap", memberText(map, "name"), *map, volume);
        if (const auto* secret = memberOf(&node, "secret"))
            loadVolumeFiles("Secret", memberText(secret, "secretName"), *secret, volume);
        for (const auto& source : itemsOf(memberAt(&node, "projected.sources"))) {
            if (const auto* map = memberOf(&source, "configMap"))
                loadVolumeFiles("ConfigMap", memberText(map, "name"), *map, volume);
            else if (const auto* secret = memberOf(&source, "secret"))
                loadVolumeFiles("Secret", memberText(secret, "name"), *secret, volume);
        }
        m_volumes[memberText(&node, "name")] = std::move(volume);
    }
}

void PodVolumes::loadVolumeFiles(
    std::string_view kind, const std::string& name, const yaml::Node& source, Volume& volume) const
{
    volume.hasFiles = true;
    const Manifest* found = m_cluster.find(kind, m_manifest.nameSpace, name);
    if (found == nullptr) {
        volume.areFilesKnown = volume.areFilesKnown && isTrue(memberOf(&source, "optional")) && m_cluster.isComplete;
        return;
    }
    volume.hasNameSuffixHash = found->hasNameSuffixHash;
    auto files = filesOf(*found);
    const auto& items = itemsOf(memberOf(&source, "items"));
    if (items.empty())
        volume.files.merge(files);
    for (const auto& item : items)
        if (const auto file = files.find(memberText(&item, "key")); file != files.end())
            volume.files[memberText(&item, "path")] = file->second;
}

void PodVolumes::addMountedFiles(const yaml::Node& mount, const Volume& volume, const ContainerEnvironment& environment,
    DeployedServer& server) const
{
    const std::string& file = m_manifest.location.file;
    const SourceLocation location = locationOf(mount, file);
    const std::string path = normalizePath(memberText(&mount, "mountPath"));
    const SourceValue subPath = expandEnvReferences(scalarOf(memberOf(&mount, "subPath"), file), environment);
    if (!volume.hasFiles || !volume.areFilesKnown) {
        server.files.push_back(unknownFile(path, location));
        server.areFilesKnown = server.areFilesKnown && !volume.hasFiles;
        return;
    }
    for (const auto& [name, document] : volume.files) {
        if (subPath.value.empty())
            server.files.push_back({.path = path + "/" + name, .document = document, .mountLocation = location});
        else if (name == subPath.value)
            server.files.push_back({.path = path,
                .document = document,
                .isMountedAlone = !volume.hasNameSuffixHash, // a new name replaces the pods
                .mountLocation = location});
        else if (isSameOrParentFolder(subPath.value, name))
            server.files.push_back(
                {.path = path + name.substr(subPath.value.size()), .document = document, .mountLocation = location});
    }
}

ServerStorage PodVolumes::claimTemplateStorage(
    const ManifestCluster& cluster, const yaml::Node& claim, const std::string& pod, const SourceLocation& location)
{
    return {.path = {},
        .identity = "claim:" + cluster.site + "/" + pod,
        .outlivesServer = Tristate::Yes,
        .isNetworkFileSystem = isNetworkClaim(cluster, memberOf(&claim, "spec"), {}),
        .location = location,
        .claimSize = memberText(memberAt(&claim, "spec.resources.requests"), "storage"),
        .storageClass = memberText(memberOf(&claim, "spec"), "storageClassName")};
}

ServerStorage PodVolumes::storageOf(const yaml::Node& mount, const Volume& volume, const PodIdentity& pod,
    const ContainerEnvironment& environment, const DeployedServer& server) const
{
    const SourceLocation location = locationOf(mount, m_manifest.location.file);
    if (volume.isClaimTemplate)
        return claimTemplateStorage(
            m_cluster, *volume.node, memberText(&mount, "name") + "-" + pod.nameSpace + "-" + pod.name, location);
    ServerStorage out;
    out.location = location;
    const auto* expression = memberOf(&mount, "subPathExpr");
    const SourceValue subPath = expandEnvReferences(
        scalarOf(expression != nullptr ? expression : memberOf(&mount, "subPath"), location.file), environment);
    const auto setIdentity = [&](const std::string& volumeId) {
        if (subPath.known && !isTemplate(volumeId))
            out.identity = m_cluster.site + "/" + volumeId + "/" + subPath.value;
    };
    out.isNetworkFileSystem = isNetworkVolume(volume.node);
    if (const auto* claim = memberOf(volume.node, "persistentVolumeClaim")) {
        const std::string name = memberText(claim, "claimName");
        out.outlivesServer = Tristate::Yes;
        setIdentity("claim:" + pod.nameSpace + "/" + name);
        if (const auto* found = m_cluster.find("PersistentVolumeClaim", pod.nameSpace, name)) {
            const auto* spec = memberOf(found->root.get(), "spec");
            out.isNetworkFileSystem = isNetworkClaim(m_cluster, spec, pod.nameSpace);
            out.claimSize = memberText(memberAt(spec, "resources.requests"), "storage");
            out.storageClass = memberText(spec, "storageClassName");
        }
    } else if (const auto* nfs = memberOf(volume.node, "nfs")) {
        out.outlivesServer = Tristate::Yes;
        setIdentity("nfs:" + memberText(nfs, "server") + "/" + memberText(nfs, "path"));
    } else if (const auto* folder = memberOf(volume.node, "hostPath")) {
        out.outlivesServer = Tristate::Yes;
        if (!server.machine.empty())
            setIdentity("host:" + server.machine + "/" + memberText(folder, "path"));
    } else if (memberOf(volume.node, "ephemeral") != nullptr || volume.node->find("emptyDir") != nullptr) {
        out.outlivesServer = Tristate::No;
        setIdentity("pod:" + pod.nameSpace + "/" + pod.name + "/" + memberText(&mount, "name"));
    }
    return out;
}

void PodVolumes::mount(const yaml::Node& container, const PodIdentity& pod, const ContainerEnvironment& environment,
    const std::string& dataPath, DeployedServer& server) const
{
    const yaml::Node* dataMount = nullptr;
    std::size_t longest = 0;
    const auto& mounts = itemsOf(memberOf(&container, "volumeMounts"));
    for (const auto& mount : mounts) {
        const std::string path = normalizePath(memberText(&mount, "mountPath"));
        if (!dataPath.empty() && isSameOrParentFolder(path, dataPath) && path.size() >= longest) {
            dataMount = &mount;
            longest = path.size();
        }
    }
    for (const auto& mount : mounts) {
        const auto volume = m_volumes.find(memberText(&mount, "name"));
        if (volume == m_volumes.end()) {
            server.files.push_back(
                unknownFile(memberText(&mount, "mountPath"), locationOf(mount, m_manifest.location.file)));
            server.areFilesKnown = false;
        } else if (&mount == dataMount) {
            server.storage = storageOf(mount, volume->second, pod, environment, server);
        } else {
            addMountedFiles(mount, volume->second, environment, server);
        }
    }
    server.storage.path = dataPath;
    if (dataMount == nullptr && !dataPath.empty()) {
        server.storage.identity = m_cluster.site + "/pod:" + pod.nameSpace + "/" + pod.name;
        server.storage.outlivesServer = Tristate::No;
        server.storage.isNetworkFileSystem = Tristate::No;
        server.storage.location = server.location;
    }
}

} // namespace halab::deploy::kubernetes
