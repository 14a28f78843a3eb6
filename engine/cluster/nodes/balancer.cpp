#include "cluster/nodes/balancer.h"

#include "base/url.h"
#include "host/http/client.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"

#include <map>
#include <utility>

namespace halab::lab {

namespace balancer_detail {

constexpr std::size_t requestsMax = 256; ///< further requests get status 503
constexpr std::size_t bodyBytesMax = 8 * 1024 * 1024;

http::Response answer(int status, std::string text)
{
    return {.status = status, .headers = {{"Content-Type", "text/plain; charset=utf-8"}}, .body = std::move(text)};
}

/// Returns true for a header that describes one connection and must not be forwarded.
bool isOfConnection(const std::string& name)
{
    static const http::Headers own{{"Host", ""}, {"Connection", ""}, {"Keep-Alive", ""}, {"Content-Length", ""},
        {"Transfer-Encoding", ""}, {"Upgrade", ""}};
    return own.find(name) != nullptr;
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
            [this](const http::Request& request, const http::Responder& responder) { take(request, responder); },
            {.bodyBytesMax = bodyBytesMax});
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
    void take(const http::Request& request, const http::Responder& responder)
    {
        if (request.path == "/-/healthy")
            return responder.send(answer(200, "OK"));
        if (m_options.targets.empty() || m_calls.size() >= requestsMax)
            return responder.send(answer(503, "no server is available to handle this request\n"));
        forward(request, responder, m_turn++, m_options.targets.size());
    }

    /// Forwards the request to one target, and retries with the next one on a transport error.
    void forward(const http::Request& request, const http::Responder& responder, std::size_t turn, std::size_t left)
    {
        const auto& target = m_options.targets[turn % m_options.targets.size()];
        const auto url = parseUrl("http://" + target);
        if (!url)
            return responder.send(answer(502, target + ": " + url.error().message + "\n"));
        http::ClientRequest out;
        out.method = request.method;
        out.url = *url;
        out.url.path = request.path;
        out.url.query = request.query;
        for (const auto& [name, value] : request.headers.all()) {
            if (!isOfConnection(name))
                out.headers.add(name, value);
        }
        out.body = request.body;
        const auto id = m_nextCall++;
        m_calls[id] =
            m_client.send(std::move(out), [this, id, request, responder, turn, left, to = url->host](auto given) {
                const auto call = std::move(m_calls[id]); // keeps the call alive until this callback returns
                m_calls.erase(id);
                if (!given && left > 1)
                    return forward(request, responder, turn + 1, left - 1);
                m_host.trace().record(kind::requestForwarded,
                    {{"from", m_host.network().nameOf(request.peer)}, {"to", to}, {"path", request.path},
                        {"status", std::int64_t{given ? given->status : 502}}});
                responder.send(given ? passedOn(std::move(*given)) : answer(502, given.error().message + "\n"));
            });
    }

    static http::Response passedOn(http::Response response)
    {
        http::Headers headers;
        for (const auto& [name, value] : response.headers.all()) {
            if (!isOfConnection(name))
                headers.add(name, value);
        }
        response.headers = std::move(headers);
        return response;
    }

    Host& m_host;
    BalancerOptions m_options;
    http::Client m_client;
    std::unique_ptr<http::Server> m_server;
    std::map<std::uint64_t, Call> m_calls;
    std::uint64_t m_nextCall = 1;
    std::size_t m_turn = 0;
    Timer m_stopTimer;
};

} // namespace balancer_detail

void bindFlags(Flags& flags, BalancerOptions& options)
{
    flags.strings("target", options.targets, "A server behind the load balancer, HOST:PORT (repeatable).");
}

std::unique_ptr<Node> makeBalancer(Host& host, BalancerOptions options)
{
    return std::make_unique<balancer_detail::BalancerNode>(host, std::move(options));
}

} // namespace halab::lab
