#pragma once

// A webhook receiver whose responses a test controls: it can return any status, hold a response until more requests
// arrive, or never respond. It counts the requests per path.

#include <QByteArray>
#include <QHash>
#include <QHostAddress>
#include <QList>
#include <QPointer>
#include <QTcpServer>
#include <QTcpSocket>

#include <functional>
#include <utility>

namespace halab::test {

class ScriptedWebhook {
public:
    struct Response {
        int status = 200; ///< HTTP status code; 0 means never respond.
        int holdUntilCount = 0; ///< The response is held until this many requests have arrived on the same path.
    };
    /// Chooses the response to a request. `path` has no leading slash, and `requestNumber` counts from 1 for each path.
    using ResponsePolicy = std::function<Response(const QByteArray& path, int requestNumber)>;

    explicit ScriptedWebhook(ResponsePolicy policy)
        : m_policy(std::move(policy))
    {
        m_server.setMaxPendingConnections(100);
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { readRequest(socket); });
            }
        });
    }

    int port() const { return m_server.serverPort(); }
    int receivedCount(const QByteArray& path = {}) const { return m_countByPath.value(path); }

private:
    void readRequest(QTcpSocket* socket)
    {
        static constexpr char lengthHeader[] = "Content-Length: ";
        const auto bytes = socket->peek(socket->bytesAvailable());
        const auto end = bytes.indexOf("\r\n\r\n");
        const auto lengthOffset = bytes.indexOf(lengthHeader) + static_cast<qsizetype>(sizeof lengthHeader) - 1;
        if (end < 0 ||
            bytes.size() - end - 4 < bytes.mid(lengthOffset, bytes.indexOf('\r', lengthOffset) - lengthOffset).toInt())
            return; // the request is incomplete
        socket->readAll();
        const auto path = bytes.mid(bytes.indexOf('/') + 1).split(' ')[0];
        const auto response = m_policy(path, ++m_countByPath[path]);
        if (response.status > 0)
            m_pending.append({socket, path, response});
        m_pending.removeIf([this](const PendingResponse& pending) { return respondIfDue(pending); });
    }

    struct PendingResponse {
        QPointer<QTcpSocket> socket; ///< Null once the client has disconnected.
        QByteArray path;
        Response response;
    };

    /// Sends the response and returns true, or returns false if more requests must arrive first.
    bool respondIfDue(const PendingResponse& pending) const
    {
        if (receivedCount(pending.path) < pending.response.holdUntilCount)
            return false;
        if (pending.socket) {
            pending.socket->write("HTTP/1.1 " + QByteArray::number(pending.response.status) +
                " As Asked\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            pending.socket->disconnectFromHost();
        }
        return true;
    }

    ResponsePolicy m_policy;
    QTcpServer m_server;
    QHash<QByteArray, int> m_countByPath;
    QList<PendingResponse> m_pending;
};

} // namespace halab::test
