#include "classroom/reach_test.h"

#include "base/html.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace {

/// Returns a mobile-friendly page without scripts. `title` and `text` are escaped.
http::Response plainPage(std::string_view title, std::string_view text)
{
    std::string body = "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" "
                       "content=\"width=device-width\"><title>HA Lab</title>"
                       "<body style=\"font:18px/1.5 sans-serif;max-width:36em;margin:3em auto;padding:0 1em\"><h1>";
    body += escapeHtml(title) + "</h1><p>" + escapeHtml(text) + "</p>";
    return {.headers = {{"Content-Type", "text/html; charset=utf-8"}, {"Cache-Control", "no-store"},
                {"Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'"}},
        .body = body + "</html>\n"};
}

} // namespace

Result<std::unique_ptr<ReachabilityTest>> ReachabilityTest::open(
    Host& host, SocketAddress address, const std::string& title, const std::string& text, VisitorCallback onVisitor)
{
    const auto handler = [&host, page = plainPage(title, text), arrived = std::move(onVisitor)](
                             const http::Request& request, const http::Responder& responder) {
        responder.send(page);
        const auto interfaces = host.network().interfaces();
        const auto& from = request.peer.ip;
        arrived(from, !from.isLoopback() && !std::ranges::contains(interfaces, from, &InterfaceAddress::address));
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
