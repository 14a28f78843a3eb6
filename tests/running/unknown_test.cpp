// Tests that `halab watch` reports only what it has observed: no counts for an endpoint that it could not read, and no
// deliveries that it has not seen.

#include "base/json.h"
#include "base/text.h"
#include "host/vocabulary.h"
#include "running/canned_cluster.h"
#include "running/watch_text.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::running;
using halab::test::CannedCluster;

class WatchUnknownTest : public QObject {
    Q_OBJECT

    static bool says(const Watcher& watcher, const std::string& words)
    {
        return joined(stateText(watcher), "\n").find(words) != std::string::npos;
    }

    static CannedCluster busyCluster()
    {
        CannedCluster out;
        out.p1.alerts = out.a1.alerts = {{"Down"}};
        out.p1.health = "down";
        out.p1.failed = out.a1.failed = 2;
        out.a1.silence = "active";
        return out;
    }

private Q_SLOTS:
    static void pages_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<int>("server"); // index among the servers sorted by name
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("text");
        const auto row = [](const char* path, int server, const char* field, const char* text) {
            QTest::newRow(path) << path << server << field << text;
        };
        row("/api/v2/alerts", 0, "alerts_firing", "2 peers, alerts unknown");
        row("/api/v2/silences", 0, "silences_active", "silences unknown");
        row("/metrics", 0, "notifications", "notifications sent unknown");
        row("/api/v1/alerts", 2, "alerts_firing", "up, alerts unknown");
        row("/api/v1/targets?state=active", 2, "targets_up", "targets unknown");
        row("/api/v1/status/runtimeinfo", 2, "started", "Could not be read");
    }
    /// Neither an endpoint's first response nor a failure between two responses produces events.
    static void pages()
    {
        QFETCH(const QString, path);
        QFETCH(const int, server);
        QFETCH(const QString, field);
        QFETCH(const QString, text);
        auto cluster = busyCluster();
        Watcher watcher;
        for (int look = 0; look < 4; ++look) {
            const bool isRefused = look % 2 == 0;
            cluster.refused = isRefused ? path.toStdString() : std::string();
            cluster.look(watcher, 5 * look);
            QCOMPARE(watcher.takeEvents().size(), std::size_t{0});
            QCOMPARE(says(watcher, text.toStdString()), isRefused);
            QCOMPARE(says(watcher, "answers with status 429"), isRefused);
            const auto state = json::parse(stateJson(watcher)).value();
            const bool isNull = state["servers"].at(std::size_t(server))[field.toStdString()].isNull();
            QCOMPARE(isNull, isRefused && (field != "started" || look == 0));
        }
    }

    static void aServerThatIsDownHasNoCounts()
    {
        auto cluster = busyCluster();
        Watcher watcher;
        cluster.look(watcher, 0);
        cluster.a1.trouble = "connection refused";
        cluster.look(watcher, 5);
        const auto state = json::parse(stateJson(watcher)).value();
        for (const char* field : {"alerts_firing", "peers", "silences_active", "notifications"})
            QVERIFY2(state["servers"].at(0)[field].isNull(), field);
        QCOMPARE(std::ranges::count(watcher.snapshot()->answers, cluster.a1.name, &lab::AnswerView::node), 0);
    }

    static void aServerThatStartsIsNotDown()
    {
        CannedCluster cluster;
        cluster.p1.trouble = "connection refused";
        Watcher watcher;
        cluster.look(watcher, 0);
        cluster.p1.trouble = "it is starting";
        cluster.absence = Absence::Starting;
        cluster.look(watcher, 5);
        QCOMPARE(watcher.takeEvents().at(0).fieldText("error"), cluster.p1.trouble);
        QVERIFY(watcher.snapshot()->nodes.at(0).state == lab::NodeState::Starting);
        QVERIFY(!says(watcher, "does not answer"));
    }

    /// Since 3.10 the drops are counted for each Alertmanager.
    static void alertsAreLostOnlyIfNobodyTookThem()
    {
        const auto look = [](int second, int takenByOne, int droppedForOne, int droppedForOther) {
            SeenServer server{.name = "p", .kind = deploy::Kind::Prometheus, .release = "3.13.2"};
            const auto line = [](const std::string& name, const std::string& to, int value) {
                return "prometheus_notifications_" + name + "_total{alertmanager=\"" + to + "\"} " +
                    std::to_string(value) + "\n";
            };
            server.answers["/metrics"] = {.status = 200,
                .body = line("sent", "a", takenByOne) + line("sent", "b", 0) + line("dropped", "a", droppedForOne) +
                    line("dropped", "b", droppedForOther)};
            return Observation{.begun = Time(std::chrono::seconds{1000 + second}), .servers = {server}};
        };
        Watcher watcher;
        const auto losses = [&](const Observation& seen) {
            watcher.take(seen, seen.begun);
            return std::ranges::count(watcher.takeEvents(), kind::alertLost, &Event::kind);
        };
        QCOMPARE(losses(look(0, 0, 0, 0)), 0);
        QCOMPARE(losses(look(5, 4, 0, 4)), 0);
        QCOMPARE(losses(look(10, 4, 3, 7)), 1);
    }

    static void countersOfBeforeARestartAreNoDeliveries()
    {
        CannedCluster cluster;
        Watcher watcher;
        cluster.look(watcher, 0);
        cluster.a1.started = "2026-12-18T10:00:03Z";
        cluster.refused = "/metrics";
        cluster.look(watcher, 5);
        cluster.a1.notified = 1;
        cluster.refused.clear();
        cluster.look(watcher, 10);
        QCOMPARE(std::ranges::count(watcher.takeEvents(), kind::notificationSent, &Event::kind), 1);
    }

    /// A suppressed resolved notification increments notifications_total. It must not be reported as sent, and the next
    /// delivery must not be mistaken for it.
    static void anEndThatIsKeptBack()
    {
        CannedCluster cluster;
        cluster.a1.sendsResolved = false;
        cluster.a1.alerts = {{"Down"}};
        Watcher watcher;
        cluster.look(watcher, 0);
        cluster.a1.alerts.clear();
        ++cluster.a1.unsent;
        cluster.look(watcher, 5);
        QCOMPARE(std::ranges::count(watcher.takeEvents(), kind::notificationSent, &Event::kind), 0);
        QVERIFY(says(watcher, "3 notifications sent") && !says(watcher, "4 notifications"));
        ++cluster.a1.notified;
        cluster.look(watcher, 10);
        QCOMPARE(watcher.takeEvents().front().fieldText("status"), std::string());
    }

    static void manyNotificationsAreCounted()
    {
        CannedCluster cluster;
        Watcher watcher;
        cluster.look(watcher, 0);
        cluster.a1.notified += 50;
        cluster.look(watcher, 5);
        std::vector<std::string> lines;
        for (const Event& event : watcher.takeEvents())
            if (const auto line = eventText(event, 0))
                lines.push_back(*line);
        QCOMPARE(lines.size(), std::size_t{20});
        QVERIFY2(
            lines.back().find("accepted the notification, and 30 more") != std::string::npos, lines.back().c_str());
    }

    static void whatMutesAnAlertIsNamed()
    {
        auto cluster = busyCluster();
        cluster.a1.alerts = {{"Down"}, {"RackDown"}};
        cluster.a1.status = "{\"state\":\"suppressed\",\"silencedBy\":[\"s1\"],\"inhibitedBy\":[\"RackDown\"]}";
        Watcher watcher;
        cluster.look(watcher, 0);
        QVERIFY(says(watcher,
            "alertmanager-1 muted, prometheus-1 firing\n    silenced by {job=\"app\"} (by me, until "
            "2026-12-18T12:00:00Z)\n"
            "    inhibited by RackDown for app-1:8080\n    routed to team\n"));
        const auto state = json::parse(stateJson(watcher)).value();
        QCOMPARE(state["alerts"].at(0)["receivers"].at(0).text(), std::string("team"));
    }
};

HALAB_TEST(WatchUnknownTest, "unknown")
#include "unknown_test.moc"
