#include "prometheus/api/web_pages.h"

#include "host/web/page.h"
#include "prometheus/api/answer.h"
#include "prometheus/ui/alerting.js.h"
#include "prometheus/ui/api.js.h"
#include "prometheus/ui/axes.js.h"
#include "prometheus/ui/chart.js.h"
#include "prometheus/ui/completion.js.h"
#include "prometheus/ui/favicon.svg.h"
#include "prometheus/ui/index.html.h"
#include "prometheus/ui/panel.js.h"
#include "prometheus/ui/script.js.h"
#include "prometheus/ui/status.js.h"
#include "prometheus/ui/style.css.h"
#include "prometheus/ui/targets.js.h"
#include "prometheus/ui/values.js.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace halab::prometheus {

namespace {

constexpr std::pair<std::string_view, std::string_view> scriptsByPath[] = {
    {"/alerting.js", embedded::prometheus_ui_alerting_js},
    {"/api.js", embedded::prometheus_ui_api_js},
    {"/axes.js", embedded::prometheus_ui_axes_js},
    {"/chart.js", embedded::prometheus_ui_chart_js},
    {"/completion.js", embedded::prometheus_ui_completion_js},
    {"/panel.js", embedded::prometheus_ui_panel_js},
    {"/script.js", embedded::prometheus_ui_script_js},
    {"/status.js", embedded::prometheus_ui_status_js},
    {"/targets.js", embedded::prometheus_ui_targets_js},
    {"/values.js", embedded::prometheus_ui_values_js},
};

} // namespace

http::Response webPage(Host& host, std::string_view title)
{
    return web::pageResponse(host, "Prometheus", embedded::prometheus_ui_index_html, title);
}

http::Response webIcon() { return web::embeddedFileResponse("image/svg+xml", embedded::prometheus_ui_favicon_svg); }

http::Response webAsset(const std::string& path)
{
    if (path == "/style.css")
        return web::embeddedFileResponse("text/css; charset=utf-8", embedded::prometheus_ui_style_css);
    if (const auto* script =
            std::ranges::find(scriptsByPath, path, &std::pair<std::string_view, std::string_view>::first);
        script != std::end(scriptsByPath))
        return web::embeddedFileResponse("text/javascript; charset=utf-8", script->second);
    if (auto shared = web::sharedAssetResponse(path))
        return std::move(*shared);
    return web::withoutCache(plainError(404, "404 page not found"));
}

} // namespace halab::prometheus
