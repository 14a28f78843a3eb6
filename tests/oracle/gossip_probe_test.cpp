// The same bytes to the gossip port of the real program and of ours, well formed and not: both answer with the same
// bytes, or with the same silence, and go on.

#include "memberlist/wire/ack.h"
#include "memberlist/wire/alive.h"
#include "memberlist/wire/compressed.h"
#include "memberlist/wire/indirect_ping.h"
#include "memberlist/wire/nack.h"
#include "memberlist/wire/packet.h"
#include "memberlist/wire/stream_reader.h"
#include "memberlist/wire/suspect.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QUdpSocket>

#include <algorithm>
#include <sys/socket.h>

using namespace halab::test;
namespace gossip_wire = halab::memberlist::wire;

namespace gossip_probe {

inline const std::string loopbackBytes("\x7f\x00\x00\x01", 4);
inline const std::string goodVersions("\x01\x05\x02\x00\x00\x00", 6);

inline std::string bytesOf(std::initializer_list<int> values)
{
    std::string out;
    for (const int value : values)
        out.push_back(static_cast<char>(value));
    return out;
}

/// One of the two, by itself.
struct Probed {
    std::unique_ptr<Program> process;
    int web = 0, gossip = 0;
    std::string name;

    /// `timeout`: for streams and probes.
    void start(const QString& program, QStringList arguments, const QString& folder, const QString& timeout)
    {
        web = freePort();
        gossip = freePort();
        arguments << "--config.file=am.yml"
                  << "--storage.path=" + QString::number(web) << "--web.listen-address=" + local(web)
                  << "--cluster.listen-address=" + local(gossip) << "--cluster.tcp-timeout=" + timeout
                  << "--cluster.probe-timeout=" + timeout
                  << "--log.level=debug";
        process = std::make_unique<Program>(program, arguments, folder);
    }
    bool isReady()
    {
        if (!process->isReady(web))
            return false;
        name = http(web, "GET", "/api/v2/status").json()["cluster"]["name"].toString().toStdString();
        return !name.empty();
    }

    std::unique_ptr<QTcpSocket> send(const std::string& bytes, bool halfClose) const
    {
        auto socket = std::make_unique<QTcpSocket>();
        socket->connectToHost(QHostAddress::LocalHost, static_cast<quint16>(gossip));
        if (!socket->waitForConnected(hangLimit))
            qFatal("the gossip port refuses connections");
        socket->write(bytes.data(), static_cast<qint64>(bytes.size()));
        socket->flush();
        if (halfClose)
            ::shutdown(static_cast<int>(socket->socketDescriptor()), SHUT_WR);
        return socket;
    }

    /// What it says on this connection until it closes it.
    QString answer(QTcpSocket& socket) const
    {
        if (!eventually([&] { return socket.state() == QAbstractSocket::UnconnectedState; }))
            return "left open";
        return QString::fromStdString(read(socket.readAll().toStdString()));
    }

    /// The bytes, or for a whole state what is in it: it holds addresses, and its two parts come in any order.
    std::string read(const std::string& got) const
    {
        if (got.empty())
            return "nothing";
        gossip_wire::StreamReader reader;
        const auto message = reader.feed(got);
        if (!message || !*message)
            return "unreadable " + QByteArray::fromStdString(got).toHex().toStdString();
        const auto* state = std::get_if<gossip_wire::PushPull>(&**message);
        if (!state)
            return QByteArray::fromStdString(got).toHex().toStdString();
        std::string out = state->join ? "join" : "state";
        for (const auto& node : state->nodes) {
            out += " " + (node.name == name ? std::string("itself") : node.name) + " state " +
                std::to_string(node.state) + " incarnation " + std::to_string(node.incarnation) +
                (node.meta ? " meta empty" : " meta nil") + " port " +
                (node.port == gossip ? std::string("own") : std::to_string(node.port));
        }
        return out + " user state " + std::to_string(state->userState.size());
    }
};

} // namespace gossip_probe

using namespace gossip_probe;

class GossipProbeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        writeFile(m_folder.filePath("am.yml"), "route: {receiver: none}\nreceivers: [{name: none}]\n");
        for (auto* node : {&m_real, &m_hastyReal})
            node->start(findInstalledProgram("prometheus-alertmanager"), {}, m_folder.path(), node == &m_real ? "1h" : "1s");
        for (auto* node : {&m_ours, &m_hastyOurs})
            node->start(ourProgram(), {"alertmanager"}, m_folder.path(), node == &m_ours ? "1h" : "1s");
        for (auto* node : {&m_real, &m_ours, &m_hastyReal, &m_hastyOurs})
            QVERIFY2(node->isReady(), node->process->why());
        // Each tells the first four that it talks to of its birth.
        for (const auto* node : {&m_real, &m_ours, &m_hastyReal, &m_hastyOurs})
            for (int i = 0; i < 5; ++i)
                QVERIFY(!exchange(*node, gossip_wire::encode(gossip_wire::Ping{.seqNo = 1})).isEmpty());
    }

    void streams_data()
    {
        QTest::addColumn<QByteArray>("bytes"); // NAME stands for the name of who is asked
        QTest::addColumn<bool>("halfClose");
        const auto row = [](const char* title, const std::string& bytes, bool halfClose = false) {
            QTest::newRow(title) << QByteArray::fromStdString(bytes) << halfClose;
        };
        const gossip_wire::Ping ping{.seqNo = 7, .node = "NAME"};
        row("nothing", "", true);
        row("a ping", gossip_wire::encode(ping));
        row("a packed ping", gossip_wire::compress(gossip_wire::encode(gossip_wire::Ping{.seqNo = 7})));
        row("a ping for nobody in particular", gossip_wire::encode(gossip_wire::Ping{.seqNo = 70000}));
        row("a ping for somebody else", gossip_wire::encode(gossip_wire::Ping{.seqNo = 7, .node = "somebody"}));
        row("two pings: one is answered", gossip_wire::encode(ping) + gossip_wire::encode(ping));
        row("half a ping", gossip_wire::encode(ping).substr(0, 9), true);
        row("a ping whose number is a text", bytesOf({0, 0x81, 0xa5, 'S', 'e', 'q', 'N', 'o', 0xa1, 'x'}));
        row("a ping whose number is too large",
            bytesOf({0, 0x81, 0xa5, 'S', 'e', 'q', 'N', 'o', 0xcf, 1, 0, 0, 0, 0, 0, 0, 0}));
        row("a ping as an array", bytesOf({0, 0x92, 9, 0xa0}));
        row("a ping with an unknown key",
            bytesOf({0, 0x82, 0xa1, 'X', 0x93, 1, 2, 3, 0xa5, 'S', 'e', 'q', 'N', 'o', 5}));
        row("an ack", gossip_wire::encode(gossip_wire::Ack{7, std::nullopt}));
        row("an error", gossip_wire::encode(gossip_wire::ErrorReply{"no"}));
        row("an unknown type", bytesOf({99}));
        row("a label, which 0.2.2 does not know and ours does not want", bytesOf({244, 1, 'x'}) + gossip_wire::encode(ping));
        row("encrypted", bytesOf({10, 0, 0, 0, 1, 0}));
        row("an unknown packing", gossip_wire::encode(gossip_wire::Compressed{.algorithm = 7, .buffer = "abc"}));
        row("LZW that is none", gossip_wire::encode(gossip_wire::Compressed{.algorithm = 0, .buffer = bytesOf({0xff, 0xff, 0xff})}));
        row("LZW without an end", gossip_wire::encode(gossip_wire::Compressed{.algorithm = 0, .buffer = bytesOf({0})}));
        row("half a packed message", gossip_wire::compress(gossip_wire::encode(ping)).substr(0, 20), true);
        row("a packed half of a ping", gossip_wire::compress(gossip_wire::encode(ping).substr(0, 9)));
        row("packed twice", gossip_wire::compress(gossip_wire::compress(gossip_wire::encode(ping))));
        row("a state", gossip_wire::encode(gossip_wire::PushPull{.join = false}));
        row("a packed state, to join", gossip_wire::compress(gossip_wire::encode(gossip_wire::PushPull{.join = true})));
        row("a state with a node that left",
            gossip_wire::encode(gossip_wire::PushPull{.join = false,
                .nodes = {{.name = "gone",
                    .address = loopbackBytes,
                    .port = 9,
                    .incarnation = 1,
                    .state = 3,
                    .versions = goodVersions}}}));
        row("a state of a protocol of the future",
            gossip_wire::encode(gossip_wire::PushPull{.join = false,
                .nodes = {{.name = "future",
                    .address = loopbackBytes,
                    .port = 9,
                    .incarnation = 1,
                    .state = 0,
                    .versions = bytesOf({7, 9, 8, 0, 0, 0})}}}));
        row("a state that promises more nodes", gossip_wire::encode(gossip_wire::PushPullHeader{.nodes = 2}), true);
        row("a state that promises more bytes", gossip_wire::encode(gossip_wire::PushPullHeader{.userStateLength = 9}) + "abc", true);
        row("a state of nonsense", gossip_wire::encode(gossip_wire::PushPull{.join = false, .userState = "nonsense"}));
        row("a user's message", gossip_wire::encodeForStream({"nonsense"}));
        row("half a user's message", gossip_wire::encode(gossip_wire::UserMessageHeader{.length = 9}) + "abc", true);
        row("an empty user's message", gossip_wire::encodeForStream({""}));
    }
    void streams()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(bool, halfClose);
        // These two have no timeout to speak of: they close because of what they have read.
        const auto real = m_real.answer(*m_real.send(addressed(bytes, m_real), halfClose));
        const auto ours = m_ours.answer(*m_ours.send(addressed(bytes, m_ours), halfClose));
        QCOMPARE(ours, real);
        QVERIFY(real != "left open");
        QVERIFY(m_real.process->isRunning() && m_ours.process->isRunning());
    }

    void streamsThatOnlyATimeoutEnds_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        const auto ping = gossip_wire::encode(gossip_wire::Ping{.seqNo = 7, .node = "NAME"});
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("half a ping") << QByteArray::fromStdString(ping.substr(0, 9));
        QTest::newRow("half a packed message") << QByteArray::fromStdString(gossip_wire::compress(ping).substr(0, 20));
    }
    void streamsThatOnlyATimeoutEnds()
    {
        QFETCH(QByteArray, bytes);
        const auto send = [&](const Probed& node) { return node.send(addressed(bytes, node), false); };
        const auto real = send(m_real), ours = send(m_ours), hastyReal = send(m_hastyReal), hastyOurs = send(m_hastyOurs);
        const auto expected = m_hastyReal.answer(*hastyReal);
        QCOMPARE(m_hastyOurs.answer(*hastyOurs), expected);
        QVERIFY(expected != "left open");
        // The two without a timeout have had the same bytes for longer, and still wait.
        QCOMPARE(real->state(), QAbstractSocket::ConnectedState);
        QCOMPARE(ours->state(), QAbstractSocket::ConnectedState);
    }

    void packets_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        const auto row = [](const char* title, const std::string& bytes) {
            QTest::newRow(title) << QByteArray::fromStdString(bytes);
        };
        const auto ping = gossip_wire::encode(gossip_wire::Ping{.seqNo = 7, .node = "NAME"});
        const auto small = gossip_wire::encode(gossip_wire::Ping{.seqNo = 300});
        row("a ping", ping);
        row("a ping for nobody in particular", small);
        row("a ping for somebody else", gossip_wire::encode(gossip_wire::Ping{.seqNo = 7, .node = "somebody"}));
        row("with a checksum", gossip_wire::withCrc(small));
        row("with a wrong checksum", bytesOf({12, 1, 2, 3, 4}) + small);
        row("packed", gossip_wire::compress(small));
        row("packed twice", gossip_wire::compress(gossip_wire::compress(small)));
        row("checksum inside the packing", gossip_wire::compress(gossip_wire::withCrc(small)));
        row("two in one", gossip_wire::makeCompound({small, gossip_wire::encode(gossip_wire::Ping{.seqNo = 301})}));
        row("two in one, the second cut off",
            gossip_wire::makeCompound({small, gossip_wire::encode(gossip_wire::Ping{.seqNo = 301})}).substr(0, 6 + small.size()));
        row("one inside two", gossip_wire::makeCompound({gossip_wire::makeCompound({small}), gossip_wire::encode(gossip_wire::Nack{1})}));
        row("no parts", bytesOf({7, 0}));
        row("too few lengths", bytesOf({7, 9, 0}));
        row("an unknown type", bytesOf({99, 1}));
        row("a label", bytesOf({244, 1, 'x'}) + small);
        row("half a ping", small.substr(0, 5));
        row("a ping as an array", bytesOf({0, 0x92, 9, 0xa0}));
        row("an answer to nothing", gossip_wire::encode(gossip_wire::Ack{77, ""}));
        row("an alive of no version",
            gossip_wire::encode(
                gossip_wire::Alive{.incarnation = 1, .node = "x", .address = loopbackBytes, .port = 9, .versions = ""}));
        row("an alive of version nought",
            gossip_wire::encode(gossip_wire::Alive{
                .incarnation = 1, .node = "x", .address = loopbackBytes, .port = 9, .versions = std::string(6, '\0')}));
        row("about nobody", gossip_wire::encode(gossip_wire::Suspect{.incarnation = 9, .node = "nobody", .from = "x"}));
    }
    void packets()
    {
        QFETCH(QByteArray, bytes);
        QCOMPARE(exchange(m_ours, addressed(bytes, m_ours)), exchange(m_real, addressed(bytes, m_real)));
        QVERIFY(m_real.process->isRunning() && m_ours.process->isRunning());
    }

    void aHelperPingsForSomebodyElse_data()
    {
        QTest::addColumn<bool>("isThere");
        QTest::addColumn<bool>("wantsNack");
        QTest::newRow("who is there") << true << true;
        QTest::newRow("who is not") << false << true;
        QTest::newRow("who is not, and no nack is wanted") << false << false;
    }
    void aHelperPingsForSomebodyElse()
    {
        QFETCH(bool, isThere);
        QFETCH(bool, wantsNack);
        // A helper gives up after its timeout.
        for (const auto* helper : {isThere ? &m_real : &m_hastyReal, isThere ? &m_ours : &m_hastyOurs}) {
            QUdpSocket requester, later, target;
            for (auto* socket : {&requester, &later, &target})
                QVERIFY(socket->bind(QHostAddress::LocalHost));
            const auto ask = [&](QUdpSocket& from, bool nack) {
                sendTo(*helper, from,
                    gossip_wire::encode(gossip_wire::IndirectPing{.seqNo = 42,
                        .target = loopbackBytes,
                        .port = target.localPort(),
                        .node = "target",
                        .nack = nack,
                        .sourceAddress = loopbackBytes,
                        .sourcePort = from.localPort(),
                        .sourceNode = "requester"}));
            };
            ask(requester, wantsNack);
            QVERIFY(target.waitForReadyRead(hangLimit));
            const auto pinged = receive(target);
            const auto ping = gossip_wire::decode<gossip_wire::Ping>(std::string_view(pinged).substr(1));
            QVERIFY(pinged[0] == 0 && ping);
            QCOMPARE(ping->node, std::string("target"));
            QCOMPARE(int(ping->sourcePort), helper->gossip);
            QCOMPARE(ping->sourceNode, helper->name);
            if (isThere)
                sendTo(*helper, target, gossip_wire::encode(gossip_wire::Ack{ping->seqNo, "payload"}));
            if (isThere || wantsNack) {
                QVERIFY(requester.waitForReadyRead(hangLimit));
            } else { // the first request has timed out when a later one has
                ask(later, true);
                QVERIFY(later.waitForReadyRead(hangLimit));
            }
            const bool answered = requester.hasPendingDatagrams();
            QCOMPARE(answered, isThere || wantsNack);
            if (answered) {
                // What the target had to say besides is not passed on.
                const auto wanted = isThere ? gossip_wire::encode(gossip_wire::Ack{42, std::nullopt}) : gossip_wire::encode(gossip_wire::Nack{42});
                QCOMPARE(
                    QByteArray::fromStdString(receive(requester)).toHex(), QByteArray::fromStdString(wanted).toHex());
            }
        }
    }

private:
    static void sendTo(const Probed& node, QUdpSocket& from, const std::string& packet)
    {
        from.writeDatagram(packet.data(), static_cast<qint64>(packet.size()), QHostAddress::LocalHost,
            static_cast<quint16>(node.gossip));
    }
    /// The packets that come back, in hex. A node answers in order, so all have come when a later ping is answered.
    static QByteArray exchange(const Probed& node, const std::string& packet)
    {
        QUdpSocket socket, later;
        if (!socket.bind(QHostAddress::LocalHost) || !later.bind(QHostAddress::LocalHost))
            qFatal("cannot bind a UDP port");
        sendTo(node, socket, packet);
        sendTo(node, later, gossip_wire::encode(gossip_wire::Ping{.seqNo = 1}));
        if (!later.waitForReadyRead(hangLimit))
            qFatal("a node answers no pings any more");
        QByteArrayList answers;
        while (socket.hasPendingDatagrams())
            answers << QByteArray::fromStdString(receive(socket)).toHex();
        std::ranges::sort(answers);
        return answers.join(' ');
    }
    static std::string addressed(QByteArray bytes, const Probed& node)
    {
        // A name has 26 bytes (a raw of less than 32 is 0xa0 | its length).
        const QByteArray name =
            QByteArray(1, static_cast<char>(0xa0 | node.name.size())) + QByteArray::fromStdString(node.name);
        return bytes.replace(QByteArray("\xa4NAME"), name).toStdString();
    }
    static std::string receive(QUdpSocket& socket)
    {
        QByteArray datagram(qsizetype(socket.pendingDatagramSize()), '\0');
        socket.readDatagram(datagram.data(), datagram.size());
        return datagram.toStdString();
    }

    QTemporaryDir m_folder;
    Probed m_real, m_ours;
    Probed m_hastyReal, m_hastyOurs; ///< with timeouts that run out
};

HALAB_REAL_TIME_TEST(GossipProbeTest, "gossip_probe")
#include "gossip_probe_test.moc"
