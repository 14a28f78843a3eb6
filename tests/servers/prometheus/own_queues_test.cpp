// Tests the per-Alertmanager queues of Prometheus 3.10 and later: whether a hanging Alertmanager delays the others, and
// the metrics of each queue.

#include "bench.h"
#include "host/vocabulary.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class PerAlertmanagerQueuesTest : public QObject {
    Q_OBJECT

    static std::string makeConfig(const std::string& targets, const std::string& extraBlocks = {})
    {
        return "global: {evaluation_interval: 1s}\nrule_files: [rules.yml]\n"
               "alerting: {alertmanagers: [{timeout: 20s, static_configs: [{targets: [" +
            targets + "]}]}" + extraBlocks + "]}\n";
    }

    /// A Prometheus with two Alertmanagers: `healthy` responds at once, and `slow` always times out. Six alerts, A0 to
    /// A5, start firing two seconds apart, beginning at about 10 s.
    struct SlowPairBench : Bench {
        Page& slow = page("slow", 9093, "");
        Page& healthy = page("sound", 9093, "");

        explicit SlowPairBench(const prometheus::Options& options, const std::string& extraBlocks = {})
        {
            slow.delay = 1h;
            std::string rules = "groups:\n- name: g\n  rules:\n";
            for (int n = 0; n < 6; ++n)
                rules += "  - {alert: A" + std::to_string(n) + ", expr: vector(1), for: " + std::to_string(10 + 2 * n) +
                    "s}\n";
            const auto started = prometheus("p",
                {{"prometheus.yml", makeConfig("'slow:9093', 'sound:9093'", extraBlocks)}, {"rules.yml", rules}},
                options);
            if (!started)
                qFatal("%s", started.error().toString().c_str());
        }

        /// Returns the value of the metric prometheus_<name>, or -1 if the series is absent. A non-empty `host` selects
        /// the series for that Alertmanager.
        double metric(const QString& name, const QString& host = {})
        {
            const QString series = "\nprometheus_" + name +
                (host.isEmpty() ? QString(" ") : "{alertmanager=\"http://" + host + ":9093/api/v2/alerts\"} ");
            const auto text = QString::fromStdString(ask("p", "/metrics").body);
            const auto offset = text.indexOf(series);
            return offset < 0 ? -1 : text.mid(offset + series.size()).section('\n', 0, 0).toDouble();
        }
    };

private Q_SLOTS:
    static void hangingAlertmanagerDelaysOthersOnlyWithSharedQueue_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<int>("requests");
        QTest::newRow("3.5") << QByteArray("3.5") << 1;
        QTest::newRow("3.13") << QByteArray("3.13") << 6;
    }
    static void hangingAlertmanagerDelaysOthersOnlyWithSharedQueue()
    {
        QFETCH(QByteArray, release);
        SlowPairBench bench(like(release.constData()));
        bench.pass(25s);
        QTEST(static_cast<int>(bench.healthy.requests.size()), "requests");
        QCOMPARE(bench.slow.requests.size(), std::size_t{1});
    }

    static void reportsMetricsPerAlertmanager()
    {
        SlowPairBench bench(like("3.13"));
        bench.pass(200ms);
        // The series already exists, so the Alertmanager has been discovered. Older releases take 5 s for that.
        QCOMPARE(bench.metric("notifications_dropped_total", "slow"), 0);
        bench.pass(25s);
        QCOMPARE(bench.metric("notifications_queue_length", "slow"), 5);
        QCOMPARE(bench.metric("notifications_queue_length", "sound"), 0);
        QCOMPARE(bench.metric("notifications_queue_length"), -1);
        QCOMPARE(bench.metric("notifications_queue_capacity"), 10'000);
        bench.pass(10s);
        for (const char* name : {"notifications_errors_total", "notifications_dropped_total"}) {
            QCOMPARE(bench.metric(name, "slow"), 1);
            QCOMPARE(bench.metric(name, "sound"), 0);
        }
        QCOMPARE(bench.metric("notifications_sent_total", "slow"), 0);
        QCOMPARE(bench.metric("notifications_sent_total", "sound"), 6);
    }

    static void fullQueueDropsOldestAlerts()
    {
        auto options = like("3.13");
        options.notificationQueueCapacity = 2;
        SlowPairBench bench(options);
        bench.pass(35s);
        const Event* line = bench.find(kind::log, "msg", "Alert notification queue full, dropping alerts");
        QVERIFY(line != nullptr && line->fieldText("alertmanager") == "http://slow:9093/api/v2/alerts");
        QCOMPARE(bench.metric("notifications_dropped_total", "sound"), 0);
        const auto batch = json::parse(bench.slow.requests.at(1).body).value();
        QCOMPARE(batch.size(), std::size_t{2});
        QCOMPARE(batch.at(0)["labels"]["alertname"].text(), std::string("A4"));
    }

    static void relabelsAlertsPerAlertmanagerSet()
    {
        SlowPairBench bench(like("3.13"),
            ", {static_configs: [{targets: ['third:9093']}], alert_relabel_configs: [{target_label: site, replacement: "
            "b}]}");
        const Page& third = bench.page("third", 9093, "");
        bench.pass(15s);
        QVERIFY(third.requests.at(0).body.contains("site"));
        QVERIFY(!bench.healthy.requests.at(0).body.contains("site"));
    }

    /// When a reload removes a hanging Alertmanager, Prometheus first drains that Alertmanager's queue. Meanwhile the
    /// healthy Alertmanager receives no alerts, and rule evaluation is blocked.
    static void removingHangingAlertmanagerBlocksNotifier()
    {
        SlowPairBench bench(like("3.13"));
        QVERIFY(bench.world->runUntil([&] { return bench.healthy.requests.size() == 2; }, 30s));
        QVERIFY(bench.world->host("p")->disk().replace("prometheus.yml", makeConfig("'sound:9093'")));
        QVERIFY(bench.nodes["p"]->reload());
        bench.pass(18s);
        QCOMPARE(bench.slow.requests.size(), std::size_t{2});
        QCOMPARE(bench.healthy.requests.size(), std::size_t{2});
        QVERIFY(bench.find(kind::alertFiring, "alertname", "A2") && !bench.find(kind::alertFiring, "alertname", "A3"));
        bench.pass(4s);
        QVERIFY(bench.healthy.requests.at(2).body.contains("A2"));
        QVERIFY(bench.find(kind::alertFiring, "alertname", "A5"));
        QCOMPARE(bench.metric("notifications_dropped_total", "slow"), -1);
    }

    static void reloadRetainsQueuesOfUnchangedSet()
    {
        SlowPairBench bench(like("3.13"));
        bench.pass(25s);
        QVERIFY(bench.nodes["p"]->reload());
        bench.pass(1s);
        QCOMPARE(bench.metric("notifications_queue_length", "slow"), 5);
    }

    static void shutdownDrainsQueuesUnlessDisabled_data()
    {
        QTest::addColumn<bool>("drains");
        QTest::addColumn<int>("requests");
        QTest::addColumn<int>("seconds");
        QTest::newRow("one timeout for what waits") << true << 2 << 20;
        QTest::newRow("told not to wait") << false << 1 << 0;
    }
    static void shutdownDrainsQueuesUnlessDisabled()
    {
        QFETCH(bool, drains);
        auto options = like("3.13");
        options.drainsNotifications = drains;
        SlowPairBench bench(options);
        bench.pass(25s);
        bool isDone = false;
        const auto begin = bench.world->now();
        bench.nodes["p"]->stop([&] { isDone = true; });
        QVERIFY(bench.world->runUntil([&] { return isDone; }, 60s));
        QTEST(static_cast<int>((bench.world->now() - begin) / 1s), "seconds");
        QTEST(static_cast<int>(bench.slow.requests.size()), "requests");
        QCOMPARE(bench.find(kind::alertLost) == nullptr, drains);
    }
};

HALAB_TEST(PerAlertmanagerQueuesTest, "own_queues")
#include "own_queues_test.moc"
