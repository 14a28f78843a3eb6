#include "deploy/sources/kubernetes/volumes.h"

#include "deploy/paths.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns true if a storage class or driver name suggests a network file system: "nfs-client",
/// "cluster.local/nfs-subdir-external-provisioner", "efs.csi.aws.com".
bool namesNetworkFiles(std::string_view text)
{
    constexpr std::array<std::string_view, 4> words{"nfs", "efs", "azurefile", "filestore"};
    while (!text.empty()) {
        const auto word = text.substr(0, text.find_first_of("-_./"));
        if (std::ranges::find(words, word) != words.end())
            return true;
        text.remove_prefix(std::min(text.size(), word.size() + 1));
    }
    return false;
}

/// Returns whether a PersistentVolume spec or a pod volume, which have the same fields, is on a network file system.
Answer isNetworkVolume(const yaml::Node* volume)
{
    if (memberOf(volume, "nfs") != nullptr || memberOf(volume, "azureFile") != nullptr ||
        namesNetworkFiles(memberText(memberOf(volume, "csi"), "driver")))
        return Answer::Yes;
    constexpr std::array<std::string_view, 5> disks{
        "local", "hostPath", "awsElasticBlockStore", "gcePersistentDisk", "emptyDir"};
    const bool isDisk = std::ranges::any_of(disks, [&](auto one) { return memberOf(volume, one) != nullptr; });
    return isDisk ? Answer::No : Answer::Unknown;
}

Answer isNetworkClaim(const Cluster& cluster, const yaml::Node* spec, const std::string& nameSpace)
{
    if (const auto* volume = cluster.find("PersistentVolume", nameSpace, memberText(spec, "volumeName")))
        return isNetworkVolume(memberOf(volume->root.get(), "spec"));
    const std::string name = memberText(spec, "storageClassName");
    if (const auto* storageClass = cluster.find("StorageClass", nameSpace, name))
        return namesNetworkFiles(memberText(storageClass->root.get(), "provisioner")) ? Answer::Yes : Answer::No;
    return namesNetworkFiles(name) ? Answer::Yes : Answer::Unknown;
}

bool covers(const std::string& folder, const std::string& path)
{
    return folder == path || (path + "/").starts_with(folder.ends_with('/') ? folder : folder + "/");
}

File unknownFile(const std::string& path, const Place& place)
{
    return {.path = path, .document = {.text = {}, .place = place, .root = nullptr, .known = false}, .mount = place};
}

} // namespace

Volumes::Volumes(const Cluster& cluster, const yaml::Node* pod, const yaml::Node* claims, const Manifest& manifest)
    : m_cluster(cluster)
    , m_manifest(manifest)
{
    for (const auto& claim : itemsOf(claims))
        m_volumes[memberText(memberOf(&claim, "metadata"), "name")] = {
            .node = &claim, .isClaimTemplate = true, .files = {}};
    for (const auto& node : itemsOf(memberOf(pod, "volumes"))) {
        Volume volume{.node = &node, .files = {}};
        if (const auto* map = memberOf(&node, "configMap"))
            addFilesOf("ConfigMap", memberText(map, "name"), *map, volume);
        if (const auto* secret = memberOf(&node, "secret"))
            addFilesOf("Secret", memberText(secret, "secretName"), *secret, volume);
        for (const auto& source : itemsOf(memberAt(&node, "projected.sources"))) {
            if (const auto* map = memberOf(&source, "configMap"))
                addFilesOf("ConfigMap", memberText(map, "name"), *map, volume);
            else if (const auto* secret = memberOf(&source, "secret"))
                addFilesOf("Secret", memberText(secret, "name"), *secret, volume);
        }
        m_volumes[memberText(&node, "name")] = std::move(volume);
    }
}

void Volumes::addFilesOf(std::string_view kind, const std::string& name, const yaml::Node& source, Volume& volume) const
{
    volume.hasFiles = true;
    const Manifest* found = m_cluster.find(kind, m_manifest.nameSpace, name);
    if (found == nullptr) {
        volume.areFilesKnown = volume.areFilesKnown && isTrue(memberOf(&source, "optional")) && m_cluster.isWhole;
        return;
    }
    volume.changesItsName = found->changesItsName;
    auto files = filesOf(*found);
    const auto& items = itemsOf(memberOf(&source, "items"));
    if (items.empty())
        volume.files.merge(files);
    for (const auto& item : items)
        if (const auto file = files.find(memberText(&item, "key")); file != files.end())
            volume.files[memberText(&item, "path")] = file->second;
}

void Volumes::addFiles(
    const yaml::Node& mount, const Volume& volume, const Environment& environment, Server& server) const
{
    const std::string& file = m_manifest.place.file;
    const Place place = placeOf(mount, file);
    const std::string path = tidyPath(memberText(&mount, "mountPath"));
    const Text part = filledIn(textOf(memberOf(&mount, "subPath"), file), environment);
    if (!volume.hasFiles || !volume.areFilesKnown) {
        server.files.push_back(unknownFile(path, place));
        server.areFilesKnown = server.areFilesKnown && !volume.hasFiles;
        return;
    }
    for (const auto& [name, document] : volume.files) {
        if (part.value.empty())
            server.files.push_back({.path = path + "/" + name, .document = document, .mount = place});
        else if (name == part.value)
            server.files.push_back({.path = path,
                .document = document,
                .isMountedAlone = !volume.changesItsName, // a new name replaces the pods
                .mount = place});
        else if (covers(part.value, name))
            server.files.push_back(
                {.path = path + name.substr(part.value.size()), .document = document, .mount = place});
    }
}

Storage Volumes::ownClaim(const Cluster& cluster, const yaml::Node& claim, const std::string& pod, const Place& place)
{
    return {.path = {},
        .identity = "claim:" + cluster.site + "/" + pod,
        .outlivesServer = Answer::Yes,
        .isNetworkFileSystem = isNetworkClaim(cluster, memberOf(&claim, "spec"), {}),
        .place = place};
}

Storage Volumes::storageOf(const yaml::Node& mount, const Volume& volume, const PodIdentity& pod,
    const Environment& environment, const Server& server) const
{
    const Place place = placeOf(mount, m_manifest.place.file);
    if (volume.isClaimTemplate)
        return ownClaim(
            m_cluster, *volume.node, memberText(&mount, "name") + "-" + pod.nameSpace + "-" + pod.name, place);
    Storage out;
    out.place = place;
    const auto* expression = memberOf(&mount, "subPathExpr");
    const Text part =
        filledIn(textOf(expression != nullptr ? expression : memberOf(&mount, "subPath"), place.file), environment);
    const auto identify = [&](const std::string& what) {
        if (part.known && !isTemplate(what))
            out.identity = m_cluster.site + "/" + what + "/" + part.value;
    };
    out.isNetworkFileSystem = isNetworkVolume(volume.node);
    if (const auto* claim = memberOf(volume.node, "persistentVolumeClaim")) {
        const std::string name = memberText(claim, "claimName");
        out.outlivesServer = Answer::Yes;
        identify("claim:" + pod.nameSpace + "/" + name);
        if (const auto* found = m_cluster.find("PersistentVolumeClaim", pod.nameSpace, name))
            out.isNetworkFileSystem = isNetworkClaim(m_cluster, memberOf(found->root.get(), "spec"), pod.nameSpace);
    } else if (const auto* nfs = memberOf(volume.node, "nfs")) {
        out.outlivesServer = Answer::Yes;
        identify("nfs:" + memberText(nfs, "server") + "/" + memberText(nfs, "path"));
    } else if (const auto* folder = memberOf(volume.node, "hostPath")) {
        out.outlivesServer = Answer::Yes;
        if (!server.machine.empty())
            identify("host:" + server.machine + "/" + memberText(folder, "path"));
    } else if (memberOf(volume.node, "ephemeral") != nullptr || volume.node->find("emptyDir") != nullptr) {
        out.outlivesServer = Answer::No;
        identify("pod:" + pod.nameSpace + "/" + pod.name + "/" + memberText(&mount, "name"));
    }
    return out;
}

void Volumes::mount(const yaml::Node& container, const PodIdentity& pod, const Environment& environment,
    const std::string& dataPath, Server& server) const
{
    const yaml::Node* dataMount = nullptr;
    std::size_t longest = 0;
    const auto& mounts = itemsOf(memberOf(&container, "volumeMounts"));
    for (const auto& mount : mounts) {
        const std::string path = tidyPath(memberText(&mount, "mountPath"));
        if (!dataPath.empty() && covers(path, dataPath) && path.size() >= longest) {
            dataMount = &mount;
            longest = path.size();
        }
    }
    for (const auto& mount : mounts) {
        const auto volume = m_volumes.find(memberText(&mount, "name"));
        if (volume == m_volumes.end()) {
            server.files.push_back(unknownFile(memberText(&mount, "mountPath"), placeOf(mount, m_manifest.place.file)));
            server.areFilesKnown = false;
        } else if (&mount == dataMount) {
            server.data = storageOf(mount, volume->second, pod, environment, server);
        } else {
            addFiles(mount, volume->second, environment, server);
        }
    }
    server.data.path = dataPath;
    if (dataMount == nullptr && !dataPath.empty()) {
        server.data.identity = m_cluster.site + "/pod:" + pod.nameSpace + "/" + pod.name;
        server.data.outlivesServer = Answer::No;
        server.data.isNetworkFileSystem = Answer::No;
        server.data.place = server.place;
    }
}

} // namespace halab::deploy::kubernetes
