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
        , m_prefix(webPathOf(spec))
        , m_segments(std::clamp<std::int64_t>(spec.replay / segmentTakes, 1, segmentsMax))
        , m_each(spec.replay / m_segments)
    {
    }

    Status start() override
    {
        const auto address = http::parseListenAddress(m_host, ":" + std::to_string(m_port));
        HALAB_TRY(address);
        auto server = http::Server::listen(m_host, *address,
            [this](const http::Request& request, const http::Responder& to) { to.send(answerTo(request.path)); });
        HALAB_TRY(server);
        m_server = std::move(*server);
        m_host.trace().log("info", "tsdb", "Replaying WAL, this may take a while");
        load(1);
        return {};
    }

    void stop(std::function<void()> done) override { done(); }
    Status reload() override { return {}; }

private:
    static constexpr Duration segmentTakes = std::chrono::seconds{2};
    static constexpr std::int64_t segmentsMax = 100;

    http::Response answerTo(const std::string& path) const
    {
        const http::Headers plain{{"Content-Type", "text/plain; charset=utf-8"}};
        if (path == m_prefix + "/-/healthy")
            return {.status = 200, .headers = plain, .body = "Prometheus Server is Healthy.\n"};
        if (path == m_prefix + "/metrics")
            return {.status = 200, .headers = plain, .body = "prometheus_ready 0\n"};
        return {.status = 503, .headers = plain, .body = "Service Unavailable"};
    }

    void load(std::int64_t segment)
    {
        m_next = m_host.clock().after(m_each, [this, segment] {
            m_host.trace().log(
                "info", "tsdb", "WAL segment loaded", {{"segment", segment}, {"maxSegment", m_segments}});
            if (segment < m_segments)
                load(segment + 1);
        });
    }

    Host& m_host;
    std::uint16_t m_port;
    std::string m_prefix;
    std::int64_t m_segments;
    Duration m_each;
    std::unique_ptr<http::Server> m_server;
    Timer m_next;
};

} // namespace

std::unique_ptr<Node> makeReplay(Host& host, const NodeSpec& spec)
{
    return std::make_unique<ReplayingNode>(host, spec);
}

} // namespace halab::lab
