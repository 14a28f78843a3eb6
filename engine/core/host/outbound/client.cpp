#include "host/outbound/client.h"

#include "base/base64.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/text.h"
#include "host/http/error_text.h"
#include "host/outbound/aws_signature.h"
#include "host/outbound/oauth2.h"

#include <algorithm>

namespace halab::outbound {

namespace {

/// Go refuses header values with control characters; a blank around them it takes off.
const std::string* invalidHeader(const http::Headers& headers)
{
    for (const auto& [name, value] : headers.all())
        if (std::ranges::any_of(value, [](unsigned char c) { return (c < ' ' && c != '\t') || c == 0x7f; }))
            return &name;
    return nullptr;
}

/// The order in which Go's client writes them: User-Agent (and Content-Length) first, the others sorted. What it adds
/// by itself comes last.
http::Headers inWireOrder(const http::Headers& headers, std::string_view addedByItself = {})
{
    auto all = headers.all();
    const auto rank = [&](const auto& field) {
        const int place = field.first == "User-Agent" ? 0 : field.first == addedByItself ? 2 : 1;
        return std::pair(place, place == 1 ? std::string_view(field.first) : std::string_view());
    };
    std::ranges::stable_sort(all, {}, rank);
    http::Headers sorted;
    for (auto& [name, value] : all) {
        value.erase(value.find_last_not_of(" \t") + 1);
        sorted.add(name, value);
    }
    return sorted;
}

/// Since Go 1.20 what is wrong with a server's certificate has this before it.
http::Client::Callback withPrefix(http::Client::Callback done)
{
    return [done = std::move(done)](Result<http::Response> answer) {
        constexpr std::string_view fault = "\": x509: ";
        if (!answer)
            if (const auto at = answer.error().message.rfind(fault); at != std::string::npos)
                answer.error().message.insert(at + 3, "tls: failed to verify certificate: ");
        const auto last = done; // it may drop the handle, and with it this
        last(std::move(answer));
    };
}

} // namespace

std::string canonicalHeader(std::string_view text)
{
    static constexpr std::string_view marks = "!#$%&'*+-.^_`|~";
    std::string out;
    bool isUpper = true;
    for (const char c : text) {
        const bool isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        if (!isLetter && !(c >= '0' && c <= '9') && marks.find(c) == std::string_view::npos)
            return std::string(text);
        out += static_cast<char>(!isLetter ? c : isUpper ? c & ~0x20 : c | 0x20);
        isUpper = c == '-';
    }
    return out;
}

Client::Client(Host& host, http::Client& client, ClientConfig config, ProgramHabits habits)
    : m_host(host)
    , m_client(client)
    , m_config(std::move(config))
    , m_habits(std::move(habits))
{
}

Client::~Client() = default;

Result<std::string> Client::secretText(const ValueOrFile& text, const std::string& what) const
{
    auto read = readText(m_host.disk(), text);
    if (!read)
        return fail(ErrorKind::Io,
            "unable to read " + what + (m_habits.isEarly ? " file " : ": unable to read file ") + text.file + ": " +
                read.error().message);
    return text.value.empty() ? trimSpace(std::move(*read)) : std::move(*read);
}

Result<std::string> Client::authorization() const
{
    if (m_config.basicAuth) {
        const auto user = secretText(m_config.basicAuth->username, "basic auth username");
        HALAB_TRY(user);
        const auto password = secretText(m_config.basicAuth->password, "basic auth password");
        HALAB_TRY(password);
        return "Basic " + base64Encode(*user + ":" + (m_habits.isEarly ? trimSpace(*password) : *password));
    }
    if (m_config.authorization) {
        const auto credentials = secretText(m_config.authorization->credentials, "authorization credentials");
        HALAB_TRY(credentials);
        return m_config.authorization->type + " " + *credentials;
    }
    return std::string{};
}

Status Client::addHeaders(http::ClientRequest& request) const
{
    for (const auto& [key, header] : m_config.headers) {
        const auto name = canonicalHeader(key);
        for (const auto* texts : {&header.values, &header.secrets})
            for (const auto& value : *texts)
                request.headers.add(name, value);
        for (const auto& file : header.files) {
            auto text = m_host.disk().read(file);
            if (!text)
                return fail(text.error().kind, "unable to read headers file " + file + ": " + text.error().message);
            request.headers.add(name, trimSpace(std::move(*text)));
        }
    }
    return {};
}

bool Client::hasValidToken() const
{
    constexpr Duration early = std::chrono::seconds{10}; // oauth2's expiryDelta
    return m_token && (!m_token->expiry || *m_token->expiry - early >= m_host.clock().now());
}

Status Client::addTransport(
    http::ClientRequest& request, const ProxyConfig& proxy, const std::optional<TlsConfig>& tls, TlsFiles& files) const
{
    request.proxy = proxyFor(proxy, m_habits.proxies, request.url);
    for (const auto& [name, values] : proxy.connectHeader)
        for (const auto& value : values)
            request.proxyConnectHeaders.add(name, value);
    if (tls) {
        auto context = files.context(m_host.disk(), *tls);
        HALAB_TRY(context);
        request.tls = std::move(*context);
    }
    return {};
}

/// One request on its way, with the fetch of a token before it where one is needed.
class Client::Exchange : public Pending {
public:
    Exchange(Client& client, http::ClientRequest request, Callback done)
        : m_client(client)
        , m_request(std::move(request))
        , m_done(std::move(done))
    {
    }

    void begin()
    {
        const auto& config = m_client.m_config;
        const auto& habits = m_client.m_habits;
        if (!m_request.fault.empty())
            return send();
        m_request.redirects = {.credentialsGoAnywhere = habits.trustsRedirects, .headersKeepPort = habits.isEarly};
        if (!config.followRedirects)
            m_request.redirectsMax = 0;
        if (const auto added = m_client.addTransport(m_request, config.proxy, config.tls, m_client.m_tls); !added)
            return failSoon(added.error().message);
        if (const auto added = m_client.addHeaders(m_request); !added)
            return failSoon(added.error().message);
        const bool isSettled = m_request.headers.find("Authorization") || m_request.credentials.find("Authorization") ||
            !m_request.url.userInfo.empty();
        if (const auto* name = invalidHeader(m_request.headers))
            return failSoon("net/http: invalid header field value for " + goQuote(*name));
        if (config.oauth2)
            return isSettled ? send() : beginToken();
        const auto authorization = m_client.authorization();
        if (!authorization)
            return isSettled ? send() : failSoon(authorization.error().message);
        if (!authorization->empty() && !m_request.credentials.find("Authorization"))
            m_request.credentials.add("Authorization", *authorization); // what is settled may end with a redirect
        if (const auto* name = invalidHeader(m_request.credentials))
            return failSoon("net/http: invalid header field value for " + goQuote(*name));
        send();
    }

private:
    void sign()
    {
        http::Headers headers;
        for (const auto& [name, value] : m_request.headers.all())
            if (name != "User-Agent")
                headers.add(name, value);
        m_request.url.path = cleanFilePath("/" + m_request.url.path);
        const auto now = m_client.m_host.clock().now();
        const auto signature =
            signForAws(*m_client.m_config.aws, m_request.method, m_request.url, headers, m_request.body, now);
        for (const auto& [name, value] : signature.all())
            m_request.headers.set(name, value);
    }

    void send()
    {
        if (m_client.m_config.aws && m_request.fault.empty())
            sign();
        m_request.headers = inWireOrder(m_request.headers);
        m_request.credentials = inWireOrder(m_request.credentials);
        m_call = m_client.m_client.send(
            std::move(m_request), m_client.m_habits.isEarly ? std::move(m_done) : withPrefix(std::move(m_done)));
    }

    std::string errorText(const std::string& text) const
    {
        return http::requestErrorText(m_request.method, http::urlWithoutPassword(m_request.url), text);
    }

    void failSoon(const std::string& text)
    {
        auto error = Error{ErrorKind::Network, errorText(text), {}};
        m_timer = m_client.m_host.clock().after({}, [done = std::move(m_done), error = std::move(error)] {
            const auto last = done; // it may drop the handle, and with it this
            last(std::unexpected(error));
        });
    }

    void failNow(const std::string& text)
    {
        const auto done = std::move(m_done);
        done(fail(ErrorKind::Network, errorText(text)));
    }

    void beginToken()
    {
        const auto& wanted = m_client.m_config.oauth2->clientSecret;
        auto secret = readText(m_client.m_host.disk(), wanted);
        if (!secret)
            return failSoon("unable to read oauth2 client secret" +
                std::string(m_client.m_habits.isEarly ? " file " : ": unable to read file ") + wanted.file + ": " +
                secret.error().message);
        m_secret = trimSpace(std::move(*secret));
        if (m_secret != m_client.m_tokenSecret)
            m_client.m_token.reset();
        if (m_client.hasValidToken())
            return sendWithToken();
        fetch(m_client.m_style == AuthStyle::Unknown ? AuthStyle::InHeader : m_client.m_style);
    }

    void fetch(AuthStyle style)
    {
        const auto& oauth2 = *m_client.m_config.oauth2;
        auto request = tokenRequest(oauth2, m_secret, style == AuthStyle::InParams);
        request.timeout = m_request.timeout;
        if (const auto added = m_client.addTransport(request, oauth2.proxy, oauth2.tls, m_client.m_tokenTls); !added)
            return failSoon(added.error().message);
        if (const auto* agent = m_request.headers.find("User-Agent"))
            request.headers.add("User-Agent", *agent);
        request.headers = inWireOrder(request.headers, "Accept-Encoding");
        m_call = m_client.m_client.send(std::move(request), [this, style](Result<http::Response> answer) {
            fetched(style, readToken(std::move(answer), !m_client.m_habits.isEarly));
        });
    }

    void fetched(AuthStyle style, Result<FetchedToken> token)
    {
        const bool isProbe = m_client.m_style == AuthStyle::Unknown && style == AuthStyle::InHeader;
        if (!token && isProbe) // many servers want the client in the form instead
            return fetch(AuthStyle::InParams);
        if (!token)
            return failNow(token.error().message);
        m_client.m_style = style;
        m_client.m_tokenSecret = m_secret;
        Token kept{token->type, token->access, {}};
        if (token->lifetime > Duration{})
            kept.expiry = m_client.m_host.clock().now() + token->lifetime;
        m_client.m_token = std::move(kept);
        sendWithToken();
    }

    void sendWithToken()
    {
        m_request.credentials.add("Authorization", m_client.m_token->type + " " + m_client.m_token->access);
        send();
    }

    Client& m_client;
    http::ClientRequest m_request;
    Callback m_done;
    std::string m_secret;
    Timer m_timer;
    Call m_call;
};

Call Client::send(http::ClientRequest request, Callback done)
{
    auto exchange = std::make_unique<Exchange>(*this, std::move(request), std::move(done));
    exchange->begin();
    return exchange;
}

} // namespace halab::outbound
