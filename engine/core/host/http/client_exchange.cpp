#include "host/http/client_exchange.h"

#include "base/ascii.h"
#include "base/compression.h"
#include "base/gotext.h"
#include "base/url_text.h"
#include "host/http/error_text.h"
#include "host/http/reference.h"
#include "host/http/wire.h"
#include "host/endpoint_directory.h"
#include "host/stream_events.h"

#include <algorithm>

namespace halab::http {

namespace {

constexpr std::size_t answerHeadBytesMax = 10 * 1024 * 1024; // net/http's default transport

bool isHttpScheme(const std::string& scheme) { return scheme == "http" || scheme == "https"; }

/// Whether a host is the other one, or a domain below it. Addresses have nothing below them.
bool isSameOrBelow(const std::string& host, const std::string& other)
{
    const auto to = lowerAscii(host), from = lowerAscii(other);
    return to == from || (to.find(':') == std::string::npos && to.ends_with("." + from));
}

bool saysWhoWeAre(const std::string& name)
{
    const auto lower = lowerAscii(name);
    return lower == "authorization" || lower == "cookie";
}

/// Go sends a request's fields in the order of their names, the agent first.
void addInPlace(Headers& headers, const std::string& name, const std::string& value)
{
    Headers out;
    bool isAdded = false;
    for (const auto& [known, text] : headers.all()) {
        if (!isAdded && known > name && known != "User-Agent") {
            out.add(name, value);
            isAdded = true;
        }
        out.add(known, text);
    }
    if (!isAdded)
        out.add(name, value);
    headers = std::move(out);
}

} // namespace

Exchange::Exchange(std::shared_ptr<Client::Pool> pool, ClientRequest request, Client::Callback done)
    : m_pool(std::move(pool)), m_request(std::move(request)), m_method(m_request.method),
      m_first(m_request.url), m_done(std::move(done))
{
}

void Exchange::begin()
{
    const auto timeout = [this] { failWith(ErrorKind::Timeout, "context deadline exceeded"); };
    m_timer = m_pool->host().clock().after(m_request.timeout, timeout);
    m_deadline = m_pool->host().clock().elapsed() + m_request.timeout;
    if (m_request.fault.empty())
        return prepare();
    m_timer = m_pool->host().clock().after(
        Duration::zero(), [this] { finish(fail(ErrorKind::InvalidInput, m_request.fault)); });
}

/// Whether this request can be sent at all; then it is.
void Exchange::prepare()
{
    auto& url = m_request.url;
    url.path = wirePath(url.path);
    if (m_redirects > 0 || m_request.shownUrl.empty())
        m_request.shownUrl = urlWithoutPassword(url);
    url.host = asciiHost(url.host);
    const bool isPlain = speaksPlainly(m_pool->host().network(), {url.host, url.portOrDefault()});
    if (isPlain)
        m_request.proxy.reset(); // it is a place of this lab
    std::string refusal;
    if (!isHttpScheme(url.scheme))
        refusal = "unsupported protocol scheme " + goQuote(url.scheme);
    else if (url.host.empty())
        refusal = "http: no Host in request URL";
    else if (m_request.proxy && !isHttpScheme(m_request.proxy->scheme) && !isSocks(*m_request.proxy))
        refusal = "proxyconnect tcp: unsupported proxy scheme " + goQuote(m_request.proxy->scheme);
    else if (m_request.proxy && m_request.proxy->host.empty())
        refusal = "proxyconnect tcp: no host in proxy URL";
    if (const bool needsTls = (isSecret() && !isPlain) || (m_request.proxy && m_request.proxy->scheme == "https");
        refusal.empty() && needsTls && !m_request.tls) {
        auto context = m_pool->systemContext();
        if (context)
            m_request.tls = std::move(*context);
        else
            refusal = context.error().message;
    }
    if (refusal.empty())
        return start();
    m_timer = m_pool->host().clock().after(
        Duration::zero(), [this, refusal] { failWith(ErrorKind::Unsupported, refusal); });
}

void Exchange::cancel()
{
    m_done = nullptr;
    m_timer.stop();
    m_next.stop();
    m_connecting.reset();
    m_stream.reset();
}

void Exchange::start()
{
    m_parser.reset();
    m_buffer.clear();
    if (auto stream = m_pool->take(m_request))
        return use(std::move(stream), true);
    m_connecting = std::make_shared<Connecting>(m_pool->host(), m_request,
        m_deadline - m_pool->host().clock().elapsed(), [weak = weak_from_this()](auto stream) {
            if (const auto self = weak.lock())
                self->connected(std::move(stream));
        });
    m_connecting->begin();
}

void Exchange::connected(Result<std::unique_ptr<Stream>> stream)
{
    const auto done = std::exchange(m_connecting, nullptr); // it is still calling
    if (!stream)
        return failWith(stream.error().kind, stream.error().message);
    use(std::move(*stream), false);
}

void Exchange::use(std::unique_ptr<Stream> stream, bool reused)
{
    m_stream = std::move(stream);
    m_reused = reused;
    ParseLimits limits;
    limits.bodyBytesMax = m_request.responseBytesMax;
    limits.headerBytesMax = answerHeadBytesMax;
    m_parser = std::make_unique<ResponseParser>(limits, m_request.method == "HEAD");
    m_stream->listen(eventsOf(weak_from_this(), &Exchange::received, &Exchange::ended));
    auto headers = allHeaders();
    auto target = m_request.url.target();
    if (m_request.proxy && !isSecret() && !isSocks(*m_request.proxy)) {
        target = m_request.url.scheme + "://" + m_request.url.authority() + target;
        if (const auto user = basicAuthorization(*m_request.proxy); !user.empty())
            headers.set("Proxy-Authorization", user);
    }
    m_stream->write(
        serializeRequest(m_request.method, target, m_request.url.authority(), headers, m_request.body));
}

Headers Exchange::allHeaders() const
{
    Headers headers = m_request.headers;
    if (const auto user = basicAuthorization(m_request.url); !user.empty() && !headers.find("Authorization"))
        addInPlace(headers, "Authorization", user);
    for (const auto& [name, value] : m_request.credentials.all())
        if (!headers.find(name))
            addInPlace(headers, name, value);
    return headers;
}

void Exchange::received(std::string_view bytes)
{
    if (!m_parser)
        return;
    m_buffer += bytes;
    switch (m_parser->feed(m_buffer)) {
    case ParseProgress::Incomplete:
        // What else such a server has to say is not waited for.
        if (m_parser->headIsDone() && leadsElsewhere(m_parser->status(), m_parser->fields()))
            return complete(Error{.kind = ErrorKind::Network, .message = "unexpected EOF", .file = {}});
        if (m_request.received && m_parser->headIsDone() && m_parser->status() == 200) {
            if (auto part = m_parser->takePart(); !part.empty())
                m_request.received(std::move(part));
        }
        return;
    case ParseProgress::Failed:
        return brokenOff();
    case ParseProgress::Complete:
        return complete({});
    }
}

void Exchange::ended(const std::optional<Error>& error)
{
    if (!m_parser)
        return;
    if (!m_parser->hasBegun() && retryOnFreshConnection())
        return;
    if (error)
        return failWith(error->kind, error->message);
    if (m_parser->finish(m_buffer) == ParseProgress::Failed)
        return brokenOff();
    m_stream.reset();
    complete({});
}

bool Exchange::retryOnFreshConnection()
{
    // The server closed a kept connection just as we used it. What may be repeated is repeated.
    const auto& method = m_request.method;
    if (!m_reused || (method != "GET" && method != "HEAD" && method != "OPTIONS"))
        return false;
    m_stream.reset();
    start();
    return true;
}

void Exchange::brokenOff()
{
    failWith(m_parser->isTooLong() ? ErrorKind::Limit : ErrorKind::Network, m_parser->failureText());
}

void Exchange::complete(std::optional<Error> bodyError)
{
    const bool keep = m_stream && !bodyError && m_parser->keepsAlive() && m_buffer.empty();
    auto response = m_parser->take();
    response.bodyError = std::move(bodyError);
    m_parser.reset();
    if (keep)
        m_pool->keep(m_request, std::move(m_stream));
    else if (m_stream)
        std::exchange(m_stream, nullptr)->close();
    if (redirect(response))
        return;
    if (!response.bodyError && m_request.acceptGzip && response.headers.value("Content-Encoding") == "gzip") {
        auto plain = gunzip(response.body, m_request.responseBytesMax);
        if (plain)
            response.body = std::move(*plain);
        else
            response.bodyError = plain.error();
    }
    finish(std::move(response));
}

bool Exchange::leadsElsewhere(int status, const Headers& headers) const
{
    const bool isRedirect = (status >= 301 && status <= 303) || status == 307 || status == 308;
    return isRedirect && !headers.value("Location").empty() && m_request.redirectsMax > 0;
}

bool Exchange::redirect(const Response& response)
{
    if (!leadsElsewhere(response.status, response.headers))
        return false;
    const auto* location = response.headers.find("Location");
    if (m_redirects++ >= m_request.redirectsMax) {
        failAt(*location, ErrorKind::Network, "stopped after " + std::to_string(m_request.redirectsMax) + " redirects");
        return true;
    }
    auto url = resolveReference(m_request.url, *location);
    if (!url) {
        failWith(ErrorKind::Unsupported,
            "failed to parse Location header " + goQuote(*location) + ": " + url.error().message);
        return true;
    }
    dropSecretsFor(*url);
    Headers headers;
    const bool toGet = response.status < 307 && m_request.method != "GET" && m_request.method != "HEAD";
    for (const auto& [name, value] : m_request.headers.all())
        if (!Headers{{name, value}}.find("Referer"))
            headers.add(name, value);
    if (m_request.url.scheme == "http" || url->scheme == "https") { // net/http's refererForURL
        auto from = m_request.url;
        from.userInfo.clear();
        addInPlace(headers, "Referer", from.toString());
    }
    m_request.headers = std::move(headers);
    if (toGet) {
        m_request.method = "GET";
        m_request.body.clear();
    }
    m_request.url = std::move(*url);
    // Soon, not now: a server that closes after its answer has then been heard out, and its connection is not used again.
    m_next = m_pool->host().clock().after(Duration::zero(), [this] { prepare(); });
    return true;
}

void Exchange::dropSecretsFor(const Url& next)
{
    const auto& rules = m_request.redirects;
    m_hasLeft = m_hasLeft || !isSameOrBelow(next.host, m_first.host) ||
        (rules.headersKeepPort && next.portOrDefault() != m_first.portOrDefault());
    if (!m_hasLeft)
        return;
    Headers kept;
    for (const auto& [name, value] : m_request.headers.all())
        if (!saysWhoWeAre(name))
            kept.add(name, value);
    m_request.headers = std::move(kept);
    if (!rules.credentialsGoAnywhere)
        m_request.credentials = {};
}

/// Once there is a status, there is an answer: what ends its body too early does not undo it.
void Exchange::failWith(ErrorKind kind, const std::string& text)
{
    if (m_parser && m_parser->headIsDone())
        return complete(Error{.kind = kind, .message = text, .file = {}});
    failAt(m_request.shownUrl, kind, text);
}

void Exchange::failAt(const std::string& url, ErrorKind kind, const std::string& text)
{
    finish(fail(kind, requestErrorText(m_method, url, text)));
}

void Exchange::finish(Result<Response> result)
{
    const auto self = shared_from_this(); // the callback may drop the handle
    const auto done = std::exchange(m_done, nullptr);
    cancel();
    m_parser.reset();
    if (done)
        done(std::move(result));
}

} // namespace halab::http
