#pragma once

// A minimal HTTP server that serves the files of one directory on the loopback interface. Only the last segment of a
// request path is used.

#include <QFile>
#include <QTcpServer>
#include <QTcpSocket>

namespace halab::test {

class PageServer {
public:
    explicit PageServer(const QString& folder)
        : m_folder(folder)
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection())
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { handleRequest(*socket); });
        });
    }

    QString address() const { return QStringLiteral("http://127.0.0.1:%1/").arg(m_server.serverPort()); }
    qint64 bytesSent() const { return m_bytesSent; }

private:
    void handleRequest(QTcpSocket& socket)
    {
        if (!socket.canReadLine())
            return;
        auto name = QString::fromUtf8(socket.readAll().split(' ').value(1)).section(u'?', 0, 0).section(u'/', -1);
        if (name.isEmpty())
            name = QStringLiteral("index.html");
        QFile file(m_folder + u'/' + name);
        const bool exists = file.open(QIODevice::ReadOnly);
        const QByteArray type = name.endsWith(QStringLiteral(".html")) ? "text/html"
            : name.endsWith(QStringLiteral(".js"))                     ? "text/javascript"
                                                                       : "application/octet-stream";
        const auto body = file.readAll();
        m_bytesSent += body.size();
        socket.write((exists ? "HTTP/1.1 200 OK" : "HTTP/1.1 404 Not Found") + QByteArray("\r\nContent-Type: ") + type +
            "\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\nConnection: close\r\n\r\n" + body);
        socket.disconnectFromHost();
    }

    QString m_folder;
    QTcpServer m_server;
    qint64 m_bytesSent = 0;
};

} // namespace halab::test
