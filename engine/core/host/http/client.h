#pragma once

// An HTTP/1.1 client over a Host's streams: keep-alive, bounded, cancellable.

#include "base/result.h"
#include "base/time.h"
#include "base/url.h"
#include "host/host.h"
#include "host/http/message.h"
#include "host/tls/tls.h"

#include <functional>
#include <memory>
#include <optional>

namespace halab::http {

/// Who still learns after a redirect who we are. Each generation of the originals' client has its own rule.
struct RedirectRules {
    /// Until 2025 `credentials` went wherever a redirect led; now only to the first host name and those below it.
    bool credentialsGoAnywhere = false;
    /// Until 2023 Authorization and Cookie in `headers` were dropped at another port of the same host, too.
    bool headersKeepPort = false;
};

struct ClientRequest {
    std::string method = "GET";
    Url url; ///< http or https (HTTP/1.1 in both); host may be a name of the lab
    /// Sent in this order after Host; Content-Length is added where there is a body.
    Headers headers;
    std::string body;
    Duration timeout = std::chrono::seconds{10}; ///< for the whole exchange
    std::size_t responseBytesMax = 64 * 1024 * 1024;
    int redirectsMax = 10;
    bool acceptGzip = false; ///< the header is the caller's; true = gunzip a gzip answer
    std::shared_ptr<const tls::ClientContext> tls{}; ///< of https; none = the system's authorities
    std::string socketPath{}; ///< of a server that has no address: where to connect, whatever host the URL names
    /// Gets the body of an answer 200 in pieces as they come, for one that does not end soon. What is left of it when it
    /// ends is the answer's.
    std::function<void(std::string)> received{};
    /// http or https. Plain requests are sent to it whole, others through it (CONNECT). Its userinfo becomes
    /// Proxy-Authorization.
    std::optional<Url> proxy{};
    Headers proxyConnectHeaders{}; ///< of CONNECT, as proxy_connect_header
    /// What a configuration adds to say who we are. An Authorization in `headers` and a user in the URL count before it.
    Headers credentials{};
    RedirectRules redirects{};
    std::string fault{}; ///< the whole error of a request that cannot be made; nothing is sent then
    std::string shownUrl{}; ///< what errors call the URL; empty = the URL without its password
};

/// Errors in Go's words, as net/http's client: `Get "URL": dial tcp A: connect: connection refused`,
/// `Get "URL": context deadline exceeded`, `Get "URL": EOF`.
class Client {
public:
    using Callback = std::function<void(Result<Response>)>;

    explicit Client(Host& host);
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    /// Dropping the handle cancels; the callback then does not come.
    [[nodiscard]] Call send(ClientRequest request, Callback done);

    class Pool; ///< the client's own, in client_exchange.h

private:
    std::shared_ptr<Pool> m_pool;
};

} // namespace halab::http
