#pragma once

// Implements docker_sd_configs, which discovers the containers of a Docker daemon (Prometheus' discovery/moby).

#include "base/json.h"
#include "prometheus/discovery/source.h"

#include <functional>
#include <string>

namespace halab::prometheus {

class DockerSource final : public AskedSource {
public:
    DockerSource(DockerDiscovery config, SourceSetting setting);

protected:
    void ask() override;

private:
    using Then = std::function<void(const Result<http::Response>&)>;

    Status readPlace();
    void request(const std::string& method, const std::string& path, Then then);
    /// Requests a JSON list and passes it to `callback`. On an error, it fails the refresh with a message that starts
    /// with `errorPrefix`.
    void requestList(const std::string& path, const std::string& what, std::function<void(json::Value)> then);
    void requestContainers();
    std::string filters() const;

    DockerDiscovery m_config;
    std::unique_ptr<outbound::Client> m_client;
    Url m_place;
    std::string m_socketPath; ///< the daemon's Unix socket; empty for TCP
    std::string m_version; ///< such as "/v1.43"; empty until the daemon has reported it
    Call m_call;
};

} // namespace halab::prometheus
