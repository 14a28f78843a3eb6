#pragma once

// Serves the web UI: the files in engine/servers/prometheus/ui, which the build embeds. The UI uses only API v1.

#include "host/host.h"
#include "host/http/message.h"

#include <array>
#include <string>
#include <string_view>

namespace halab::prometheus {

/// The UI's paths in Prometheus 2.x and 3.x. All serve the same page, whose script selects the view.
inline constexpr std::array webPagePaths{"/graph", "/query", "/alerts", "/rules", "/targets", "/service-discovery",
    "/alertmanager-discovery", "/status", "/tsdb-status", "/flags", "/config"};

/// Returns the UI's HTML page. `title` is the value of --web.page-title, or empty for the default title.
http::Response webPage(Host& host, std::string_view title);
http::Response webIcon();
/// Returns a file that the page loads from /lib, or a 404 response. `path` is, for example, "/script.js".
http::Response webAsset(const std::string& path);

} // namespace halab::prometheus
