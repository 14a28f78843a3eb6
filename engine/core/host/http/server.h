#pragma once

// An HTTP/1.1 server over a Host's streams. Its limits, its order and its faults live in the
// handling of connections; parser.h knows what a request is.

#include "base/result.h"
#include "base/time.h"
#include "host/host.h"
#include "host/http/message.h"
#include "host/http/parser.h"
#include "host/tls/tls.h"

#include <functional>
#include <memory>

namespace halab::http {

struct Limits {
    std::size_t headerBytesMax = ParseLimits().headerBytesMax; ///< request line and fields → 431
    std::size_t bodyBytesMax = 32 * 1024 * 1024; ///< → 413
    std::size_t connectionsMax = 1024; ///< further ones wait, as behind Go's netutil.LimitListener
    std::size_t pipelineMax = 64;              ///< requests of one connection that wait for their answers
    Duration requestTimeout = std::chrono::seconds{30}; ///< for a whole request; then the connection just ends
    Duration idleTimeout = std::chrono::minutes{5};
};

/// Answers one request, at most once, at any time. Copies share the request. Survives the
/// client's departure and the server's end: the answer is then dropped. A responder whose last
/// copy goes away unanswered answers 500.
class Responder {
public:
    /// `taken` is called once: when the network has taken the whole
    /// answer (a client that does not read holds it back), or when the connection is gone.
    void send(Response response, std::function<void()> taken = {}) const;
    /// An answer that goes on: its head goes out now, its body in pieces as they come, until it is ended or the client
    /// leaves. It ends by itself with the last copy of the responder.
    void begin(Response head) const;
    void add(std::string piece) const;
    void end() const;
    bool isOpen() const; ///< false once answered or the client left
    /// `left` is called once if the client goes away, or closes its sending side, before the whole answer is given (where
    /// Go's server cancels the context of a request). Not called when the server itself is destroyed. Replaces an earlier one.
    void onLeft(std::function<void()> left) const;
    /// What changes the answer, whoever gives it, before it is sent.
    void edit(std::function<void(Response&)> change) const;

    struct State;
    explicit Responder(std::shared_ptr<State> state) : m_state(std::move(state)) {}

private:
    std::shared_ptr<State> m_state;
};

using Handler = std::function<void(const Request&, Responder)>;

/// Asked at each new connection, so that new certificates count at once. An error refuses the connection.
using TlsSource = std::function<Result<std::shared_ptr<const tls::ServerContext>>()>;

/// What Go's server says to a client that speaks HTTP where TLS is spoken; for ServerOptions::answerToPlainHttp.
inline constexpr char answerToPlainHttp[]
    = "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n";

/// Answers in the order of the requests of a connection; HEAD without body; keep-alive, HTTP/1.0
/// and Connection: close; Expect: 100-continue; chunked bodies; gzip when the client takes it
/// and the body is 1 kB or more. HTTPS where there is a source of contexts; no HTTP/2, which no client insists
/// on. Destroying it closes every connection.
class Server {
public:
    static Result<std::unique_ptr<Server>> listen(Host& host, SocketAddress local, Handler handler, Limits limits = {},
        TlsSource tls = {});
    virtual ~Server() = default;
    virtual SocketAddress address() const = 0;
    /// Stops to accept; connections close once their answers are sent.
    virtual void finish() = 0;
};

} // namespace halab::http
