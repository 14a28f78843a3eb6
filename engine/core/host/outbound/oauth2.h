#pragma once

// The client credentials flow of OAuth 2.0 (RFC 6749 §4.4) as golang.org/x/oauth2 0.3 speaks it.

#include "base/result.h"
#include "base/time.h"
#include "host/http/client.h"
#include "host/outbound/client_config.h"

#include <map>
#include <string>

namespace halab::outbound {

struct FetchedToken {
    std::string type; ///< as the Authorization header wants it: "Bearer"
    std::string access;
    Duration lifetime{}; ///< 0 = unknown: it does not end
};

using TokenForm = std::map<std::string, std::string>;

/// "a b"
std::string scopeText(const OAuth2& config);
/// The kind of grant, the scopes, and what the configuration adds.
TokenForm tokenForm(const OAuth2& config, const std::string& grantType);
http::ClientRequest tokenRequest(const OAuth2& config, const TokenForm& form);

/// The client's name and secret stand in the Authorization header, or in the form.
http::ClientRequest tokenRequest(const OAuth2& config, const std::string& secret, bool inForm);

/// Errors as x/oauth2's: `oauth2: cannot fetch token: 401 Unauthorized\nResponse: …`. Since 2023 (`namesErrors`) the
/// error that an answer names is told alone: `oauth2: "invalid_client" "who are you?"`.
Result<FetchedToken> readToken(Result<http::Response> answer, bool namesErrors = false);

} // namespace halab::outbound
