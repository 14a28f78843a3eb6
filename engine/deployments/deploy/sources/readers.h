#pragma once

// Entry points of the deployment sources, for readDeployment(). Each adds the servers that it finds to
// `input.deployment`.

namespace halab::deploy {

struct DeploymentInput;

/// Reads manifests, kustomizations, prometheus-operator resources and Helm values.
void readKubernetes(DeploymentInput& input);
void readCompose(DeploymentInput& input);
void readDocker(DeploymentInput& input); ///< Reads scripts that call `docker run`, and Podman .container files.
void readDebian(DeploymentInput& input); ///< Reads /etc/default files and systemd units.
void readStandaloneConfigs(DeploymentInput& input); ///< Reads configuration files that no other reader has used.

} // namespace halab::deploy
