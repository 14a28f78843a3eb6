#pragma once

// Implements docker_sd_configs, which discovers the containers of a Docker daemon (Prometheus' discovery/moby).

#include "base/json.h"
#include "prometheus/discovery/source.h"

#include <functional>
#include <string>

namespace halab::prometheus {

class DockerSource final : public RefreshingSource {
public:
    DockerSource(DockerDiscovery config, TargetSourceContext context);

protected:
    void refresh() override;

private:
    using ResponseCallback = std::function<void(const Result<http::Response>&)>;

    Status parseDaemonAddress();
    void request(const std::string& method, const std::string& path, ResponseCallback callback);
    /// Requests a JSON list and passes it to `callback`. On an error, it fails the refresh with a message that starts
    /// with `errorPrefix`.
    void requestList(
        const std::string& path, const std::string& errorPrefix, std::function<void(json::Value)> callback);
    void requestContainers();
    std::string filtersJson() const;

    DockerDiscovery m_config;
    std::unique_ptr<outbound::Client> m_client;
    Url m_daemonUrl;
    std::string m_socketPath; ///< the daemon's Unix socket; empty for TCP
    /// The version prefix of Docker API paths, such as "/v1.43". Empty until the daemon has reported its version.
    std::string m_apiVersionPrefix;
    Call m_pendingRequest;
};

} // namespace halab::prometheus
