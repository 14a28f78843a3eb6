#pragma once

// The HTTP API v1 and the pages beside it (spec §6).

#include "host/http/router.h"
#include "prometheus/api/answer.h"
#include "prometheus/api/async_response_queue.h"
#include "prometheus/api/notifications.h"
#include "prometheus/api/query_runner.h"
#include "prometheus/api/reply.h"
#include "prometheus/notifier/notifier.h"
#include "prometheus/api/read_handler.h"
#include "prometheus/remote/write_receiver.h"
#include "prometheus/rules/group.h"
#include "prometheus/scrape/pool.h"
#include "prometheus/services.h"
#include "prometheus/storage/storage.h"

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace halab::prometheus {

/// What the server says about itself.
struct ServerState {
    Time startedAt = zeroTime;
    bool isReady = false, isStopping = false;
    bool reloadSucceeded = false;
    Time lastReload = zeroTime; ///< the last that succeeded
    std::string configYaml;     ///< effective
    std::string externalUrl;    ///< without a slash at the end
    std::string routePrefix;    ///< "" or "/prefix"
    model::Labels externalLabels; ///< of the configuration that is in force
    std::string listenAddress;
    std::vector<std::pair<std::string, std::string>> flags;
    const Storage* storage = nullptr; ///< its replay and its retention
};

struct ApiSources {
    Services& services;
    const ServerState& state;
    const ScrapeManager& scrapes;
    const RuleManager& rules;
    const Notifier& notifier;
    std::function<Status()> reload;
    std::function<void()> quit; ///< ends the program, soon
};

/// A query whose parameters are fine.
struct QueryPlan {
    QueryRunner::Prepare prepare;
    LoggedQuery query; ///< without who asks
    Duration limit{}; ///< of `timeout`
};

class Api {
public:
    Api(ApiSources sources, AllowedOrigins origins);

    void handle(const http::Request& request, http::Responder responder) const;
    /// Cancels queries; `done` comes once they have answered, or soon in any case.
    void stop(std::function<void()> done) { m_queries->stop(std::move(done)); }
    /// None before 3.0.
    WebNotifications* notifications() const { return m_notifications.get(); }

private:
    using Method = ApiResult (Api::*)(const ApiParameters&, const http::PathParameters&) const;
    using Plan = std::expected<QueryPlan, ApiError> (Api::*)(const ApiParameters&) const;
    using Page = std::function<http::Response(const http::Request&)>;
    struct JsonMaterial {
        std::function<std::string()> write;
        bool isShort = false; ///< see AsyncResponseQueue
    };
    /// A long answer to parameters that are fine: reads on the node's thread what then becomes JSON beside it.
    using Reading = std::function<JsonMaterial()>;
    using Long = std::expected<Reading, ApiError> (Api::*)(const ApiParameters&) const;

    using Done = AsyncResponseQueue::DoneCallback;
    /// Answers through the last argument, which also counts the response.
    using Handler =
        std::function<void(const http::Request&, const http::PathParameters&, const http::Responder&, const Done&)>;

    // routes.cpp
    void installApi();
    /// Adds a route that answers 503 until the server is ready.
    void whenReady(const char* method, const std::string& route, Handler handler);
    Done withAllowedOrigin(const http::Request& request, Done done) const;
    void api(const char* method, const char* path, Method handler);
    void queries(const char* method, const char* path, Plan plan);
    void longs(const char* method, const char* path, Long handler);
    void installFederation();
    void installRead();
    void installNotifications();
    void page(const char* method, const char* path, Page page);
    http::Response wrongMethod(const http::Request&, std::vector<std::string> allowed) const;
    ApiParameters parametersOf(const http::Request& request) const
    {
        return ApiParameters(request, m_sources.services.options.traits());
    }
    /// Later releases show a handler on /metrics before anybody has asked it.
    void declare(const std::string& handler) const;
    exposition::Scalar& requests(const std::string& handler, int status) const;
    /// Of an answer that was sent, for /metrics. `asked` in elapsed time.
    void count(const std::string& handler, Duration asked, int status, std::size_t bytes) const;
    http::Response notReady() const;
    void answerOptions(const http::Request& request, const http::Responder& responder) const;
    bool redirect(const http::Request& request, const http::Responder& responder) const;
    /// Sends it, and counts it.
    void send(const std::string& handler, Duration asked, const http::Responder& to, http::Response response) const;

    // management.cpp
    void installPages();
    http::Response reloadPage(const http::Request&) const;
    http::Response quitPage(const http::Request&) const;
    http::Response writePage(const http::Request&);
    http::Response walReplay(const http::Request&) const;

    // query.cpp
    std::expected<QueryPlan, ApiError> planInstant(const ApiParameters&) const;
    std::expected<QueryPlan, ApiError> planRange(const ApiParameters&) const;
    static QueryRunner::Render renderer(const http::Request& request, const ApiParameters& parameters);
    ApiResult queryExemplars(const ApiParameters&, const http::PathParameters&) const;
    ApiResult formatQuery(const ApiParameters&, const http::PathParameters&) const;
    ApiResult parseQuery(const ApiParameters&, const http::PathParameters&) const; // parse_query.cpp
    // series.cpp
    std::expected<Reading, ApiError> series(const ApiParameters&) const;
    ApiResult labelNames(const ApiParameters&, const http::PathParameters&) const;
    ApiResult labelValues(const ApiParameters&, const http::PathParameters&) const;
    ApiResult dropSeries(const ApiParameters&, const http::PathParameters&) const;
    // admin.cpp
    ApiResult deleteSeries(const ApiParameters&, const http::PathParameters&) const;
    ApiResult cleanTombstones(const ApiParameters&, const http::PathParameters&) const;
    ApiResult snapshot(const ApiParameters&, const http::PathParameters&) const;
    // metadata.cpp
    ApiResult metadata(const ApiParameters&, const http::PathParameters&) const;
    ApiResult targetMetadata(const ApiParameters&, const http::PathParameters&) const;
    // federate.cpp
    void federatePage(const http::Request&, const AsyncResponseQueue::DoneCallback& done, AsyncResponseQueue::IsClientWaiting isWanted) const;
    // state.cpp
    ApiResult targets(const ApiParameters&, const http::PathParameters&) const;
    ApiResult scrapePools(const ApiParameters&, const http::PathParameters&) const;
    ApiResult alertmanagers(const ApiParameters&, const http::PathParameters&) const;
    std::string globalUrl(const Target& target) const;
    // rules.cpp
    ApiResult rules(const ApiParameters&, const http::PathParameters&) const;
    ApiResult alerts(const ApiParameters&, const http::PathParameters&) const;
    // status.cpp, status_tsdb.cpp
    ApiResult statusConfig(const ApiParameters&, const http::PathParameters&) const;
    ApiResult statusFlags(const ApiParameters&, const http::PathParameters&) const;
    ApiResult statusBuildInfo(const ApiParameters&, const http::PathParameters&) const;
    ApiResult statusRuntimeInfo(const ApiParameters&, const http::PathParameters&) const;
    ApiResult statusTsdb(const ApiParameters&, const http::PathParameters&) const;

    ApiSources m_sources;
    AllowedOrigins m_origins;
    WriteReceiver m_writes;
    std::unique_ptr<ReadHandler> m_reads;
    std::unique_ptr<QueryRunner> m_queries;
    std::unique_ptr<AsyncResponseQueue> m_longAnswers;
    std::unique_ptr<WebNotifications> m_notifications;
    http::Router m_router;
};

/// {"version":…,"revision":…,…} of this build.
std::string buildInfoJson(const Traits& traits);

} // namespace halab::prometheus
