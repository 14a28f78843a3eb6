#pragma once

// Builds DNS responses in wire format, for fake name servers that both our Prometheus and the real one query.

#include "host/address.h"
#include "host/dns/message.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::test {

struct NamedDnsRecord {
    std::string name; ///< The record's domain name, without the trailing dot.
    dns::DnsRecord record;
};

inline std::string encodeDnsUint16(unsigned value)
{
    return {static_cast<char>(value >> 8U & 0xFFU), static_cast<char>(value & 0xFFU)};
}

inline std::string encodeDnsName(std::string_view name)
{
    std::string out;
    while (!name.empty()) {
        const auto label = name.substr(0, name.find('.'));
        out += static_cast<char>(label.size());
        out += label;
        name.remove_prefix(std::min(label.size() + 1, name.size()));
    }
    return out + '\0';
}

inline std::string encodeDnsRecordData(const dns::DnsRecord& record)
{
    switch (record.type) {
    case dns::DnsRecordType::A:
    case dns::DnsRecordType::AAAA:
        return IpAddress::parse(record.target)->bytes();
    case dns::DnsRecordType::SRV:
        return encodeDnsUint16(10) + encodeDnsUint16(5) + encodeDnsUint16(record.port) + encodeDnsName(record.target);
    case dns::DnsRecordType::MX:
        return encodeDnsUint16(10) + encodeDnsName(record.target);
    case dns::DnsRecordType::NS:
    case dns::DnsRecordType::CNAME:
        return encodeDnsName(record.target);
    }
    return {};
}

/// Returns the response to `query` from `records`, or NXDOMAIN if no name matches. Record names are compression
/// pointers to the question, as real servers send them.
inline std::string makeDnsResponse(std::string_view query, const std::vector<NamedDnsRecord>& records)
{
    std::string name;
    std::size_t offset = 12;
    while (offset < query.size() && query[offset] != '\0') {
        const auto size = static_cast<std::size_t>(static_cast<unsigned char>(query[offset]));
        name += (name.empty() ? "" : ".") + std::string(query.substr(offset + 1, size));
        offset += size + 1;
    }
    const auto type = static_cast<unsigned char>(query[offset + 2]);
    std::string body;
    unsigned count = 0;
    bool isKnown = false;
    for (const NamedDnsRecord& entry : records) {
        if (entry.name != name)
            continue;
        isKnown = true;
        const auto kind = static_cast<unsigned>(entry.record.type);
        if (kind != type && entry.record.type != dns::DnsRecordType::CNAME)
            continue;
        const std::string data = encodeDnsRecordData(entry.record);
        body += "\xC0\x0C" + encodeDnsUint16(kind) + encodeDnsUint16(1) + encodeDnsUint16(0) + encodeDnsUint16(60) +
            encodeDnsUint16(static_cast<unsigned>(data.size())) + data;
        ++count;
    }
    return std::string(query.substr(0, 2)) + encodeDnsUint16(isKnown ? 0x8180 : 0x8183) + encodeDnsUint16(1) +
        encodeDnsUint16(count) + encodeDnsUint16(0) + encodeDnsUint16(0) +
        std::string(query.substr(12, offset + 5 - 12)) + body;
}

} // namespace halab::test
