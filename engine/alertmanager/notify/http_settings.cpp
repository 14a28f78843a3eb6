#include "alertmanager/notify/http_settings.h"

#include "alertmanager/config/free_value.h"
#include "alertmanager/notify/setting_values.h"

#include <initializer_list>
#include <string_view>
#include <utility>

namespace halab::alertmanager {

namespace http_settings {

/// Returns the setting `key` together with its alternative, `key`_file.
outbound::Text text(const Settings& settings, const std::string& key)
{
    return {settings.text(key), settings.text(key + "_file")};
}

std::vector<std::string> values(const SecretList& secrets)
{
    std::vector<std::string> out;
    out.reserve(secrets.size());
    for (const auto& secret : secrets)
        out.push_back(secret.value);
    return out;
}

outbound::ProxyConfig proxy(const Settings& settings)
{
    outbound::ProxyConfig out{.url = settings.text("proxy_url"),
        .noProxy = settings.text("no_proxy"),
        .fromEnvironment = settings.boolean("proxy_from_environment"),
        .connectHeader = {}};
    for (const auto& [name, secrets] : secretLists(settings, "proxy_connect_header"))
        out.connectHeader[name] = values(secrets);
    return out;
}

std::optional<outbound::TlsConfig> tls(const Settings& settings)
{
    const auto* block = settings.block("tls_config");
    return block ? std::optional(tlsConfig(*block)) : std::nullopt;
}

outbound::OAuth2 oauth2(const Settings& settings)
{
    outbound::OAuth2 out{.clientId = settings.text("client_id"),
        .clientSecret = text(settings, "client_secret"),
        .scopes = strings(settings, "scopes"),
        .tokenUrl = settings.text("token_url"),
        .endpointParams = {},
        .tls = tls(settings),
        .proxy = proxy(settings)};
    for (const auto& [name, value] : stringMap(settings, "endpoint_params"))
        out.endpointParams[name] = value;
    return out;
}

std::map<std::string, outbound::HeaderValues> headers(const Settings& settings)
{
    std::map<std::string, outbound::HeaderValues> out;
    for (const auto& header : settings.all()) {
        const auto& block = *settings.block(header.key);
        const auto* secrets = std::get_if<SecretList>(&block.find("secrets")->value);
        out[header.key] = {
            strings(block, "values"), secrets ? values(*secrets) : std::vector<std::string>(), strings(block, "files")};
    }
    return out;
}

constexpr std::string_view signedGrantType = "urn:ietf:params:oauth:grant-type:jwt-bearer";

bool isSigned(const Settings& oauth2) { return oauth2.text("grant_type") == signedGrantType; }

/// Returns the error about the missing secret manager if `block` sets `key`, otherwise an empty string.
std::string cannotUse(const Settings* block, const char* key, const char* what)
{
    return block && block->isSet(key) ? std::string("unable to use ") + what + ": cannot use secret ref without manager"
                                      : std::string();
}

std::string tlsComplaint(const Settings* tls)
{
    for (const auto& [key, what] :
        {std::pair{"ca_ref", "CA cert"}, {"cert_ref", "client cert"}, {"key_ref", "client key"}})
        if (auto complaint = cannotUse(tls, key, what); !complaint.empty())
            return complaint;
    return {};
}

} // namespace http_settings

outbound::TlsConfig tlsConfig(const Settings& settings)
{
    using http_settings::text;
    return {.ca = text(settings, "ca"),
        .cert = text(settings, "cert"),
        .key = text(settings, "key"),
        .serverName = settings.text("server_name"),
        .insecureSkipVerify = settings.boolean("insecure_skip_verify"),
        .minVersion = settings.text("min_version"),
        .maxVersion = settings.text("max_version")};
}

outbound::ClientConfig clientConfig(const Settings* settings)
{
    using namespace http_settings;
    outbound::ClientConfig out;
    if (!settings)
        return out;
    if (const auto* block = settings->block("basic_auth"))
        out.basicAuth = {text(*block, "username"), text(*block, "password")};
    if (const auto* block = settings->block("authorization"))
        out.authorization = {block->text("type"), text(*block, "credentials")};
    if (const auto* block = settings->block("oauth2"))
        out.oauth2 = oauth2(*block);
    out.tls = tls(*settings);
    out.proxy = proxy(*settings);
    if (const auto* block = settings->block("http_headers"))
        out.headers = headers(*block);
    out.followRedirects = settings->boolean("follow_redirects");
    return out;
}

std::optional<outbound::SignedGrant> signedGrant(const Settings* settings)
{
    using namespace http_settings;
    const auto* block = settings ? settings->block("oauth2") : nullptr;
    if (!block || !isSigned(*block))
        return std::nullopt;
    outbound::SignedGrant grant{.server = oauth2(*block),
        .key = text(*block, "client_certificate_key"),
        .keyId = block->text("client_certificate_key_id"),
        .algorithm = block->text("signature_algorithm"),
        .issuer = block->text("iss"),
        .audience = block->text("audience"),
        .claims = {}};
    if (const auto* claims = block->anything("claims").object())
        for (const auto& [name, value] : *claims) {
            json::Writer writer;
            writeFreeValue(writer, value);
            grant.claims[name] = writer.take();
        }
    return grant;
}

std::string referenceComplaint(const Settings& settings)
{
    using namespace http_settings;
    if (auto complaint = tlsComplaint(settings.block("tls_config")); !complaint.empty())
        return complaint;
    const auto* oauth2 = settings.block("oauth2");
    const bool hasKey = oauth2 && isSigned(*oauth2);
    const auto complaints = {cannotUse(settings.block("authorization"), "credentials_ref", "credentials"),
        cannotUse(settings.block("basic_auth"), "username_ref", "username"),
        cannotUse(settings.block("basic_auth"), "password_ref", "password"),
        hasKey ? cannotUse(oauth2, "client_certificate_key_ref", "client certificate")
               : cannotUse(oauth2, "client_secret_ref", "client secret")};
    for (const auto& complaint : complaints)
        if (!complaint.empty())
            return complaint;
    return {};
}

std::string tokenReferenceComplaint(const Settings* settings)
{
    const auto* oauth2 = settings ? settings->block("oauth2") : nullptr;
    return oauth2 ? http_settings::tlsComplaint(oauth2->block("tls_config")) : std::string();
}

} // namespace halab::alertmanager
