#include "host/http/client_connect.h"

#include "base/base64.h"
#include "base/gotext.h"
#include "host/dialer.h"
#include "host/http/wire.h"
#include "host/endpoint_directory.h"

#include <algorithm>

namespace halab::http {

namespace {

// net/http's default transport
constexpr Duration dialTimeout = std::chrono::seconds{30};
constexpr Duration handshakeTimeout = std::chrono::seconds{10};
constexpr std::size_t proxyHeaderBytesMax = 64 * 1024;

constexpr std::uint16_t socksPort = 1080;

Endpoint endpointOf(const Url& url) { return {url.host, url.portOrDefault()}; }
Endpoint endpointOfProxy(const Url& url)
{
    return {url.host, isSocks(url) && url.port == 0 ? socksPort : url.portOrDefault()};
}

Error networkError(std::string text) { return {.kind = ErrorKind::Network, .message = std::move(text), .file = {}}; }

} // namespace

std::string basicAuthorization(const Url& url)
{
    if (url.userInfo.empty())
        return {};
    const bool hasPassword = url.userInfo.find(':') != std::string::npos;
    return "Basic " + base64Encode(percentDecode(url.userInfo) + (hasPassword ? "" : ":")); // always a pair, as Go's
}

std::string connectionKey(const ClientRequest& request)
{
    if (!request.socketPath.empty())
        return "unix:" + request.socketPath;
    const auto target = request.url.scheme + "://" + endpointOf(request.url).toString();
    if (!request.proxy)
        return target;
    const auto proxy =
        request.proxy->scheme + "://" + request.proxy->userInfo + "@" + endpointOfProxy(*request.proxy).toString();
    const bool isOneWay = request.url.scheme == "https" || isSocks(*request.proxy);
    return isOneWay ? proxy + "|" + target : proxy; // another proxy takes any plain request
}

bool isSocks(const Url& proxy) { return proxy.scheme == "socks5" || proxy.scheme == "socks5h"; }

Connecting::Connecting(Host& host, const ClientRequest& request, Duration limit, Callback done)
    : m_host(host), m_target(request.url), m_limit(limit), m_tls(request.tls), m_proxy(request.proxy),
      m_proxyHeaders(request.proxyConnectHeaders), m_socketPath(request.socketPath), m_done(std::move(done))
{
}

void Connecting::begin()
{
    if (!m_socketPath.empty()) {
        m_soon = m_host.clock().after(Duration::zero(), [weak = weak_from_this()] {
            if (const auto self = weak.lock())
                self->dialled(self->m_host.network().connectPath(self->m_socketPath));
        });
        return;
    }
    const auto first = m_proxy ? endpointOfProxy(*m_proxy) : endpointOf(m_target);
    m_call = dialEndpoint(m_host, first, std::min(m_limit, dialTimeout),
        [weak = weak_from_this()](auto stream) {
            if (const auto self = weak.lock())
                self->dialled(std::move(stream));
        });
}

bool Connecting::isSecret() const
{
    return m_target.scheme == "https" && !speaksPlainly(m_host.network(), endpointOf(m_target));
}

void Connecting::dialled(Result<std::unique_ptr<Stream>> stream)
{
    if (!stream)
        return failWith(stream.error(), true);
    if (m_proxy && isSocks(*m_proxy))
        return askSocksProxy(std::move(*stream));
    if (m_proxy && m_proxy->scheme == "https")
        return shakeHands(std::move(*stream), m_proxy->host, true);
    if (m_proxy && isSecret())
        return askProxy(std::move(*stream));
    if (isSecret())
        return shakeHands(std::move(*stream), m_target.host, false);
    m_done(std::move(*stream));
}

void Connecting::askSocksProxy(std::unique_ptr<Stream> stream)
{
    m_socks = std::make_shared<SocksHandshake>(std::move(stream), *m_proxy, endpointOf(m_target),
        [weak = weak_from_this()](Result<std::unique_ptr<Stream>> way) {
            const auto self = weak.lock();
            if (!self)
                return;
            if (!way)
                return self->failWith(way.error(), false);
            if (self->isSecret())
                return self->shakeHands(std::move(*way), self->m_target.host, false);
            self->m_done(std::move(*way));
        });
    m_socks->start();
}

void Connecting::askProxy(std::unique_ptr<Stream> stream)
{
    m_stream = std::move(stream);
    ParseLimits limits;
    limits.headerBytesMax = proxyHeaderBytesMax;
    m_parser = std::make_unique<ResponseParser>(limits, true); // what follows the header is the other side's
    const auto weak = weak_from_this();
    m_stream->listen({.data =
                          [weak](std::string_view bytes) {
                              if (const auto self = weak.lock())
                                  self->proxyAnswered(bytes);
                          },
        .closed =
            [weak](const std::optional<Error>& error) {
                if (const auto self = weak.lock())
                    self->failWith(error ? *error : networkError("unexpected EOF"), false);
            }});
    Headers headers;
    if (!m_proxyHeaders.find("User-Agent"))
        headers.add("User-Agent", "Go-http-client/1.1");
    for (const auto& [name, value] : m_proxyHeaders.all())
        headers.add(name, value);
    if (const auto user = basicAuthorization(*m_proxy); !user.empty())
        headers.set("Proxy-Authorization", user);
    const auto place = endpointOf(m_target).toString();
    m_stream->write(serializeRequest("CONNECT", place, place, headers, {}));
}

void Connecting::proxyAnswered(std::string_view bytes)
{
    const auto self = shared_from_this();
    if (!m_parser)
        return;
    m_buffer += bytes;
    const auto parsed = m_parser->feed(m_buffer);
    if (parsed == ParseProgress::Incomplete)
        return;
    const auto parser = std::exchange(m_parser, nullptr);
    if (parsed == ParseProgress::Failed)
        return failWith(networkError(parser->failureText()), false);
    const auto response = parser->take();
    if (response.status != 200) {
        const auto blank = response.statusLine.find(' ');
        return failWith(networkError(blank == std::string::npos ? "unknown status code"
                                                                : response.statusLine.substr(blank + 1)),
            false);
    }
    shakeHands(std::move(m_stream), m_target.host, false);
}

void Connecting::shakeHands(std::unique_ptr<Stream> stream, const std::string& name, bool withProxy)
{
    const auto done = [weak = weak_from_this(), withProxy](Result<std::unique_ptr<Stream>> secret) {
        const auto self = weak.lock();
        if (!self)
            return;
        if (!secret) {
            auto error = secret.error();
            if (error.kind == ErrorKind::Timeout)
                error.message = "net/http: TLS handshake timeout";
            else if (error.kind == ErrorKind::Unsupported)
                error.message = "http: server gave HTTP response to HTTPS client";
            return self->failWith(error, withProxy);
        }
        if (withProxy && self->m_target.scheme == "https")
            return self->askProxy(std::move(*secret));
        self->m_done(std::move(*secret));
    };
    m_call = tls::connect(m_host.clock(), std::move(stream), m_tls, name, handshakeTimeout, done);
}

void Connecting::failWith(const Error& error, bool atProxy)
{
    const auto self = shared_from_this();
    m_stream.reset();
    m_parser.reset();
    auto told = error;
    if (m_proxy && atProxy)
        told.message = "proxyconnect tcp: " + told.message;
    if (const auto done = std::exchange(m_done, nullptr))
        done(std::unexpected(told));
}

} // namespace halab::http
