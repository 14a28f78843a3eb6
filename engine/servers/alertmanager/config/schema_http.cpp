// Schemas of the http_config and tls_config blocks that all integrations share.
// Source: prometheus/common config/http_config.go, 0.39 (Alertmanager 0.25) and 0.69 (0.33).

#include "alertmanager/config/schema.h"
#include "base/ascii.h"
#include "base/gotext.h"
#include "base/text.h"
#include "host/outbound/client.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <initializer_list>

namespace halab::alertmanager {

namespace {

/// A validation error message, or std::nullopt if the settings are valid.
using HttpConfigError = std::optional<std::string>;

/// Returns true if more than one of the mutually exclusive `keys` is set.
bool areSeveralSet(const Settings& settings, std::initializer_list<const char*> keys)
{
    return std::ranges::count_if(keys, [&](const char* key) { return settings.isSet(key); }) > 1;
}

const Schema& basicAuthSchema()
{
    static const Schema schema{"config.plain", "",
        {until(v0_33, {"username", FieldType::String, std::string{}, false}), since(v0_33, {"username"}),
            since(v0_28, {"username_file", FieldType::FilePath}), since(v0_28, {"username_ref"}),
            {"password", FieldType::Secret}, {"password_file", FieldType::FilePath}, since(v0_28, {"password_ref"})}};
    return schema;
}

const Schema& authorizationSchema()
{
    static const Schema schema{"config.Authorization", "",
        {{"type"}, {"credentials", FieldType::Secret}, {"credentials_file", FieldType::FilePath},
            since(v0_28, {"credentials_ref"})}};
    return schema;
}

HttpConfigError checkProxy(const Settings& settings)
{
    const bool hasUrl = settings.isSet("proxy_url"), fromEnvironment = settings.boolean("proxy_from_environment");
    if (!settings.knows("proxy_from_environment"))
        return settings.isSet("proxy_connect_header") && !hasUrl
            ? HttpConfigError("if proxy_connect_header is configured proxy_url must also be configured")
            : HttpConfigError();
    if (settings.isSet("proxy_connect_header") && !fromEnvironment && !hasUrl)
        return "if proxy_connect_header is configured, proxy_url or proxy_from_environment must also be configured";
    if (fromEnvironment && hasUrl)
        return "if proxy_from_environment is configured, proxy_url must not be configured";
    if (fromEnvironment && settings.isSet("no_proxy"))
        return "if proxy_from_environment is configured, no_proxy must not be configured";
    if (std::holds_alternative<std::monostate>(settings.find("proxy_url")->value) && settings.isSet("no_proxy"))
        return "if no_proxy is configured, proxy_url must also be configured";
    return {};
}

const Schema& oauth2Schema()
{
    static const Schema schema{"config.OAuth2", "",
        {until(v0_33, {"client_id", FieldType::String, std::string{}, false}), since(v0_33, {"client_id"}),
            until(v0_28, {"client_secret", FieldType::Secret, Secret{}, false}),
            since(v0_28, until(v0_33, {"client_secret", FieldType::Secret, Secret{{}, true}, false})),
            since(v0_33, {"client_secret", FieldType::Secret}),
            until(v0_33, {"client_secret_file", FieldType::FilePath, std::string{}, false}),
            since(v0_33, {"client_secret_file", FieldType::FilePath}),
            since(v0_28, until(v0_33, {"client_secret_ref", FieldType::String, std::string{}, false})),
            since(v0_33, {"client_secret_ref"}), since(v0_33, {"client_certificate_key_id"}),
            since(v0_33, {"client_certificate_key", FieldType::Secret}), since(v0_33, {"client_certificate_key_file"}),
            since(v0_33, {"client_certificate_key_ref"}), since(v0_33, {"grant_type"}),
            since(v0_33, {"signature_algorithm"}), since(v0_33, {"iss"}), since(v0_33, {"audience"}),
            since(v0_33, {"claims", FieldType::Tree}), {"scopes", FieldType::Strings},
            until(v0_33, {"token_url", FieldType::String, std::string{}, false}), since(v0_33, {"token_url"}),
            {"endpoint_params", FieldType::Map}, until(v0_28, {"proxy_url", FieldType::AnyUrl}),
            {"tls_config", FieldType::ZeroBlock, {}, true, tlsSchema}, since(v0_28, {"proxy_url", FieldType::AnyUrl}),
            since(v0_28, {"no_proxy"}), since(v0_28, {"proxy_from_environment", FieldType::Bool}),
            since(v0_28, {"proxy_connect_header", FieldType::SecretLists})},
        [](Settings& s, const Traits& traits) { return traits.isAtLeast(v0_28) ? checkProxy(s) : HttpConfigError(); },
        false, nullptr, 28};
    return schema;
}

HttpConfigError checkAuthorization(Settings& http)
{
    auto* authorization = http.find("authorization");
    auto* list = std::get_if<SettingsList>(&authorization->value);
    if (!list)
        return std::nullopt;
    auto& settings = list->front();
    if (http.isSet("bearer_token") || http.isSet("bearer_token_file"))
        return "authorization is not compatible with bearer_token & bearer_token_file";
    if (areSeveralSet(settings, {"credentials", "credentials_file", "credentials_ref"}))
        return "at most one of authorization credentials & credentials_file must be configured";
    const auto type = trimSpace(settings.text("type"));
    if (equalIgnoringCase(type, "basic"))
        return R"(authorization type cannot be set to "basic", use "basic_auth" instead)";
    settings.find("type")->value = type.empty() ? std::string("Bearer") : type;
    if (http.isSet("basic_auth") || http.isSet("oauth2"))
        return "at most one of basic_auth, oauth2 & authorization must be configured";
    return std::nullopt;
}

/// Replaces the legacy bearer_token and bearer_token_file with the equivalent authorization block.
void convertBearerToken(Settings& http, const Traits& traits)
{
    auto& token = http.find("bearer_token")->value;
    auto& file = http.find("bearer_token_file")->value;
    if (isEmptySetting(token) && isEmptySetting(file))
        return;
    http.find("authorization")->value =
        SettingsList{bearerAuthorization(std::move(token), http.text("bearer_token_file"), traits)};
    token = file = {};
}

HttpConfigError checkBasicAuth(const Settings& basic)
{
    if (!basic.knows("password_ref"))
        return areSeveralSet(basic, {"password", "password_file"})
            ? HttpConfigError("at most one of basic_auth password & password_file must be configured")
            : HttpConfigError();
    if (areSeveralSet(basic, {"username", "username_file", "username_ref"}))
        return "at most one of basic_auth username, username_file & username_ref must be configured";
    if (areSeveralSet(basic, {"password", "password_file", "password_ref"}))
        return "at most one of basic_auth password, password_file & password_ref must be configured";
    return {};
}

/// Checks that the OAuth 2.0 credential has at most one source. The credential is a client secret, or since 0.33 a key
/// that signs a JWT. For a JWT, also validates the signature algorithm.
HttpConfigError checkOauth2Secret(const Settings& oauth2)
{
    static constexpr std::string_view signedGrant = "urn:ietf:params:oauth:grant-type:jwt-bearer";
    if (oauth2.text("grant_type") != signedGrant) {
        if (areSeveralSet(oauth2, {"client_secret", "client_secret_file", "client_secret_ref"}))
            return "at most one of oauth2 client_secret, client_secret_file & client_secret_ref must be configured" +
                std::string(oauth2.knows("grant_type") ? " using grant-type=client_credentials" : "");
        return {};
    }
    if (areSeveralSet(oauth2, {"client_certificate_key", "client_certificate_key_file", "client_certificate_key_ref"}))
        return "at most one of oauth2 client_certificate_key, client_certificate_key_file & client_certificate_key_ref "
               "must be configured using grant-type=" +
            std::string(signedGrant);
    const auto algorithm = oauth2.text("signature_algorithm");
    static constexpr std::array<std::string_view, 4> algorithms{"", "RS256", "RS384", "RS512"};
    if (!std::ranges::contains(algorithms, algorithm))
        return "valid signature algorithms are RS256, RS384 and RS512";
    return {};
}

HttpConfigError checkOauth2(const Settings& oauth2)
{
    if (!oauth2.isSet("client_id"))
        return "oauth2 client_id must be configured";
    const bool isOldestRelease = !oauth2.knows("client_secret_ref");
    if (isOldestRelease && !oauth2.isSet("client_secret") && !oauth2.isSet("client_secret_file"))
        return "either oauth2 client_secret or client_secret_file must be configured";
    if (!oauth2.isSet("token_url"))
        return "oauth2 token_url must be configured";
    if (!isOldestRelease)
        return checkOauth2Secret(oauth2);
    if (areSeveralSet(oauth2, {"client_secret", "client_secret_file"}))
        return "at most one of oauth2 client_secret & client_secret_file must be configured";
    return {};
}

/// Returns an error if http_headers contains a reserved header, such as Authorization. The HTTP client sets those
/// itself.
HttpConfigError checkReservedHeaders(const Settings& http)
{
    static constexpr std::array<std::string_view, 18> reserved{"Authorization", "Host", "Content-Encoding",
        "Content-Length", "Content-Type", "User-Agent", "Connection", "Keep-Alive", "Proxy-Authenticate",
        "Proxy-Authorization", "Www-Authenticate", "Accept-Encoding", "X-Prometheus-Remote-Write-Version",
        "X-Prometheus-Remote-Read-Version", "X-Prometheus-Scrape-Timeout-Seconds", "X-Amz-Date", "X-Amz-Security-Token",
        "X-Amz-Content-Sha256"};
    if (const auto* headers = http.block("http_headers"))
        for (const auto& header : headers->all()) {
            const auto name = outbound::canonicalHeader(header.key);
            if (std::ranges::contains(reserved, name))
                return "setting header " + goQuote(name) + " is not allowed";
        }
    return {};
}

HttpConfigError checkHttp(Settings& http, const Traits& traits)
{
    if (http.isSet("bearer_token") && http.isSet("bearer_token_file"))
        return "at most one of bearer_token & bearer_token_file must be configured";
    const bool hasBearer = http.isSet("bearer_token") || http.isSet("bearer_token_file");
    const auto* basic = http.block("basic_auth");
    if ((basic || http.block("oauth2")) && hasBearer)
        return "at most one of basic_auth, oauth2, bearer_token & bearer_token_file must be configured";
    if (basic)
        if (auto error = checkBasicAuth(*basic))
            return error;
    if (auto error = checkAuthorization(http))
        return error;
    convertBearerToken(http, traits);
    if (const auto* oauth2 = http.block("oauth2")) {
        if (basic)
            return "at most one of basic_auth, oauth2 & authorization must be configured";
        if (auto error = checkOauth2(*oauth2))
            return error;
    }
    const auto error = checkProxy(http);
    return error ? error : checkReservedHeaders(http);
}

/// Validates a tls_config. Since 0.28, inline values and files are mutually exclusive, and a certificate needs its key.
HttpConfigError checkTls(Settings& tls, const Traits&)
{
    if (!tls.knows("ca"))
        return {};
    if (areSeveralSet(tls, {"ca", "ca_file", "ca_ref"}))
        return "at most one of ca, ca_file & ca_ref must be configured";
    if (areSeveralSet(tls, {"cert", "cert_file", "cert_ref"}))
        return "at most one of cert, cert_file & cert_ref must be configured";
    if (areSeveralSet(tls, {"key", "key_file", "key_ref"}))
        return "at most one of key and key_file must be configured";
    const bool hasCertificate = tls.isSet("cert") || tls.isSet("cert_file") || tls.isSet("cert_ref");
    const bool hasKey = tls.isSet("key") || tls.isSet("key_file") || tls.isSet("key_ref");
    if (hasCertificate && !hasKey)
        return "exactly one of key or key_file must be configured when a client certificate is configured";
    if (hasKey && !hasCertificate)
        return "exactly one of cert or cert_file must be configured when a client key is configured";
    return {};
}

} // namespace

const Schema& tlsSchema()
{
    static const Schema schema{"config.plain", "",
        {since(v0_28, {"ca"}), since(v0_28, {"cert"}), since(v0_28, {"key", FieldType::Secret}),
            {"ca_file", FieldType::FilePath}, {"cert_file", FieldType::FilePath}, {"key_file", FieldType::FilePath},
            since(v0_28, {"ca_ref"}), since(v0_28, {"cert_ref"}), since(v0_28, {"key_ref"}), {"server_name"},
            {"insecure_skip_verify", FieldType::Bool, false, false}, {"min_version", FieldType::TlsVersion},
            {"max_version", FieldType::TlsVersion}},
        checkTls};
    return schema;
}

Settings bearerAuthorization(SettingValue credentials, std::string file, const Traits& traits)
{
    auto authorization = defaultSettings(authorizationSchema(), traits);
    authorization.find("type")->value = std::string("Bearer");
    authorization.find("credentials")->value = std::move(credentials);
    authorization.find("credentials_file")->value = std::move(file);
    return authorization;
}

const Schema& headersSchema()
{
    static const Schema schema{"config.Header", "",
        {{"values", FieldType::Strings}, {"secrets", FieldType::Secrets}, {"files", FieldType::FilePaths}}};
    return schema;
}

const Schema& httpSchema()
{
    static const Schema schema{"config.plain", "",
        {
            {"basic_auth", FieldType::Block, {}, true, basicAuthSchema},
            {"authorization", FieldType::Block, {}, true, authorizationSchema},
            {"oauth2", FieldType::Block, {}, true, oauth2Schema},
            {"bearer_token", FieldType::Secret},
            {"bearer_token_file", FieldType::FilePath},
            until(v0_28, {"proxy_url", FieldType::AnyUrl}),
            until(v0_28, {"proxy_connect_header", FieldType::SecretLists}),
            {"tls_config", FieldType::ZeroBlock, {}, true, tlsSchema},
            {"follow_redirects", FieldType::Bool, true, false},
            {"enable_http2", FieldType::Bool, true, false},
            since(v0_28, {"proxy_url", FieldType::AnyUrl}),
            since(v0_28, {"no_proxy"}),
            since(v0_28, {"proxy_from_environment", FieldType::Bool}),
            since(v0_28, {"proxy_connect_header", FieldType::SecretLists}),
            since(v0_28, {"http_headers", FieldType::NamedBlocks, {}, true, headersSchema}),
        },
        checkHttp, true};
    return schema;
}

} // namespace halab::alertmanager
