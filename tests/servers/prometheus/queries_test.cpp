// Queries beside the node's thread, over real sockets: a heavy one delays nobody, waits for its turn, and ends when its
// time is over, when its client has left, and when the node stops.

#include "host/http/client.h"
#include "host/world.h"
#include "prometheus/server.h"
#include "support/real_time.h"

#include <QTest>

#include <optional>

using namespace halab;
using namespace std::chrono_literals;

namespace {

/// Sorts 200,000 values for each of 11,000 steps: minutes of work, so no test sees its end.
constexpr char heavyTarget[]
    = "/api/v1/query_range?start=0&end=11000&step=1&query=quantile_over_time(0.5,(vector(time())%251009)[20000s:100ms])";
/// Costs enough to need a turn, and is soon done.
constexpr char mediumTarget[]
    = "/api/v1/query_range?start=0&end=11000&step=1&query=quantile_over_time(0.5,(vector(time())%251009)[20s:100ms])";
constexpr char lightTarget[] = "/api/v1/query?query=1&time=1";

} // namespace

class QueriesTest : public QObject {
    Q_OBJECT

    struct Answer {
        std::optional<Result<http::Response>> got;
        Call call;
        int status() const { return got && *got ? (*got)->status : 0; }
        QString body() const { return got && *got ? QString::fromStdString((*got)->body) : QString(); }
    };

    std::unique_ptr<World> m_world;
    std::unique_ptr<http::Client> m_client;
    std::unique_ptr<Node> m_node;

    void start(prometheus::Options options = prometheus::Options(prometheus::defaultRelease()))
    {
        m_world = makeLoopbackWorld({.speed = 2}); // unlike at 1, a stall of the machine uses up no timeout
        m_world->addHost(
            {.name = "p", .publishedPorts = {}, .mountedFiles = {{"prometheus.yml", "global: {scrape_interval: 1h}\n"}}});
        m_client = std::make_unique<http::Client>(m_world->addHost({.name = "student"}));
        options.webListenAddresses = {":9090"};
        m_node = prometheus::makeServer(*m_world->host("p"), options);
        const Status started = m_node->start();
        QVERIFY2(started.has_value(), started ? "" : started.error().message.c_str());
    }

    std::shared_ptr<Answer> ask(const std::string& target)
    {
        http::ClientRequest request;
        request.method = "GET";
        request.url = *parseUrl("http://p:9090" + target);
        request.timeout = 5min;
        auto answer = std::make_shared<Answer>();
        answer->call = m_client->send(std::move(request), [weak = std::weak_ptr(answer)](Result<http::Response> result) {
            if (const auto waiting = weak.lock())
                waiting->got = std::move(result);
        });
        return answer;
    }
    bool wait(const std::shared_ptr<Answer>& answer, Duration limit = 60s)
    {
        return m_world->runUntil([&] { return answer->got.has_value(); }, limit);
    }
    double running()
    {
        const auto page = ask("/metrics");
        wait(page);
        const QString line = page->body().section("\nprometheus_engine_queries ", 1, 1).section('\n', 0, 0);
        return line.isEmpty() ? -1 : line.toDouble();
    }
    bool await(double queries)
    {
        const auto deadline = m_world->now() + 60s;
        while (running() != queries && m_world->now() < deadline) { }
        return running() == queries;
    }

private Q_SLOTS:
    void cleanup()
    {
        m_client.reset();
        m_node.reset();
        m_world.reset();
    }

    void aHeavyQueryDelaysNobody()
    {
        start();
        const auto heavy = ask(heavyTarget);
        QVERIFY(await(1));
        for (int i = 0; i < 20; ++i) {
            const auto healthy = ask("/-/healthy");
            QVERIFY(wait(healthy));
            QCOMPARE(healthy->status(), 200);
        }
        const auto light = ask(lightTarget);
        QVERIFY(wait(light));
        QCOMPARE(light->status(), 200);
        QVERIFY(!heavy->got);
    }

    void itsTimeEnds_data()
    {
        QTest::addColumn<QString>("timeout");
        QTest::addColumn<qint64>("ofTheServer");
        QTest::newRow("of the request") << "&timeout=0.3" << qint64{120'000};
        QTest::newRow("of the server") << "" << qint64{300};
        QTest::newRow("of both, the shorter one") << "&timeout=1h" << qint64{300};
    }
    void itsTimeEnds()
    {
        QFETCH(QString, timeout);
        QFETCH(qint64, ofTheServer);
        prometheus::Options options{prometheus::defaultRelease()};
        options.queryTimeout = std::chrono::milliseconds{ofTheServer};
        start(options);
        const auto heavy = ask(heavyTarget + timeout.toStdString());
        QVERIFY(wait(heavy));
        QCOMPARE(heavy->status(), 503);
        QCOMPARE(heavy->body(),
            QString(R"({"status":"error","errorType":"timeout","error":"query timed out in expression evaluation"})"));
    }

    void withoutTimeItDoesNotBegin()
    {
        start();
        for (const char* timeout : {"0", "-5"}) {
            const auto light = ask(std::string(lightTarget) + "&timeout=" + timeout);
            QVERIFY(wait(light));
            QCOMPARE(light->status(), 503);
            QCOMPARE(light->body(),
                QString(R"({"status":"error","errorType":"timeout","error":"query timed out in query queue"})"));
        }
    }

    void itEndsWhenItsClientLeaves()
    {
        start();
        auto heavy = ask(heavyTarget);
        QVERIFY(await(1));
        heavy->call.reset(); // closes the connection
        QVERIFY(await(0));
    }

    void itWaitsForItsTurn()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.queryMaxConcurrency = 1;
        start(options);
        auto first = ask(heavyTarget);
        QVERIFY(await(1));
        const auto second = ask(heavyTarget + std::string("&timeout=0.3"));
        QVERIFY(wait(second));
        QCOMPARE(second->body(),
            QString(R"({"status":"error","errorType":"timeout","error":"query timed out in query queue"})"));
        const auto third = ask(mediumTarget);
        QVERIFY(await(2));
        // What costs nothing takes no turn.
        const auto light = ask(lightTarget);
        QVERIFY(wait(light));
        QCOMPARE(light->status(), 200);
        QVERIFY(!third->got);
        first->call.reset();
        QVERIFY(wait(third));
        QVERIFY2(third->status() == 200, qPrintable(third->body()));
        QVERIFY(await(0));
    }

    void aRushOfThemIsSentAway()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.queryMaxConcurrency = 2;
        options.queryTimeout = 500ms;
        start(options);
        std::vector<std::shared_ptr<Answer>> rush(200);
        for (auto& one : rush)
            one = ask(heavyTarget);
        const auto healthy = ask("/-/healthy");
        QVERIFY(wait(healthy));
        QCOMPARE(healthy->status(), 200);
        for (const auto& one : rush) {
            QVERIFY(wait(one));
            QCOMPARE(one->status(), 503);
            QVERIFY2(one->body().contains("query timed out in "), qPrintable(one->body()));
        }
        QVERIFY(await(0));
    }

    void aNodeThatStopsDoesNotWaitForIt()
    {
        start();
        const auto heavy = ask(heavyTarget);
        QVERIFY(await(1));
        bool stopped = false;
        // The node gives the query's thread half a second of its time to answer. So slowly, any machine does that.
        m_world->setSpeed(0.05);
        m_node->stop([&] { stopped = true; });
        QVERIFY(m_world->runUntil([&] { return stopped; }, 3s));
        QVERIFY(wait(heavy, 3s));
        QCOMPARE(heavy->status(), 503);
        QVERIFY2(heavy->body().contains("query was canceled"), qPrintable(heavy->body()));
    }

    void aNodeThatIsKilledTakesItAlong()
    {
        start();
        const auto heavy = ask(heavyTarget);
        QVERIFY(await(1));
        m_node.reset();
        QVERIFY(wait(heavy));
        QCOMPARE(heavy->status(), 0);
    }
};

HALAB_REAL_TIME_TEST(QueriesTest, "queries")
#include "queries_test.moc"
