#include "host/loopback/programs/port_forward.h"

#include <utility>

namespace halab::loopback {

namespace {

constexpr Duration upstreamDialTimeout = std::chrono::seconds{5};

} // namespace

PortForward::PortForward(SocketNetwork& network, std::uint16_t port)
    : m_network(network)
    , m_port(port)
    , m_listener(network.listenOutside(port, [this](std::unique_ptr<Stream> stream) { accept(std::move(stream)); }))
{
}

void PortForward::accept(std::unique_ptr<Stream> stream)
{
    if (m_connections.size() >= connectionsMax)
        return;
    const auto connection = m_connections.emplace(m_connections.end());
    connection->client = std::move(stream);
    connection->dial = m_network.dial({m_network.ownAddress(), m_port}, upstreamDialTimeout,
        [this, connection](Result<std::unique_ptr<Stream>> upstream) {
            const auto call = std::move(connection->dial); // keep it alive until this callback returns
            if (!upstream)
                return closeConnection(connection);
            connection->upstream = std::move(*upstream);
            startRelaying(connection);
        });
}

/// Copies data in both directions until either side closes.
void PortForward::startRelaying(ConnectionIterator connection)
{
    for (const bool isFromClient : {true, false}) {
        auto& from = isFromClient ? connection->client : connection->upstream;
        auto& to = isFromClient ? connection->upstream : connection->client;
        from->listen({.data =
                          [this, connection, &to](std::string_view bytes) {
                              if (to->unsentBytes() > unsentBytesMax)
                                  return closeConnection(connection);
                              to->write(std::string(bytes));
                          },
            .closed =
                [this, connection, &to](const std::optional<Error>& /*error*/) {
                    to->close(); // flushes pending data first
                    closeConnection(connection);
                }});
    }
}

void PortForward::closeConnection(ConnectionIterator connection)
{
    const auto closing = std::move(*connection); // we may be inside a callback of its streams
    m_connections.erase(connection);
}

} // namespace halab::loopback
