#pragma once

// Builds the URLs of scrape targets and Alertmanagers. Their addresses come from files, discovery and relabelling, so
// they may be invalid, such as "${HOST}:9100". As in Prometheus, such a target stays listed and every request to it
// fails.

#include "base/url.h"

#include <string>
#include <string_view>

namespace halab::prometheus {

struct TargetUrl {
    Url url; ///< The parsed URL to which requests for this target are sent.
    std::string text; ///< The URL as Go's URL.String formats it, for web pages, metrics and logs.
    std::string textInErrors; ///< the URL as it appears in request errors
    std::string error; ///< why no request can be sent; empty if the URL is usable
};

/// Builds a target's URL from its parts. `path` and `query` must already be encoded. `method` is the HTTP method to
/// name in TargetUrl::error.
TargetUrl makeTargetUrl(
    std::string_view method, std::string_view scheme, std::string_view address, std::string path, std::string query);

} // namespace halab::prometheus
