#include "alertmanager/api/assets.h"

#include "alertmanager/api/routes.h"
#include "alertmanager/ui/favicon.svg.h"
#include "alertmanager/ui/index.html.h"
#include "alertmanager/ui/script.js.h"
#include "alertmanager/ui/style.css.h"
#include "host/web/page.h"

#include <string_view>

namespace halab::alertmanager::api {

http::Response pageAsset(std::string_view path, Host& host)
{
    if (path == "/script.js")
        return web::embeddedFileResponse("text/javascript; charset=utf-8", embedded::alertmanager_ui_script_js);
    if (path == "/favicon.ico")
        return web::embeddedFileResponse("image/svg+xml", embedded::alertmanager_ui_favicon_svg);
    return web::pageResponse(host, "Alertmanager", embedded::alertmanager_ui_index_html);
}

http::Response libraryAsset(const std::string& path, const Traits& traits)
{
    if (path == "/style.css")
        return web::embeddedFileResponse("text/css; charset=utf-8", embedded::alertmanager_ui_style_css);
    if (auto shared = web::sharedAssetResponse(path))
        return std::move(*shared);
    auto missing = plainError(404, "404 page not found");
    return traits.allowsCachingNotFound ? missing : web::withoutCache(std::move(missing));
}

} // namespace halab::alertmanager::api
