#include "cluster/nodes/target.h"

#include "exposition/negotiation.h"
#include "exposition/registry.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"

#include <cmath>
#include <limits>
#include <map>
#include <utility>

namespace halab::lab {

namespace {

/// Maximum number of responses that the target delays at the same time. Further responses are sent without delay.
constexpr std::size_t delayedResponsesMax = 1000;
constexpr long long requestsPerSecondMax = 1'000'000;

class TargetNode final : public Node {
public:
    TargetNode(Host& host, TargetOptions options)
        : m_host(host)
        , m_options(std::move(options))
    {
    }

    Status start() override
    {
        const auto address = http::parseListenAddress(m_host, m_options.listenAddress);
        HALAB_TRY(address);
        // One target may stand in for thousands of hosts, and each server keeps a connection to each of them.
        const http::Limits limits{.connectionsMax = std::numeric_limits<std::size_t>::max()};
        auto server = http::Server::listen(
            m_host, *address,
            [this](
                const http::Request& request, const http::Responder& responder) { handleRequest(request, responder); },
            limits);
        HALAB_TRY(server);
        m_server = std::move(*server);
        m_metrics.gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.")
            .set(static_cast<double>(unixNanoseconds(m_host.clock().now())) / 1e9);
        m_startedAt = m_host.clock().elapsed();
        m_host.trace().record(kind::nodeReady, {{"node_kind", std::string("target")}});
        return {};
    }

    void stop(std::function<void()> done) override
    {
        if (m_server)
            m_server->finish();
        m_stopTimer = m_host.clock().after({}, std::move(done));
    }

    Status reload() override { return {}; } // there is nothing to load

private:
    void handleRequest(const http::Request& request, const http::Responder& responder)
    {
        if (request.path == "/-/healthy") // the lab's liveness check ignores the simulated delay and status
            return responder.send({.status = 200, .headers = {{"Content-Type", "text/plain"}}, .body = "OK"});
        const auto status = static_cast<int>(m_options.responseStatus);
        m_metrics
            .counter(
                "http_requests_total", "Requests that were answered, by status.", {"code"}, {std::to_string(status)})
            .add();
        if (const auto rate = static_cast<double>(m_options.requestsPerSecond); rate > 0)
            m_metrics.counter("app_requests_total", "Requests of the app's users, who come at a steady rate.")
                .set(std::floor(rate * seconds(m_host.clock().elapsed() - m_startedAt)));
        // Extra series are appended as text lines, so they force the plain text format.
        const auto format = exposition::negotiate(m_options.extraSeries.empty() ? request.headers.value("Accept") : "");
        http::Response response{.status = status,
            .headers = {{"Content-Type", std::string(format.contentType)}},
            .body = m_metrics.write(format.format)};
        for (const std::string& series : m_options.extraSeries)
            response.body += series + " 1\n";
        if (m_options.responseDelay == Duration::zero() || m_delayedResponses.size() >= delayedResponsesMax)
            return responder.send(response);
        const auto id = m_nextResponseId++;
        m_delayedResponses[id] = m_host.clock().after(m_options.responseDelay, [this, id, responder, response] {
            const auto timer = std::move(m_delayedResponses[id]); // keeps the timer alive until this callback returns
            m_delayedResponses.erase(id);
            responder.send(response);
        });
    }

    Host& m_host;
    TargetOptions m_options;
    exposition::Registry m_metrics;
    std::unique_ptr<http::Server> m_server;
    Duration m_startedAt{};
    Timer m_stopTimer;
    std::map<std::uint64_t, Timer> m_delayedResponses;
    std::uint64_t m_nextResponseId = 1;
};

} // namespace

void bindFlags(Flags& flags, TargetOptions& options)
{
    flags.goDuration("answer.delay", options.responseDelay, "Delay before each answer to a scrape.");
    flags.integer(
        "answer.status", options.responseStatus, 200, 599, "HTTP status of the answers to scrapes, for example 503.");
    flags.strings("series", options.extraSeries, "A further series with the value 1, such as app_ok (repeatable).");
    flags.integer("requests-per-second", options.requestsPerSecond, 0, requestsPerSecondMax,
        "Adds the counter app_requests_total, which grows by so much in each second.");
}

std::unique_ptr<Node> makeTarget(Host& host, TargetOptions options)
{
    return std::make_unique<TargetNode>(host, std::move(options));
}

} // namespace halab::lab
