#include "classroom/reach_test.h"

#include "classroom/plain_page.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

Result<std::unique_ptr<ReachabilityTest>> ReachabilityTest::open(
    Host& host, SocketAddress address, const std::string& title, const std::string& text, VisitorCallback onVisitor)
{
    const auto handler = [&host, page = plainPage(title, text), arrived = std::move(onVisitor)](
                             const http::Request& request, const http::Responder& responder) {
        responder.send(page);
        const auto interfaces = host.network().interfaces();
        const auto& from = request.peer.ip;
        arrived(from,
            !from.isLoopback() && std::ranges::find(interfaces, from, &InterfaceAddress::address) == interfaces.end());
    };
    const http::Limits limits{.headerBytesMax = 16 * 1024,
        .bodyBytesMax = 0,
        .connectionsMax = 20,
        .pipelineMax = 4,
        .requestTimeout = std::chrono::seconds{10},
        .idleTimeout = std::chrono::seconds{10}};
    auto server = http::Server::listen(host, address, handler, limits);
    HALAB_TRY(server);
    std::unique_ptr<ReachabilityTest> test(new ReachabilityTest);
    test->m_server = std::move(*server);
    return test;
}

} // namespace halab::classroom
