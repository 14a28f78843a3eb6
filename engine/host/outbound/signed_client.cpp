#include "host/outbound/signed_client.h"

#include "base/base64.h"
#include "base/identifiers.h"
#include "base/json.h"
#include "base/text.h"
#include "host/http/error_text.h"
#include "host/outbound/oauth2.h"
#include "host/tls/rsa_signature.h"

#include <algorithm>

namespace halab::outbound {

namespace signed_client {

constexpr std::chrono::seconds statementLife{600};

ClientConfig withoutCredentials(ClientConfig config)
{
    config.basicAuth.reset();
    config.authorization.reset();
    config.oauth2.reset();
    return config;
}

ClientConfig ofTokens(const OAuth2& server)
{
    ClientConfig config;
    config.tls = server.tls;
    config.proxy = server.proxy;
    return config;
}

/// Encodes as base64url without padding (RFC 4648 §5).
std::string urlBase64(std::string_view bytes)
{
    auto text = base64Encode(bytes);
    text.erase(std::min(text.find('='), text.size()));
    std::ranges::replace(text, '+', '-');
    std::ranges::replace(text, '/', '_');
    return text;
}

std::string objectOf(const std::map<std::string, std::string>& members)
{
    json::Writer writer;
    writer.beginObject();
    for (const auto& [name, value] : members)
        writer.key(name).raw(value);
    return writer.endObject().take();
}

http::ClientRequest tokenRequestOf(const OAuth2& server, const std::string& statement)
{
    auto form = tokenForm(server, "urn:ietf:params:oauth:grant-type:jwt-bearer");
    form["assertion"] = statement; // also identifies the client
    return tokenRequest(server, form);
}

} // namespace signed_client

Result<std::string> signedStatement(const SignedGrant& grant, const std::string& key, Time now, const std::string& id)
{
    using namespace signed_client;
    const auto algorithm = grant.algorithm.empty() ? std::string("RS256") : grant.algorithm;
    std::map<std::string, std::string> header{{"alg", json::quote(algorithm)}, {"typ", json::quote("JWT")}};
    if (!grant.keyId.empty())
        header["kid"] = json::quote(grant.keyId);
    const auto& server = grant.server;
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch());
    std::map<std::string, std::string> claims{
        {"aud", json::quote(grant.audience.empty() ? server.tokenUrl : grant.audience)},
        {"exp", std::to_string((seconds + statementLife).count())}, {"iat", std::to_string(seconds.count())},
        {"iss", json::quote(grant.issuer.empty() ? server.clientId : grant.issuer)}, {"jti", json::quote(id)},
        {"sub", json::quote(server.clientId)}};
    if (const auto scopes = scopeText(server); !scopes.empty())
        claims["scope"] = json::quote(scopes);
    for (const auto& [name, value] : grant.claims)
        claims.insert_or_assign(name, value);
    auto statement = urlBase64(objectOf(header)) + "." + urlBase64(objectOf(claims));
    const auto signature = tls::signRsa(key, ("SHA" + algorithm.substr(2)).c_str(), statement);
    HALAB_TRY(signature);
    return statement + "." + urlBase64(*signature);
}

SignedClient::SignedClient(
    Host& host, http::Client& client, ClientConfig config, SignedGrant grant, const ProgramHabits& habits)
    : m_host(host)
    , m_grant(std::move(grant))
    , m_requests(host, client, signed_client::withoutCredentials(std::move(config)), habits)
    , m_tokenRequests(host, client, signed_client::ofTokens(m_grant.server), habits)
{
}

bool SignedClient::hasValidToken(const std::string& key) const
{
    constexpr Duration early = std::chrono::seconds{10}; // oauth2's expiryDelta
    return !m_token.empty() && key == m_tokenKey && (!m_expiry || *m_expiry - early >= m_host.clock().now());
}

/// One request in progress, preceded by a token request if needed.
class SignedClient::Exchange : public Pending {
public:
    Exchange(SignedClient& client, http::ClientRequest request, Client::Callback done)
        : m_client(client)
        , m_request(std::move(request))
        , m_done(std::move(done))
    {
    }

    void begin()
    {
        if (m_request.headers.find("Authorization") || !m_request.url.userInfo.empty())
            return send();
        auto& host = m_client.m_host;
        const auto& wanted = m_client.m_grant.key;
        auto key = readText(host.disk(), wanted);
        if (!key)
            return failSoon(
                "unable to read oauth2 client secret: unable to read file " + wanted.file + ": " + key.error().message);
        m_key = trimSpace(std::move(*key));
        if (m_client.hasValidToken(m_key))
            return sendWithToken();
        const auto statement =
            signedStatement(m_client.m_grant, m_key, host.clock().now(), makeUuid(host.random().bytes<16>()));
        if (!statement)
            return failSoon(statement.error().message);
        auto request = signed_client::tokenRequestOf(m_client.m_grant.server, *statement);
        request.timeout = m_request.timeout;
        if (const auto* agent = m_request.headers.find("User-Agent"))
            request.headers.add("User-Agent", *agent);
        m_call = m_client.m_tokenRequests.send(
            std::move(request), [this](Result<http::Response> answer) { fetched(std::move(answer)); });
    }

private:
    void send() { m_call = m_client.m_requests.send(std::move(m_request), std::move(m_done)); }

    Error errorOf(const std::string& text) const
    {
        return {ErrorKind::Network, http::requestErrorText(m_request.method, http::shownUrl(m_request.url), text), {}};
    }

    void failSoon(const std::string& text)
    {
        m_timer = m_client.m_host.clock().after({}, [done = std::move(m_done), error = errorOf(text)] {
            const auto last = done; // copied, because the call may destroy this lambda
            last(tl::unexpected(error));
        });
    }

    void fetched(Result<http::Response> answer)
    {
        if (!answer)
            answer.error().message = "oauth2: cannot fetch token: " + answer.error().message;
        const auto token = readToken(std::move(answer));
        if (!token) {
            const auto done = std::move(m_done);
            return done(tl::unexpected(errorOf(token.error().message)));
        }
        m_client.m_tokenKey = m_key;
        m_client.m_token = token->type + " " + token->access;
        m_client.m_expiry.reset();
        if (token->lifetime > Duration{})
            m_client.m_expiry = m_client.m_host.clock().now() + token->lifetime;
        sendWithToken();
    }

    void sendWithToken()
    {
        m_request.credentials.add("Authorization", m_client.m_token);
        send();
    }

    SignedClient& m_client;
    http::ClientRequest m_request;
    Client::Callback m_done;
    std::string m_key;
    Timer m_timer;
    Call m_call;
};

Call SignedClient::send(http::ClientRequest request, Client::Callback done)
{
    auto exchange = std::make_unique<Exchange>(*this, std::move(request), std::move(done));
    exchange->begin();
    return exchange;
}

} // namespace halab::outbound
