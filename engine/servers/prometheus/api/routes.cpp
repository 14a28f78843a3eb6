// How a request finds who answers it.

#include "base/text.h"
#include "base/file_path.h"
#include "prometheus/agent.h"
#include "prometheus/api/api.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

constexpr char apiRoot[] = "/api/v1";

/// A path of the API below which OPTIONS is always answered.
bool isApiPath(std::string_view path, std::string_view prefix)
{
    return path.starts_with(prefix) && path.substr(prefix.size()).starts_with("/api/v1/");
}

} // namespace

Api::Api(ApiSources sources, AllowedOrigins origins)
    : m_sources(std::move(sources))
    , m_origins(std::move(origins))
    , m_writes(m_sources.services)
    , m_reads(std::make_unique<ReadHandler>(m_sources.services))
    , m_queries(std::make_unique<QueryRunner>(m_sources.services))
    , m_longAnswers(std::make_unique<AsyncResponseQueue>(m_sources.services.host))
{
    installApi();
    installRead();
    installPages();
    installFederation();
    m_router.headIsOwn();
    m_router.onMissing([](const http::Request&, const http::Responder& responder) {
        responder.send(plainError(404, "404 page not found"));
    });
    m_router.onWrongMethod([this](const http::Request& request, std::vector<std::string> allowed) {
        return wrongMethod(request, std::move(allowed));
    });
}

http::Response Api::wrongMethod(const http::Request& request, std::vector<std::string> allowed) const
{
    allowed.emplace_back("OPTIONS");
    std::sort(allowed.begin(), allowed.end());
    http::Response response = request.method == "OPTIONS" ? http::Response() : plainError(405, "Method Not Allowed");
    response.headers.set("Allow", joined(allowed));
    return response;
}

exposition::Scalar& Api::requests(const std::string& handler, int status) const
{
    return m_sources.services.metrics.counter("prometheus_http_requests_total", "Counter of HTTP requests.",
        {"handler", "code"}, {handler, std::to_string(status)});
}

void Api::declare(const std::string& handler) const
{
    if (m_sources.services.options.traits().isAtLeast(v2_53))
        requests(handler, 200);
}

void Api::count(const std::string& handler, Duration asked, int status, std::size_t bytes) const
{
    requests(handler, status).add();
    exposition::Registry& metrics = m_sources.services.metrics;
    metrics
        .histogram("prometheus_http_request_duration_seconds", "Histogram of latencies for HTTP requests.",
            {.1, .2, .4, 1, 3, 8, 20, 60, 120}, {"handler"}, {handler})
        .observe(std::chrono::duration<double>(m_sources.services.host.clock().elapsed() - asked).count());
    metrics
        .histogram("prometheus_http_response_size_bytes", "Histogram of response size for HTTP requests.",
            {1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9}, {"handler"}, {handler})
        .observe(static_cast<double>(bytes));
}

void Api::send(const std::string& handler, Duration asked, const http::Responder& to, http::Response response) const
{
    count(handler, asked, response.status, response.body.size());
    to.send(std::move(response));
}

void Api::whenReady(const char* method, const std::string& route, Handler handler)
{
    declare(route);
    m_router.on(method, m_sources.state.routePrefix + route,
        [this, route, handler = std::move(handler)](
            const http::Request& request, const http::PathParameters& path, const http::Responder& responder) {
            const Duration asked = m_sources.services.host.clock().elapsed();
            if (!m_sources.state.isReady)
                return send(route, asked, responder, notReady());
            handler(request, path, responder, [this, route, asked, responder](http::Response response) {
                send(route, asked, responder, std::move(response));
            });
        });
}

Api::Done Api::withAllowedOrigin(const http::Request& request, Done done) const
{
    http::Response form; // the headers that the question decides
    m_origins.allow(request, form);
    return [done = std::move(done), headers = form.headers](http::Response response) {
        for (const auto& [name, value] : headers.all())
            response.headers.set(name, value);
        done(std::move(response));
    };
}

void Api::api(const char* method, const char* path, Method handler)
{
    whenReady(method, apiRoot + std::string(path),
        [this, handler](const http::Request& request, const http::PathParameters& path, const http::Responder&,
            const Done& done) {
            http::Response response = apiResponse((this->*handler)(parametersOf(request), path));
            compress(response, acceptedCoding(request.headers.value("Accept-Encoding")));
            m_origins.allow(request, response);
            done(std::move(response));
        });
}

void Api::queries(const char* method, const char* path, Plan plan)
{
    whenReady(method, apiRoot + std::string(path),
        [this, plan](const http::Request& request, const http::PathParameters&,
            const http::Responder& responder, const Done& reply) {
            const Done done = withAllowedOrigin(request, reply);
            const ApiParameters parameters = parametersOf(request);
            auto planned = (this->*plan)(parameters);
            if (!planned) {
                http::Response refused = apiResponse(std::unexpected(planned.error()));
                compress(refused, acceptedCoding(request.headers.value("Accept-Encoding")));
                return done(std::move(refused));
            }
            planned->query.origin = QueryOrigin::forClient(request.peer.ip.toString(), request.method, request.path);
            m_queries->run(planned->prepare, std::move(planned->query), planned->limit, responder,
                renderer(request, parameters), done);
        });
}

void Api::longs(const char* method, const char* path, Long handler)
{
    whenReady(method, apiRoot + std::string(path),
        [this, handler](const http::Request& request, const http::PathParameters&,
            const http::Responder& responder, const Done& reply) {
            const Done done = withAllowedOrigin(request, reply);
            const auto coding = acceptedCoding(request.headers.value("Accept-Encoding"));
            const auto respond = [coding](const ApiResult& result) {
                http::Response response = apiResponse(result);
                compress(response, coding);
                return response;
            };
            auto reading = (this->*handler)(parametersOf(request));
            if (!reading)
                return done(respond(std::unexpected(reading.error())));
            const auto read = [reading = std::move(*reading), respond]() -> AsyncResponseQueue::PreparedResponse {
                auto material = reading();
                return {.build = [write = std::move(material.write), respond] { return respond(write()); },
                    .isSmall = material.isShort};
            };
            m_longAnswers->enqueue(read, done, [responder] { return responder.isOpen(); });
        });
}

void Api::installFederation()
{
    exposition::Registry& metrics = m_sources.services.metrics;
    metrics.counter("prometheus_web_federation_errors_total",
        "Total number of errors that occurred while sending federation responses.");
    metrics.counter("prometheus_web_federation_warnings_total",
        "Total number of warnings that occurred while sending federation responses.");
    whenReady("GET", "/federate",
        [this](const http::Request& request, const http::PathParameters&,
            const http::Responder& responder, const Done& done) {
            federatePage(request, done, [responder] { return responder.isOpen(); });
        });
}

void Api::installRead()
{
    whenReady("POST", apiRoot + std::string("/read"),
        [this](const http::Request& request, const http::PathParameters&,
            const http::Responder&, const Done& done) {
            m_reads->handle(request, m_sources.state.externalLabels, [done](http::Response response) {
                response.compression = http::Compression::Never;
                done(std::move(response));
            });
        });
}

/// Answered also while the log is being replayed, which is what they tell.
void Api::installNotifications()
{
    m_notifications = std::make_unique<WebNotifications>(m_sources.services);
    page("GET", "/api/v1/notifications", [this](const http::Request& request) {
        http::Response response = apiResponse(m_notifications->toJson());
        response.compression = http::Compression::Never;
        m_origins.allow(request, response);
        return response;
    });
    const std::string route = apiRoot + std::string("/notifications/live");
    declare(route);
    m_router.on("GET", m_sources.state.routePrefix + route,
        [this, route](const http::Request& request, const http::PathParameters&, const http::Responder& responder) {
            const Duration asked = m_sources.services.host.clock().elapsed();
            http::Response head;
            head.headers = {{"Cache-Control", "no-cache"}, {"Content-Type", "text/event-stream"}};
            m_origins.allow(request, head);
            if (m_notifications->canAddSubscriber())
                return m_notifications->subscribe(
                    responder, std::move(head), [this, route, asked] { count(route, asked, 200, 0); });
            head.status = 204;
            send(route, asked, responder, std::move(head));
        });
}

void Api::page(const char* method, const char* path, Page page)
{
    declare(path);
    m_router.on(method, m_sources.state.routePrefix + path,
        [this, path, page = std::move(page)](
            const http::Request& request, const http::PathParameters&, const http::Responder& responder) {
            const Duration asked = m_sources.services.host.clock().elapsed();
            send(path, asked, responder, page(request));
        });
}

void Api::installApi()
{
    for (const char* method : {"GET", "POST"}) {
        queries(method, "/query", &Api::planInstant);
        queries(method, "/query_range", &Api::planRange);
        api(method, "/query_exemplars", &Api::queryExemplars);
        api(method, "/format_query", &Api::formatQuery);
        api(method, "/labels", &Api::labelNames);
        longs(method, "/series", &Api::series);
    }
    api("DELETE", "/series", &Api::dropSeries);
    for (const char* method : {"POST", "PUT"}) {
        api(method, "/admin/tsdb/delete_series", &Api::deleteSeries);
        api(method, "/admin/tsdb/clean_tombstones", &Api::cleanTombstones);
        api(method, "/admin/tsdb/snapshot", &Api::snapshot);
    }
    api("GET", "/label/:name/values", &Api::labelValues);
    api("GET", "/metadata", &Api::metadata);
    api("GET", "/targets", &Api::targets);
    api("GET", "/targets/metadata", &Api::targetMetadata);
    api("GET", "/scrape_pools", &Api::scrapePools);
    api("GET", "/rules", &Api::rules);
    api("GET", "/alerts", &Api::alerts);
    api("GET", "/alertmanagers", &Api::alertmanagers);
    api("GET", "/status/config", &Api::statusConfig);
    api("GET", "/status/flags", &Api::statusFlags);
    api("GET", "/status/buildinfo", &Api::statusBuildInfo);
    api("GET", "/status/runtimeinfo", &Api::statusRuntimeInfo);
    api("GET", "/status/tsdb", &Api::statusTsdb);
    if (!m_sources.services.options.traits().isAtLeast(v3_0))
        return;
    api("GET", "/parse_query", &Api::parseQuery);
    api("POST", "/parse_query", &Api::parseQuery);
    installNotifications();
}

void Api::answerOptions(const http::Request& request, const http::Responder& responder) const
{
    const Duration asked = m_sources.services.host.clock().elapsed();
    http::Response response;
    if (!m_sources.state.isReady) {
        response = notReady();
    } else {
        response.status = 204;
        compress(response, acceptedCoding(request.headers.value("Accept-Encoding")));
        m_origins.allow(request, response);
    }
    send("/api/v1/*path", asked, responder, std::move(response));
}

/// Two routers of the original redirect: one what is not clean, each a slash too many; that of the API knows only the
/// part below its root.
bool Api::redirect(const http::Request& request, const http::Responder& responder) const
{
    const std::string query = request.query.empty() ? "" : "?" + request.query;
    const std::string& prefix = m_sources.state.routePrefix;
    if (!prefix.empty() && request.method == "GET" && (request.path == "/" || request.path == prefix)) {
        const bool isOutside = request.path == "/";
        responder.send(movedTo("GET", isOutside ? 302 : 301, isOutside ? prefix : prefix + "/" + query));
        return true;
    }
    const std::string clean = cleanUrlPath(request.path);
    if (clean != request.path || request.path == prefix + apiRoot) {
        responder.send(movedTo(request.method, 301, (clean != request.path ? clean : clean + "/") + query));
        return true;
    }
    const std::string shorter = request.path.substr(0, request.path.size() - 1);
    if (request.path == prefix + "/" || !request.path.ends_with('/') || !m_router.has(request.method, shorter))
        return false;
    const std::size_t root = isApiPath(request.path, prefix) ? prefix.size() + std::string_view(apiRoot).size() : 0;
    responder.send(movedTo(request.method, request.method == "GET" ? 301 : 307, shorter.substr(root) + query));
    return true;
}

void Api::handle(const http::Request& request, http::Responder responder) const
{
    // The original's routers see the decoded path: how it was written makes no difference.
    if (const auto path = escapePath(percentDecode(request.path)); path != request.path) {
        auto rewritten = request;
        rewritten.path = path;
        return handle(rewritten, std::move(responder));
    }
    if (redirect(request, responder))
        return;
    const auto& state = m_sources.state;
    if (m_sources.services.options.agent.isOn && state.isReady && request.path.starts_with(state.routePrefix))
        if (auto answer = agentModeResponse(std::string_view(request.path).substr(state.routePrefix.size())))
            return responder.send(std::move(*answer));
    if (request.method == "OPTIONS" && isApiPath(request.path, m_sources.state.routePrefix))
        return answerOptions(request, responder);
    m_router.handle(request, std::move(responder));
}

} // namespace halab::prometheus
