#pragma once

// Groups compose files into projects and merges their services.

#include "deploy/sources/compose/service.h"

#include <string>
#include <vector>

namespace halab::deploy::compose {

/// A set of compose files that are started together.
struct ComposeProject {
    std::string folder;
    /// Names the network scope in which the project's host names resolve. Becomes the DeployedServer::site of its
    /// servers.
    std::string site;
    std::vector<std::string> files; ///< Paths of the project's Compose files. Later files override earlier ones.
    Tristate isInSwarm = Tristate::Unknown; ///< Whether a script deploys it to a Swarm; Unknown if no script starts it.
    /// The entries of `files` that are only assumed to be started with the others.
    std::vector<std::string> assumedFiles = {};
};

/// Returns all compose projects in the input. Files that a script starts together form one project. In each folder, the
/// default file and its override file form the main project. Another file joins the main project if its services are
/// all new, or if it is a partial override that the user named. A self-contained file that redefines services forms a
/// separate project.
std::vector<ComposeProject> findProjects(DeploymentInput& input);

/// Returns the project's services, merged from all its files, `extends` and `include`. Fills `topLevel`, and adds the
/// names of interpolated variables to `referencedVariables` unless it is nullptr.
std::vector<ComposeService> readServices(DeploymentInput& input, const ComposeProject& project,
    const VariableMap& variables, TopLevelElements& topLevel, std::set<std::string>* referencedVariables);

} // namespace halab::deploy::compose
