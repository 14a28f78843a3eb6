#include "alertmanager/api/web.h"

#include "alertmanager/api/assets.h"
#include "alertmanager/api/client_time.h"
#include "alertmanager/api/request_metrics.h"
#include "base/ascii.h"
#include "base/file_path.h"
#include "base/json.h"
#include "base/text.h"
#include "base/url.h"
#include "exposition/program_metrics.h"
#include "host/clock_ahead.h"
#include "host/web/page.h"

#include <algorithm>
#include <cctype>

namespace halab::alertmanager {

namespace {

const std::vector<double> responseBytes{100, 1000, 10'000, 100'000, 1'000'000, 10'000'000, 100'000'000};

constexpr std::string_view apiV2 = "/api/v2";

http::Response okPage(const http::Request& request)
{
    if (request.method == "HEAD")
        return {};
    return {.headers = {{"Content-Type", "text/plain; charset=utf-8"}}, .body = "OK"};
}

/// The original serves profiles of the Go runtime there.
http::Response debugPage(const std::string& path)
{
    if (!path.starts_with("/pprof/"))
        return api::plainError(404, "404 page not found");
    return api::plainError(404, "This program has no Go runtime, so there are no profiles.");
}

} // namespace

std::string normalisePrefix(std::string_view prefix)
{
    const auto begin = prefix.find_first_not_of('/');
    if (begin == std::string_view::npos)
        return "/";
    return "/" + std::string(prefix.substr(begin, prefix.find_last_not_of('/') - begin + 1));
}

Web::Web(Parts parts)
    : m_parts(std::move(parts))
    , m_prefix(m_parts.routePrefix == "/" ? "" : m_parts.routePrefix)
    , m_limit(m_parts.host, m_parts.metrics, m_parts.getConcurrency, m_parts.timeout)
    , m_scrapes(exposition::declareScrapeCounter(m_parts.metrics))
{
    if (!m_prefix.empty())
        m_routes.add({"GET", "/",
            [this](const http::Request& request, const std::string&) {
                return api::redirectTo(302, request, m_prefix, false);
            },
            "/"});
    addPages();
    addApiV1();
}

void Web::add(const char* method, const std::string& path, api::PathHandler handler, const std::string& label)
{
    m_routes.add({method, m_prefix + path, std::move(handler), label.empty() ? path : label});
}

void Web::addPages()
{
    for (const char* path : api::pageAssetPaths)
        add("GET", path,
            [this, path](const http::Request&, const std::string&) { return api::pageAsset(path, m_parts.host); });
    add("GET", "/lib/*path",
        [this](const http::Request&, const std::string& path) { return api::libraryAsset(path, m_parts.traits); });
    add("GET", "/metrics", [this](const http::Request& request, const std::string&) { return metricsPage(request); });
    add("POST", "/-/reload", [this](const http::Request&, const std::string&) { return reload(); });
    for (const char* path : {"/-/healthy", "/-/ready"})
        for (const char* method : {"GET", "HEAD"})
            add(method, path, [](const http::Request& request, const std::string&) { return okPage(request); });
    for (const char* method : {"GET", "POST"})
        add(method, "/debug/*subpath", [](const http::Request&, const std::string& path) { return debugPage(path); });
}

void Web::addApiV1()
{
    using Method = api::DeferredResponse (ApiV1::*)(const http::Request&, const std::string&);
    struct Operation {
        const char* method;
        const char* path;
        Method handler;
    };
    static constexpr Operation operations[] = {
        {"OPTIONS", "/*path", &ApiV1::preflight},
        {"GET", "/status", &ApiV1::status},
        {"GET", "/receivers", &ApiV1::receivers},
        {"GET", "/alerts", &ApiV1::listAlerts},
        {"POST", "/alerts", &ApiV1::addAlerts},
        {"GET", "/silences", &ApiV1::listSilences},
        {"POST", "/silences", &ApiV1::setSilence},
        {"GET", "/silence/:sid", &ApiV1::getSilence},
        {"DELETE", "/silence/:sid", &ApiV1::deleteSilence},
    };
    for (const auto& operation : operations)
        if (m_parts.traits.servesApiV1)
            add(operation.method, std::string("/api/v1") + operation.path,
                [this, handler = operation.handler](const http::Request& request, const std::string& parameter) {
                    return (m_parts.v1.*handler)(request, parameter);
                },
                operation.path);
        else if (std::string_view(operation.method) != "OPTIONS")
            add(operation.method, std::string("/api/v1") + operation.path,
                [this](const http::Request& request, const std::string&) { return removedApi(request); }, operation.path);
}

void Web::handle(const http::Request& request, const http::Responder& responder)
{
    const auto ahead = clockAhead(m_parts.host.network(), request.peer);
    if (ahead.rounded != Duration{} && !request.headers.find(web::nodeClockHeader))
        answer(api::convertToLabTime(request, m_parts.host.clock().now(), ahead, responder), responder);
    else
        answer(request, responder);
}

void Web::answer(const http::Request& request, const http::Responder& responder)
{
    const auto path = percentDecode(request.path);
    if (request.method != "CONNECT") { // the mux, before anything is counted
        const auto clean = cleanUrlPath(path);
        if (clean == m_prefix + std::string(apiV2))
            return responder.send(api::redirectTo(301, request, clean + "/"));
        if (clean != path)
            return responder.send(api::redirectTo(301, request, clean));
    }
    m_limit.serve(request, responder, [&]() -> api::DeferredResponse {
        const auto begin = m_prefix + std::string(apiV2);
        if (path.starts_with(begin + "/") && request.path.starts_with(begin))
            return m_parts.api.handle(request, std::string_view(request.path).substr(begin.size()));
        return route(request);
    });
}

api::DeferredResponse Web::route(const http::Request& request)
{
    auto found = m_routes.find(request);
    if (!found.route)
        return std::move(found.answer);
    const auto began = m_parts.host.clock().elapsed();
    return found.route->handler(request, found.parameter)
        .withEdit([this, began, &label = found.route->label, method = request.method](const http::Response& response) {
            observe(label, method, response, m_parts.host.clock().elapsed() - began);
        });
}

void Web::observe(const std::string& handler, std::string method, const http::Response& response, Duration took)
{
    api::requestDuration(m_parts.metrics, m_parts.traits, handler, method, response.status).observe(seconds(took));
    const exposition::LabelValues values{handler, lowerAscii(std::move(method))};
    m_parts.metrics
        .histogram("alertmanager_http_response_size_bytes", "Histogram of response size for HTTP requests.",
            responseBytes, {"handler", "method"}, values)
        .observe(static_cast<double>(response.body.size()));
}

/// What is left of API v1 since 0.27.
http::Response Web::removedApi(const http::Request& request)
{
    m_parts.host.trace().log("warn", "api", "v1 API received a request on a removed endpoint",
        {{"version", std::string("v1")}, {"path", request.path}, {"method", request.method}});
    json::Writer writer;
    writer.beginObject()
        .field("status", "deprecated")
        .field("error",
            "The Alertmanager v1 API was deprecated in version 0.16.0 and is removed as of version 0.27.0 - please use the "
            "equivalent route in the v2 API")
        .endObject();
    return {.status = 410,
        .headers = {{"Content-Type", "application/json"}},
        .body = writer.take() + "\n",
        .compression = http::Compression::Never};
}

http::Response Web::metricsPage(const http::Request&)
{
    http::Response response{.headers = {{"Content-Type", exposition::textContentType}},
        .body = m_parts.metrics.write(),
        .compression = http::Compression::Always};
    m_scrapes.add();
    return response;
}

http::Response Web::reload()
{
    if (const auto reloaded = m_parts.reload(); !reloaded)
        return api::plainError(500, "failed to reload config: " + reloaded.error().message);
    return {};
}

} // namespace halab::alertmanager
