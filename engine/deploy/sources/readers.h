#pragma once

// Entry points of the deployment sources, for the table in source.cpp. Each adds the servers that it finds to
// `input.deployment`.

namespace halab::deploy {

struct Reading;

/// Reads manifests, kustomizations, prometheus-operator resources and Helm values.
void readKubernetes(Reading& reading);
void readCompose(Reading& reading);
void readDocker(Reading& reading); ///< Reads scripts that call `docker run`, and Podman .container files.
void readDebian(Reading& reading); ///< Reads /etc/default files and systemd units.
void readPlain(Reading& reading); ///< Reads configuration files that no other source has used.

} // namespace halab::deploy
