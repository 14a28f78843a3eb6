#pragma once

// Protects a lab's servers from cross-site requests. They listen on well-known ports of a machine that also runs a
// browser. Other clients are unaffected, because only browsers identify the page behind a request.

#include "host/http/message.h"
#include "host/network.h"

#include <optional>
#include <string>

namespace halab::http {

class PageGuard {
public:
    /// `network` is the server's network, which knows the trusted host names.
    explicit PageGuard(const Network& network)
        : m_network(network)
        , m_isOpen(network.answersPagesOf({}))
    {
    }

    /// Returns a 403 response for a cross-site request, or std::nullopt to allow the request. Rejects a foreign Origin,
    /// a foreign Host name (DNS rebinding), and images, scripts, frames and forms of foreign pages. Following a link is
    /// allowed.
    std::optional<Response> refusalOf(const Request& request) const;

    /// Returns the only origin that may read the response, or an empty string if all origins may.
    std::string readerOf(const Request& request) const;
    /// Replaces `Access-Control-Allow-Origin: *` with `origin`, unless that is empty.
    static void limitTo(const std::string& reader, Response& response);

private:
    bool isOfThisLab(const SocketAddress& peer) const;
    /// Returns whether a Host header is an untrusted name.
    bool isForeignHost(const std::string& authority) const;
    /// Returns whether `url` belongs neither to the requested `authority` nor to a trusted host.
    bool isForeignPage(const std::string& url, const std::string& authority) const;

    const Network& m_network;
    bool m_isOpen;
};

} // namespace halab::http
