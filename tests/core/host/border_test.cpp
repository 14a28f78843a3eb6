// Tests the network and disk isolation of a lab's hosts. Addresses outside this machine are only checked against the
// policy, and never dialled.

#include "host/loopback/egress_policy.h"
#include "host/worlds.h"
#include "support/real_time.h"

#include <QDir>
#include <QObject>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QUdpSocket>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class BorderTest : public QObject {
    Q_OBJECT

    static QHostAddress toQHostAddress(const IpAddress& address)
    {
        return QHostAddress(QString::fromStdString(address.toString()));
    }

    /// Connects to `to`. Returns an empty string on success, the error message on failure, or "no answer" if the dial
    /// never completes.
    static QString dialError(World& world, Host& from, SocketAddress to)
    {
        std::optional<QString> error;
        const auto call = from.network().dial(to, 5s, [&](Result<std::unique_ptr<Stream>> stream) {
            error = stream ? QString() : QString::fromStdString(stream.error().message);
        });
        world.runUntil([&] { return error.has_value(); }, patience);
        return error.value_or(QStringLiteral("no answer"));
    }

private Q_SLOTS:
    void policyAllowsOnlyAddressesInScope_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<bool>("loopback");
        const auto addRow = [](const char* address, bool loopback) {
            QTest::newRow(address) << QString::fromLatin1(address) << loopback;
        };
        addRow("127.0.0.1:8088", true);
        addRow("127.255.255.254:1", true);
        addRow("[::1]:8088", true);
        addRow("[::ffff:127.0.0.1]:8088", true);
        addRow("10.0.0.1:80", false);
        addRow("192.168.1.1:80", false);
        addRow("169.254.1.1:80", false);
        addRow("126.255.255.255:80", false);
        addRow("128.0.0.1:80", false);
        addRow("255.255.255.255:53", false);
        addRow("[2001:db8::1]:443", false);
        addRow("[fe80::1]:443", false);
        addRow("[::ffff:10.0.0.1]:80", false);
        addRow("[::7f00:1]:80", false); // resembles 127.0.0.1, but is not a loopback address
    }
    void policyAllowsOnlyAddressesInScope()
    {
        QFETCH(QString, address);
        QFETCH(bool, loopback);
        const auto to = SocketAddress::parse(address.toStdString());
        QVERIFY2(to, to ? "" : to.error().message.c_str());
        QCOMPARE(loopback::EgressPolicy(Reach::Lab).allows(*to), false);
        QCOMPARE(loopback::EgressPolicy(Reach::Loopback).allows(*to), loopback);
        QCOMPARE(loopback::EgressPolicy(Reach::All).allows(*to), true);
    }

    void allowsRepliesToExternalPeer()
    {
        loopback::EgressPolicy border(Reach::Lab);
        border.allowRepliesTo({IpAddress::v4(127, 0, 0, 1), 9094});
        border.allowRepliesTo({IpAddress::v4(10, 0, 0, 1), 9094});
        QVERIFY(border.allows({IpAddress::v4(127, 0, 0, 1), 9094}));
        QVERIFY(
            border.allows({IpAddress::v4(127, 0, 0, 7), 9094})); // the same program, on another address of this machine
        QVERIFY(border.allows({IpAddress::v4(10, 0, 0, 1), 9094}));
        QVERIFY(!border.allows({IpAddress::v4(127, 0, 0, 1), 9095}));
        QVERIFY(!border.allows({IpAddress::v4(10, 0, 0, 1), 9095}));
        QVERIFY(!border.allows({IpAddress::v4(10, 0, 0, 2), 9094}));
    }

    void nodeCannotReachOtherPrograms()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Lab});
        auto& node = world->addHost({.name = "node"});
        const auto nodeAddress = node.network().ownAddress();
        QTcpServer onMachine, onNode; // onNode stands for a program that listens on 0.0.0.0
        QVERIFY(onMachine.listen(QHostAddress::LocalHost, 0));
        QVERIFY(onNode.listen(toQHostAddress(nodeAddress), 0));
        const auto port = onMachine.serverPort();
        for (const char* text : {"127.0.0.1", "::ffff:127.0.0.1", "::1"}) {
            const auto error = dialError(*world, node, {*IpAddress::parse(text), port});
            QVERIFY2(error.endsWith("this lab may only reach its own nodes"), qPrintable(error));
        }
        for (const auto& to : {nodeAddress, IpAddress()}) {
            const auto error = dialError(*world, node, {to, onNode.serverPort()});
            QVERIFY2(error.endsWith("connect: connection refused"), qPrintable(error));
        }
        QVERIFY(!onMachine.waitForNewConnection(50));
        QVERIFY(!onNode.waitForNewConnection(50));
    }

    void loopbackScopeAllowsLocalPrograms()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Loopback});
        auto& node = world->addHost({.name = "node"});
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost, 0));
        QCOMPARE(dialError(*world, node, {IpAddress::v4(127, 0, 0, 1), server.serverPort()}), QString());
    }

    void nodesReachEachOther()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Lab});
        auto& from = world->addHost({.name = "from"});
        QTcpServer portProbe;
        QVERIFY(portProbe.listen(QHostAddress::LocalHost, 0));
        const auto published = portProbe.serverPort();
        portProbe.close();
        auto& to = world->addHost({.name = "to", .publishedPorts = {{9090, published}}});
        std::vector<std::unique_ptr<Stream>> accepted;
        const auto listener = to.network().listen(
            port(9090), [&](std::unique_ptr<Stream> stream) { accepted.push_back(std::move(stream)); });
        QVERIFY2(listener, listener ? "" : listener.error().message.c_str());
        const auto info = world->ports().at(0);
        QCOMPARE(dialError(*world, from, info.actual), QString());
        QCOMPARE(dialError(*world, from, {IpAddress::v4(127, 0, 0, 1), info.published}), QString());
    }

    void sendsDatagramsOutsideLabOnlyAsReplies()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Lab});
        auto& node = world->addHost({.name = "node"});
        auto& peer = world->addHost({.name = "peer"});
        int receivedCount = 0;
        const auto count = [&](const SocketAddress&, std::string_view) { ++receivedCount; };
        const auto socket = node.network().bindDatagrams(port(9094), count);
        const auto other = peer.network().bindDatagrams(port(9094), count);
        QVERIFY(socket && other);
        QUdpSocket outside;
        QVERIFY(outside.bind(QHostAddress::LocalHost, 0));
        const SocketAddress outsideAddress{IpAddress::v4(127, 0, 0, 1), outside.localPort()};
        QVERIFY(!(*socket)->send(outsideAddress, "no"));
        QVERIFY((*socket)->send((*other)->address(), "yes"));
        QVERIFY(world->runUntil([&] { return receivedCount == 1; }, patience));
        QVERIFY(!outside.hasPendingDatagrams());
        // Once an external peer has sent a datagram, nodes may reply and open TCP connections to its port, as gossip
        // requires.
        outside.writeDatagram("join", toQHostAddress((*socket)->address().ip), (*socket)->address().port);
        QVERIFY(world->runUntil([&] { return receivedCount == 2; }, patience));
        QVERIFY((*socket)->send(outsideAddress, "welcome"));
        QVERIFY(outside.waitForReadyRead(5000));
        QTcpServer outsideServer;
        QVERIFY(outsideServer.listen(QHostAddress::LocalHost, outsideAddress.port));
        QCOMPARE(dialError(*world, node, outsideAddress), QString());
    }

    void hostCannotReadOutsideItsDisk()
    {
        const auto world = makeLoopbackWorld();
        auto& disk = world->addHost({.name = "node"}).disk();
        for (const char* path : {"/etc/passwd", "../../../../../../etc/passwd", "/a/../../../../../../../etc/passwd",
                 "/proc/self/environ"}) {
            const auto text = disk.read(path);
            QVERIFY2(!text && text.error().kind == ErrorKind::NotFound, path);
        }
    }

    void hostNameCannotEscapeWorldFolder()
    {
        const QTemporaryDir folder;
        const auto worldFolder = folder.filePath("kept");
        const auto world = makeLoopbackWorld({.folder = worldFolder.toStdString()});
        world->addHost({.name = "../outside", .publishedPorts = {}, .mountedFiles = {{"/file", "text"}}});
        world->addHost({.name = "..", .publishedPorts = {}, .mountedFiles = {{"/file", "text"}}});
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), QStringList("kept"));
        QCOMPARE(QDir(worldFolder).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot).size(), 2);
    }
};

HALAB_REAL_TIME_TEST(BorderTest, "border")

#include "border_test.moc"
