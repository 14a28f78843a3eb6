#pragma once

// Encodes DNS queries and parses responses (RFC 1035, with SRV from RFC 2782 and EDNS from RFC 6891).

#include "base/result.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace halab::dns {

enum class DnsRecordType : std::uint16_t { A = 1, NS = 2, CNAME = 5, MX = 15, AAAA = 28, SRV = 33 };

/// Parses "A", "AAAA", "MX", "NS" or "SRV", ignoring case. Returns SRV for anything else.
DnsRecordType parseRecordType(std::string_view name);

struct DnsRecord {
    DnsRecordType type = DnsRecordType::A;
    std::string target; ///< The record's value: an IP address, or a domain name with a trailing dot.
    std::uint16_t port = 0; ///< The port of an SRV record. Unused for other record types.
};

struct DnsResponse {
    int responseCode = 0; ///< RCODE: 0 for success, 3 if the name does not exist.
    bool isTruncated = false; ///< The response did not fit into a datagram, so the query must be repeated over TCP.
    std::vector<DnsRecord> records;
};

inline constexpr int rcodeNxDomain = 3;

/// Returns the query in wire format. Fails if `name` is too long, or has an empty or overlong label.
Result<std::string> encodeQuery(std::uint16_t id, std::string_view name, DnsRecordType type);
/// Parses the response to the encoded `query`. Fails if it is malformed or belongs to another query. Skips records of
/// unknown types.
Result<DnsResponse> parseResponse(std::string_view bytes, std::string_view query);

} // namespace halab::dns
