#include "host/outbound/oauth2.h"

#include "base/ascii.h"
#include "base/base64.h"
#include "base/gotext.h"
#include "base/json.h"
#include "base/text.h"
#include "base/url.h"

#include <cstdlib>

namespace halab::outbound {

namespace {

constexpr std::size_t tokenBytesMax = 1024 * 1024;

std::string headerType(const std::string& type)
{
    const auto lower = lowerAscii(type);
    if (lower.empty() || lower == "bearer")
        return "Bearer";
    if (lower == "mac")
        return "MAC";
    return lower == "basic" ? "Basic" : type;
}

Duration secondsOf(const std::string& text)
{
    const auto count = std::strtoll(text.c_str(), nullptr, 10);
    constexpr long long secondsMax = 1'000'000'000; // beyond it a token is not seen to end
    return std::chrono::seconds{count < 0 || count > secondsMax ? 0 : count};
}

Result<FetchedToken> fromForm(const std::string& body)
{
    const auto values = parseQuery(body);
    const auto value = [&](std::string_view key) {
        const auto* found = queryValue(values, key);
        return found ? *found : std::string{};
    };
    return FetchedToken{headerType(value("token_type")), value("access_token"), secondsOf(value("expires_in"))};
}

Result<FetchedToken> fromJson(const std::string& body)
{
    const auto json = json::parse(body);
    if (!json)
        return fail(json.error().kind, "oauth2: cannot parse json: " + json.error().message);
    const auto& lifetime = (*json)["expires_in"];
    const auto seconds =
        lifetime.number() ? std::to_string(static_cast<long long>(*lifetime.number())) : lifetime.text();
    return FetchedToken{headerType((*json)["token_type"].text()), (*json)["access_token"].text(), secondsOf(seconds)};
}

/// What the answer says is wrong (RFC 6749 §5.2): its code, its description and its page, each in quotes.
std::string namedError(const std::string& body, bool isForm)
{
    const auto values = isForm ? parseQuery(body) : decltype(parseQuery(body)){};
    const auto json = isForm ? Result<json::Value>(json::Value()) : json::parse(body);
    const auto value = [&](std::string_view key) {
        const auto* found = queryValue(values, key);
        return found ? *found : isForm || !json ? std::string() : (*json)[key].text();
    };
    std::string out;
    for (const auto* key : {"error", "error_description", "error_uri"}) {
        const auto text = value(key);
        if (text.empty() && out.empty())
            return {};
        if (!text.empty())
            out += " " + goQuote(text);
    }
    return out;
}

} // namespace

std::string scopeText(const OAuth2& config) { return joined(config.scopes, " "); }

TokenForm tokenForm(const OAuth2& config, const std::string& grantType)
{
    TokenForm form{{"grant_type", grantType}};
    if (auto scopes = scopeText(config); !scopes.empty())
        form["scope"] = std::move(scopes);
    for (const auto& [name, value] : config.endpointParams)
        form[name] = value;
    return form;
}

http::ClientRequest tokenRequest(const OAuth2& config, const TokenForm& form)
{
    http::ClientRequest request;
    request.method = "POST";
    if (auto url = parseUrl(config.tokenUrl))
        request.url = std::move(*url);
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}, {"Accept-Encoding", "gzip"}};
    request.acceptGzip = true;
    request.responseBytesMax = tokenBytesMax;
    for (const auto& [name, value] : form)
        request.body += (request.body.empty() ? "" : "&") + queryEscape(name) + "=" + queryEscape(value);
    return request;
}

http::ClientRequest tokenRequest(const OAuth2& config, const std::string& secret, bool inForm)
{
    auto form = tokenForm(config, "client_credentials");
    if (inForm) {
        form["client_id"] = config.clientId;
        if (!secret.empty())
            form["client_secret"] = secret;
    }
    auto request = tokenRequest(config, form);
    if (!inForm)
        request.headers.add(
            "Authorization", "Basic " + base64Encode(queryEscape(config.clientId) + ":" + queryEscape(secret)));
    return request;
}

Result<FetchedToken> readToken(Result<http::Response> answer, bool namesErrors)
{
    HALAB_TRY(answer);
    if (answer->bodyError)
        return fail(answer->bodyError->kind, "oauth2: cannot fetch token: " + answer->bodyError->message);
    auto type = answer->headers.value("Content-Type");
    type.resize(std::min(type.find(';'), type.size()));
    type = trimSpace(std::move(type));
    const bool isForm = type == "application/x-www-form-urlencoded" || type == "text/plain";
    if (const auto named = namesErrors ? namedError(answer->body, isForm) : std::string(); !named.empty())
        return fail(ErrorKind::Network, "oauth2:" + named);
    if (answer->status < 200 || answer->status > 299)
        return fail(
            ErrorKind::Network, "oauth2: cannot fetch token: " + answer->statusLine + "\nResponse: " + answer->body);
    auto token = isForm ? fromForm(answer->body) : fromJson(answer->body);
    if (token && token->access.empty())
        return fail(ErrorKind::Network, "oauth2: server response missing access_token");
    return token;
}

} // namespace halab::outbound
