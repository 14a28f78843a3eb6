// Tests that large responses do not block the server. They are serialized on a worker thread, so a small request that
// is sent later must complete first.

#include "host/http/client.h"
#include "host/world.h"
#include "prometheus/server.h"
#include "support/registry.h"
#include "support/remote_write.h"

#include <QTest>

using namespace halab;
using namespace std::chrono_literals;

namespace halab::test::long_answers {

/// Returns a remote-write body with enough series to make query responses large.
std::string largeWriteBody(std::int64_t t)
{
    std::string message;
    for (int i = 0; i < 1200; ++i)
        message += wire::series({{"__name__", "m"}, {"n", std::to_string(i)}}, {{t, 1}});
    return wire::body(message);
}

} // namespace halab::test::long_answers

class LargeResponsesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void servesSmallRequestBeforeLargeOnes_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::newRow("series") << QByteArray("/api/v1/series?match%5B%5D=m");
        QTest::newRow("federation") << QByteArray("/federate?match%5B%5D=m");
    }
    void servesSmallRequestBeforeLargeOnes()
    {
        QFETCH(QByteArray, path);
        const auto world = makeSimulatedWorld();
        auto& host = world->addHost({.name = "p", .mountedFiles = {{"prometheus.yml", "global: {}\n"}}});
        http::Client client(world->addHost({.name = "student"}));
        // Write with a separate client, so that no query can reuse the write's open connection.
        http::Client writer(world->addHost({.name = "writer"}));
        prometheus::Options options{prometheus::defaultRelease()};
        options.webListenAddresses = {":9090"};
        options.enableRemoteWriteReceiver = true;
        const auto node = prometheus::makeServer(host, options);
        QVERIFY(node->start());

        std::vector<std::string> completionOrder;
        std::vector<Call> calls;
        const auto send = [&](const std::string& name, const std::string& target, std::string body = {}) {
            http::ClientRequest request;
            request.url = *parseUrl("http://p:9090" + target);
            request.method = body.empty() ? "GET" : "POST";
            request.body = std::move(body);
            auto& sender = request.body.empty() ? client : writer;
            calls.push_back(sender.send(
                std::move(request), [&, name](const Result<http::Response>&) { completionOrder.push_back(name); }));
        };
        send("many", "/api/v1/write", halab::test::long_answers::largeWriteBody(unixMilliseconds(world->now())));
        QVERIFY(world->runUntil([&] { return completionOrder.size() == 1; }, 10s));
        completionOrder.clear();
        // Request more responses than can be serialized concurrently.
        for (const char* name : {"1", "2", "3", "4", "5", "6"})
            send(name, path.toStdString());
        send("little", "/-/healthy");
        QVERIFY(world->runUntil([&] { return completionOrder.size() == 7; }, 10s));
        QCOMPARE(completionOrder.front(), std::string("little"));
    }
};

HALAB_TEST(LargeResponsesTest, "long_answers")
#include "long_answers_test.moc"
