#include "prometheus/discovery/dns_source.h"

#include "host/dns/lookup.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

std::string withoutTrailingDots(std::string name)
{
    while (name.ends_with('.'))
        name.pop_back();
    return name;
}

/// Adds the target for a DNS record to `out`. Consecutive records with the same labels, such as A records, share a
/// group.
void addRecord(const std::string& name, const dns::DnsRecord& record, std::uint16_t port, std::vector<TargetGroup>& out)
{
    model::Labels labels{{"__meta_dns_name", name}};
    switch (record.type) {
    case dns::DnsRecordType::CNAME:
        return;
    case dns::DnsRecordType::SRV:
        labels.set("__meta_dns_srv_record_target", record.target);
        labels.set("__meta_dns_srv_record_port", std::to_string(record.port));
        port = record.port;
        break;
    case dns::DnsRecordType::MX:
        labels.set("__meta_dns_mx_record_target", record.target);
        break;
    case dns::DnsRecordType::NS:
        labels.set("__meta_dns_ns_record_target", record.target);
        break;
    case dns::DnsRecordType::A:
    case dns::DnsRecordType::AAAA:
        break;
    }
    const std::string address = Endpoint{withoutTrailingDots(record.target), port}.toString();
    if (!out.empty() && out.back().labels == labels)
        out.back().targets.push_back(address);
    else
        out.push_back({{address}, std::move(labels)});
}

} // namespace

DnsSource::DnsSource(DnsDiscovery config, TargetSourceContext context)
    : RefreshingSource(std::move(context), "dns", config.refreshInterval)
    , m_config(std::move(config))
    , m_recordType(dns::parseRecordType(m_config.type))
{
}

void DnsSource::refresh()
{
    m_lookups.clear();
    m_pendingLookupCount = m_config.names.size();
    m_lookups.reserve(m_pendingLookupCount);
    for (const std::string& name : m_config.names)
        m_lookups.push_back(dns::lookUpRecords(host(), {name, static_cast<std::uint16_t>(m_config.port)}, m_recordType,
            [this, name](const Result<std::vector<dns::DnsRecord>>& records) { onLookupFinished(name, records); }));
}

void DnsSource::onLookupFinished(const std::string& name, const Result<std::vector<dns::DnsRecord>>& records)
{
    metrics().counter("prometheus_sd_dns_lookups_total", "The number of DNS-SD lookups.").add();
    if (records) {
        std::vector<TargetGroup> groups;
        for (const dns::DnsRecord& record : *records)
            addRecord(name, record, static_cast<std::uint16_t>(m_config.port), groups);
        reportTargets(name, std::move(groups));
    } else {
        metrics().counter("prometheus_sd_dns_lookup_failures_total", "The number of DNS-SD lookup failures.").add();
        log("error", "Error refreshing DNS targets", {{"err", records.error().message}});
        reportError(name, records.error().message);
    }
    if (--m_pendingLookupCount == 0)
        finishRefresh();
}

} // namespace halab::prometheus
