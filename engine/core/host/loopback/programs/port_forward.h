#pragma once

// Forwards TCP connections from this machine to a program in a host's network namespace, as `docker run -p` does.

#include "host/loopback/network.h"

#include <cstdint>
#include <list>
#include <memory>

namespace halab::loopback {

class PortForward {
public:
    PortForward(SocketNetwork& network, std::uint16_t port);

private:
    static constexpr std::size_t connectionsMax = 512;
    /// The maximum number of bytes buffered for a slow reader. A connection that exceeds it is closed.
    static constexpr std::size_t unsentBytesMax = 64 * 1024 * 1024;

    struct Connection {
        std::unique_ptr<Stream> client, upstream;
        Call dial;
    };
    using ConnectionIterator = std::list<Connection>::iterator;

    void accept(std::unique_ptr<Stream> stream);
    void startRelaying(ConnectionIterator connection);
    void closeConnection(ConnectionIterator connection);

    SocketNetwork& m_network;
    std::uint16_t m_port;
    std::list<Connection> m_connections;
    std::unique_ptr<Listener> m_listener;
};

} // namespace halab::loopback
