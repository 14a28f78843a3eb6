#pragma once

// Determines the address of the Kubernetes API server and the credentials for it.

#include "base/url.h"
#include "host/disk.h"
#include "host/outbound/client_config.h"
#include "prometheus/config/discovery_config.h"

#include <map>
#include <string>

namespace halab::prometheus::kubernetes {

struct ApiServerAccess {
    Url server;
    outbound::ClientConfig client;
    std::string ownNamespace; ///< The namespace of the pod that this server runs in. Empty unless own_namespace is set.
};

/// Returns the access settings from the kubeconfig file, from `api_server`, or else from the pod's service account.
/// Errors use the messages of Prometheus' client if it has one.
Result<ApiServerAccess> resolveApiAccess(
    const KubernetesDiscovery& config, const Disk& disk, const std::map<std::string, std::string>& environment);

} // namespace halab::prometheus::kubernetes
