#pragma once

// Implements http_sd_configs, which fetches a target list from a URL (Prometheus' discovery/http).

#include "prometheus/discovery/source.h"

namespace halab::prometheus {

class HttpSource final : public RefreshingSource {
public:
    HttpSource(HttpDiscovery config, TargetSourceContext context);

protected:
    void refresh() override;

private:
    void onResponse(const Result<http::Response>& response);
    Result<std::vector<TargetGroup>> parseTargets(const Result<http::Response>& response) const;

    HttpDiscovery m_config;
    std::unique_ptr<outbound::Client> m_client;
    Call m_pendingRequest;
};

} // namespace halab::prometheus
