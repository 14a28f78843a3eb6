#pragma once

// Sends requests with an OAuth 2.0 token that is obtained with a signed JWT instead of a client secret (RFC 7523).
// Source: golang.org/x/oauth2/jwt as prometheus/common 0.69 uses it; observed in Alertmanager 0.33.1.

#include "host/outbound/client.h"

#include <map>
#include <optional>
#include <string>

namespace halab::outbound {

/// Settings of the JWT bearer grant. The client secret in `oauth2` is ignored.
struct JwtBearerGrant {
    OAuth2 oauth2;
    ValueOrFile key; ///< RSA private key in PEM format.
    std::string keyId;
    std::string algorithm; ///< The JWT signing algorithm: RS256, RS384 or RS512. Empty means RS256.
    std::string issuer; ///< The JWT's `iss` claim. If empty, the client ID is used.
    std::string audience; ///< The JWT's `aud` claim. If empty, the token URL is used.
    /// JSON values by claim name. They override standard claims of the same name.
    std::map<std::string, std::string> claims;
};

/// An HTTP client that authenticates with an OAuth 2.0 token, fetched with the JWT bearer grant. The token is cached
/// until ten seconds before it expires, or until the key file changes.
class JwtBearerClient {
public:
    /// `config` applies to the requests passed to send(), but not to the requests that fetch a token. Credentials in
    /// `config` are ignored.
    JwtBearerClient(
        Host& host, http::Client& client, ClientConfig config, JwtBearerGrant grant, const ProgramHabits& habits = {});

    [[nodiscard]] Call send(http::ClientRequest request, Client::Callback done);

private:
    class Exchange;

    bool hasValidToken(const std::string& key) const;

    Host& m_host;
    JwtBearerGrant m_grant;
    Client m_requestClient, m_tokenClient;
    std::string m_tokenKey; ///< The private key with which the cached token was fetched.
    std::string m_token; ///< Cached value of the Authorization header.
    std::optional<Time> m_expiry;
};

/// Returns the JWT to present to the token endpoint: header, claims and signature, base64url-encoded and joined by
/// dots. `id` is the `jti` claim.
Result<std::string> signJwtAssertion(
    const JwtBearerGrant& grant, const std::string& key, Time now, const std::string& id);

} // namespace halab::outbound
