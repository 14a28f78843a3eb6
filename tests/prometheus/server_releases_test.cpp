// Tests release-specific server behaviour: the order of /series, multiple listen addresses, automatic reloads, live
// notifications and response headers.

#include "bench.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

constexpr char watchedPage[] = "global: {scrape_interval: 5s}\nscrape_configs: [{job_name: page, static_configs: "
                               "[{targets: ['page:80']}]}]\n";

} // namespace

class ServerReleasesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// With one selector, series are returned in query order. With several they are merged, which sorts them.
    void seriesInOrder_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("order");
        QTest::newRow("2.42") << "2.42"
                              << "abc";
        QTest::newRow("2.53") << "2.53"
                              << "cab";
        QTest::newRow("3.5") << "3.5"
                             << "cab";
    }
    void seriesInOrder()
    {
        QFETCH(QString, release);
        Bench bench;
        bench.page("page", 80, "m{x=\"c\"} 1\nm{x=\"a\"} 1\nm{x=\"b\"} 1\n");
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", watchedPage}}, like(release.toUtf8().constData())));
        bench.pass(15s);
        const auto order = [&](const std::string& query) {
            QString out;
            const auto series = bench.data("p", "/api/v1/series?" + query);
            for (std::size_t i = 0; i < series.size(); ++i)
                out += QString::fromStdString(series.at(i)["x"].text());
            return out;
        };
        QTEST(order("match[]=m"), "order");
        QCOMPARE(order("match[]=m&match[]={x=\"c\"}"), QString("abc"));
    }

    void severalAddresses()
    {
        Bench bench;
        auto options = like("3.5");
        options.webListenAddresses = {":9090", ":9091"};
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", watchedPage}}, options));
        for (const char* port : {"9090", "9091"}) {
            http::Client client(*bench.world->host("p"));
            http::ClientRequest request;
            request.url = *parseUrl(std::string("http://p:") + port + "/-/ready");
            int status = 0;
            const Call call =
                client.send(std::move(request), [&](const auto& answer) { status = answer ? answer->status : -1; });
            bench.world->runUntil([&] { return status != 0; }, 5s);
            QCOMPARE(status, 200);
        }
    }

    /// A changed file is reloaded automatically. An invalid one is logged once and leaves the old rules in effect.
    void filesAreWatched()
    {
        Bench bench;
        bench.page("page", 80, "a 1\n");
        auto options = like("3.5");
        options.features = {"auto-reload-config"};
        options.autoReloadInterval = 10s;
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", watchedPage}, {"r.yml", "groups: []\n"}}, options));
        Disk& disk = bench.world->host("p")->disk();
        const auto config = [&] { return bench.data("p", "/api/v1/status/config")["yaml"].text(); };
        QVERIFY(disk.replace("prometheus.yml", std::string(watchedPage) + "rule_files: [r.yml]\n"));
        bench.pass(12s);
        QVERIFY(config().find("r.yml") != std::string::npos);
        QVERIFY(disk.replace("r.yml", "groups: [{name: g, rules: [{record: b, expr: a}]}]\n"));
        bench.pass(12s);
        QCOMPARE(bench.data("p", "/api/v1/rules")["groups"].size(), std::size_t(1));

        QVERIFY(disk.replace("r.yml", "nonsense: 1\n"));
        bench.pass(40s);
        const auto told = std::ranges::count_if(
            bench.events, [](const Event& event) { return event.fieldText("msg") == "Error reloading config"; });
        QCOMPARE(told, 1);
        QCOMPARE(bench.data("p", "/api/v1/rules")["groups"].size(), std::size_t(1));
    }

    /// A subscriber receives the active notifications, each change, and the shutdown notice.
    void notificationsGoOn()
    {
        Bench bench;
        auto options = like("3.5");
        options.idleValues["web.max-notifications-subscribers"] = "2";
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", watchedPage}}, options));
        bench.world->addHost({.name = "browser", .publishedPorts = {}, .mountedFiles = {}});
        http::Client client(*bench.world->host("browser"));
        std::vector<std::string> heard(3);
        std::vector<Call> calls;
        std::optional<http::Response> ended;
        const auto listen = [&](std::size_t who) {
            http::ClientRequest request;
            request.url = *parseUrl("http://p:9090/api/v1/notifications/live");
            request.timeout = 1h;
            request.received = [&heard, who](const std::string& piece) { heard[who] += piece; };
            calls.push_back(client.send(std::move(request), [&](const auto& answer) { ended = answer.value(); }));
            bench.pass(1s);
        };
        Disk& disk = bench.world->host("p")->disk();
        const auto load = [&](const std::string& text) {
            static_cast<void>(disk.replace("prometheus.yml", text));
            static_cast<void>(bench.nodes["p"]->reload());
            bench.pass(1s);
        };
        const auto told = [&](std::size_t who) {
            QStringList out;
            for (const auto& line : QString::fromStdString(heard[who]).split("\n\n", Qt::SkipEmptyParts)) {
                const auto event = json::parse(line.toStdString().substr(std::string_view("data: ").size()));
                out << QString::fromStdString((*event)["text"].text()).section(' ', 0, 3) +
                        ((*event)["active"].boolOr(false) ? " holds" : " over");
            }
            return out;
        };
        const QString failed = "Configuration reload has failed.";
        listen(0);
        QCOMPARE(told(0), QStringList());
        load("nonsense: 1\n");
        listen(1);
        QCOMPARE(told(1), QStringList{failed + " holds"});
        load("nonsense: 2\n");
        load(watchedPage);
        load(watchedPage);
        QCOMPARE(told(0), (QStringList{failed + " holds", failed + " holds", failed + " over"}));
        QCOMPARE(told(1), told(0));

        listen(2); // exceeds the subscriber limit
        QCOMPARE(ended.value().status, 204);
        calls.at(1) = {};
        bench.pass(1s);
        listen(2);
        const auto page = bench.ask("p", "/metrics").body;
        QVERIFY(page.find("\nprometheus_api_notification_active_subscribers 2\n") != std::string::npos);

        bool hasStopped = false;
        bench.nodes["p"]->stop([&] { hasStopped = true; });
        QVERIFY(bench.world->runUntil([&] { return hasStopped; }, 1min));
        bench.pass(1s);
        QCOMPARE(ended.value().status, 200);
        QCOMPARE(told(0).last(), QString("Prometheus is shutting down holds"));
    }

    /// The Vary header tells caches that a response depends on the request's Origin.
    void answersVary()
    {
        Bench bench;
        for (const char* release : {"2.42", "3.5"})
            QVERIFY(bench.prometheus(release, {{"prometheus.yml", watchedPage}}, like(release)));
        const auto vary = [&](const char* node) { return bench.ask(node, "/api/v1/labels").headers.value("Vary"); };
        QCOMPARE(vary("2.42"), std::string());
        QCOMPARE(vary("3.5"), std::string("Origin"));
    }
};

HALAB_TEST(ServerReleasesTest, "server_releases")
#include "server_releases_test.moc"
