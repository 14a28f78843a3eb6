#include "cluster/nodes/balancer.h"

#include "base/url.h"
#include "host/http/client.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"

#include <map>
#include <utility>

namespace halab::lab {

namespace {

/// Maximum number of requests that the load balancer forwards at a time. Further requests get status 503.
constexpr std::size_t inFlightRequestsMax = 256;
constexpr std::size_t forwardedBodyBytesMax = 8 * 1024 * 1024;

/// Removes the headers that describe one connection and must not be forwarded.
http::Headers withoutHopByHopHeaders(const http::Headers& headers)
{
    static const http::Headers hopByHop{{"Host", ""}, {"Connection", ""}, {"Keep-Alive", ""}, {"Content-Length", ""},
        {"Transfer-Encoding", ""}, {"Upgrade", ""}};
    http::Headers out;
    for (const auto& [name, value] : headers.all()) {
        if (hopByHop.find(name) == nullptr)
            out.add(name, value);
    }
    return out;
}

class BalancerNode final : public Node {
public:
    BalancerNode(Host& host, BalancerOptions options)
        : m_host(host)
        , m_options(std::move(options))
        , m_client(host)
    {
    }

    Status start() override
    {
        const auto address = http::parseListenAddress(m_host, m_options.listenAddress);
        HALAB_TRY(address);
        auto server = http::Server::listen(m_host, *address,
            [this](
                const http::Request& request, const http::Responder& responder) { handleRequest(request, responder); },
            {.bodyBytesMax = forwardedBodyBytesMax});
        HALAB_TRY(server);
        m_server = std::move(*server);
        m_host.trace().record(kind::nodeReady, {{"node_kind", std::string("balancer")}});
        return {};
    }

    void stop(std::function<void()> done) override
    {
        if (m_server)
            m_server->finish();
        m_stopTimer = m_host.clock().after({}, std::move(done));
    }

    Status reload() override { return {}; } // the targets are flags, so there is nothing to reload

private:
    void handleRequest(const http::Request& request, const http::Responder& responder)
    {
        if (request.path == "/-/healthy")
            return responder.send(http::plainTextResponse(200, "OK"));
        if (m_options.targets.empty() || m_inFlightRequests.size() >= inFlightRequestsMax)
            return responder.send(http::plainTextResponse(503, "no server is available to handle this request\n"));
        forward(request, responder, m_nextTargetIndex++, m_options.targets.size());
    }

    /// Forwards the request to one target, and retries with the next one on a transport error.
    void forward(const http::Request& request, const http::Responder& responder, std::size_t targetIndex,
        std::size_t attemptsLeft)
    {
        const auto& target = m_options.targets[targetIndex % m_options.targets.size()];
        const auto url = parseUrl("http://" + target);
        if (!url)
            return responder.send(http::plainTextResponse(502, target + ": " + url.error().message + "\n"));
        http::ClientRequest out;
        out.method = request.method;
        out.url = *url;
        out.url.path = request.path;
        out.url.query = request.query;
        out.headers = withoutHopByHopHeaders(request.headers);
        out.body = request.body;
        const auto id = m_nextRequestId++;
        m_inFlightRequests[id] = m_client.send(
            std::move(out), [this, id, request, responder, targetIndex, attemptsLeft, to = url->host](auto response) {
                const auto call = std::move(m_inFlightRequests[id]); // keeps the call alive until this callback returns
                m_inFlightRequests.erase(id);
                if (!response && attemptsLeft > 1)
                    return forward(request, responder, targetIndex + 1, attemptsLeft - 1);
                m_host.trace().record(kind::requestForwarded,
                    {{"from", m_host.network().nameOf(request.peer)}, {"to", to}, {"path", request.path},
                        {"status", std::int64_t{response ? response->status : 502}}});
                if (!response)
                    return responder.send(http::plainTextResponse(502, response.error().message + "\n"));
                response->headers = withoutHopByHopHeaders(response->headers);
                responder.send(std::move(*response));
            });
    }

    Host& m_host;
    BalancerOptions m_options;
    http::Client m_client;
    std::unique_ptr<http::Server> m_server;
    std::map<std::uint64_t, Call> m_inFlightRequests;
    std::uint64_t m_nextRequestId = 1;
    std::size_t m_nextTargetIndex = 0;
    Timer m_stopTimer;
};

} // namespace

void bindFlags(Flags& flags, BalancerOptions& options)
{
    flags.strings("target", options.targets, "A server behind the load balancer, HOST:PORT (repeatable).");
}

std::unique_ptr<Node> makeBalancer(Host& host, BalancerOptions options)
{
    return std::make_unique<BalancerNode>(host, std::move(options));
}

} // namespace halab::lab
