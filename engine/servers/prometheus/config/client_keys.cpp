#include "prometheus/config/client_keys.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/text.h"
#include "host/outbound/client.h"

#include <algorithm>
#include <array>
#include <initializer_list>

namespace halab::prometheus {

namespace {

bool areSeveralSet(std::initializer_list<const std::string*> texts)
{
    return std::ranges::count_if(texts, [](const std::string* text) { return !text->empty(); }) > 1;
}

/// Visits a *_ref key, which names a secret in a secret manager. No release can resolve it, so it has no effect.
void visitSecretReference(ConfigVisitor& keys, const char* name, std::string& reference)
{
    keys.text(ConfigKey(name).addedIn(253).ignored(), reference);
}

void visitProxyKeys(ConfigVisitor& keys, outbound::ProxyConfig& proxy)
{
    keys.url("proxy_url", proxy.url);
    keys.text(ConfigKey("no_proxy").addedIn(243), proxy.noProxy);
    keys.boolean(ConfigKey("proxy_from_environment").addedIn(243), proxy.fromEnvironment);
    keys.secretListMap("proxy_connect_header", proxy.connectHeader);
}

/// Visits tls_config. A block that has only default values is treated as absent.
void visitTlsConfigKey(ConfigVisitor& keys, std::optional<outbound::TlsConfig>& tls)
{
    keys.block("tls_config", "config.plain", tls);
    keys.addValidator([&tls] {
        if (tls == outbound::TlsConfig())
            tls.reset();
        return BlockError();
    });
}

/// Returns an error message, or an empty string if the proxy settings are valid.
std::string validateProxy(const outbound::ProxyConfig& proxy, const Traits& traits)
{
    if (!traits.isAtLeast(v2_43))
        return proxy.connectHeader.empty() || !proxy.url.empty()
            ? ""
            : "if proxy_connect_header is configured proxy_url must also be configured";
    if (!proxy.connectHeader.empty() && !proxy.fromEnvironment && proxy.url.empty())
        return "if proxy_connect_header is configured, proxy_url or proxy_from_environment must also be configured";
    if (proxy.fromEnvironment && !proxy.url.empty())
        return "if proxy_from_environment is configured, proxy_url must not be configured";
    if (proxy.fromEnvironment && !proxy.noProxy.empty())
        return "if proxy_from_environment is configured, no_proxy must not be configured";
    if (proxy.url.empty() && !proxy.noProxy.empty())
        return "if no_proxy is configured, proxy_url must also be configured";
    return {};
}

/// Returns an error message if one of the headers is reserved for the client itself, otherwise an empty string.
std::string validateClientHeaders(const std::map<std::string, outbound::HeaderValues>& headers)
{
    static constexpr std::array<std::string_view, 18> reserved{"Authorization", "Host", "Content-Encoding",
        "Content-Length", "Content-Type", "User-Agent", "Connection", "Keep-Alive", "Proxy-Authenticate",
        "Proxy-Authorization", "Www-Authenticate", "Accept-Encoding", "X-Prometheus-Remote-Write-Version",
        "X-Prometheus-Remote-Read-Version", "X-Prometheus-Scrape-Timeout-Seconds", "X-Amz-Date", "X-Amz-Security-Token",
        "X-Amz-Content-Sha256"};
    for (const auto& [name, values] : headers)
        if (const auto canonical = outbound::canonicalHeader(name); std::ranges::contains(reserved, canonical))
            return "setting header " + goQuote(canonical) + " is not allowed";
    return {};
}

/// Validates an `authorization` block. Returns an error message, or an empty string if the block is valid. Also trims
/// its `type`, and sets an empty type to "Bearer".
std::string validateAuthorization(outbound::Authorization& authorization)
{
    if (areSeveralSet({&authorization.credentials.value, &authorization.credentials.file}))
        return "at most one of authorization credentials & credentials_file must be configured";
    authorization.type = trimSpace(authorization.type);
    if (authorization.type.empty())
        authorization.type = "Bearer";
    if (equalIgnoringCase(authorization.type, "basic"))
        return R"(authorization type cannot be set to "basic", use "basic_auth" instead)";
    return {};
}

std::string validateOauth2(const outbound::OAuth2& oauth2, const Traits& traits)
{
    if (oauth2.clientId.empty())
        return "oauth2 client_id must be configured";
    if (!oauth2.clientSecret.isSet() && !traits.isAtLeast(v2_53))
        return "either oauth2 client_secret or client_secret_file must be configured";
    if (oauth2.tokenUrl.empty())
        return "oauth2 token_url must be configured";
    if (!areSeveralSet({&oauth2.clientSecret.value, &oauth2.clientSecret.file, &oauth2.clientSecretRef}))
        return {};
    if (!traits.isAtLeast(v2_53))
        return "at most one of oauth2 client_secret & client_secret_file must be configured";
    return std::string(
               "at most one of oauth2 client_secret, client_secret_file & client_secret_ref must be configured") +
        (traits.isAtLeast(v3_5) ? " using grant-type=client_credentials" : "");
}

/// Validates the HTTP client settings, in the same order as Go's HTTPClientConfig.Validate. Returns the first error, or
/// an empty string. Also converts a bearer token into `client.authorization`.
std::string validateClient(outbound::ClientConfig& client, const outbound::ValueOrFile& bearer, const Traits& traits)
{
    if (areSeveralSet({&bearer.value, &bearer.file}))
        return "at most one of bearer_token & bearer_token_file must be configured";
    if ((client.basicAuth || client.oauth2) && bearer.isSet())
        return "at most one of basic_auth, oauth2, bearer_token & bearer_token_file must be configured";
    if (client.basicAuth && areSeveralSet({&client.basicAuth->username.value, &client.basicAuth->username.file}))
        return "at most one of basic_auth username, username_file & username_ref must be configured";
    if (client.basicAuth && areSeveralSet({&client.basicAuth->password.value, &client.basicAuth->password.file}))
        return traits.isAtLeast(v2_53)
            ? "at most one of basic_auth password, password_file & password_ref must be configured"
            : "at most one of basic_auth password & password_file must be configured";
    if (client.authorization) {
        if (bearer.isSet())
            return "authorization is not compatible with bearer_token & bearer_token_file";
        if (std::string error = validateAuthorization(*client.authorization); !error.empty())
            return error;
        if (client.basicAuth || client.oauth2)
            return "at most one of basic_auth, oauth2 & authorization must be configured";
    } else if (bearer.isSet()) {
        client.authorization = outbound::Authorization{.credentials = bearer};
    }
    if (client.oauth2 && client.basicAuth)
        return "at most one of basic_auth, oauth2 & authorization must be configured";
    if (client.oauth2)
        if (std::string error = validateOauth2(*client.oauth2, traits); !error.empty())
            return error;
    const std::string error = validateProxy(client.proxy, traits);
    return error.empty() ? validateClientHeaders(client.headers) : error;
}

std::string validateTls(const outbound::TlsConfig& tls, const Traits& traits)
{
    if (!traits.isAtLeast(v2_53)) {
        if (!tls.cert.file.empty() && tls.key.file.empty())
            return "client cert file " + goQuote(tls.cert.file) + " specified without client key file";
        if (!tls.key.file.empty() && tls.cert.file.empty())
            return "client key file " + goQuote(tls.key.file) + " specified without client cert file";
        return {};
    }
    if (areSeveralSet({&tls.ca.value, &tls.ca.file}))
        return "at most one of ca, ca_file & ca_ref must be configured";
    if (areSeveralSet({&tls.cert.value, &tls.cert.file}))
        return "at most one of cert, cert_file & cert_ref must be configured";
    if (areSeveralSet({&tls.key.value, &tls.key.file}))
        return "at most one of key and key_file must be configured";
    if (tls.cert.isSet() && !tls.key.isSet())
        return "exactly one of key or key_file must be configured when a client certificate is configured";
    if (tls.key.isSet() && !tls.cert.isSet())
        return "exactly one of cert or cert_file must be configured when a client key is configured";
    return {};
}

} // namespace

void keysOf(ConfigVisitor& keys, outbound::TlsConfig& tls)
{
    keys.text(ConfigKey("ca").addedIn(253), tls.ca.value);
    keys.text(ConfigKey("cert").addedIn(253), tls.cert.value);
    keys.secret(ConfigKey("key").addedIn(253), tls.key.value);
    keys.path("ca_file", tls.ca.file);
    keys.path("cert_file", tls.cert.file);
    keys.path("key_file", tls.key.file);
    for (const char* name : {"ca_ref", "cert_ref", "key_ref"})
        visitSecretReference(keys, name, keys.scratchValue());
    keys.text("server_name", tls.serverName);
    keys.boolean(ConfigKey("insecure_skip_verify").alwaysPrinted(), tls.insecureSkipVerify);
    keys.tlsVersion("min_version", tls.minVersion);
    keys.tlsVersion("max_version", tls.maxVersion);
    keys.addValidator([&tls, &keys] { return BlockError(validateTls(tls, keys.traits())); });
}

void keysOf(ConfigVisitor& keys, outbound::BasicAuth& basic)
{
    keys.text(ConfigKey("username").alwaysPrintedBefore(305), basic.username.value);
    keys.path(ConfigKey("username_file").addedIn(253), basic.username.file);
    visitSecretReference(keys, "username_ref", keys.scratchValue());
    keys.secret("password", basic.password.value);
    keys.path("password_file", basic.password.file);
    std::string& reference = keys.scratchValue();
    visitSecretReference(keys, "password_ref", reference);
    keys.addValidator([&basic, &reference] {
        return !reference.empty() && basic.password.isSet()
            ? BlockError("at most one of basic_auth password, password_file & password_ref must be configured")
            : BlockError();
    });
}

void keysOf(ConfigVisitor& keys, outbound::Authorization& authorization)
{
    if (keys.isNewBlock())
        authorization.type.clear(); // validateAuthorization() sets the default
    keys.text("type", authorization.type);
    keys.secret("credentials", authorization.credentials.value);
    keys.path("credentials_file", authorization.credentials.file);
    std::string& reference = keys.scratchValue();
    visitSecretReference(keys, "credentials_ref", reference);
    keys.addValidator([&authorization, &reference] {
        return !reference.empty() && authorization.credentials.isSet()
            ? BlockError("at most one of authorization credentials & credentials_file must be configured")
            : BlockError();
    });
}

void keysOf(ConfigVisitor& keys, outbound::OAuth2& oauth2)
{
    keys.text(ConfigKey("client_id").alwaysPrintedBefore(305), oauth2.clientId);
    keys.secret(ConfigKey("client_secret").alwaysPrintedBefore(305), oauth2.clientSecret.value);
    keys.path(ConfigKey("client_secret_file").alwaysPrintedBefore(305), oauth2.clientSecret.file);
    keys.text(ConfigKey("client_secret_ref").addedIn(253).alwaysPrintedBefore(305).ignored(), oauth2.clientSecretRef);
    // Keys for requesting tokens with a signature instead of a client secret.
    for (const char* name : {"client_certificate_key_id", "client_certificate_key", "client_certificate_key_file",
             "client_certificate_key_ref", "grant_type", "signature_algorithm", "iss", "audience"})
        keys.secret(ConfigKey(name).addedIn(305).ignored(), keys.scratchValue());
    keys.opaque(ConfigKey("claims").addedIn(305).ignored());
    keys.stringList("scopes", oauth2.scopes);
    keys.text(ConfigKey("token_url").alwaysPrintedBefore(305), oauth2.tokenUrl);
    keys.stringMap("endpoint_params", oauth2.endpointParams);
    if (!keys.traits().isAtLeast(v2_43))
        keys.url("proxy_url", oauth2.proxy.url);
    visitTlsConfigKey(keys, oauth2.tls);
    if (keys.traits().isAtLeast(v2_43)) {
        visitProxyKeys(keys, oauth2.proxy);
        keys.addValidator([&oauth2, &keys] { return BlockError(validateProxy(oauth2.proxy, keys.traits())); });
    }
}

void keysOf(ConfigVisitor& keys, outbound::HeaderValues& header)
{
    keys.stringList("values", header.values);
    keys.secrets("secrets", header.secrets);
    keys.paths("files", header.files);
}

void visitClientKeys(ConfigVisitor& keys, outbound::ClientConfig& client, bool validates)
{
    std::string& token = keys.scratchValue();
    std::string& tokenFile = keys.scratchValue();
    const bool isBefore243 = !keys.traits().isAtLeast(v2_43);
    keys.block("basic_auth", "config.plain", client.basicAuth);
    keys.block("authorization", "config.Authorization", client.authorization);
    keys.block("oauth2", keys.traits().isAtLeast(v2_53) ? "config.plain" : "config.OAuth2", client.oauth2);
    keys.secret("bearer_token", token);
    keys.path("bearer_token_file", tokenFile);
    if (isBefore243)
        visitProxyKeys(keys, client.proxy);
    visitTlsConfigKey(keys, client.tls);
    keys.boolean(ConfigKey("follow_redirects").alwaysPrinted(), client.followRedirects);
    keys.boolean(ConfigKey("enable_http2").alwaysPrinted(), client.enableHttp2);
    if (!isBefore243)
        visitProxyKeys(keys, client.proxy);
    keys.headers(ConfigKey("http_headers").addedIn(253), client.headers);
    keys.addValidator([&client, &keys, &token, &tokenFile, validates] {
        std::string error = validateClient(client, {.value = token, .file = tokenFile}, keys.traits());
        return validates ? BlockError(std::move(error)) : BlockError();
    });
}

} // namespace halab::prometheus
