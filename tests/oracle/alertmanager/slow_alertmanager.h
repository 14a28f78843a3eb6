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
    explicit SlowAlertmanager(int delayMs)
        : m_delayMs(delayMs)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { readRequest(socket); });
            }
        });
    }

    int port() const { return m_server.serverPort(); }
    const QList<qsizetype>& alertsPerRequest() const { return m_alertsPerRequest; }
    qsizetype totalAlerts() const
    {
        qsizetype total = 0;
        for (const auto count : m_alertsPerRequest)
            total += count;
        return total;
    }
    /// Returns the request line and headers of the first request.
    QByteArray firstRequestHead() const { return m_firstRequestHead; }

private:
    void readRequest(QTcpSocket* socket)
    {
        const auto bytes = socket->peek(socket->bytesAvailable());
        const auto end = bytes.indexOf("\r\n\r\n");
        const auto lengthOffset = bytes.indexOf("Content-Length: ");
        if (end < 0 || lengthOffset < 0)
            return;
        const auto body = bytes.mid(end + 4);
        if (body.size() < bytes.mid(lengthOffset + 16, bytes.indexOf('\r', lengthOffset) - lengthOffset - 16).toInt())
            return;
        socket->readAll();
        if (m_alertsPerRequest.isEmpty())
            m_firstRequestHead = bytes.left(end);
        m_alertsPerRequest << QJsonDocument::fromJson(body).array().size();
        QTimer::singleShot(
            m_delayMs, socket, [socket] { socket->write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"); });
    }

    int m_delayMs;
    QTcpServer m_server;
    QList<qsizetype> m_alertsPerRequest;
    QByteArray m_firstRequestHead;
};

} // namespace halab::test
