#pragma once

// Forwards a local TCP port to another, like `kubectl port-forward`. It records the HTTP requests, and can shift the
// Date header of responses to simulate clock skew.

#include <QDateTime>
#include <QHostAddress>
#include <QLocale>
#include <QTcpServer>
#include <QTcpSocket>

namespace halab::test {

class ForwardedPort {
public:
    explicit ForwardedPort(int targetPort)
        : m_targetPort(targetPort)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, [this] {
            while (auto* client = m_server.nextPendingConnection())
                forwardConnection(client);
        });
    }

    int port() const { return m_server.serverPort(); }
    /// Returns the request line of each forwarded request, such as "GET /metrics HTTP/1.1".
    QByteArrayList requests() const
    {
        QByteArrayList out;
        for (const QByteArray& bytes : m_requestBytes)
            for (const QByteArray& line : bytes.split('\n'))
                if (line.trimmed().endsWith(" HTTP/1.1"))
                    out << line.trimmed();
        return out;
    }

    /// The simulated clock skew in seconds. It is added to the Date header of each forwarded response.
    int secondsAhead = 0;

private:
    void forwardConnection(QTcpSocket* client)
    {
        auto* server = new QTcpSocket(client);
        const auto connectionIndex = m_requestBytes.size();
        m_requestBytes << QByteArray();
        server->connectToHost(QHostAddress::LocalHost, static_cast<quint16>(m_targetPort));
        QObject::connect(client, &QTcpSocket::readyRead, server, [this, client, server, connectionIndex] {
            const auto bytes = client->readAll();
            m_requestBytes[connectionIndex] += bytes;
            server->write(bytes);
        });
        QObject::connect(server, &QTcpSocket::readyRead, client,
            [this, client, server] { client->write(withShiftedDate(server->readAll())); });
        QObject::connect(server, &QTcpSocket::disconnected, client, [client] { client->disconnectFromHost(); });
        QObject::connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    }

    QByteArray withShiftedDate(QByteArray bytes) const
    {
        const QString format = "ddd, dd MMM yyyy hh:mm:ss 'GMT'";
        const auto offset = bytes.indexOf("\r\nDate: ");
        if (secondsAhead == 0 || offset < 0)
            return bytes;
        constexpr int prefixLength = 8, length = 29;
        auto date = QLocale::c().toDateTime(QString::fromLatin1(bytes.mid(offset + prefixLength, length)), format);
        return bytes.replace(
            offset + prefixLength, length, QLocale::c().toString(date.addSecs(secondsAhead), format).toLatin1());
    }

    int m_targetPort;
    QTcpServer m_server;
    QByteArrayList m_requestBytes; ///< The bytes that clients have sent to this port, one entry per connection.
};

} // namespace halab::test
