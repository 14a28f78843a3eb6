#pragma once

// Serves the nodes' web pages from files that the build embeds. All pages share the frame page.html, and page.css and
// page.js, which a node serves as lib/page.css and lib/page.js.

#include "host/host.h"
#include "host/http/message.h"

#include <optional>
#include <string_view>

namespace halab::web {

/// Where each node of a lab answers a browser with the lab's time, pause and nodes. See host/http/outside_requests.h.
inline constexpr std::string_view labStatusPath = "/-/halab/status";
/// A request with this header has timestamps of the node's own clock, and wants the same in the response.
inline constexpr std::string_view nodeClockHeader = "X-Halab-Node-Clock";

/// Returns the page of the node on `host`: the shared frame around the markup `content`. `program` is a name such as
/// "Alertmanager". An empty `title` selects the page's heading.
http::Response pageResponse(
    Host& host, std::string_view program, std::string_view content, std::string_view title = {});

/// Adds headers that forbid caching, because another version may later be served at the same URL.
http::Response withoutCache(http::Response response);

/// Returns an uncacheable response with an embedded page, script, style sheet or image.
http::Response embeddedFileResponse(const char* contentType, std::string_view bytes);

/// Returns the response for "/page.css" or "/page.js", or std::nullopt for any other path.
std::optional<http::Response> sharedAssetResponse(std::string_view path);

} // namespace halab::web
