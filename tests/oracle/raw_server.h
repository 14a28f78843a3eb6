#pragma once

// A test server that responds to each HTTP request with arbitrary bytes (valid, truncated or not HTTP at all) and then
// closes the connection.

#include <QByteArray>
#include <QHostAddress>
#include <QTcpServer>
#include <QTcpSocket>

#include <functional>
#include <utility>

namespace halab::test {

/// An HTTP request as RawServer received it. `head` holds the request line and the headers.
struct RawRequest {
    QByteArray head, body;

    QByteArray path() const { return head.mid(head.indexOf(' ') + 1).split(' ')[0].split('?')[0]; }
    /// Returns the value of the header `name`, or an empty array if it is absent.
    QByteArray header(const QByteArray& name) const
    {
        for (const auto& line : head.split('\n'))
            if (line.toLower().startsWith(QByteArray(name.toLower() + ":")))
                return line.mid(name.size() + 1).trimmed();
        return {};
    }
};

class RawServer {
public:
    /// Returns the raw bytes to send in response to a request.
    using Handler = std::function<QByteArray(const RawRequest&)>;

    explicit RawServer(Handler handler, const QHostAddress& address = QHostAddress::LocalHost, int port = 0)
        : m_handler(std::move(handler))
    {
        m_server.setMaxPendingConnections(1000);
        m_server.listen(address, static_cast<quint16>(port));
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { readRequest(socket); });
            }
        });
    }

    int port() const { return m_server.serverPort(); }

private:
    void readRequest(QTcpSocket* socket)
    {
        const auto bytes = socket->peek(socket->bytesAvailable());
        const auto end = bytes.indexOf("\r\n\r\n");
        const RawRequest request{bytes.left(end), bytes.mid(end + 4)};
        if (end < 0 || request.body.size() < request.header("Content-Length").toInt())
            return;
        socket->readAll();
        socket->write(m_handler(request));
        socket->disconnectFromHost();
    }

    Handler m_handler;
    QTcpServer m_server;
};

} // namespace halab::test
