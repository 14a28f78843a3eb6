#pragma once

// Reads which files and folders of its machine each service of a Compose project uses. Unlike the reader of
// deployments, it keeps the paths as Compose would use them, so that they also hold on another machine.

#include "deploy/sources/compose/project.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::pairing {

/// All paths are absolute, start with "~/", or are relative to the project's folder.
struct ServicePaths {
    struct Mount {
        std::string target;
        std::string source; ///< Empty unless it is a bind mount with a known source.
        bool hasUnknownSource = false; ///< True if a variable in the source has no value.
    };

    std::vector<Mount> mounts = {};
    std::vector<std::string> environmentFiles = {};
    std::vector<std::string> buildPaths = {}; ///< The build context and the Dockerfile.
    std::set<std::string> variables = {}; ///< The names in `.env` that its definition needs.

    /// Returns the innermost mount that holds `path` in the container, or nullptr.
    const Mount* findMount(const std::string& path) const;
    /// Returns where `path` in the container is on the machine, or an empty string if that is not a bind mount.
    std::string findSource(const std::string& path) const;
    std::vector<std::string> listAll() const;
};

/// Returns the paths of each service, by its name.
std::map<std::string, ServicePaths> readServicePaths(
    const std::map<std::string, std::string>& files, const deploy::compose::ComposeProject& project);

/// Returns the names in a list or map of a service, such as `networks` or `secrets`. `nameKey` is that of the long
/// form.
std::vector<std::string> listReferences(const yaml::Node& definition, std::string_view key, std::string_view nameKey);

} // namespace halab::pairing
