#pragma once

// Implements dns_sd_configs, which discovers targets from DNS records (Prometheus' discovery/dns).

#include "host/dns/message.h"
#include "prometheus/discovery/source.h"

#include <string>
#include <vector>

namespace halab::prometheus {

class DnsSource final : public RefreshingSource {
public:
    DnsSource(DnsDiscovery config, TargetSourceContext context);

protected:
    void refresh() override;

private:
    void onLookupFinished(const std::string& name, const Result<std::vector<dns::DnsRecord>>& records);

    DnsDiscovery m_config;
    dns::DnsRecordType m_recordType;
    std::vector<Call> m_lookups;
    std::size_t m_pendingLookupCount = 0;
};

} // namespace halab::prometheus
