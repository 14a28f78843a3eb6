#pragma once

// A fake Alertmanager that counts the alerts in each request and responds after a delay.

#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QList>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

namespace halab::test {

class SlowAlertmanager {
public:
    explicit SlowAlertmanager(int milliseconds)
        : m_milliseconds(milliseconds)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { read(socket); });
            }
        });
    }

    int port() const { return m_server.serverPort(); }
    const QList<qsizetype>& alerts() const { return m_alerts; }
    qsizetype sum() const
    {
        qsizetype all = 0;
        for (const auto count : m_alerts)
            all += count;
        return all;
    }
    /// Returns the request line and headers of the first request.
    QByteArray firstHead() const { return m_firstHead; }

private:
    void read(QTcpSocket* socket)
    {
        const auto bytes = socket->peek(socket->bytesAvailable());
        const auto end = bytes.indexOf("\r\n\r\n");
        const auto length = bytes.indexOf("Content-Length: ");
        if (end < 0 || length < 0)
            return;
        const auto body = bytes.mid(end + 4);
        if (body.size() < bytes.mid(length + 16, bytes.indexOf('\r', length) - length - 16).toInt())
            return;
        socket->readAll();
        if (m_alerts.isEmpty())
            m_firstHead = bytes.left(end);
        m_alerts << QJsonDocument::fromJson(body).array().size();
        QTimer::singleShot(
            m_milliseconds, socket, [socket] { socket->write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"); });
    }

    int m_milliseconds;
    QTcpServer m_server;
    QList<qsizetype> m_alerts;
    QByteArray m_firstHead;
};

} // namespace halab::test
