#pragma once

// Looks up DNS records, using the name servers in the host's /etc/resolv.conf. If a lab host has no such file, the
// lab's network answers for its own hosts.

#include "host/dns/message.h"
#include "host/host.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::dns {

using LookupCallback = std::function<void(const Result<std::vector<DnsRecord>>&)>;

/// Looks up all records of `type` for `endpoint.host`, including the CNAMEs that lead to them. The result is empty if
/// there are none, or if the name does not exist in any search domain. It is an error if the servers give no definite
/// response. `endpoint.port` is the port for which the addresses will be used.
[[nodiscard]] Call lookUpRecords(Host& host, const Endpoint& endpoint, DnsRecordType type, LookupCallback done);

} // namespace halab::dns
