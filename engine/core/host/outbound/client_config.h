#pragma once

// The HTTP client settings (http_config) of Prometheus and Alertmanager: authentication, TLS and proxy. Secrets may be
// stored in files, which are re-read for each request.

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::outbound {

/// A setting that is given inline or as the path of a file. File content is trimmed.
struct ValueOrFile {
    std::string value;
    std::string file;

    bool isSet() const { return !value.empty() || !file.empty(); }
    bool operator==(const ValueOrFile&) const = default;
};

struct TlsConfig {
    ValueOrFile ca, cert, key;
    std::string serverName;
    bool insecureSkipVerify = false;
    /// The lowest and highest allowed TLS version, such as "TLS12". An empty string selects the default.
    std::string minVersion, maxVersion;

    bool operator==(const TlsConfig&) const = default;
};

struct ProxyConfig {
    std::string url;
    std::string noProxy;
    bool fromEnvironment = false; ///< Use HTTP_PROXY, HTTPS_PROXY and NO_PROXY.
    std::map<std::string, std::vector<std::string>> connectHeader;

    bool operator==(const ProxyConfig&) const = default;
};

struct BasicAuth {
    ValueOrFile username, password;

    bool operator==(const BasicAuth&) const = default;
};

struct Authorization {
    std::string type = "Bearer";
    ValueOrFile credentials;

    bool operator==(const Authorization&) const = default;
};

/// Settings for the OAuth 2.0 client credentials flow.
struct OAuth2 {
    std::string clientId;
    ValueOrFile clientSecret;
    std::string clientSecretRef{}; ///< Name of a secret in a secret manager. HA Lab does not resolve it.
    std::vector<std::string> scopes;
    std::string tokenUrl;
    std::map<std::string, std::string> endpointParams;
    std::optional<TlsConfig> tls;
    ProxyConfig proxy;

    bool operator==(const OAuth2&) const = default;
};

/// The values of one header in http_headers.
struct HeaderValues {
    std::vector<std::string> values, secrets, files;

    bool operator==(const HeaderValues&) const = default;
};

/// Credentials and scope for signing requests to AWS.
struct AwsKeys {
    std::string accessKey, secretKey;
    /// The AWS region and service for which requests are signed, such as "eu-west-1" and "sns".
    std::string region, service;

    bool operator==(const AwsKeys&) const = default;
};

struct ClientConfig {
    std::optional<BasicAuth> basicAuth;
    /// The settings for the Authorization header. bearer_token and bearer_token_file are also stored here.
    std::optional<Authorization> authorization;
    std::optional<OAuth2> oauth2;
    /// The AWS credentials for signing requests. They are set by the caller, and are not part of http_config.
    std::optional<AwsKeys> aws{};
    std::optional<TlsConfig> tls;
    ProxyConfig proxy;
    std::map<std::string, HeaderValues> headers;
    bool followRedirects = true;
    /// The `enable_http2` setting. It is stored only for printing the configuration; HA Lab always uses HTTP/1.1.
    bool enableHttp2 = true;

    bool operator==(const ClientConfig&) const = default;
};

} // namespace halab::outbound
