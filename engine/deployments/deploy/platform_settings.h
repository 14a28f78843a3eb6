#pragma once

// What Docker, systemd or Kubernetes gives a server besides its flags and files. The readers record it, so that an
// export can carry it over or list its loss.

#include "base/yaml.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// An object from which prometheus-operator takes rules or scrape jobs for a Prometheus.
struct SelectedResource {
    std::string kind; ///< Such as "ServiceMonitor". "Secret" stands for additionalScrapeConfigs that are unavailable.
    std::string name, nameSpace = {};
    std::map<std::string, std::string> labels = {};
    std::shared_ptr<const yaml::Node> root = {};
    bool isFromChart = false; ///< kube-prometheus-stack makes it from its values.
    bool watchesServers = false; ///< It is a monitor of the deployment's own Prometheus servers or Alertmanagers.
    /// The rule file or the job that stands for it in DeployedServer::operatorGeneratedFiles. Empty if there is none.
    std::string generatedName = {};
};

struct PlatformSettings {
    /// Kubernetes quantities by "requests.cpu", "requests.memory", "limits.cpu" and "limits.memory".
    std::map<std::string, std::string> resources = {};
    /// The settings that the model has no field for, such as "tolerations", in the form of canonicalYaml(). They
    /// may contain secrets.
    std::map<std::string, std::string> others = {};
    /// The spec of the server's operator resource, or nullptr. Lists that it keeps in available Secrets are inlined.
    std::shared_ptr<const yaml::Node> operatorSpec = {};
    /// The user's values of the kube-prometheus-stack release that runs the server, or nullptr.
    std::shared_ptr<const yaml::Node> chartValues = {};
    /// What the server's Prometheus resource selects, or nullptr.
    std::shared_ptr<const std::vector<SelectedResource>> selectedResources = {};
    std::string nameSpace = {}; ///< The namespace of the operator resource. Empty if no file names it.

    /// Records a Compose key, a `docker run` option or a systemd directive that the model has no other field for: in
    /// `resources` if it sets CPU or memory, and otherwise in `others`.
    void readOption(const std::string& name, const std::string& value);
    /// Records the `resources` of a container or an operator resource.
    void readKubernetesResources(const yaml::Node& owner);
    /// Adds the members of `map` to `others`, except for the space-separated `modelledKeys`. Each name starts
    /// with `prefix`.
    void readOthers(const yaml::Node& map, std::string_view modelledKeys, const std::string& prefix = {});
};

/// Parses a Kubernetes quantity such as "1.5Gi" or "250m". Returns std::nullopt if it is invalid or not positive.
std::optional<double> parseQuantity(const std::string& text);

} // namespace halab::deploy
