#pragma once

// Parses and formats the base URL of a running server as the user gives it: "https://example.org/prometheus", or
// "http://127.0.0.1:19093" for a forwarded port.

#include "base/result.h"
#include "base/url.h"

#include <string>
#include <string_view>

namespace halab::observe {

struct ServerAddress {
    Url url; ///< The server's base URL, without a trailing slash, query or fragment. It may include a password.

    /// Returns the URL without user and password, for display and comparison: "http://prometheus-1:9090".
    std::string text() const;
    const std::string& host() const { return url.host; }

    bool operator==(const ServerAddress& other) const { return text() == other.text(); }
};

/// Returns whether a command-line argument starts with http:// or https://, and so names a server rather than a file.
bool hasHttpScheme(std::string_view argument);

/// Returns whether the argument has a host and a port but no scheme: "prometheus-1:9090", "10.0.0.5:9093/alertmanager".
/// It could still be a file name.
bool isAddressWithoutScheme(std::string_view argument);

/// Parses a base URL. Also accepts URLs copied from a browser, such as "http://alertmanager-1:9093/#/alerts". Error
/// messages omit the user information.
Result<ServerAddress> parseServerAddress(std::string_view text);

} // namespace halab::observe
