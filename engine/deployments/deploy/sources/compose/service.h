#pragma once

// Parses one service of a compose project.

#include "base/edit/text_edit.h"
#include "deploy/sources/container.h"
#include "deploy/sources/variables.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::deploy::compose {

/// The top-level volumes, networks, configs and secrets of a project, by name. Later files override earlier ones.
struct TopLevelElements {
    /// The YAML definition of one Compose volume, network, config or secret, and the file that contains it.
    struct Entry {
        const yaml::Node* node = nullptr;
        std::string file;
    };
    std::map<std::string, Entry> volumes, networks, configs, secrets;
    std::vector<Gap> gaps; ///< Included files that could not be read.
};

/// A service after merging all its definitions and interpolating variables.
struct ComposeService {
    std::string name;
    SourceLocation location;
    SourceValue image;
    /// The paths of the build context and the Dockerfile, from the service's `build` key. Empty if the service does not
    /// build its image.
    std::string buildContext, dockerfile;
    std::optional<std::vector<SourceValue>> entrypoint, command;
    std::map<std::string, SourceValue> environment;
    bool isEnvironmentKnown = true;
    std::vector<ContainerVolume> volumes;
    std::vector<PublishedPort> publishedPorts;
    /// Maps each network to the service's aliases and static address on it.
    std::map<std::string, std::vector<std::string>> networks;
    std::string networkMode, containerName, hostName;
    SourceValue user;
    /// (host name, address) pairs from `extra_hosts` and `links`. The address is empty if unknown.
    std::vector<std::pair<std::string, std::string>> extraHosts;
    std::map<std::string, std::string> labels;
    PlatformSettings platform;
    bool isDisabledByProfile = false; ///< True if the service has profiles and COMPOSE_PROFILES selects none of them.
    std::set<std::string> assumedProfiles; ///< The service's profiles, if no file says which are started.
    SourceLocation profilesLocation;
    std::optional<int> replicas;
    bool isGlobal = false; ///< True for `deploy.mode: global`: one container on each Swarm node.
    /// Whether the service runs in Docker Swarm. Yes if it uses Swarm-only keys. Unknown if it has a `deploy` section
    /// that is also valid for plain Compose.
    Tristate isInSwarm = Tristate::No;
    SourceLocation replicasLocation;
    std::string nodeConstraints; ///< Swarm placement constraints, sorted and each prefixed with "|".
    bool isOncePerNode = false; ///< True for `max_replicas_per_node: 1`.
    std::vector<Gap> gaps;
};

/// The project-wide state that is needed to parse a service.
struct ComposeContext {
    DeploymentInput* input = nullptr;
    const TopLevelElements* topLevel = nullptr;
    const VariableMap* variables = nullptr;
    /// Receives the names of interpolated variables; may be nullptr.
    std::set<std::string>* referencedVariables = nullptr;
    std::string site;
    std::vector<std::string> projectFiles; ///< The files that are merged, without those of `include` and `extends`.
    edit::SourceFiles sourceFiles{input->files};

    /// Returns the folder at which the relative paths in `file` start. Merged files share that of the first one.
    std::string baseFolderOf(const std::string& file) const;
};

/// Merges the definition `node` from `file` into `service`, as Compose merges override files.
void readService(
    const ComposeContext& context, const yaml::Node& node, const std::string& file, ComposeService& service);

} // namespace halab::deploy::compose
