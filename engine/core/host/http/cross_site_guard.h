#pragma once

// Protects a lab's servers from cross-site requests. The servers listen on well-known ports of a machine that also runs
// a browser. Clients such as curl pass the origin check, because only browsers identify the page behind a request.

#include "host/http/message.h"
#include "host/network.h"

#include <optional>
#include <string>

namespace halab::http {

class CrossSiteGuard {
public:
    /// Creates a guard against cross-site requests for a server on `network`. The network supplies the trusted host
    /// names.
    explicit CrossSiteGuard(const Network& network)
        : m_network(network)
        , m_allowsAllOrigins(network.answersPagesOf({}))
    {
    }

    /// Returns a 403 response for a cross-site request, or std::nullopt to allow the request. Rejects an untrusted
    /// Origin, and an untrusted Host name (DNS rebinding). Also rejects requests made by another site's images,
    /// scripts, frames and forms. Following a link is allowed.
    std::optional<Response> rejectIfCrossSite(const Request& request) const;

    /// Returns the only origin that may read the response, or an empty string if all origins may.
    std::string allowedOrigin(const Request& request) const;
    /// Replaces the `*` in `Access-Control-Allow-Origin: *` with `origin`. Does nothing if `origin` is empty.
    static void restrictCors(const std::string& origin, Response& response);

private:
    bool isLabNode(const SocketAddress& peer) const;
    /// Returns true if `authority`, the value of an HTTP Host header, names an untrusted host. An IP address or an
    /// empty value is always accepted.
    bool isForeignHost(const std::string& authority) const;
    /// Returns whether `url` belongs neither to the requested `authority` nor to a trusted host.
    bool isForeignOrigin(const std::string& url, const std::string& authority) const;

    const Network& m_network;
    bool m_allowsAllOrigins;
};

} // namespace halab::http
