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

struct Environment {
    std::map<std::string, Text> variables;
    bool isKnown = true; ///< False if `envFrom` refers to an object that is not in the input.
};

/// Resolves the container's `envFrom` and `env`, and adds HOSTNAME.
Environment environmentOf(
    const Cluster& cluster, const yaml::Node& container, const PodIdentity& pod, const std::string& file);

/// Expands references such as $(POD_IP) as Kubernetes does.
Text filledIn(Text text, const Environment& environment);

struct Command {
    std::vector<Text> words; ///< `command` followed by `args`.
    bool isKnown = true; ///< False if a shell script builds the command line.
    bool isOfTheImage = false; ///< True if neither `command` nor `args` is set.
    bool hasProgram = false; ///< True if `command` overrides the image's entrypoint.
};

Command commandOf(const yaml::Node& container, const Environment& environment, const std::string& file);

} // namespace halab::deploy::kubernetes
