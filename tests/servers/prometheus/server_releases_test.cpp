// Tests release-specific server behaviour: the order of /series, multiple listen addresses, automatic reloads, live
// notifications and response headers.

#include "bench.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

constexpr char pageScrapeConfig[] = "global: {scrape_interval: 5s}\nscrape_configs: [{job_name: page, static_configs: "
                                    "[{targets: ['page:80']}]}]\n";

} // namespace

class ServerReleasesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// With one selector, /api/v1/series is sorted in 2.42, but unsorted in 2.53 and 3.5. With several selectors the
    /// results are merged, which always sorts them.
    void seriesOrderDependsOnRelease_data()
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
    void seriesOrderDependsOnRelease()
    {
        QFETCH(QString, release);
        Bench bench;
        bench.page("page", 80, "m{x=\"c\"} 1\nm{x=\"a\"} 1\nm{x=\"b\"} 1\n");
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", pageScrapeConfig}}, like(release.toUtf8().constData())));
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

    void listensOnMultipleAddresses()
    {
        Bench bench;
        auto options = like("3.5");
        options.webListenAddresses = {":9090", ":9091"};
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", pageScrapeConfig}}, options));
        for (const char* port : {"9090", "9091"}) {
            http::Client client(*bench.world->host("p"));
            http::ClientRequest request;
            request.url = *parseUrl(std::string("http://p:") + port + "/-/ready");
            int status = 0;
            const Call call = client.send(
                std::move(request), [&](const auto& response) { status = response ? response->status : -1; });
            bench.world->runUntil([&] { return status != 0; }, 5s);
            QCOMPARE(status, 200);
        }
    }

    /// A changed file is reloaded automatically. An invalid one is logged once and leaves the old rules in effect.
    void autoReloadsChangedFiles()
    {
        Bench bench;
        bench.page("page", 80, "a 1\n");
        auto options = like("3.5");
        options.features = {"auto-reload-config"};
        options.autoReloadInterval = 10s;
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", pageScrapeConfig}, {"r.yml", "groups: []\n"}}, options));
        Disk& disk = bench.world->host("p")->disk();
        const auto config = [&] { return bench.data("p", "/api/v1/status/config")["yaml"].text(); };
        QVERIFY(disk.replace("prometheus.yml", std::string(pageScrapeConfig) + "rule_files: [r.yml]\n"));
        bench.pass(12s);
        QVERIFY(config().contains("r.yml"));
        QVERIFY(disk.replace("r.yml", "groups: [{name: g, rules: [{record: b, expr: a}]}]\n"));
        bench.pass(12s);
        QCOMPARE(bench.data("p", "/api/v1/rules")["groups"].size(), std::size_t(1));

        QVERIFY(disk.replace("r.yml", "nonsense: 1\n"));
        bench.pass(40s);
        const auto errorCount = std::ranges::count_if(
            bench.events, [](const Event& event) { return event.fieldText("msg") == "Error reloading config"; });
        QCOMPARE(errorCount, 1);
        QCOMPARE(bench.data("p", "/api/v1/rules")["groups"].size(), std::size_t(1));
    }

    /// A subscriber receives the active notifications, each change, and the shutdown notice.
    void streamsLiveNotifications()
    {
        Bench bench;
        auto options = like("3.5");
        options.idleValues["web.max-notifications-subscribers"] = "2";
        QVERIFY(bench.prometheus("p", {{"prometheus.yml", pageScrapeConfig}}, options));
        bench.world->addHost({.name = "browser", .publishedPorts = {}, .mountedFiles = {}});
        http::Client client(*bench.world->host("browser"));
        std::vector<std::string> streams(3);
        std::vector<Call> calls;
        std::optional<http::Response> lastResponse;
        const auto subscribe = [&](std::size_t subscriber) {
            http::ClientRequest request;
            request.url = *parseUrl("http://p:9090/api/v1/notifications/live");
            request.timeout = 1h;
            request.received = [&streams, subscriber](const std::string& chunk) { streams[subscriber] += chunk; };
            calls.push_back(
                client.send(std::move(request), [&](const auto& response) { lastResponse = response.value(); }));
            bench.pass(1s);
        };
        Disk& disk = bench.world->host("p")->disk();
        const auto load = [&](const std::string& text) {
            static_cast<void>(disk.replace("prometheus.yml", text));
            static_cast<void>(bench.nodes["p"]->reload());
            bench.pass(1s);
        };
        const auto notificationsOf = [&](std::size_t subscriber) {
            QStringList out;
            for (const auto& line : QString::fromStdString(streams[subscriber]).split("\n\n", Qt::SkipEmptyParts)) {
                const auto event = json::parse(line.toStdString().substr(std::string_view("data: ").size()));
                out << QString::fromStdString((*event)["text"].text()).section(' ', 0, 3) +
                        ((*event)["active"].boolOr(false) ? " holds" : " over");
            }
            return out;
        };
        const QString failed = "Configuration reload has failed.";
        subscribe(0);
        QCOMPARE(notificationsOf(0), QStringList());
        load("nonsense: 1\n");
        subscribe(1);
        QCOMPARE(notificationsOf(1), QStringList{failed + " holds"});
        load("nonsense: 2\n");
        load(pageScrapeConfig);
        load(pageScrapeConfig);
        QCOMPARE(notificationsOf(0), (QStringList{failed + " holds", failed + " holds", failed + " over"}));
        QCOMPARE(notificationsOf(1), notificationsOf(0));

        subscribe(2); // exceeds the subscriber limit
        QCOMPARE(lastResponse.value().status, 204);
        calls.at(1) = {};
        bench.pass(1s);
        subscribe(2);
        const auto page = bench.ask("p", "/metrics").body;
        QVERIFY(page.contains("\nprometheus_api_notification_active_subscribers 2\n"));

        bool hasStopped = false;
        bench.nodes["p"]->stop([&] { hasStopped = true; });
        QVERIFY(bench.world->runUntil([&] { return hasStopped; }, 1min));
        bench.pass(1s);
        QCOMPARE(lastResponse.value().status, 200);
        QCOMPARE(notificationsOf(0).last(), QString("Prometheus is shutting down holds"));
    }

    /// Prometheus 3.5 must send "Vary: Origin" in API responses, and 2.42 must not. The header tells caches that a
    /// response depends on the request's Origin.
    void setsVaryHeaderIn3x()
    {
        Bench bench;
        for (const char* release : {"2.42", "3.5"})
            QVERIFY(bench.prometheus(release, {{"prometheus.yml", pageScrapeConfig}}, like(release)));
        const auto vary = [&](const char* node) { return bench.ask(node, "/api/v1/labels").headers.value("Vary"); };
        QCOMPARE(vary("2.42"), std::string());
        QCOMPARE(vary("3.5"), std::string("Origin"));
    }
};

HALAB_TEST(ServerReleasesTest, "server_releases")
#include "server_releases_test.moc"
