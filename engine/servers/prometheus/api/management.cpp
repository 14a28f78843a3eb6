// The management endpoints: web pages, health checks, /metrics, reload and quit. Also WAL replay status and remote
// write.

#include "exposition/program_metrics.h"
#include "prometheus/api/api.h"
#include "prometheus/api/federate.h"
#include "prometheus/api/web_pages.h"

namespace halab::prometheus {

namespace {

http::Response managementTextResponse(int status, std::string body)
{
    auto response = http::plainTextResponse(status, std::move(body));
    response.compression = http::Compression::Never;
    return response;
}

} // namespace

http::Response Api::notReady() const
{
    http::Response response = plainError(503, "Service Unavailable");
    if (m_sources.services.options.traits().isAtLeast(v3_13))
        response.headers.set("X-Prometheus-Stopping", m_sources.state.isStopping ? "true" : "false");
    return response;
}

void Api::installPages()
{
    page("POST", "/api/v1/write", [this](const http::Request& request) { return writePage(request); });
    page("GET", "/api/v1/status/walreplay", [this](const http::Request& request) { return walReplay(request); });
    page("GET", "/-/healthy",
        [](const http::Request&) { return managementTextResponse(200, "Prometheus Server is Healthy.\n"); });
    page("HEAD", "/-/healthy", [](const http::Request&) { return http::Response(); });
    page("GET", "/-/ready", [this](const http::Request&) {
        return m_sources.state.isReady ? managementTextResponse(200, "Prometheus Server is Ready.\n") : notReady();
    });
    page("HEAD", "/-/ready",
        [this](const http::Request&) { return m_sources.state.isReady ? http::Response() : notReady(); });
    for (const char* method : {"POST", "PUT"}) {
        page(method, "/-/reload", [this](const http::Request& request) { return reloadPage(request); });
        page(method, "/-/quit", [this](const http::Request& request) { return quitPage(request); });
    }
    for (const char* path : {"/-/reload", "/-/quit"})
        page("GET", path,
            [](const http::Request&) { return managementTextResponse(405, "Only POST or PUT requests allowed"); });
    page("GET", "/version", [this](const http::Request&) {
        return managementTextResponse(200, buildInfoJson(m_sources.services.options.traits()) + "\n");
    });
    auto* const scrapeCounter = &exposition::declareScrapeCounter(m_sources.services.metrics);
    page("GET", "/metrics", [this, scrapeCounter](const http::Request& request) {
        http::Response response;
        response.headers.set("Content-Type", ownPage(request, m_sources.services.options.traits()).contentType);
        response.body = m_sources.services.metrics.write();
        scrapeCounter->add();
        response.compression = http::Compression::Always;
        return response;
    });
    for (const char* path : webPagePaths)
        page("GET", path, [this](const http::Request&) {
            return webPage(m_sources.services.host, m_sources.services.options.pageTitle);
        });
    page("GET", "/favicon.ico", [](const http::Request&) { return webIcon(); });
    m_router.on("GET", m_sources.state.routePrefix + "/lib/:file",
        [this](const http::Request&, const http::PathParameters& path, const http::Responder& responder) {
            const Duration requestedAt = m_sources.services.host.clock().elapsed();
            send("/lib/*filepath", requestedAt, responder, webAsset("/" + path.find("file")->second));
        });
    page("GET", "/", [this](const http::Request& request) {
        auto path = parseUrl(m_sources.state.externalUrl).value_or(Url{}).path;
        while (path.ends_with('/'))
            path.pop_back();
        return movedTo(request.method, 302, path + "/graph");
    });
}

http::Response Api::reloadPage(const http::Request&) const
{
    if (!m_sources.services.options.enableLifecycle)
        return managementTextResponse(403, "Lifecycle API is not enabled.");
    if (const Status reloaded = m_sources.reload(); !reloaded)
        return plainError(500, "failed to reload config: " + reloaded.error().message);
    return managementTextResponse(200, "");
}

http::Response Api::quitPage(const http::Request&) const
{
    if (!m_sources.services.options.enableLifecycle)
        return managementTextResponse(403, "Lifecycle API is not enabled.");
    m_sources.quit();
    return managementTextResponse(200, "Requesting termination... Goodbye!");
}

/// Responds with the progress of the WAL replay. This endpoint is already available during the replay.
http::Response Api::walReplay(const http::Request& request) const
{
    const auto status = m_sources.state.storage->replayStatus();
    json::Writer out;
    out.beginObject().field("min", status.min).field("max", status.max).field("current", status.current).endObject();
    http::Response response = apiResponse(out.take());
    response.compression = http::Compression::Never;
    m_origins.allow(request, response);
    return response;
}

http::Response Api::writePage(const http::Request& request)
{
    const Options& options = m_sources.services.options;
    if (!m_sources.state.isReady)
        return notReady();
    if (!options.takesRemoteWrite())
        return plainError(404,
            options.traits().isAtLeast(v3_0)
                ? "remote write receiver needs to be enabled with --web.enable-remote-write-receiver"
                : "remote write receiver needs to be enabled with --enable-feature=remote-write-receiver");
    return m_writes.handle(request);
}

} // namespace halab::prometheus
