#pragma once

// A UDP and TCP proxy in front of an Alertmanager's gossip port; the Alertmanager advertises the relay's port instead
// of its own. It can drop traffic to simulate blocked UDP or a network partition.

#include "oracle/processes.h"

#include <QNetworkDatagram>

namespace halab::test {

class GossipRelay {
public:
    explicit GossipRelay(int memberPort)
        : m_memberPort(static_cast<quint16>(memberPort))
        , m_port(freePort())
    {
        const auto port = static_cast<quint16>(m_port);
        if (!m_udp.bind(QHostAddress::LocalHost, port))
            qFatal("a relay cannot bind UDP port %d: %s", m_port, qPrintable(m_udp.errorString()));
        if (!m_tcp.listen(QHostAddress::LocalHost, port))
            qFatal("a relay cannot listen on TCP port %d: %s", m_port, qPrintable(m_tcp.errorString()));
        QObject::connect(&m_udp, &QUdpSocket::readyRead, &m_udp, [this] {
            while (m_udp.hasPendingDatagrams()) {
                const auto packet = m_udp.receiveDatagram().data();
                if (m_forwardsUdp)
                    m_udp.writeDatagram(packet, QHostAddress::LocalHost, m_memberPort);
            }
        });
        QObject::connect(&m_tcp, &QTcpServer::newConnection, &m_tcp, [this] {
            while (auto* socket = m_tcp.nextPendingConnection())
                forwardConnection(socket);
        });
    }

    int port() const { return m_port; }
    void blockUdp() { m_forwardsUdp = false; }
    void blockAll() { m_forwardsUdp = m_forwardsTcp = false; }

private:
    void forwardConnection(QTcpSocket* client)
    {
        QObject::connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        if (!m_forwardsTcp) {
            client->abort();
            return;
        }
        auto* upstream = new QTcpSocket(client);
        const auto forward = [](QTcpSocket* from, QTcpSocket* to) {
            QObject::connect(from, &QTcpSocket::readyRead, to, [from, to] { to->write(from->readAll()); });
            QObject::connect(from, &QTcpSocket::disconnected, to, &QTcpSocket::disconnectFromHost);
        };
        forward(client, upstream);
        forward(upstream, client);
        upstream->connectToHost(QHostAddress::LocalHost, m_memberPort);
    }

    quint16 m_memberPort;
    int m_port;
    bool m_forwardsUdp = true, m_forwardsTcp = true;
    QUdpSocket m_udp;
    QTcpServer m_tcp;
};

} // namespace halab::test
