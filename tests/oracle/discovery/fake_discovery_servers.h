#pragma once

// Fake service discovery backends for tests: an HTTP target list, the Docker API, the Kubernetes API and a DNS server.
// Their responses follow each API's documentation, but cover only the requests that discovery makes.

#include "oracle/raw_server.h"
#include "support/dns_response.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QList>
#include <QPointer>
#include <QUdpSocket>
#include <QUrl>
#include <QUrlQuery>

namespace halab::test {

inline QByteArray rawJsonResponse(
    const QByteArray& body, const QByteArray& status = "200 OK", const QByteArray& extraHeaders = {})
{
    return "HTTP/1.1 " + status + "\r\nContent-Type: application/json\r\nConnection: close\r\n" + extraHeaders +
        "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
}

/// Returns the Docker API's response to a ping, or to a request for the container or network list.
inline QByteArray dockerApiResponse(const RawRequest& request, const QByteArray& containers, const QByteArray& networks)
{
    const QByteArray version = "Api-Version: 1.43\r\nOstype: linux\r\n";
    if (request.head.startsWith("HEAD"))
        return "HTTP/1.1 200 OK\r\n" + version + "Content-Length: 0\r\nConnection: close\r\n\r\n";
    if (request.path() == "/_ping")
        return rawJsonResponse("OK", "200 OK", version);
    return rawJsonResponse(request.path().endsWith("/networks") ? networks : containers, "200 OK", version);
}

/// Serves list and watch requests for the Kubernetes objects in a JSON file.
class FakeKubernetesApi {
public:
    explicit FakeKubernetesApi(const QString& file)
    {
        QFile objects(file);
        if (!objects.open(QIODevice::ReadOnly))
            qFatal("no %s", qPrintable(file));
        m_objects = QJsonDocument::fromJson(objects.readAll()).object();
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server, [this] {
            while (auto* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { handleRequest(socket); });
            }
        });
    }

    int port() const { return m_server.serverPort(); }

    /// Deletes an object and notifies its watchers. `resource` is a plural name such as "services".
    void remove(const QString& resource, const QString& name)
    {
        auto list = m_objects[resource].toArray();
        for (int i = 0; i < list.size(); ++i) {
            if (list[i].toObject()["metadata"].toObject()["name"].toString() != name)
                continue;
            const QJsonObject removed = list.takeAt(i).toObject();
            for (const Watch& watch : m_watches)
                if (watch.socket && watch.resource == resource)
                    sendWatchEvent(watch.socket, "DELETED", removed, resource);
            break;
        }
        m_objects[resource] = list;
    }

private:
    struct Watch {
        QPointer<QTcpSocket> socket;
        QString resource;
    };

    static QJsonObject withTypeMeta(QJsonObject object, const QString& resource)
    {
        static const QHash<QString, QPair<QString, QString>> kinds{{"nodes", {"v1", "Node"}},
            {"namespaces", {"v1", "Namespace"}}, {"services", {"v1", "Service"}}, {"pods", {"v1", "Pod"}},
            {"endpoints", {"v1", "Endpoints"}}, {"endpointslices", {"discovery.k8s.io/v1", "EndpointSlice"}},
            {"ingresses", {"networking.k8s.io/v1", "Ingress"}}};
        object["apiVersion"] = kinds[resource].first;
        object["kind"] = kinds[resource].second + object["kind"].toString();
        return object;
    }

    static void sendWatchEvent(
        QTcpSocket* socket, const QString& type, const QJsonObject& object, const QString& resource)
    {
        const QByteArray line = QJsonDocument(QJsonObject{{"type", type}, {"object", withTypeMeta(object, resource)}})
                                    .toJson(QJsonDocument::Compact) +
            "\n";
        socket->write(QByteArray::number(line.size(), 16) + "\r\n" + line + "\r\n");
    }

    void handleRequest(QTcpSocket* socket)
    {
        const QByteArray head = socket->readAll();
        const QUrl url = QUrl::fromEncoded(head.mid(head.indexOf(' ') + 1).split(' ')[0]);
        const QUrlQuery query(url);
        const QStringList parts = url.path().split('/', Qt::SkipEmptyParts);
        const QString resource = parts.value(parts.size() - 1);
        const QString nameSpace =
            parts.value(parts.size() - 3) == "namespaces" ? parts.value(parts.size() - 2) : QString();
        if (url.path() == "/version" || !m_objects.contains(resource)) {
            socket->write(rawJsonResponse(
                url.path() == "/version" ? R"({"major": "1", "minor": "29", "gitVersion": "v1.29.0"})" : "{}",
                url.path() == "/version" ? "200 OK" : "404 Not Found"));
            return socket->disconnectFromHost();
        }
        QJsonArray items;
        for (const auto& item : m_objects[resource].toArray())
            if (nameSpace.isEmpty() || item.toObject()["metadata"].toObject()["namespace"].toString() == nameSpace)
                items.append(item);
        const QJsonObject version{{"resourceVersion", "1000"}};
        if (!query.hasQueryItem("watch")) {
            const QJsonObject list =
                withTypeMeta({{"kind", "List"}, {"metadata", version}, {"items", items}}, resource);
            socket->write(rawJsonResponse(QJsonDocument(list).toJson(QJsonDocument::Compact)));
            return socket->disconnectFromHost();
        }
        socket->write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n");
        m_watches.append({socket, resource});
        if (query.queryItemValue("sendInitialEvents") != "true")
            return;
        for (const auto& item : items)
            sendWatchEvent(socket, "ADDED", item.toObject(), resource);
        QJsonObject end = version;
        end["annotations"] = QJsonObject{{"k8s.io/initial-events-end", "true"}};
        sendWatchEvent(socket, "BOOKMARK", {{"metadata", end}}, resource);
    }

    QJsonObject m_objects;
    QTcpServer m_server;
    QList<Watch> m_watches;
};

/// A DNS server that serves `records` on UDP port 53, the only port that resolv.conf supports.
class FakeDnsServer {
public:
    explicit FakeDnsServer(const QHostAddress& address)
    {
        m_isBound = m_socket.bind(address, 53);
        QObject::connect(&m_socket, &QUdpSocket::readyRead, &m_socket, [this] {
            while (m_socket.hasPendingDatagrams()) {
                QByteArray query(static_cast<int>(m_socket.pendingDatagramSize()), '\0');
                QHostAddress from;
                quint16 port = 0;
                m_socket.readDatagram(query.data(), query.size(), &from, &port);
                m_socket.writeDatagram(
                    QByteArray::fromStdString(makeDnsResponse(query.toStdString(), records)), from, port);
            }
        });
    }

    bool isBound() const { return m_isBound; }

    std::vector<NamedDnsRecord> records;

private:
    QUdpSocket m_socket;
    bool m_isBound = false;
};

} // namespace halab::test
