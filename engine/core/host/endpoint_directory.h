#pragma once

// Maps the endpoints in configurations to the hosts of a lab. The real machine's network has no such information.

#include "host/network.h"

#include <string>
#include <vector>

namespace halab {

/// Optional interface of a Network whose hosts can have aliases and can stand in for external services.
class EndpointDirectory {
public:
    virtual ~EndpointDirectory() = default;
    /// Returns the name of the host at `endpoint`, or an empty string if there is none or more than one.
    virtual std::string hostAt(const Endpoint& endpoint) const = 0;
    /// Returns true if the lab host at `endpoint` imitates a TLS server but expects unencrypted connections.
    virtual bool speaksPlainly(const Endpoint& endpoint) const = 0;
    /// Returns the listening hosts with this name, each with its first port, as a DNS SRV lookup would.
    virtual std::vector<Endpoint> servicesAt(const std::string& name) const = 0;
};

/// Returns the name of the host at `endpoint` for the trace, or `endpoint.host` if it is unknown. Port 0 means an
/// unknown port.
std::string endpointHostName(const Network& network, const Endpoint& endpoint);

/// Returns whether the host at `endpoint` stands in for a TLS server without having a certificate. Clients then connect
/// without TLS.
bool speaksPlainly(const Network& network, const Endpoint& endpoint);

} // namespace halab
