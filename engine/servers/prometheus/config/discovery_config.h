#pragma once

// The service discovery settings of a scrape job or an Alertmanager block.

#include "base/time.h"
#include "host/outbound/client_config.h"
#include "model/labels.h"

#include <map>
#include <string>
#include <vector>

namespace halab::prometheus {

/// Targets that share labels (an element of static_configs).
struct TargetGroup {
    std::vector<std::string> targets;
    model::Labels labels;

    bool operator==(const TargetGroup&) const = default;
};

/// One element of file_sd_configs.
struct FileDiscovery {
    /// Glob patterns. The server resolves them relative to the configuration file's directory.
    std::vector<std::string> files;
    Duration refreshInterval = std::chrono::minutes{5};

    bool operator==(const FileDiscovery&) const = default;
};

/// One element of dns_sd_configs.
struct DnsDiscovery {
    std::vector<std::string> names;
    std::string type = "SRV"; ///< record type: SRV, A, AAAA, MX or NS
    long long port = 0; ///< the target port for all record types except SRV
    Duration refreshInterval = std::chrono::seconds{30};

    bool operator==(const DnsDiscovery&) const = default;
};

/// One element of http_sd_configs.
struct HttpDiscovery {
    std::string url;
    Duration refreshInterval = std::chrono::seconds{60};
    outbound::ClientConfig client;

    bool operator==(const HttpDiscovery&) const = default;
};

/// One element of docker_sd_configs.
struct DockerDiscovery {
    struct Filter {
        std::string name;
        std::vector<std::string> values;

        bool operator==(const Filter&) const = default;
    };

    /// Address of the Docker daemon, such as unix:///var/run/docker.sock, tcp://127.0.0.1:2375 or an HTTP URL.
    std::string host;
    long long port = 80;
    std::vector<Filter> filters;
    std::string hostNetworkingHost = "localhost";
    /// True if only the first network of a container yields targets (`match_first_network`, since Prometheus 2.54).
    bool matchFirstNetwork = true;
    Duration refreshInterval = std::chrono::seconds{60};
    outbound::ClientConfig client;

    bool operator==(const DockerDiscovery&) const = default;
};

/// One element of kubernetes_sd_configs.
struct KubernetesDiscovery {
    struct Selector {
        std::string role, label, field;

        bool operator==(const Selector&) const = default;
    };

    /// The kind of Kubernetes object to discover: node, service, pod, endpoints, endpointslice or ingress.
    std::string role;
    /// Address of the Kubernetes API server. If empty, kubeconfigFile or the in-cluster configuration is used.
    std::string apiServer;
    std::string kubeconfigFile;
    bool ownNamespace = false;
    /// The namespaces in which to discover targets. An empty list means all namespaces, unless `ownNamespace` is set.
    std::vector<std::string> namespaces;
    std::vector<Selector> selectors;
    /// The attach_metadata settings: whether targets get the metadata of their node and of their namespace.
    bool attachNode = false, attachNamespace = false;
    outbound::ClientConfig client;

    bool operator==(const KubernetesDiscovery&) const = default;
};

/// All supported *_sd_configs of one scrape job or Alertmanager block.
struct Discoveries {
    std::vector<FileDiscovery> files;
    std::vector<DnsDiscovery> dns;
    std::vector<HttpDiscovery> http;
    std::vector<DockerDiscovery> docker;
    std::vector<KubernetesDiscovery> kubernetes;

    bool operator==(const Discoveries&) const = default;
};

} // namespace halab::prometheus
