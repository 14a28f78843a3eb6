#pragma once

// What decides whether the pods of a Kubernetes workload or operator resource can start, and how a change reaches them.
// The reader fills it in for `halab check` and `halab pair`.

#include "base/source_location.h"
#include "base/yaml.h"

#include <cstddef>
#include <map>
#include <memory>
#include <string>

namespace halab::deploy {

struct KubernetesWorkload {
    /// What happens to a running pod when its template changes.
    enum class Update { StopsOldPodFirst, StartsNewPodFirst, WaitsForDelete, SkipsFirstPod };
    /// Whether the claims of the pods get volumes, from best to worst.
    enum class VolumeSupply {
        Sufficient,
        Unknown, ///< The volumes are made by hand, and the files do not list them.
        TooFewVolumes, ///< The files list hand-made volumes, and none is left for a pod.
        VolumeTaken, ///< A claim names the volume of another claim.
    };

    std::string kind = {}, name = {}; ///< As in the cluster, after any kustomization.
    std::string nameSpace = {}; ///< Empty if no file names it.
    std::string container = {}; ///< The name of the server's container.
    /// The object's spec after all patches, and the pod spec in it. They are the same for an operator resource.
    std::shared_ptr<const yaml::Node> spec = {}, pod = {};
    std::string dataVolume = {}; ///< The name of the volume with the server's data. May be empty.
    /// Changes if the pods are replaced: with their template, and with the hashed names of the objects that they use.
    std::size_t podDigest = 0;

    Update update = Update::StopsOldPodFirst;
    SourceLocation updateLocation = {};
    /// True if a second pod of this Deployment could not use a claim or the data folder while the first one runs.
    bool holdsVolumeAlone = false;
    bool hasHostPorts = false;
    bool hasBudget = false; ///< True if a PodDisruptionBudget may select one of the pods.

    VolumeSupply volumeSupply = VolumeSupply::Sufficient;
    std::string podWithoutVolume = {};
    /// The node to which its local volume ties a pod, by the name of the pod's server.
    std::map<std::string, std::string> volumeNodeByPod = {};
    SourceLocation claimLocation = {}; ///< The setting that chooses the volumes of the pods.
};

} // namespace halab::deploy
