#include "cluster/nodes/replay.h"

#include "cluster/nodes/kinds.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"

#include <algorithm>

namespace halab::lab {

namespace {

class ReplayingNode final : public Node {
public:
    ReplayingNode(Host& host, const NodeSpec& spec)
        : m_host(host)
        , m_port(spec.webPort)
        , m_routePrefix(webPathOf(spec))
        , m_segmentCount(std::clamp<std::int64_t>(spec.replay / nominalSegmentTime, 1, segmentsMax))
        , m_timePerSegment(spec.replay / m_segmentCount)
    {
    }

    Status start() override
    {
        const auto address = http::parseListenAddress(m_host, ":" + std::to_string(m_port));
        HALAB_TRY(address);
        auto server = http::Server::listen(
            m_host, *address, [this](const http::Request& request, const http::Responder& responder) {
                responder.send(responseFor(request.path));
            });
        HALAB_TRY(server);
        m_server = std::move(*server);
        m_host.trace().log("info", "tsdb", "Replaying WAL, this may take a while");
        scheduleSegmentLoad(1);
        return {};
    }

    void stop(std::function<void()> done) override { done(); }
    Status reload() override { return {}; }

private:
    static constexpr Duration nominalSegmentTime = std::chrono::seconds{2};
    static constexpr std::int64_t segmentsMax = 100;

    http::Response responseFor(const std::string& path) const
    {
        const http::Headers plain{{"Content-Type", "text/plain; charset=utf-8"}};
        if (path == m_routePrefix + "/-/healthy")
            return {.status = 200, .headers = plain, .body = "Prometheus Server is Healthy.\n"};
        if (path == m_routePrefix + "/metrics")
            return {.status = 200, .headers = plain, .body = "prometheus_ready 0\n"};
        return {.status = 503, .headers = plain, .body = "Service Unavailable"};
    }

    void scheduleSegmentLoad(std::int64_t segment)
    {
        m_segmentTimer = m_host.clock().after(m_timePerSegment, [this, segment] {
            m_host.trace().log(
                "info", "tsdb", "WAL segment loaded", {{"segment", segment}, {"maxSegment", m_segmentCount}});
            if (segment < m_segmentCount)
                scheduleSegmentLoad(segment + 1);
            if (segment == m_segmentCount - 1)
                m_host.trace().log("info", "halab",
                    "HA Lab plays this long replay. The short replay that follows it reads the lab's real log.");
        });
    }

    Host& m_host;
    std::uint16_t m_port;
    std::string m_routePrefix;
    std::int64_t m_segmentCount;
    Duration m_timePerSegment;
    std::unique_ptr<http::Server> m_server;
    Timer m_segmentTimer;
};

} // namespace

std::unique_ptr<Node> makeWalReplayNode(Host& host, const NodeSpec& spec)
{
    return std::make_unique<ReplayingNode>(host, spec);
}

} // namespace halab::lab
