#pragma once

// Resolves a container's volume mounts: the files from ConfigMaps and Secrets, and the storage for its data.

#include "deploy/sources/kubernetes/container.h"

#include <map>
#include <string>

namespace halab::deploy::kubernetes {

/// The volumes of a pod spec, read once for all replicas.
class Volumes {
public:
    /// `claims` is the `volumeClaimTemplates` list, from which each pod gets its own claims.
    Volumes(const Cluster& cluster, const yaml::Node* pod, const yaml::Node* claims, const Manifest& manifest);

    /// Fills in the server's mounted files and the storage behind its data directory. `dataPath` is empty if unknown.
    void mount(const yaml::Node& container, const PodIdentity& pod, const Environment& environment,
        const std::string& dataPath, Server& server) const;

    /// Returns the storage that a volume claim template provides to `pod`.
    static Storage ownClaim(
        const Cluster& cluster, const yaml::Node& claim, const std::string& pod, const Place& place);

private:
    struct Volume {
        const yaml::Node* node = nullptr;
        bool isClaimTemplate = false;
        bool hasFiles = false; ///< True for ConfigMap and Secret volumes; the content of others is unknown.
        /// False if a referenced ConfigMap or Secret is not in the input.
        bool areFilesKnown = true;
        /// True if the source object is renamed when its content changes, which replaces the pods.
        bool changesItsName = false;
        std::map<std::string, Document> files;
    };

    /// Adds the files of the ConfigMap or Secret `name` to `volume`, honouring `items` and `optional` in `source`.
    void addFilesOf(std::string_view kind, const std::string& name, const yaml::Node& source, Volume& volume) const;
    void addFiles(const yaml::Node& mount, const Volume& volume, const Environment& environment, Server& server) const;
    Storage storageOf(const yaml::Node& mount, const Volume& volume, const PodIdentity& pod,
        const Environment& environment, const Server& server) const;

    const Cluster& m_cluster;
    const Manifest& m_manifest;
    std::map<std::string, Volume> m_volumes;
};

} // namespace halab::deploy::kubernetes
