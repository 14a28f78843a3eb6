// Who gets a connection, and over what.

#include "host/http/server_connection.h"

#include <utility>

namespace halab::http {

namespace {

/// A record of TLS: fatal, internal error. What Go answers when it has no certificate to show.
constexpr std::string_view internalErrorAlert{"\x15\x03\x01\x00\x02\x02\x50", 7};
/// Connections for which there is no place yet; the system would keep about as many.
constexpr std::size_t waitingMax = 4096;

} // namespace

void ServerShared::accept(std::unique_ptr<Stream> stream)
{
    if (closed || finishing)
        return;
    if (isFull()) {
        if (waiting.size() >= waitingMax)
            return stream->close();
        return waiting.push_back(std::move(stream));
    }
    if (tls)
        shakeHands(std::move(stream));
    else
        serve(std::move(stream));
}

void ServerShared::shakeHands(std::unique_ptr<Stream> stream)
{
    const auto failed = [this, from = stream->peer()](const Error& error) {
        host.trace().log("warn", "", "http: TLS handshake error", {{"from", from.toString()}, {"err", error.message}});
    };
    auto context = tls();
    if (!context) {
        failed(context.error());
        stream->write(std::string(internalErrorAlert));
        return stream->close();
    }
    const auto id = nextId++;
    const auto done = [weak = weak_from_this(), id, failed](Result<std::unique_ptr<Stream>> secret) {
        const auto self = weak.lock();
        if (!self)
            return;
        const auto call = self->handshakes.extract(id); // it is still calling
        if (secret && !self->closed && !self->finishing)
            return self->serve(std::move(*secret));
        if (!secret)
            failed(secret.error());
        self->admitWaiting();
    };
    handshakes[id] = tls::accept(host.clock(), std::move(stream), *context, limits.requestTimeout, done);
}

void ServerShared::serve(std::unique_ptr<Stream> stream)
{
    const auto id = nextId++;
    const auto connection = std::make_shared<ServerConnection>(shared_from_this(), id, std::move(stream));
    connections[id] = connection;
    connection->begin();
}

bool ServerShared::isFull() const { return connections.size() + handshakes.size() >= limits.connectionsMax; }

void ServerShared::admitWaiting()
{
    while (!waiting.empty() && !isFull()) {
        auto next = std::move(waiting.front());
        waiting.pop_front();
        accept(std::move(next));
    }
}

void ServerShared::closeAll()
{
    closed = true;
    waiting.clear();
    handler = nullptr;
    tls = nullptr;
    handshakes.clear();
    for (const auto& [id, connection] : std::exchange(connections, {}))
        connection->shut();
}

void ServerShared::finishAll()
{
    finishing = true;
    waiting.clear();
    handshakes.clear();
    for (const auto& [id, connection] : std::map(connections))
        connection->finish();
}

} // namespace halab::http
