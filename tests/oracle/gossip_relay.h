#pragma once

// A UDP and TCP proxy in front of an Alertmanager's gossip port; the Alertmanager advertises the relay's port instead
// of its own. It can drop traffic to simulate blocked UDP or a network partition.

#include "oracle/processes.h"

#include <QNetworkDatagram>

namespace halab::test {

class GossipRelay {
public:
    explicit GossipRelay(int member)
        : m_member(static_cast<quint16>(member))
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
                if (m_letsUdp)
                    m_udp.writeDatagram(packet, QHostAddress::LocalHost, m_member);
            }
        });
        QObject::connect(&m_tcp, &QTcpServer::newConnection, &m_tcp, [this] {
            while (auto* socket = m_tcp.nextPendingConnection())
                pass(socket);
        });
    }

    int port() const { return m_port; }
    void blockUdp() { m_letsUdp = false; }
    void cut() { m_letsUdp = m_letsTcp = false; }

private:
    void pass(QTcpSocket* outer)
    {
        QObject::connect(outer, &QTcpSocket::disconnected, outer, &QObject::deleteLater);
        if (!m_letsTcp) {
            outer->abort();
            return;
        }
        auto* inner = new QTcpSocket(outer);
        const auto join = [](QTcpSocket* from, QTcpSocket* to) {
            QObject::connect(from, &QTcpSocket::readyRead, to, [from, to] { to->write(from->readAll()); });
            QObject::connect(from, &QTcpSocket::disconnected, to, &QTcpSocket::disconnectFromHost);
        };
        join(outer, inner);
        join(inner, outer);
        inner->connectToHost(QHostAddress::LocalHost, m_member);
    }

    quint16 m_member;
    int m_port;
    bool m_letsUdp = true, m_letsTcp = true;
    QUdpSocket m_udp;
    QTcpServer m_tcp;
};

} // namespace halab::test
