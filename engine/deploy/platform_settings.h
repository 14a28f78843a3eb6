#pragma once

// What Docker, systemd or Kubernetes gives a server besides its flags and files. The readers record it, so that an
// export can carry it over or list its loss.

#include "base/yaml.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace halab::deploy {

struct PlatformSettings {
    /// Kubernetes quantities by "requests.cpu", "requests.memory", "limits.cpu" and "limits.memory".
    std::map<std::string, std::string> resources = {};
    /// The settings that the model has no field for, such as "tolerations". The values are for comparison only, because
    /// they may contain secrets.
    std::map<std::string, std::string> others = {};
    /// The spec of the server's operator resource, or nullptr. Lists that it keeps in available Secrets are inlined.
    std::shared_ptr<const yaml::Node> operatorSpec = {};
    /// The user's values of the kube-prometheus-stack release that runs the server, or nullptr.
    std::shared_ptr<const yaml::Node> chartValues = {};

    /// Records a Compose key, a `docker run` option or a systemd directive, if it sets CPU or memory.
    void readResourceOption(std::string_view name, const std::string& value);
    /// Records the `resources` of a container or an operator resource.
    void readKubernetesResources(const yaml::Node& owner);
    /// Adds the members of `map` to `others`, except for the space-separated `modelledKeys`.
    void readOthers(const yaml::Node& map, std::string_view modelledKeys);
};

/// Parses a Kubernetes quantity such as "1.5Gi" or "250m". Returns std::nullopt if it is invalid or not positive.
std::optional<double> parseQuantity(const std::string& text);

} // namespace halab::deploy
