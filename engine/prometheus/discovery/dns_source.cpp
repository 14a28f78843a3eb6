#include "prometheus/discovery/dns_source.h"

#include "host/dns/lookup.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

std::string withoutDot(std::string name)
{
    while (name.ends_with('.'))
        name.pop_back();
    return name;
}

/// Adds the target for a DNS record to `out`. Consecutive records with the same labels, such as A records, share a
/// group.
void addRecord(const std::string& name, const dns::Record& record, std::uint16_t port, std::vector<TargetGroup>& out)
{
    model::Labels labels{{"__meta_dns_name", name}};
    switch (record.type) {
    case dns::Type::CNAME:
        return;
    case dns::Type::SRV:
        labels.set("__meta_dns_srv_record_target", record.target);
        labels.set("__meta_dns_srv_record_port", std::to_string(record.port));
        port = record.port;
        break;
    case dns::Type::MX:
        labels.set("__meta_dns_mx_record_target", record.target);
        break;
    case dns::Type::NS:
        labels.set("__meta_dns_ns_record_target", record.target);
        break;
    case dns::Type::A:
    case dns::Type::AAAA:
        break;
    }
    const std::string address = Endpoint{withoutDot(record.target), port}.toString();
    if (!out.empty() && out.back().labels == labels)
        out.back().targets.push_back(address);
    else
        out.push_back({{address}, std::move(labels)});
}

} // namespace

DnsSource::DnsSource(DnsDiscovery config, SourceSetting setting)
    : AskedSource(std::move(setting), "dns", config.refreshInterval)
    , m_config(std::move(config))
    , m_type(dns::typeNamed(m_config.type))
{
}

void DnsSource::ask()
{
    m_calls.clear();
    m_waiting = m_config.names.size();
    m_calls.reserve(m_waiting);
    for (const std::string& name : m_config.names)
        m_calls.push_back(dns::lookUp(host(), {name, static_cast<std::uint16_t>(m_config.port)}, m_type,
            [this, name](const Result<std::vector<dns::Record>>& records) { heard(name, records); }));
}

void DnsSource::heard(const std::string& name, const Result<std::vector<dns::Record>>& records)
{
    metrics().counter("prometheus_sd_dns_lookups_total", "The number of DNS-SD lookups.").add();
    if (records) {
        std::vector<TargetGroup> groups;
        for (const dns::Record& record : *records)
            addRecord(name, record, static_cast<std::uint16_t>(m_config.port), groups);
        found(name, std::move(groups));
    } else {
        metrics().counter("prometheus_sd_dns_lookup_failures_total", "The number of DNS-SD lookup failures.").add();
        log("error", "Error refreshing DNS targets", {{"err", records.error().message}});
        failed(name, records.error().message);
    }
    if (--m_waiting == 0)
        answered();
}

} // namespace halab::prometheus
