// Tests how each release sends alerts to Alertmanagers: the batch size, what happens to queued alerts on shutdown, and
// the notifier's metrics.

#include "bench.h"
#include "host/vocabulary.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

constexpr int firingAlertCount = 600;

std::string alertingSeriesPage()
{
    std::string page;
    for (int i = 0; i < firingAlertCount; ++i)
        page += "s{n=\"" + std::to_string(i) + "\"} 1\n";
    return page;
}

/// Returns configuration files that fire one alert per series. `blocks` holds the entries of alerting.alertmanagers.
std::map<std::string, std::string> manyAlertsFiles(const std::string& blocks)
{
    return {{"prometheus.yml",
                "global: {scrape_interval: 5s, evaluation_interval: 5s}\nrule_files: [rules.yml]\n"
                "alerting: {alertmanagers: [" +
                    blocks +
                    "]}\n"
                    "scrape_configs: [{job_name: page, static_configs: [{targets: ['page:80']}]}]\n"},
        {"rules.yml", "groups: [{name: g, rules: [{alert: Many, expr: s > 0}]}]\n"}};
}

std::string alertmanagerBlock(const char* target)
{
    return std::string("{static_configs: [{targets: ['") + target + ":9093']}]}";
}

std::vector<std::size_t> alertsPerRequest(const Page& page)
{
    std::vector<std::size_t> counts;
    for (const http::Request& request : page.requests)
        if (const auto alerts = json::parse(request.body))
            counts.push_back(alerts->size());
    return counts;
}

std::size_t sum(const std::vector<std::size_t>& counts)
{
    std::size_t total = 0;
    for (const std::size_t count : counts)
        total += count;
    return total;
}

} // namespace

class NotifierReleasesTest : public QObject {
    Q_OBJECT

    /// Returns the value of a series on the server's /metrics, or -1 if it is absent.
    static double metricValue(Bench& bench, const QString& name)
    {
        const QString page = "\n" + QString::fromStdString(bench.ask("p", "/metrics").body);
        const auto offset = page.indexOf("\n" + name + " ");
        return offset < 0 ? -1 : page.mid(offset + name.size() + 2).section('\n', 0, 0).toDouble();
    }

    /// Runs the simulation until the fake Alertmanager endpoint `page` receives its first request. Returns false on
    /// timeout.
    static bool awaitAlerts(Bench& bench, const Page& page)
    {
        bench.world->runUntil([&] { return !page.requests.empty(); }, 60s);
        return !page.requests.empty();
    }

private Q_SLOTS:
    void drainsOrDropsQueuedAlertsOnShutdown_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<bool>("drains");
        QTest::addColumn<int>("batch");
        QTest::addColumn<int>("expectedAlertCount");
        QTest::newRow("2.42") << QByteArray("2.42") << true << 64 << 64;
        QTest::newRow("2.53") << QByteArray("2.53") << true << 64 << 64;
        QTest::newRow("3.5") << QByteArray("3.5") << true << 256 << firingAlertCount;
        QTest::newRow("3.5, told not to wait") << QByteArray("3.5") << false << 256 << 256;
    }
    void drainsOrDropsQueuedAlertsOnShutdown()
    {
        QFETCH(QByteArray, release);
        QFETCH(bool, drains);
        QFETCH(int, batch);
        QFETCH(int, expectedAlertCount);
        Bench bench;
        bench.page("page", 80, alertingSeriesPage());
        Page& slow = bench.page("alertmanager-1", 9093, "");
        slow.delay = 700ms;
        auto options = like(release.constData());
        options.drainsNotifications = drains;
        QVERIFY(bench.prometheus("p", manyAlertsFiles(alertmanagerBlock("alertmanager-1")), options));
        QVERIFY(awaitAlerts(bench, slow));
        bool isDone = false;
        bench.nodes["p"]->stop([&] { isDone = true; });
        bench.world->runUntil([&] { return isDone; }, 30s);
        QVERIFY(isDone);
        const auto counts = alertsPerRequest(slow);
        QCOMPARE(counts.front(), static_cast<std::size_t>(batch));
        QCOMPARE(sum(counts), static_cast<std::size_t>(expectedAlertCount));
        const Event* lost = bench.find(kind::alertLost);
        QCOMPARE(lost != nullptr, expectedAlertCount < firingAlertCount);
        if (lost)
            QCOMPARE(lost->fieldNumber("alerts"), double(firingAlertCount - expectedAlertCount));
    }

    void honorsCustomBatchSize()
    {
        Bench bench;
        bench.page("page", 80, alertingSeriesPage());
        Page& alertmanager = bench.page("alertmanager-1", 9093, "");
        auto options = like("3.5");
        options.notificationBatchSize = 100;
        QVERIFY(bench.prometheus("p", manyAlertsFiles(alertmanagerBlock("alertmanager-1")), options));
        QVERIFY(awaitAlerts(bench, alertmanager));
        bench.pass(1s);
        QCOMPARE(alertsPerRequest(alertmanager), std::vector<std::size_t>(6, 100));
    }

    /// An Alertmanager address that does not form a valid URL is still listed as active. Sending to it fails and
    /// increases the error counter.
    void countsErrorsForInvalidAlertmanagerUrl()
    {
        Bench bench;
        bench.page("page", 80, "s 1\n");
        QVERIFY(bench.prometheus("p", manyAlertsFiles(alertmanagerBlock("${AM}")), like("3.5")));
        bench.pass(150s); // alerts are repeated each minute
        const std::string url = "http://$%7BAM%7D:9093/api/v2/alerts";
        QCOMPARE(bench.data("p", "/api/v1/alertmanagers")["activeAlertmanagers"].at(0)["url"].text(), url);
        QVERIFY(metricValue(bench,
                    QString::fromStdString("prometheus_notifications_errors_total{alertmanager=\"" + url + "\"}")) > 0);
        QVERIFY(bench.find(kind::alertPostFailed, "error", "parse \"" + url + "\": invalid URL escape \"%7B\""));
    }

    /// Prometheus has two `alertmanagers` entries, and one entry's Alertmanager responds with 500. Until Prometheus
    /// 3.3, alerts did not count as dropped if any entry accepted them.
    void countsDroppedAlertsByRelease_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<double>("dropped");
        QTest::addColumn<double>("errors");
        QTest::newRow("2.42") << QByteArray("2.42") << 0.0 << 1.0;
        QTest::newRow("2.53") << QByteArray("2.53") << 0.0 << 1.0;
        QTest::newRow("3.5") << QByteArray("3.5") << 3.0 << 3.0;
    }
    void countsDroppedAlertsByRelease()
    {
        QFETCH(QByteArray, release);
        QFETCH(double, dropped);
        QFETCH(double, errors);
        Bench bench;
        bench.page("page", 80, "s{n=\"1\"} 1\ns{n=\"2\"} 1\ns{n=\"3\"} 1\n");
        Page& healthy = bench.page("alertmanager-1", 9093, "");
        bench.page("alertmanager-2", 9093, "").status = 500;
        QVERIFY(bench.prometheus("p",
            manyAlertsFiles(alertmanagerBlock("alertmanager-1") + ", " + alertmanagerBlock("alertmanager-2")),
            like(release.constData())));
        QVERIFY(awaitAlerts(bench, healthy));
        bench.pass(1s);
        QCOMPARE(metricValue(bench, "prometheus_notifications_dropped_total"), dropped);
        const QString second = "{alertmanager=\"http://alertmanager-2:9093/api/v2/alerts\"}";
        QCOMPARE(metricValue(bench, "prometheus_notifications_errors_total" + second), errors);
        QCOMPARE(metricValue(bench, "prometheus_notifications_sent_total" + second), 3.0);
        QVERIFY(!bench.find(kind::alertLost));
    }

    void losesAlertsWithoutAlertmanagers_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<double>("dropped");
        QTest::newRow("2.42") << QByteArray("2.42") << 1.0;
        QTest::newRow("3.5") << QByteArray("3.5") << 0.0;
    }
    void losesAlertsWithoutAlertmanagers()
    {
        QFETCH(QByteArray, release);
        Bench bench;
        bench.page("page", 80, "s 1\n");
        QVERIFY(bench.prometheus("p", manyAlertsFiles("{static_configs: [{targets: []}]}"), like(release.constData())));
        const Event* lost = bench.await(kind::alertLost, "alertname", "Many", 60s);
        QVERIFY(lost);
        QVERIFY(lost->fieldText("why").starts_with("no Alertmanager is known yet"));
        QTEST(metricValue(bench, "prometheus_notifications_dropped_total"), "dropped");
    }

    /// After a configuration reload, Prometheus 3.x keeps its discovered Alertmanagers. Prometheus 2.x has none until
    /// the next service discovery update.
    void reloadRetainsAlertmanagersOnlyIn3x_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<int>("expectedActiveCount");
        QTest::newRow("2.53") << QByteArray("2.53") << 0;
        QTest::newRow("3.5") << QByteArray("3.5") << 1;
    }
    void reloadRetainsAlertmanagersOnlyIn3x()
    {
        QFETCH(QByteArray, release);
        QFETCH(int, expectedActiveCount);
        Bench bench;
        bench.page("page", 80, "s 1\n");
        bench.page("alertmanager-1", 9093, "");
        QVERIFY(bench.prometheus("p", manyAlertsFiles(alertmanagerBlock("alertmanager-1")), like(release.constData())));
        bench.pass(6s);
        const auto active = [&] { return bench.data("p", "/api/v1/alertmanagers")["activeAlertmanagers"].size(); };
        QCOMPARE(active(), std::size_t(1));
        QVERIFY(bench.nodes["p"]->reload());
        QCOMPARE(active(), static_cast<std::size_t>(expectedActiveCount));
        bench.pass(6s);
        QCOMPARE(active(), std::size_t(1));
    }
};

HALAB_TEST(NotifierReleasesTest, "notifier_releases")
#include "notifier_releases_test.moc"
