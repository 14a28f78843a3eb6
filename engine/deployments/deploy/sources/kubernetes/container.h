#pragma once

// Resolves the environment and command line of one container in one pod.

#include "deploy/sources/kubernetes/cluster.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// The pod metadata that is available through `fieldRef`.
struct PodIdentity {
    std::string name, nameSpace;
    /// The ordinal of a StatefulSet pod.
    std::optional<int> index;
    std::map<std::string, std::string> labels;
};

struct ContainerEnvironment {
    std::map<std::string, SourceValue> variables;
    /// True if `variables` is complete. False if `envFrom` refers to an object that is not in the input.
    bool isKnown = true;
};

/// Resolves the container's `envFrom` and `env`, and adds HOSTNAME.
ContainerEnvironment environmentOf(
    const ManifestCluster& cluster, const yaml::Node& container, const PodIdentity& pod, const std::string& file);

/// Expands references such as $(POD_IP) as Kubernetes does.
SourceValue expandEnvReferences(SourceValue text, const ContainerEnvironment& environment);

struct ContainerCommand {
    std::vector<SourceValue> words; ///< `command` followed by `args`.
    /// True if `words` is the server's actual command line. False if `command` starts a shell, whose script builds the
    /// command line.
    bool isKnown = true;
    bool usesImageDefaults = false; ///< True if neither `command` nor `args` is set.
    bool hasEntrypoint = false; ///< True if `command` overrides the image's entrypoint.
};

ContainerCommand commandOf(
    const yaml::Node& container, const ContainerEnvironment& environment, const std::string& file);

/// Returns a gap if runAsNonRoot is set without a user ID, for an image that names its user. The kubelet refuses that.
/// `container` may be nullptr.
std::vector<Gap> findUnverifiableUser(
    const yaml::Node* pod, const yaml::Node* container, const std::string& image, const std::string& file);

} // namespace halab::deploy::kubernetes
