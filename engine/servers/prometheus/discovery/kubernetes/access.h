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
    /// The namespace of the pod that Prometheus runs in. Set only if own_namespace is enabled and the pod's service
    /// account is used.
    std::string ownNamespace;
};

/// Returns the address of the API server and the credentials for it. Uses `kubeconfig_file` if set, otherwise
/// `api_server`, otherwise the pod's service account. Errors that Prometheus also reports have Prometheus' wording.
Result<ApiServerAccess> resolveApiAccess(
    const KubernetesDiscovery& config, const Disk& disk, const std::map<std::string, std::string>& environment);

} // namespace halab::prometheus::kubernetes
