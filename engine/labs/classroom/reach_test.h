#pragma once

// Tests whether other devices can reach this machine before a class starts. It runs a temporary server with one
// confirmation page and reports each visitor.

#include "host/host.h"
#include "host/http/server.h"

#include <functional>
#include <memory>
#include <string>

namespace halab::classroom {

class ReachabilityTest {
public:
    /// Called for each request. `isRemote` is true if it comes from another machine.
    using VisitorCallback = std::function<void(const IpAddress& from, bool isRemote)>;

    /// Starts the server, which shows `title` and `text` to visitors. Returns the system's error, for example if the
    /// port is in use.
    static Result<std::unique_ptr<ReachabilityTest>> open(Host& host, SocketAddress address, const std::string& title,
        const std::string& text, VisitorCallback onVisitor);

    SocketAddress address() const { return m_server->address(); }

private:
    ReachabilityTest() = default;

    std::unique_ptr<http::Server> m_server;
};

} // namespace halab::classroom
