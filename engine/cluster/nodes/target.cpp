#include "cluster/nodes/target.h"

#include "exposition/negotiation.h"
#include "exposition/registry.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"

#include <cmath>
#include <map>
#include <utility>

namespace halab::lab {

namespace target_detail {

constexpr std::size_t waitingMax = 1000; ///< further responses are sent without delay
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
        auto server = http::Server::listen(m_host, *address,
            [this](const http::Request& request, const http::Responder& responder) { take(request, responder); });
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
    void take(const http::Request& request, const http::Responder& responder)
    {
        if (request.path == "/-/healthy") // the lab's liveness check ignores the simulated delay and status
            return responder.send({.status = 200, .headers = {{"Content-Type", "text/plain"}}, .body = "OK"});
        const auto status = static_cast<int>(m_options.answerStatus);
        m_metrics
            .counter(
                "http_requests_total", "Requests that were answered, by status.", {"code"}, {std::to_string(status)})
            .add();
        if (const auto rate = static_cast<double>(m_options.requestsPerSecond); rate > 0)
            m_metrics.counter("app_requests_total", "Requests of the app's users, who come at a steady rate.")
                .set(std::floor(rate * seconds(m_host.clock().elapsed() - m_startedAt)));
        // Extra series are appended as text lines, so they force the plain text format.
        const auto format = exposition::negotiate(m_options.series.empty() ? request.headers.value("Accept") : "");
        http::Response answer{.status = status,
            .headers = {{"Content-Type", std::string(format.contentType)}},
            .body = m_metrics.write(format.format)};
        for (const std::string& series : m_options.series)
            answer.body += series + " 1\n";
        if (m_options.answerDelay == Duration::zero() || m_waiting.size() >= waitingMax)
            return responder.send(answer);
        const auto id = m_nextWaiting++;
        m_waiting[id] = m_host.clock().after(m_options.answerDelay, [this, id, responder, answer] {
            const auto timer = std::move(m_waiting[id]); // keeps the timer alive until this callback returns
            m_waiting.erase(id);
            responder.send(answer);
        });
    }

    Host& m_host;
    TargetOptions m_options;
    exposition::Registry m_metrics;
    std::unique_ptr<http::Server> m_server;
    Duration m_startedAt{};
    Timer m_stopTimer;
    std::map<std::uint64_t, Timer> m_waiting;
    std::uint64_t m_nextWaiting = 1;
};

} // namespace target_detail

void bindFlags(Flags& flags, TargetOptions& options)
{
    flags.goDuration("answer.delay", options.answerDelay, "Delay before each answer to a scrape.");
    flags.integer(
        "answer.status", options.answerStatus, 200, 599, "HTTP status of the answers to scrapes, for example 503.");
    flags.strings("series", options.series, "A further series with the value 1, such as app_ok (repeatable).");
    flags.integer("requests-per-second", options.requestsPerSecond, 0, target_detail::requestsPerSecondMax,
        "Adds the counter app_requests_total, which grows by so much in each second.");
}

std::unique_ptr<Node> makeTarget(Host& host, TargetOptions options)
{
    return std::make_unique<target_detail::TargetNode>(host, std::move(options));
}

} // namespace halab::lab
