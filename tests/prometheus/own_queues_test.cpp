// Tests the per-Alertmanager queues of Prometheus 3.10 and later: whether a hanging Alertmanager delays the others, and
// the metrics of each queue.

#include "bench.h"
#include "host/vocabulary.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class OwnQueuesTest : public QObject {
    Q_OBJECT

    static std::string configuration(const std::string& targets, const std::string& more = {})
    {
        return "global: {evaluation_interval: 1s}\nrule_files: [rules.yml]\n"
               "alerting: {alertmanagers: [{timeout: 20s, static_configs: [{targets: [" +
            targets + "]}]}" + more + "]}\n";
    }

    /// A Prometheus with two Alertmanagers, of which `slow` never responds in time. Alert n starts firing at about 10 +
    /// 2n seconds.
    struct Pair : Bench {
        Page& slow = page("slow", 9093, "");
        Page& sound = page("sound", 9093, "");

        explicit Pair(const prometheus::Options& options, const std::string& more = {})
        {
            slow.delay = 1h;
            std::string rules = "groups:\n- name: g\n  rules:\n";
            for (int n = 0; n < 6; ++n)
                rules += "  - {alert: A" + std::to_string(n) + ", expr: vector(1), for: " + std::to_string(10 + 2 * n) +
                    "s}\n";
            const auto started = prometheus("p",
                {{"prometheus.yml", configuration("'slow:9093', 'sound:9093'", more)}, {"rules.yml", rules}}, options);
            if (!started)
                qFatal("%s", started.error().toString().c_str());
        }

        /// Returns the value of prometheus_<name>, for the Alertmanager `host` if given, or -1 if the series is absent.
        double metric(const QString& name, const QString& host = {})
        {
            const QString series = "\nprometheus_" + name +
                (host.isEmpty() ? QString(" ") : "{alertmanager=\"http://" + host + ":9093/api/v2/alerts\"} ");
            const auto text = QString::fromStdString(ask("p", "/metrics").body);
            const auto at = text.indexOf(series);
            return at < 0 ? -1 : text.mid(at + series.size()).section('\n', 0, 0).toDouble();
        }
    };

private Q_SLOTS:
    static void whoIsDelayed_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<int>("requests");
        QTest::newRow("3.5") << QByteArray("3.5") << 1;
        QTest::newRow("3.13") << QByteArray("3.13") << 6;
    }
    static void whoIsDelayed()
    {
        QFETCH(QByteArray, release);
        Pair pair(like(release.constData()));
        pair.pass(25s);
        QTEST(static_cast<int>(pair.sound.requests.size()), "requests");
        QCOMPARE(pair.slow.requests.size(), std::size_t{1});
    }

    static void eachIsCountedByItself()
    {
        Pair pair(like("3.13"));
        pair.pass(200ms);
        // discovered well before the 5 s that older releases take
        QCOMPARE(pair.metric("notifications_dropped_total", "slow"), 0);
        pair.pass(25s);
        QCOMPARE(pair.metric("notifications_queue_length", "slow"), 5);
        QCOMPARE(pair.metric("notifications_queue_length", "sound"), 0);
        QCOMPARE(pair.metric("notifications_queue_length"), -1);
        QCOMPARE(pair.metric("notifications_queue_capacity"), 10'000);
        pair.pass(10s);
        for (const char* name : {"notifications_errors_total", "notifications_dropped_total"}) {
            QCOMPARE(pair.metric(name, "slow"), 1);
            QCOMPARE(pair.metric(name, "sound"), 0);
        }
        QCOMPARE(pair.metric("notifications_sent_total", "slow"), 0);
        QCOMPARE(pair.metric("notifications_sent_total", "sound"), 6);
    }

    static void theOldestGiveWay()
    {
        auto options = like("3.13");
        options.notificationQueueCapacity = 2;
        Pair pair(options);
        pair.pass(35s);
        const Event* line = pair.find(kind::log, "msg", "Alert notification queue full, dropping alerts");
        QVERIFY(line != nullptr && line->fieldText("alertmanager") == "http://slow:9093/api/v2/alerts");
        QCOMPARE(pair.metric("notifications_dropped_total", "sound"), 0);
        const auto batch = json::parse(pair.slow.requests.at(1).body).value();
        QCOMPARE(batch.size(), std::size_t{2});
        QCOMPARE(batch.at(0)["labels"]["alertname"].text(), std::string("A4"));
    }

    static void aBlockRelabelsItsOwnCopies()
    {
        Pair pair(like("3.13"),
            ", {static_configs: [{targets: ['third:9093']}], alert_relabel_configs: [{target_label: site, replacement: "
            "b}]}");
        const Page& third = pair.page("third", 9093, "");
        pair.pass(15s);
        QVERIFY(third.requests.at(0).body.find("site") != std::string::npos);
        QVERIFY(pair.sound.requests.at(0).body.find("site") == std::string::npos);
    }

    /// The removed Alertmanager's queue is drained first. Meanwhile the healthy one receives nothing and rule
    /// evaluation is blocked.
    static void oneThatHangsIsRemoved()
    {
        Pair pair(like("3.13"));
        QVERIFY(pair.world->runUntil([&] { return pair.sound.requests.size() == 2; }, 30s));
        QVERIFY(pair.world->host("p")->disk().replace("prometheus.yml", configuration("'sound:9093'")));
        QVERIFY(pair.nodes["p"]->reload());
        pair.pass(18s);
        QCOMPARE(pair.slow.requests.size(), std::size_t{2});
        QCOMPARE(pair.sound.requests.size(), std::size_t{2});
        QVERIFY(pair.find(kind::alertFiring, "alertname", "A2") && !pair.find(kind::alertFiring, "alertname", "A3"));
        pair.pass(4s);
        QVERIFY(pair.sound.requests.at(2).body.find("A2") != std::string::npos);
        QVERIFY(pair.find(kind::alertFiring, "alertname", "A5"));
        QCOMPARE(pair.metric("notifications_dropped_total", "slow"), -1);
    }

    static void anUnchangedBlockKeepsItsQueues()
    {
        Pair pair(like("3.13"));
        pair.pass(25s);
        QVERIFY(pair.nodes["p"]->reload());
        pair.pass(1s);
        QCOMPARE(pair.metric("notifications_queue_length", "slow"), 5);
    }

    static void aStop_data()
    {
        QTest::addColumn<bool>("drains");
        QTest::addColumn<int>("requests");
        QTest::addColumn<int>("seconds");
        QTest::newRow("one timeout for what waits") << true << 2 << 20;
        QTest::newRow("told not to wait") << false << 1 << 0;
    }
    static void aStop()
    {
        QFETCH(bool, drains);
        auto options = like("3.13");
        options.drainsNotifications = drains;
        Pair pair(options);
        pair.pass(25s);
        bool isDone = false;
        const auto begin = pair.world->now();
        pair.nodes["p"]->stop([&] { isDone = true; });
        QVERIFY(pair.world->runUntil([&] { return isDone; }, 60s));
        QTEST(static_cast<int>((pair.world->now() - begin) / 1s), "seconds");
        QTEST(static_cast<int>(pair.slow.requests.size()), "requests");
        QCOMPARE(pair.find(kind::alertLost) == nullptr, drains);
    }
};

HALAB_TEST(OwnQueuesTest, "own_queues")
#include "own_queues_test.moc"
