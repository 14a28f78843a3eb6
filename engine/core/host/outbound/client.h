#pragma once

// HTTP requests with what a configuration says of them: who we are to the server, through which proxy, over which TLS.
// Source: prometheus/common config/http_config.go, 0.39 and 0.5x; golang.org/x/oauth2 0.3.

#include "base/result.h"
#include "host/host.h"
#include "host/http/client.h"
#include "host/outbound/client_config.h"
#include "host/outbound/proxy.h"
#include "host/outbound/tls_files.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace halab::outbound {

/// What the program brings, whatever its configuration says.
struct ProgramHabits {
    ProxyEnvironment proxies{}; ///< of its environment, see readProxyEnvironment()
    /// As until 2023 (Prometheus 2.42, Alertmanager 0.25): another text where a secret's file cannot be read, and
    /// blanks around a password do not count.
    bool isEarly = false;
    /// As until 2025 (Prometheus 2.53, Alertmanager 0.28): who we are is told wherever a redirect leads.
    bool trustsRedirects = false;
};

/// Sends requests with what a ClientConfig says. Secrets in files are read for each request, as the originals do. The
/// connections are those of the http::Client.
class Client {
public:
    using Callback = http::Client::Callback;

    Client(Host& host, http::Client& client, ClientConfig config, ProgramHabits habits = {});
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    /// A request that has an Authorization header, credentials or a user in its URL keeps them. Headers are sent in the
    /// order of Go's client, whatever theirs is. `done` comes later, once; dropping the handle aborts, and it has to be dropped
    /// before this. Errors are those of Go's client, that of a token's fetch inside.
    [[nodiscard]] Call send(http::ClientRequest request, Callback done);

private:
    class Exchange;
    struct Token {
        std::string type, access;
        std::optional<Time> expiry;
    };
    enum class AuthStyle { Unknown, InHeader, InParams };

    Result<std::string> secretText(const ValueOrFile& text, const std::string& what) const;
    /// Of basic_auth or authorization; empty for neither.
    Result<std::string> authorization() const;
    /// Those of http_headers.
    Status addHeaders(http::ClientRequest& request) const;
    bool hasValidToken() const;
    Status addTransport(http::ClientRequest& request, const ProxyConfig& proxy, const std::optional<TlsConfig>& tls,
        TlsFiles& files) const;

    Host& m_host;
    http::Client& m_client;
    ClientConfig m_config;
    ProgramHabits m_habits;
    std::string m_tokenSecret; ///< with which m_token was fetched
    std::optional<Token> m_token;
    AuthStyle m_style = AuthStyle::Unknown;
    TlsFiles m_tls, m_tokenTls;
};

/// Go's CanonicalMIMEHeaderKey: "x-foo" → "X-Foo", "DKIM" → "Dkim"; what cannot be a header's name stays.
std::string canonicalHeader(std::string_view text);

} // namespace halab::outbound
