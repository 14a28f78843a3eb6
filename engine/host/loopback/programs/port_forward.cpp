#include "host/loopback/programs/port_forward.h"

#include <utility>

namespace halab::loopback {

namespace {

constexpr Duration dialWithin = std::chrono::seconds{5};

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
    connection->outside = std::move(stream);
    connection->dial = m_network.dial(
        {m_network.ownAddress(), m_port}, dialWithin, [this, connection](Result<std::unique_ptr<Stream>> inside) {
            const auto call = std::move(connection->dial); // keep it alive until this callback returns
            if (!inside)
                return end(connection);
            connection->inside = std::move(*inside);
            join(connection);
        });
}

/// Copies data in both directions until either side closes.
void PortForward::join(Place connection)
{
    for (const bool isOutside : {true, false}) {
        auto& from = isOutside ? connection->outside : connection->inside;
        auto& to = isOutside ? connection->inside : connection->outside;
        from->listen({.data =
                          [this, connection, &to](std::string_view bytes) {
                              if (to->unsentBytes() > unsentBytesMax)
                                  return end(connection);
                              to->write(std::string(bytes));
                          },
            .closed =
                [this, connection, &to](const std::optional<Error>& /*error*/) {
                    to->close(); // flushes pending data first
                    end(connection);
                }});
    }
}

void PortForward::end(Place connection)
{
    const auto gone = std::move(*connection); // we may be inside a callback of its streams
    m_connections.erase(connection);
}

} // namespace halab::loopback
