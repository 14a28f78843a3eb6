#include "host/web/page.h"

#include "base/html.h"
#include "base/i18n.h"
#include "host/http/outside_requests.h"
#include "host/web/page.css.h"
#include "host/web/page.html.h"
#include "host/web/page.js.h"

namespace halab::web {

namespace {

/// The Content-Security-Policy of the nodes' pages, which display untrusted data. If a page ever rendered that data as
/// markup, the policy would block inline scripts and resources from other origins.
constexpr char contentPolicy[] = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
                                 "connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

} // namespace

http::Response withoutCache(http::Response response)
{
    response.headers.set("Cache-Control", "no-cache, no-store, must-revalidate");
    response.headers.set("Pragma", "no-cache");
    response.headers.set("Expires", "0");
    return response;
}

http::Response embeddedFileResponse(const char* contentType, std::string_view bytes)
{
    return withoutCache({.headers = {{"Content-Type", contentType}, {"X-Content-Type-Options", "nosniff"},
                             {"Content-Security-Policy", contentPolicy}, {"Referrer-Policy", "no-referrer"}},
        .body = std::string(bytes)});
}

http::Response pageResponse(Host& host, std::string_view program, std::string_view content, std::string_view title)
{
    const auto heading = std::string(program) + " · " + host.name();
    const auto labPath = http::findOutsideHandler(host.network()) != nullptr ? labStatusPath : std::string_view();
    return embeddedFileResponse("text/html; charset=utf-8",
        formatText(embedded::host_web_page_html,
            {escapeHtml(title.empty() ? heading : title), labPath, escapeHtml(heading), content}));
}

std::optional<http::Response> sharedAssetResponse(std::string_view path)
{
    if (path == "/page.css")
        return embeddedFileResponse("text/css; charset=utf-8", embedded::host_web_page_css);
    if (path == "/page.js")
        return embeddedFileResponse("text/javascript; charset=utf-8", embedded::host_web_page_js);
    return std::nullopt;
}

} // namespace halab::web
