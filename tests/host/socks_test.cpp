// Tests requests through a SOCKS5 proxy. Proxy failures must have the same error messages as in Go's client.

#include "host/http/client.h"
#include "host/http/parser.h"
#include "host/world.h"
#include "support/registry.h"

#include <optional>

using namespace halab;

namespace {

/// A fake proxy that sends the next scripted reply to each message, and an HTTP response once they are used up.
struct SocksProxy {
    SocksProxy(Host& host, std::vector<std::string> wanted)
        : answers(std::move(wanted))
    {
        listener = host.network()
                       .listen(SocketAddress{{}, 1080},
                           [this](std::unique_ptr<Stream> accepted) {
                               stream = std::move(accepted);
                               stream->listen({.data = [this](std::string_view bytes) { answer(bytes); },
                                   .closed = [](const auto&) {}});
                           })
                       .value();
    }

    void answer(std::string_view bytes)
    {
        heard.emplace_back(bytes);
        if (heard.size() <= answers.size())
            stream->write(answers[heard.size() - 1]);
        else
            stream->write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi");
    }

    std::vector<std::string> answers, heard;
    std::unique_ptr<Listener> listener;
    std::unique_ptr<Stream> stream;
};

QByteArray raw(const char* hex) { return QByteArray::fromHex(hex); }

} // namespace

class SocksTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void asksAProxy_data()
    {
        QTest::addColumn<QString>("proxy");
        QTest::addColumn<QList<QByteArray>>("answers");
        QTest::addColumn<QString>("outcome");
        const auto taken = raw("0500 0001 7f000001 0438");
        const QString refused = "Get \"http://far.example:81/x\": socks connect tcp %1->far.example:81: ";
        const auto row = [](const char* name, const char* proxy, const QList<QByteArray>& answers,
                             const QString& outcome) { QTest::newRow(name) << proxy << answers << outcome; };
        row("without a user", "socks5://proxy", {raw("0500"), taken}, "hi");
        row("with one", "socks5h://me:secret@proxy:1080", {raw("0502"), raw("0100"), taken}, "hi");
        row("a name behind it", "socks5://proxy", {raw("0500"), raw("0500 0003 02 6162 0438")}, "hi");
        row("a wrong password", "socks5://me:x@proxy", {raw("0502"), raw("0101")},
            refused + "username/password authentication failed");
        row("a password is wanted", "socks5://proxy", {raw("0502")}, refused + "unsupported authentication method 2");
        row("no way to ask", "socks5://proxy", {raw("05ff")}, refused + "no acceptable authentication methods");
        row("nobody there", "socks5://proxy", {raw("0500"), raw("0505 0001 00000000 0000")},
            refused + "unknown error connection refused");
        row("another version", "socks5://proxy", {raw("0400")}, refused + "unexpected protocol version 4");
    }
    void asksAProxy()
    {
        QFETCH(QString, proxy);
        QFETCH(QList<QByteArray>, answers);
        QFETCH(QString, outcome);
        const auto world = makeSimulatedWorld();
        Host& client = world->addHost({.name = "client", .publishedPorts = {}, .mountedFiles = {}});
        Host& other = world->addHost({.name = "proxy", .publishedPorts = {}, .mountedFiles = {}});
        std::vector<std::string> said;
        for (const auto& answer : answers)
            said.push_back(answer.toStdString());
        const SocksProxy socks(other, said);
        http::Client http(client);
        http::ClientRequest request;
        request.url = *parseUrl("http://far.example:81/x");
        request.proxy = *parseUrl(proxy.toStdString());
        std::optional<Result<http::Response>> got;
        const auto call = http.send(std::move(request), [&](auto result) { got = std::move(result); });
        QVERIFY(world->runUntil([&] { return got.has_value(); }, std::chrono::seconds{20}));
        const auto place = other.network().ownAddress().toString() + ":1080";
        QCOMPARE(QString::fromStdString(*got ? (*got)->body : got->error().message),
            outcome.contains("%1") ? outcome.arg(QString::fromStdString(place)) : outcome);
        if (outcome == "hi") // the proxy gets the unresolved name, then an ordinary request
            QVERIFY(socks.heard[socks.heard.size() - 2].ends_with(std::string("\x03\x0b"
                                                                              "far.example\0\x51",
                15)));
        if (outcome == "hi")
            QVERIFY(socks.heard.back().starts_with("GET /x HTTP/1.1\r\nHost: far.example:81\r\n"));
    }
};

HALAB_TEST(SocksTest, "socks")
#include "socks_test.moc"
