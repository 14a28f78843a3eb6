#pragma once

// Paths on the servers' machines, and who uses them. The rollout's checks compare its actions with these.

#include "base/yaml.h"

#include <string>
#include <vector>

namespace halab::pairing {

/// A file or folder of the first machine. Its path is absolute, starts with "~/", or is relative to the folder in which
/// the rollout runs.
struct PathUse {
    enum class Role {
        Data, ///< A server keeps its data there.
        NewData, ///< A new server on the same machine does, and the rollout must create it.
        Foreign, ///< Only a program outside the pair uses it.
        Configuration,
    };

    std::string path;
    Role role;
    std::string user; ///< The service or unit.
};

/// Returns true if `path` is `folder`, or lies below it.
bool isInFolder(const std::string& folder, const std::string& path);
/// Returns the path that leads from `folder` to `path`, or "." if they are the same. An absolute `path` stays if
/// `folder` is relative.
std::string pathFrom(const std::string& folder, const std::string& path);

/// Returns the files and patterns that a configuration names for reading, as it spells them.
std::vector<const yaml::Node*> listNamedFiles(const yaml::Node& configuration);

} // namespace halab::pairing
