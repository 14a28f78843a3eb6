// Tests requests through a SOCKS5 proxy. Proxy failures must have the same error messages as in Go's client.

#include "host/http/client.h"
#include "host/http/parser.h"
#include "host/world.h"
#include "support/registry.h"

#include <optional>

using namespace halab;

namespace {

/// A fake SOCKS proxy that answers each message with the next reply in its script. When the script is used up, the
/// proxy answers with an HTTP 200 response.
struct ScriptedSocksProxy {
    ScriptedSocksProxy(Host& host, std::vector<std::string> script)
        : replies(std::move(script))
    {
        listener = host.network()
                       .listen(SocketAddress{{}, 1080},
                           [this](std::unique_ptr<Stream> accepted) {
                               stream = std::move(accepted);
                               stream->listen({.data = [this](std::string_view bytes) { onMessage(bytes); },
                                   .closed = [](const auto&) {}});
                           })
                       .value();
    }

    void onMessage(std::string_view bytes)
    {
        received.emplace_back(bytes);
        if (received.size() <= replies.size())
            stream->write(replies[received.size() - 1]);
        else
            stream->write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi");
    }

    std::vector<std::string> replies, received;
    std::unique_ptr<Listener> listener;
    std::unique_ptr<Stream> stream;
};

QByteArray bytesFromHex(const char* hex) { return QByteArray::fromHex(hex); }

} // namespace

class SocksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void performsSocksHandshake_data()
    {
        QTest::addColumn<QString>("proxy");
        QTest::addColumn<QList<QByteArray>>("proxyReplies");
        QTest::addColumn<QString>("outcome");
        const auto successReply = bytesFromHex("0500 0001 7f000001 0438");
        const QString errorPrefix = "Get \"http://far.example:81/x\": socks connect tcp %1->far.example:81: ";
        const auto addRow = [](const char* name, const char* proxy, const QList<QByteArray>& answers,
                                const QString& outcome) { QTest::newRow(name) << proxy << answers << outcome; };
        addRow("without a user", "socks5://proxy", {bytesFromHex("0500"), successReply}, "hi");
        addRow("with one", "socks5h://me:secret@proxy:1080", {bytesFromHex("0502"), bytesFromHex("0100"), successReply},
            "hi");
        addRow(
            "a name behind it", "socks5://proxy", {bytesFromHex("0500"), bytesFromHex("0500 0003 02 6162 0438")}, "hi");
        addRow("a wrong password", "socks5://me:x@proxy", {bytesFromHex("0502"), bytesFromHex("0101")},
            errorPrefix + "username/password authentication failed");
        addRow("a password is wanted", "socks5://proxy", {bytesFromHex("0502")},
            errorPrefix + "unsupported authentication method 2");
        addRow("no way to ask", "socks5://proxy", {bytesFromHex("05ff")},
            errorPrefix + "no acceptable authentication methods");
        addRow("nobody there", "socks5://proxy", {bytesFromHex("0500"), bytesFromHex("0505 0001 00000000 0000")},
            errorPrefix + "unknown error connection refused");
        addRow(
            "another version", "socks5://proxy", {bytesFromHex("0400")}, errorPrefix + "unexpected protocol version 4");
    }
    void performsSocksHandshake()
    {
        QFETCH(QString, proxy);
        QFETCH(QList<QByteArray>, proxyReplies);
        QFETCH(QString, outcome);
        const auto world = makeSimulatedWorld();
        Host& client = world->addHost({.name = "client", .publishedPorts = {}, .mountedFiles = {}});
        Host& proxyHost = world->addHost({.name = "proxy", .publishedPorts = {}, .mountedFiles = {}});
        std::vector<std::string> replies;
        for (const auto& answer : proxyReplies)
            replies.push_back(answer.toStdString());
        const ScriptedSocksProxy socks(proxyHost, replies);
        http::Client http(client);
        http::ClientRequest request;
        request.url = *parseUrl("http://far.example:81/x");
        request.proxy = *parseUrl(proxy.toStdString());
        std::optional<Result<http::Response>> response;
        const auto call = http.send(std::move(request), [&](auto result) { response = std::move(result); });
        QVERIFY(world->runUntil([&] { return response.has_value(); }, std::chrono::seconds{20}));
        const auto proxyAddress = proxyHost.network().ownAddress().toString() + ":1080";
        QCOMPARE(QString::fromStdString(*response ? (*response)->body : response->error().message),
            outcome.contains("%1") ? outcome.arg(QString::fromStdString(proxyAddress)) : outcome);
        if (outcome == "hi") // the proxy gets the unresolved name, then an ordinary request
            QVERIFY(socks.received[socks.received.size() - 2].ends_with(std::string("\x03\x0b"
                                                                                    "far.example\0\x51",
                15)));
        if (outcome == "hi")
            QVERIFY(socks.received.back().starts_with("GET /x HTTP/1.1\r\nHost: far.example:81\r\n"));
    }
};

HALAB_TEST(SocksTest, "socks")
#include "socks_test.moc"
