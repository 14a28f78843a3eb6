#pragma once

// Groups compose files into projects and merges their services.

#include "deploy/sources/compose/service.h"

#include <string>
#include <vector>

namespace halab::deploy::compose {

/// The top-level key with which a Compose file says that it runs on another machine than the rest of its folder.
inline constexpr char otherMachineKey[] = "x-halab-machine";

/// A set of compose files that are started together.
struct ComposeProject {
    std::string folder;
    /// Names the network scope in which the project's host names resolve. Becomes the DeployedServer::site of its
    /// servers.
    std::string site;
    std::vector<std::string> files; ///< Paths of the project's Compose files. Later files override earlier ones.
    /// Whether a script deploys this Compose project to a Docker Swarm. Unknown if no script starts the project.
    Tristate isInSwarm = Tristate::Unknown;
    /// The Compose files in `files` that are only assumed to belong to this project. Nothing confirms that they are
    /// started together with the project's other files.
    std::vector<std::string> assumedFiles = {};
};

/// Groups the input's Compose files into projects:
/// - Files that a script starts together form one project.
/// - In each folder, the default Compose file and its override file form the main project.
/// - Another file joins the main project if all its services are new.
/// - A partial override file joins the main project if the user named that file.
/// - A self-contained file that redefines services, or has `otherMachineKey`, forms a separate project.
std::vector<ComposeProject> findProjects(DeploymentInput& input);

/// Returns the project's services, merged from all its files, `extends` and `include`. Fills `topLevel`, and adds the
/// names of interpolated variables to `referencedVariables` unless it is nullptr.
std::vector<ComposeService> readServices(DeploymentInput& input, const ComposeProject& project,
    const VariableMap& variables, TopLevelElements& topLevel, std::set<std::string>* referencedVariables);

} // namespace halab::deploy::compose
