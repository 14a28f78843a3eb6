#pragma once

// Resolves a container's volume mounts: the files from ConfigMaps and Secrets, and the storage for its data.

#include "deploy/sources/kubernetes/container.h"

#include <map>
#include <string>

namespace halab::deploy::kubernetes {

/// The volumes of a pod spec, read once for all replicas.
class PodVolumes {
public:
    /// Reads the volumes of the pod spec `pod`. `claims` is the `volumeClaimTemplates` list, from which each pod gets
    /// its own claims.
    PodVolumes(
        const ManifestCluster& cluster, const yaml::Node* pod, const yaml::Node* claims, const Manifest& manifest);

    /// Fills in the server's mounted files and the storage behind its data directory. `dataPath` is empty if unknown.
    void mount(const yaml::Node& container, const PodIdentity& pod, const ContainerEnvironment& environment,
        const std::string& dataPath, DeployedServer& server) const;

    /// Returns the storage that a volume claim template provides to `pod`.
    static ServerStorage claimTemplateStorage(const ManifestCluster& cluster, const yaml::Node& claim,
        const std::string& pod, const SourceLocation& location);

private:
    struct Volume {
        const yaml::Node* node = nullptr;
        bool isClaimTemplate = false;
        /// True if the volume's files come from ConfigMaps or Secrets. The content of other volumes is unknown.
        bool hasFiles = false;
        /// False if a referenced ConfigMap or Secret is not in the input.
        bool areFilesKnown = true;
        /// True if the volume's ConfigMap or Secret has a content hash in its name. Changing the content then changes
        /// the name, so Kubernetes replaces the pods.
        bool hasNameSuffixHash = false;
        std::map<std::string, SourceDocument> files;
    };

    /// Adds the files of the ConfigMap or Secret `name` to `volume`, honouring `items` and `optional` in `source`.
    void loadVolumeFiles(
        std::string_view kind, const std::string& name, const yaml::Node& source, Volume& volume) const;
    void addMountedFiles(const yaml::Node& mount, const Volume& volume, const ContainerEnvironment& environment,
        DeployedServer& server) const;
    ServerStorage storageOf(const yaml::Node& mount, const Volume& volume, const PodIdentity& pod,
        const ContainerEnvironment& environment, const DeployedServer& server) const;

    const ManifestCluster& m_cluster;
    const Manifest& m_manifest;
    std::map<std::string, Volume> m_volumes;
};

} // namespace halab::deploy::kubernetes
