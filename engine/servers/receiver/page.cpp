#include "receiver/page.h"

#include "base/display_escape.h"
#include "base/rfc3339.h"
#include "host/web/page.h"
#include "receiver/ui/favicon.svg.h"
#include "receiver/ui/index.html.h"
#include "receiver/ui/script.js.h"
#include "receiver/ui/style.css.h"

#include <ranges>

namespace halab::receiver {

namespace {

/// Returns the notifications without their bodies, newest first. The page asks for them twice a second.
std::string listForPage(const Inbox& inbox)
{
    json::Writer out;
    out.beginArray();
    for (const auto& one : std::views::reverse(inbox.all())) {
        out.beginObject().key("event").unsignedInteger(one.event);
        out.field("received", formatRfc3339Milli(one.received));
        for (const auto& [name, text] :
            {std::pair("from", &one.from), std::pair("service", &one.service), std::pair("status", &one.status),
                std::pair("title", &one.title), std::pair("firing", &one.firingAlerts),
                std::pair("resolved", &one.resolvedAlerts), std::pair("receiver", &one.receiver),
                std::pair("group", &one.groupKey), std::pair("reason", &one.reason)})
            out.field(name, escapeLineForDisplay(*text));
        out.endObject();
    }
    return out.endArray().take();
}

} // namespace

std::optional<http::Response> findPagePart(std::string_view path, Host& host, const Inbox& inbox)
{
    constexpr std::string_view library = "/lib";
    if (path == "/")
        return web::pageResponse(host, "Receiver", embedded::receiver_ui_index_html);
    if (path == "/favicon.ico")
        return web::embeddedFileResponse("image/svg+xml", embedded::receiver_ui_favicon_svg);
    if (path == "/lib/script.js")
        return web::embeddedFileResponse("text/javascript; charset=utf-8", embedded::receiver_ui_script_js);
    if (path == "/lib/style.css")
        return web::embeddedFileResponse("text/css; charset=utf-8", embedded::receiver_ui_style_css);
    if (path == "/lib/notifications.json")
        return web::embeddedFileResponse("application/json", listForPage(inbox));
    return path.starts_with(library) ? web::sharedAssetResponse(path.substr(library.size())) : std::nullopt;
}

} // namespace halab::receiver
