#include "host/outbound/jwt_bearer_client.h"

#include "base/base64.h"
#include "base/identifiers.h"
#include "base/json.h"
#include "base/text.h"
#include "host/http/error_text.h"
#include "host/outbound/oauth2.h"
#include "host/tls/rsa_signature.h"

#include <algorithm>

namespace halab::outbound {

namespace {

constexpr std::chrono::seconds assertionLifetime{600};

ClientConfig withoutCredentials(ClientConfig config)
{
    config.basicAuth.reset();
    config.authorization.reset();
    config.oauth2.reset();
    return config;
}

ClientConfig tokenClientConfig(const OAuth2& oauth2)
{
    ClientConfig config;
    config.tls = oauth2.tls;
    config.proxy = oauth2.proxy;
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

std::string toJsonObject(const std::map<std::string, std::string>& members)
{
    json::Writer writer;
    writer.beginObject();
    for (const auto& [name, value] : members)
        writer.key(name).raw(value);
    return writer.endObject().take();
}

http::ClientRequest makeJwtTokenRequest(const OAuth2& oauth2, const std::string& assertion)
{
    auto form = tokenForm(oauth2, "urn:ietf:params:oauth:grant-type:jwt-bearer");
    form["assertion"] = assertion; // also identifies the client
    return tokenRequest(oauth2, form);
}

} // namespace

Result<std::string> signJwtAssertion(
    const JwtBearerGrant& grant, const std::string& key, Time now, const std::string& id)
{
    const auto algorithm = grant.algorithm.empty() ? std::string("RS256") : grant.algorithm;
    std::map<std::string, std::string> header{{"alg", json::quote(algorithm)}, {"typ", json::quote("JWT")}};
    if (!grant.keyId.empty())
        header["kid"] = json::quote(grant.keyId);
    const auto& oauth2 = grant.oauth2;
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch());
    std::map<std::string, std::string> claims{
        {"aud", json::quote(grant.audience.empty() ? oauth2.tokenUrl : grant.audience)},
        {"exp", std::to_string((seconds + assertionLifetime).count())}, {"iat", std::to_string(seconds.count())},
        {"iss", json::quote(grant.issuer.empty() ? oauth2.clientId : grant.issuer)}, {"jti", json::quote(id)},
        {"sub", json::quote(oauth2.clientId)}};
    if (const auto scopes = scopeText(oauth2); !scopes.empty())
        claims["scope"] = json::quote(scopes);
    for (const auto& [name, value] : grant.claims)
        claims.insert_or_assign(name, value);
    auto assertion = urlBase64(toJsonObject(header)) + "." + urlBase64(toJsonObject(claims));
    const auto signature = tls::signRsa(key, ("SHA" + algorithm.substr(2)).c_str(), assertion);
    HALAB_TRY(signature);
    return assertion + "." + urlBase64(*signature);
}

JwtBearerClient::JwtBearerClient(
    Host& host, http::Client& client, ClientConfig config, JwtBearerGrant grant, const ProgramHabits& habits)
    : m_host(host)
    , m_grant(std::move(grant))
    , m_requestClient(host, client, withoutCredentials(std::move(config)), habits)
    , m_tokenClient(host, client, tokenClientConfig(m_grant.oauth2), habits)
{
}

bool JwtBearerClient::hasValidToken(const std::string& key) const
{
    constexpr Duration expiryMargin = std::chrono::seconds{10}; // oauth2's expiryDelta
    return !m_token.empty() && key == m_tokenKey && (!m_expiry || *m_expiry - expiryMargin >= m_host.clock().now());
}

/// One request in progress, preceded by a token request if needed.
class JwtBearerClient::Exchange : public Pending {
public:
    Exchange(JwtBearerClient& client, http::ClientRequest request, Client::Callback done)
        : m_client(client)
        , m_request(std::move(request))
        , m_done(std::move(done))
    {
    }

    void start()
    {
        if (m_request.headers.find("Authorization") || !m_request.url.userInfo.empty())
            return send();
        auto& host = m_client.m_host;
        const auto& keySource = m_client.m_grant.key;
        auto key = readText(host.disk(), keySource);
        if (!key)
            return failAsync("unable to read oauth2 client secret: unable to read file " + keySource.file + ": " +
                key.error().message);
        m_key = trimSpace(std::move(*key));
        if (m_client.hasValidToken(m_key))
            return sendWithToken();
        const auto assertion =
            signJwtAssertion(m_client.m_grant, m_key, host.clock().now(), makeUuid(host.random().bytes<16>()));
        if (!assertion)
            return failAsync(assertion.error().message);
        auto request = makeJwtTokenRequest(m_client.m_grant.oauth2, *assertion);
        request.timeout = m_request.timeout;
        if (const auto* agent = m_request.headers.find("User-Agent"))
            request.headers.add("User-Agent", *agent);
        m_call = m_client.m_tokenClient.send(
            std::move(request), [this](Result<http::Response> response) { onTokenResponse(std::move(response)); });
    }

private:
    void send() { m_call = m_client.m_requestClient.send(std::move(m_request), std::move(m_done)); }

    Error requestError(const std::string& text) const
    {
        return {ErrorKind::Network,
            http::requestErrorText(m_request.method, http::urlWithoutPassword(m_request.url), text), {}};
    }

    void failAsync(const std::string& text)
    {
        m_timer = m_client.m_host.clock().after({}, [done = std::move(m_done), error = requestError(text)] {
            const auto callback = done; // copied, because the call may destroy this lambda
            callback(std::unexpected(error));
        });
    }

    void onTokenResponse(Result<http::Response> response)
    {
        if (!response)
            response.error().message = "oauth2: cannot fetch token: " + response.error().message;
        const auto token = readToken(std::move(response));
        if (!token) {
            const auto done = std::move(m_done);
            return done(std::unexpected(requestError(token.error().message)));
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

    JwtBearerClient& m_client;
    http::ClientRequest m_request;
    Client::Callback m_done;
    std::string m_key;
    Timer m_timer;
    Call m_call;
};

Call JwtBearerClient::send(http::ClientRequest request, Client::Callback done)
{
    auto exchange = std::make_unique<Exchange>(*this, std::move(request), std::move(done));
    exchange->start();
    return exchange;
}

} // namespace halab::outbound
