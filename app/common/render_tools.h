#pragma once

// Runs the installed helm, kustomize and Docker Compose for --render.

#include "deploy/sources/source.h"

#include <string>

namespace halab::app {

/// Runs `command` without a shell and returns its output. Fails after two minutes, or beyond 16 MiB.
Result<std::string> runRenderTool(const deploy::RenderCommand& command);

/// Makes the host paths that `docker compose config` has resolved relative to `folder` again, so that they match the
/// input files. Paths such as /etc/localtime that share no folder with it stay. Other texts are returned unchanged.
std::string withRelativeComposePaths(const std::string& text, const std::string& folder);

} // namespace halab::app
