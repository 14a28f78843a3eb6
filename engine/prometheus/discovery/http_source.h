#pragma once

// Implements http_sd_configs, which fetches a target list from a URL (Prometheus' discovery/http).

#include "prometheus/discovery/source.h"

namespace halab::prometheus {

class HttpSource final : public AskedSource {
public:
    HttpSource(HttpDiscovery config, SourceSetting setting);

protected:
    void ask() override;

private:
    void heard(const Result<http::Response>& answer);
    Result<std::vector<TargetGroup>> targetsIn(const Result<http::Response>& answer) const;

    HttpDiscovery m_config;
    std::unique_ptr<outbound::Client> m_client;
    Call m_call;
};

} // namespace halab::prometheus
