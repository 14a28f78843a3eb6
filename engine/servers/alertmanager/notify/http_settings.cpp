#include "alertmanager/notify/http_settings.h"

#include "alertmanager/notify/setting_values.h"
#include "base/json.h"

#include <initializer_list>
#include <string_view>
#include <utility>

namespace halab::alertmanager {

namespace {

/// Reads a setting that can be given inline or as a file path. Returns the values of both `key` and `key` + "_file".
outbound::ValueOrFile readInlineOrFile(const Settings& settings, const std::string& key)
{
    return {settings.text(key), settings.text(key + "_file")};
}

std::vector<std::string> secretValues(const SecretList& secrets)
{
    std::vector<std::string> out;
    out.reserve(secrets.size());
    for (const auto& secret : secrets)
        out.push_back(secret.value);
    return out;
}

outbound::ProxyConfig readProxyConfig(const Settings& settings)
{
    outbound::ProxyConfig out{.url = settings.text("proxy_url"),
        .noProxy = settings.text("no_proxy"),
        .fromEnvironment = settings.boolean("proxy_from_environment"),
        .connectHeader = {}};
    for (const auto& [name, secrets] : secretLists(settings, "proxy_connect_header"))
        out.connectHeader[name] = secretValues(secrets);
    return out;
}

std::optional<outbound::TlsConfig> readOptionalTlsConfig(const Settings& settings)
{
    const auto* block = settings.block("tls_config");
    return block ? std::optional(tlsConfig(*block)) : std::nullopt;
}

outbound::OAuth2 readOAuth2Config(const Settings& settings)
{
    outbound::OAuth2 out{.clientId = settings.text("client_id"),
        .clientSecret = readInlineOrFile(settings, "client_secret"),
        .scopes = strings(settings, "scopes"),
        .tokenUrl = settings.text("token_url"),
        .endpointParams = {},
        .tls = readOptionalTlsConfig(settings),
        .proxy = readProxyConfig(settings)};
    for (const auto& [name, value] : stringMap(settings, "endpoint_params"))
        out.endpointParams[name] = value;
    return out;
}

std::map<std::string, outbound::HeaderValues> readHttpHeaders(const Settings& settings)
{
    std::map<std::string, outbound::HeaderValues> out;
    for (const auto& header : settings.all()) {
        const auto& block = *settings.block(header.key);
        const auto* secrets = std::get_if<SecretList>(&block.find("secrets")->value);
        out[header.key] = {strings(block, "values"), secrets ? secretValues(*secrets) : std::vector<std::string>(),
            strings(block, "files")};
    }
    return out;
}

constexpr std::string_view signedGrantType = "urn:ietf:params:oauth:grant-type:jwt-bearer";

bool usesSignedGrant(const Settings& oauth2) { return oauth2.text("grant_type") == signedGrantType; }

/// Returns Alertmanager's "cannot use secret ref without manager" error if the settings in `block` include `key`, a
/// secret reference such as ca_ref. Otherwise returns an empty string.
std::string secretRefErrorForKey(const Settings* block, const char* key, const char* description)
{
    return block && block->isSet(key)
        ? std::string("unable to use ") + description + ": cannot use secret ref without manager"
        : std::string();
}

std::string tlsSecretRefError(const Settings* tls)
{
    for (const auto& [key, description] :
        {std::pair{"ca_ref", "CA cert"}, {"cert_ref", "client cert"}, {"key_ref", "client key"}})
        if (auto error = secretRefErrorForKey(tls, key, description); !error.empty())
            return error;
    return {};
}

} // namespace

outbound::TlsConfig tlsConfig(const Settings& settings)
{
    return {.ca = readInlineOrFile(settings, "ca"),
        .cert = readInlineOrFile(settings, "cert"),
        .key = readInlineOrFile(settings, "key"),
        .serverName = settings.text("server_name"),
        .insecureSkipVerify = settings.boolean("insecure_skip_verify"),
        .minVersion = settings.text("min_version"),
        .maxVersion = settings.text("max_version")};
}

outbound::ClientConfig clientConfig(const Settings* settings)
{
    outbound::ClientConfig out;
    if (!settings)
        return out;
    if (const auto* block = settings->block("basic_auth"))
        out.basicAuth = {readInlineOrFile(*block, "username"), readInlineOrFile(*block, "password")};
    if (const auto* block = settings->block("authorization"))
        out.authorization = {block->text("type"), readInlineOrFile(*block, "credentials")};
    if (const auto* block = settings->block("oauth2"))
        out.oauth2 = readOAuth2Config(*block);
    out.tls = readOptionalTlsConfig(*settings);
    out.proxy = readProxyConfig(*settings);
    if (const auto* block = settings->block("http_headers"))
        out.headers = readHttpHeaders(*block);
    out.followRedirects = settings->boolean("follow_redirects");
    return out;
}

std::optional<outbound::JwtBearerGrant> signedGrant(const Settings* settings)
{
    const auto* block = settings ? settings->block("oauth2") : nullptr;
    if (!block || !usesSignedGrant(*block))
        return std::nullopt;
    outbound::JwtBearerGrant grant{.oauth2 = readOAuth2Config(*block),
        .key = readInlineOrFile(*block, "client_certificate_key"),
        .keyId = block->text("client_certificate_key_id"),
        .algorithm = block->text("signature_algorithm"),
        .issuer = block->text("iss"),
        .audience = block->text("audience"),
        .claims = {}};
    if (const auto* claims = block->anything("claims").object())
        for (const auto& [name, value] : *claims) {
            json::Writer writer;
            json::writeFreeFormJson(writer, value);
            grant.claims[name] = writer.take();
        }
    return grant;
}

std::string secretRefError(const Settings& settings)
{
    if (auto error = tlsSecretRefError(settings.block("tls_config")); !error.empty())
        return error;
    const auto* oauth2 = settings.block("oauth2");
    const bool hasKey = oauth2 && usesSignedGrant(*oauth2);
    const auto errors = {secretRefErrorForKey(settings.block("authorization"), "credentials_ref", "credentials"),
        secretRefErrorForKey(settings.block("basic_auth"), "username_ref", "username"),
        secretRefErrorForKey(settings.block("basic_auth"), "password_ref", "password"),
        hasKey ? secretRefErrorForKey(oauth2, "client_certificate_key_ref", "client certificate")
               : secretRefErrorForKey(oauth2, "client_secret_ref", "client secret")};
    for (const auto& error : errors)
        if (!error.empty())
            return error;
    return {};
}

std::string oauth2SecretRefError(const Settings* settings)
{
    const auto* oauth2 = settings ? settings->block("oauth2") : nullptr;
    return oauth2 ? tlsSecretRefError(oauth2->block("tls_config")) : std::string();
}

} // namespace halab::alertmanager
