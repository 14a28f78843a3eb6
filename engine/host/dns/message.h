#pragma once

// Encodes DNS queries and parses responses (RFC 1035, with SRV from RFC 2782 and EDNS from RFC 6891).

#include "base/result.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace halab::dns {

enum class Type : std::uint16_t { A = 1, NS = 2, CNAME = 5, MX = 15, AAAA = 28, SRV = 33 };

/// Parses "A", "AAAA", "MX", "NS" or "SRV", ignoring case. Returns SRV for anything else.
Type typeNamed(std::string_view name);

struct Record {
    Type type = Type::A;
    std::string target; ///< An IP address, or a domain name with a trailing dot.
    std::uint16_t port = 0; ///< Only for SRV records.
};

struct Answer {
    int code = 0; ///< RCODE: 0 for success, 3 if the name does not exist.
    bool isCut = false; ///< The response did not fit into a datagram, so the query must be repeated over TCP.
    std::vector<Record> records;
};

inline constexpr int noSuchName = 3;

/// Returns the query in wire format. Fails if `name` is too long, or has an empty or overlong label.
Result<std::string> questionFor(std::uint16_t id, std::string_view name, Type type);
/// Parses the response to the encoded `query`. Fails if it is malformed or belongs to another query. Skips records of
/// unknown types.
Result<Answer> readAnswer(std::string_view bytes, std::string_view question);

} // namespace halab::dns
