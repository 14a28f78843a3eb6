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
    explicit ForwardedPort(int target)
        : m_target(target)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, [this] {
            while (auto* client = m_server.nextPendingConnection())
                connectTo(client);
        });
    }

    int port() const { return m_server.serverPort(); }
    /// Returns the request line of each forwarded request, such as "GET /metrics HTTP/1.1".
    QByteArrayList requests() const
    {
        QByteArrayList out;
        for (const QByteArray& bytes : m_asked)
            for (const QByteArray& line : bytes.split('\n'))
                if (line.trimmed().endsWith(" HTTP/1.1"))
                    out << line.trimmed();
        return out;
    }

    int secondsAhead = 0; ///< Added to the Date header of each response.

private:
    void connectTo(QTcpSocket* client)
    {
        auto* server = new QTcpSocket(client);
        const auto number = m_asked.size();
        m_asked << QByteArray();
        server->connectToHost(QHostAddress::LocalHost, static_cast<quint16>(m_target));
        QObject::connect(client, &QTcpSocket::readyRead, server, [this, client, server, number] {
            const auto bytes = client->readAll();
            m_asked[number] += bytes;
            server->write(bytes);
        });
        QObject::connect(server, &QTcpSocket::readyRead, client,
            [this, client, server] { client->write(turned(server->readAll())); });
        QObject::connect(server, &QTcpSocket::disconnected, client, [client] { client->disconnectFromHost(); });
        QObject::connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
    }

    QByteArray turned(QByteArray bytes) const
    {
        const QString form = "ddd, dd MMM yyyy hh:mm:ss 'GMT'";
        const auto at = bytes.indexOf("\r\nDate: ");
        if (secondsAhead == 0 || at < 0)
            return bytes;
        constexpr int head = 8, length = 29;
        auto date = QLocale::c().toDateTime(QString::fromLatin1(bytes.mid(at + head, length)), form);
        return bytes.replace(at + head, length, QLocale::c().toString(date.addSecs(secondsAhead), form).toLatin1());
    }

    int m_target;
    QTcpServer m_server;
    QByteArrayList m_asked; ///< One entry per connection.
};

} // namespace halab::test
