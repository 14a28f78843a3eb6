#pragma once

// Implements dns_sd_configs, which discovers targets from DNS records (Prometheus' discovery/dns).

#include "host/dns/message.h"
#include "prometheus/discovery/source.h"

#include <string>
#include <vector>

namespace halab::prometheus {

class DnsSource final : public AskedSource {
public:
    DnsSource(DnsDiscovery config, SourceSetting setting);

protected:
    void ask() override;

private:
    void heard(const std::string& name, const Result<std::vector<dns::Record>>& records);

    DnsDiscovery m_config;
    dns::Type m_type;
    std::vector<Call> m_calls;
    std::size_t m_waiting = 0;
};

} // namespace halab::prometheus
