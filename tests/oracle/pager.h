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

class Pager {
public:
    struct Answer {
        int status = 200; ///< HTTP status code; 0 means never respond.
        int until = 0; ///< The response is held until this many requests have arrived on the same path.
    };
    /// Chooses the response to a request. `path` has no leading slash, and `requestNumber` counts from 1 for each path.
    using Mood = std::function<Answer(const QByteArray& path, int number)>;

    explicit Pager(Mood mood)
        : m_mood(std::move(mood))
    {
        m_server.setMaxPendingConnections(100);
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { read(socket); });
            }
        });
    }

    int port() const { return m_server.serverPort(); }
    int received(const QByteArray& path = {}) const { return m_received.value(path); }

private:
    void read(QTcpSocket* socket)
    {
        static constexpr char length[] = "Content-Length: ";
        const auto bytes = socket->peek(socket->bytesAvailable());
        const auto end = bytes.indexOf("\r\n\r\n");
        const auto at = bytes.indexOf(length) + static_cast<qsizetype>(sizeof length) - 1;
        if (end < 0 || bytes.size() - end - 4 < bytes.mid(at, bytes.indexOf('\r', at) - at).toInt())
            return; // the request is incomplete
        socket->readAll();
        const auto path = bytes.mid(bytes.indexOf('/') + 1).split(' ')[0];
        const auto answer = m_mood(path, ++m_received[path]);
        if (answer.status > 0)
            m_waiting.append({socket, path, answer});
        m_waiting.removeIf([this](const Waiting& one) { return answerTo(one); });
    }

    struct Waiting {
        QPointer<QTcpSocket> socket; ///< Null once the client has disconnected.
        QByteArray path;
        Answer answer;
    };

    /// Sends the response and returns true, or returns false if more requests must arrive first.
    bool answerTo(const Waiting& one) const
    {
        if (received(one.path) < one.answer.until)
            return false;
        if (one.socket) {
            one.socket->write("HTTP/1.1 " + QByteArray::number(one.answer.status) +
                " As Asked\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            one.socket->disconnectFromHost();
        }
        return true;
    }

    Mood m_mood;
    QTcpServer m_server;
    QHash<QByteArray, int> m_received;
    QList<Waiting> m_waiting;
};

} // namespace halab::test
