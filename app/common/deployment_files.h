#pragma once

// Reads the deployment that a command line names, for check, drill, draw, run, pair and export.

#include "base/flags.h"
#include "deploy/sources/source.h"

#include <string>
#include <vector>

namespace halab::app {

struct DeploymentFileOptions {
    std::string command = "halab run"; ///< The command that messages suggest running again.
    bool rendersWithTools = false;
    std::string deploymentName = {};

    void registerRenderFlag(Flags& flags);
    void registerDeploymentFlag(Flags& flags);
    /// Registers --render and --deployment.
    void registerFlags(Flags& flags);
};

/// Reads `paths` and the files that they refer to. The path "-" is standard input. Fails if tools were to render the
/// files and none of them succeeded.
Result<deploy::DeploymentInput> readDeploymentFiles(
    const Disk& disk, const std::vector<std::string>& paths, const DeploymentFileOptions& options);

/// Returns true if `path` exists or is "-".
bool isReadablePath(const std::string& path);

} // namespace halab::app
