#pragma once

// Reads Dockerfiles that extend a Prometheus or Alertmanager image, typically by copying a configuration into it.

#include "deploy/sources/container.h"

#include <string>

namespace halab::deploy {

/// Fills in the settings that `container` lacks from the last stage of a Dockerfile. The container's image becomes the
/// base image of that stage. `context` is the build context folder. Records a gap if the Dockerfile is not among the
/// input files.
void applyDockerfile(
    DeploymentInput& input, const std::string& dockerfile, const std::string& context, DockerContainer& container);

} // namespace halab::deploy
