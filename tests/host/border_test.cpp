// Tests the network and disk isolation of a lab's hosts. Addresses outside this machine are only checked against the
// policy, and never dialled.

#include "host/loopback/border.h"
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

    static QHostAddress qt(const IpAddress& address)
    {
        return QHostAddress(QString::fromStdString(address.toString()));
    }

    /// Connects to `to` and returns the error message, or an empty string on success.
    static QString dial(World& world, Host& from, SocketAddress to)
    {
        std::optional<QString> said;
        const auto call = from.network().dial(to, 5s, [&](Result<std::unique_ptr<Stream>> stream) {
            said = stream ? QString() : QString::fromStdString(stream.error().message);
        });
        world.runUntil([&] { return said.has_value(); }, patience);
        return said.value_or(QStringLiteral("no answer"));
    }

private Q_SLOTS:
    void theRule_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<bool>("loopback");
        const auto row = [](const char* address, bool loopback) {
            QTest::newRow(address) << QString::fromLatin1(address) << loopback;
        };
        row("127.0.0.1:8088", true);
        row("127.255.255.254:1", true);
        row("[::1]:8088", true);
        row("[::ffff:127.0.0.1]:8088", true);
        row("10.0.0.1:80", false);
        row("192.168.1.1:80", false);
        row("169.254.1.1:80", false);
        row("126.255.255.255:80", false);
        row("128.0.0.1:80", false);
        row("255.255.255.255:53", false);
        row("[2001:db8::1]:443", false);
        row("[fe80::1]:443", false);
        row("[::ffff:10.0.0.1]:80", false);
        row("[::7f00:1]:80", false); // resembles 127.0.0.1, but is not a loopback address
    }
    void theRule()
    {
        QFETCH(QString, address);
        QFETCH(bool, loopback);
        const auto to = SocketAddress::parse(address.toStdString());
        QVERIFY2(to, to ? "" : to.error().message.c_str());
        QCOMPARE(loopback::Border(Reach::Lab).lets(*to), false);
        QCOMPARE(loopback::Border(Reach::Loopback).lets(*to), loopback);
        QCOMPARE(loopback::Border(Reach::All).lets(*to), true);
    }

    void aGuestIsAnsweredWhereItSpeaksFrom()
    {
        loopback::Border border(Reach::Lab);
        border.welcome({IpAddress::v4(127, 0, 0, 1), 9094});
        border.welcome({IpAddress::v4(10, 0, 0, 1), 9094});
        QVERIFY(border.lets({IpAddress::v4(127, 0, 0, 1), 9094}));
        QVERIFY(
            border.lets({IpAddress::v4(127, 0, 0, 7), 9094})); // the same program, on another address of this machine
        QVERIFY(border.lets({IpAddress::v4(10, 0, 0, 1), 9094}));
        QVERIFY(!border.lets({IpAddress::v4(127, 0, 0, 1), 9095}));
        QVERIFY(!border.lets({IpAddress::v4(10, 0, 0, 1), 9095}));
        QVERIFY(!border.lets({IpAddress::v4(10, 0, 0, 2), 9094}));
    }

    void aNodeReachesNoOtherProgram()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Lab});
        auto& node = world->addHost({.name = "node"});
        const auto own = node.network().ownAddress();
        QTcpServer onMachine, onNode; // onNode stands for a program that listens on 0.0.0.0
        QVERIFY(onMachine.listen(QHostAddress::LocalHost, 0));
        QVERIFY(onNode.listen(qt(own), 0));
        const auto port = onMachine.serverPort();
        for (const char* text : {"127.0.0.1", "::ffff:127.0.0.1", "::1"}) {
            const auto said = dial(*world, node, {*IpAddress::parse(text), port});
            QVERIFY2(said.endsWith("this lab may only reach its own nodes"), qPrintable(said));
        }
        for (const auto& to : {own, IpAddress()}) {
            const auto said = dial(*world, node, {to, onNode.serverPort()});
            QVERIFY2(said.endsWith("connect: connection refused"), qPrintable(said));
        }
        QVERIFY(!onMachine.waitForNewConnection(50));
        QVERIFY(!onNode.waitForNewConnection(50));
    }

    void whoIsAllowedMoreReachesThem()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Loopback});
        auto& node = world->addHost({.name = "node"});
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost, 0));
        QCOMPARE(dial(*world, node, {IpAddress::v4(127, 0, 0, 1), server.serverPort()}), QString());
    }

    void theNodesReachEachOther()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Lab});
        auto& from = world->addHost({.name = "from"});
        QTcpServer free;
        QVERIFY(free.listen(QHostAddress::LocalHost, 0));
        const auto published = free.serverPort();
        free.close();
        auto& to = world->addHost({.name = "to", .publishedPorts = {{9090, published}}});
        std::vector<std::unique_ptr<Stream>> accepted;
        const auto listener = to.network().listen(
            port(9090), [&](std::unique_ptr<Stream> stream) { accepted.push_back(std::move(stream)); });
        QVERIFY2(listener, listener ? "" : listener.error().message.c_str());
        const auto info = world->ports().at(0);
        QCOMPARE(dial(*world, from, info.actual), QString());
        QCOMPARE(dial(*world, from, {IpAddress::v4(127, 0, 0, 1), info.published}), QString());
    }

    void datagramsStayInside()
    {
        const auto world = makeLoopbackWorld({.reach = Reach::Lab});
        auto& node = world->addHost({.name = "node"});
        auto& peer = world->addHost({.name = "peer"});
        int came = 0;
        const auto count = [&](const SocketAddress&, std::string_view) { ++came; };
        const auto socket = node.network().bindDatagrams(port(9094), count);
        const auto other = peer.network().bindDatagrams(port(9094), count);
        QVERIFY(socket && other);
        QUdpSocket outside;
        QVERIFY(outside.bind(QHostAddress::LocalHost, 0));
        const SocketAddress there{IpAddress::v4(127, 0, 0, 1), outside.localPort()};
        QVERIFY(!(*socket)->send(there, "no"));
        QVERIFY((*socket)->send((*other)->address(), "yes"));
        QVERIFY(world->runUntil([&] { return came == 1; }, patience));
        QVERIFY(!outside.hasPendingDatagrams());
        // Once an external peer has sent a datagram, nodes may reply and open TCP connections to its port, as gossip
        // requires.
        outside.writeDatagram("join", qt((*socket)->address().ip), (*socket)->address().port);
        QVERIFY(world->runUntil([&] { return came == 2; }, patience));
        QVERIFY((*socket)->send(there, "welcome"));
        QVERIFY(outside.waitForReadyRead(5000));
        QTcpServer alsoThere;
        QVERIFY(alsoThere.listen(QHostAddress::LocalHost, there.port));
        QCOMPARE(dial(*world, node, there), QString());
    }

    void aHostReadsItsOwnDiskOnly()
    {
        const auto world = makeLoopbackWorld();
        auto& disk = world->addHost({.name = "node"}).disk();
        for (const char* path : {"/etc/passwd", "../../../../../../etc/passwd", "/a/../../../../../../../etc/passwd",
                 "/proc/self/environ"}) {
            const auto text = disk.read(path);
            QVERIFY2(!text && text.error().kind == ErrorKind::NotFound, path);
        }
    }

    void aHostsFolderStaysInTheWorlds()
    {
        const QTemporaryDir folder;
        const auto kept = folder.filePath("kept");
        const auto world = makeLoopbackWorld({.folder = kept.toStdString()});
        world->addHost({.name = "../outside", .publishedPorts = {}, .mountedFiles = {{"/file", "text"}}});
        world->addHost({.name = "..", .publishedPorts = {}, .mountedFiles = {{"/file", "text"}}});
        QCOMPARE(QDir(folder.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), QStringList("kept"));
        QCOMPARE(QDir(kept).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot).size(), 2);
    }
};

HALAB_REAL_TIME_TEST(BorderTest, "border")

#include "border_test.moc"
