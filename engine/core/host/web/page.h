#pragma once

// Serves the nodes' web pages from files that the build embeds. The shared styles and scripts are page.css and page.js
// in this folder; a node serves them as lib/page.css and lib/page.js.

#include "host/http/message.h"

#include <optional>
#include <string_view>

namespace halab::web {

/// Adds headers that forbid caching, because another version may later be served at the same URL.
http::Response withoutCache(http::Response response);

/// Returns an uncacheable response with an embedded page, script, style sheet or image.
http::Response embeddedFileResponse(const char* contentType, std::string_view bytes);

/// Returns the response for "/page.css" or "/page.js", or std::nullopt for any other path.
std::optional<http::Response> sharedAssetResponse(std::string_view path);

} // namespace halab::web
