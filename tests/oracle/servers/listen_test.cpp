// Tests that real Prometheus and ours bind the same interfaces for each form of listen address, and that a real
// Alertmanager and ours form a cluster over IPv6.

#include "oracle/processes.h"
#include "support/registry.h"

using namespace halab::test;

class ListenTest : public QObject {
    Q_OBJECT

    /// Tries to connect to `port` on 127.0.0.1, 127.0.0.2 and ::1. Returns the addresses that accept, separated by
    /// spaces.
    static QByteArray reachableAddresses(int port)
    {
        QByteArrayList reached;
        for (const char* address : {"127.0.0.1", "127.0.0.2", "::1"}) {
            QTcpSocket socket;
            socket.connectToHost(QHostAddress(address), static_cast<quint16>(port));
            if (socket.waitForConnected(hangLimit))
                reached << address;
        }
        return reached.join(' ');
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty() || findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("needs prometheus and prometheus-alertmanager on the PATH");
        QTcpServer probe;
        if (!probe.listen(QHostAddress::LocalHostIPv6))
            QSKIP("this machine has no IPv6");
        writeFile(m_folder.filePath("p.yml"), "global: {}\n");
        writeFile(m_folder.filePath("am.yml"), "route: {receiver: none}\nreceivers: [{name: none}]\n");
    }

    void listensOnSameAddresses_data()
    {
        QTest::addColumn<QString>("address");
        for (const char* address : {"", "0.0.0.0", "[::]", "127.0.0.1", "[::1]", "localhost", "127.0.0.2"})
            QTest::addRow("%s:port", address) << QString(address);
    }
    void listensOnSameAddresses()
    {
        QFETCH(QString, address);
        QByteArray reached[2];
        for (const int isOurs : {0, 1}) {
            const int port = freePort();
            QStringList arguments{"--config.file=p.yml", "--storage.tsdb.path=data",
                "--web.listen-address=" + address + ":" + QString::number(port)};
            if (isOurs != 0)
                arguments.prepend("prometheus");
            Program program(
                isOurs != 0 ? ourProgram() : findInstalledProgram("prometheus"), arguments, m_folder.path());
            QVERIFY2(eventually([&] { return !reachableAddresses(port).isEmpty(); }), program.why());
            reached[isOurs] = reachableAddresses(port);
            QVERIFY(program.stop());
        }
        QCOMPARE(reached[1], reached[0]);
    }

    void formsClusterOverIPv6()
    {
        const QString gossip = "[::1]:" + QString::number(freePort());
        std::vector<std::unique_ptr<Program>> programs;
        QList<int> ports;
        for (const bool isReal : {true, false}) {
            ports << freePort();
            QStringList arguments{"--config.file=am.yml", "--storage.path=am" + QString::number(ports.size()),
                "--web.listen-address=[::1]:" + QString::number(ports.last()), "--cluster.peer=" + gossip,
                "--cluster.listen-address=" + (isReal ? gossip : "[::1]:" + QString::number(freePort()))};
            if (!isReal)
                arguments.prepend("alertmanager");
            programs.push_back(std::make_unique<Program>(
                isReal ? findInstalledProgram("prometheus-alertmanager") : ourProgram(), arguments, m_folder.path()));
        }
        for (int i = 0; i < 2; ++i) {
            const auto memberCount = [&] {
                QTcpSocket socket;
                socket.connectToHost(QHostAddress::LocalHostIPv6, static_cast<quint16>(ports[i]));
                if (!socket.waitForConnected(hangLimit))
                    return qsizetype{0};
                socket.write("GET /api/v2/status HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
                while (socket.waitForReadyRead(hangLimit)) { }
                const auto response = socket.readAll();
                return QJsonDocument::fromJson(response.mid(response.indexOf("\r\n\r\n") + 4))["cluster"]["peers"]
                    .toArray()
                    .size();
            };
            QVERIFY2(eventually([&] { return memberCount() == 2; }), programs[static_cast<std::size_t>(i)]->why());
        }
    }

private:
    QTemporaryDir m_folder;
};

HALAB_TEST(ListenTest, "listen")
#include "listen_test.moc"
