#pragma once

// Where a server of a running cluster answers, as its user names it: "https://example.org/prometheus",
// "http://127.0.0.1:19093" of a forwarded port.

#include "base/result.h"
#include "base/url.h"

#include <string>
#include <string_view>

namespace halab::running {

struct Address {
    Url url; ///< with the user's password, if it has one; without a slash at its end, a query and a fragment

    /// To be shown and compared: "http://prometheus-1:9090", without user and password.
    std::string text() const;
    /// "prometheus-1"
    const std::string& host() const { return url.host; }

    bool operator==(const Address& other) const { return text() == other.text(); }
};

/// Whether a word of a command line is meant as an address, and not as a file.
bool isAddress(std::string_view word);

/// "prometheus-1:9090", "10.0.0.5:9093/alertmanager": an address that lacks its scheme, unless a file is called so.
bool lacksScheme(std::string_view word);

/// Takes what people copy from a browser, too: "http://alertmanager-1:9093/#/alerts". Errors say nothing of a password.
Result<Address> readAddress(std::string_view text);

/// A text without the passwords of the URLs in it: "http://admin:***@example.org".
std::string withoutPasswords(std::string text);

} // namespace halab::running
