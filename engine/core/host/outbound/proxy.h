#pragma once

// Selects the proxy for a request. Source: golang.org/x/net/http/httpproxy.

#include "base/url.h"
#include "host/outbound/client_config.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::outbound {

/// The proxy variables of a process's environment.
struct ProxyEnvironment {
    /// The proxy URLs from the environment variables HTTP_PROXY and HTTPS_PROXY, or from http_proxy and https_proxy.
    std::string http, https;
    std::string noProxy; ///< The hosts that bypass the proxy, from NO_PROXY.
};

ProxyEnvironment readProxyEnvironment(const std::map<std::string, std::string>& environment);

/// Returns the proxy for `url`, or std::nullopt for a direct connection.
std::optional<Url> proxyFor(const ProxyConfig& config, const ProxyEnvironment& environment, const Url& url);

/// Returns whether a `no_proxy` list exempts `url`. Entries are hosts, domains (including subdomains), addresses or
/// networks, optionally with a port; `*` matches everything. A non-empty list always exempts localhost.
bool bypassesProxy(const Url& url, std::string_view list);

} // namespace halab::outbound
