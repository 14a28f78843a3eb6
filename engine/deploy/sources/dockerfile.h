#pragma once

// Reads Dockerfiles that extend a Prometheus or Alertmanager image, typically by copying a configuration into it.

#include "deploy/sources/container.h"

#include <string>

namespace halab::deploy {

/// Applies the last stage of a Dockerfile as defaults to `container` and sets its image to that stage's base image.
/// `context` is the build context folder. Records a gap if the Dockerfile is not among the input files.
void applyDockerfile(
    DeploymentInput& input, const std::string& dockerfile, const std::string& context, DockerContainer& container);

} // namespace halab::deploy
