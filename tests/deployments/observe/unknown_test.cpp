// Tests that `halab watch` reports only what it has observed: no counts for an endpoint that it could not read, and no
// deliveries that it has not seen.

#include "base/json.h"
#include "base/text.h"
#include "host/vocabulary.h"
#include "observe/canned_cluster.h"
#include "observe/watch/watch_text.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::observe;
using halab::test::CannedCluster;

class WatchUnknownTest : public QObject {
    Q_OBJECT

    static bool stateContains(const ClusterWatcher& watcher, const std::string& text)
    {
        return joined(formatClusterState(watcher), "\n").contains(text);
    }

    static CannedCluster busyCluster()
    {
        CannedCluster out;
        out.p1.alerts = out.a1.alerts = {{"Down"}};
        out.p1.targetHealth = "down";
        out.p1.sendErrors = out.a1.failedAttempts = 2;
        out.a1.silenceState = "active";
        return out;
    }

private Q_SLOTS:
    static void showsUnreadableEndpointAsUnknown_data()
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
    /// The endpoint alternates between status 429 and success. While it fails, its values must be shown as unknown,
    /// except for a start time that is already known. Neither the failure nor the recovery may produce an event.
    static void showsUnreadableEndpointAsUnknown()
    {
        QFETCH(const QString, path);
        QFETCH(const int, server);
        QFETCH(const QString, field);
        QFETCH(const QString, text);
        auto cluster = busyCluster();
        ClusterWatcher watcher;
        for (int poll = 0; poll < 4; ++poll) {
            const bool isRejected = poll % 2 == 0;
            cluster.rateLimitedPath = isRejected ? path.toStdString() : std::string();
            cluster.feedPoll(watcher, 5 * poll);
            QCOMPARE(watcher.takeEvents().size(), std::size_t{0});
            QCOMPARE(stateContains(watcher, text.toStdString()), isRejected);
            QCOMPARE(stateContains(watcher, "answers with status 429"), isRejected);
            const auto state = json::parse(formatClusterStateJson(watcher)).value();
            const bool isNull = state["servers"].at(std::size_t(server))[field.toStdString()].isNull();
            QCOMPARE(isNull, isRejected && (field != "started" || poll == 0));
        }
    }

    static void showsNoCountsForDownServer()
    {
        auto cluster = busyCluster();
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        cluster.a1.error = "connection refused";
        cluster.feedPoll(watcher, 5);
        const auto state = json::parse(formatClusterStateJson(watcher)).value();
        for (const char* field : {"alerts_firing", "peers", "silences_active", "notifications"})
            QVERIFY2(state["servers"].at(0)[field].isNull(), field);
        QCOMPARE(std::ranges::count(watcher.snapshot()->responses, cluster.a1.name, &lab::ResponseView::node), 0);
    }

    static void distinguishesStartingFromDown()
    {
        CannedCluster cluster;
        cluster.p1.error = "connection refused";
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        cluster.p1.error = "it is starting";
        cluster.absence = UnavailableReason::Starting;
        cluster.feedPoll(watcher, 5);
        QCOMPARE(watcher.takeEvents().at(0).fieldText("error"), cluster.p1.error);
        QVERIFY(watcher.snapshot()->nodes.at(0).state == lab::NodeState::Starting);
        QVERIFY(!stateContains(watcher, "does not answer"));
    }

    /// Since 3.10, Prometheus counts dropped alerts separately for each Alertmanager. A loss is reported only if the
    /// counters of all Alertmanagers have increased.
    static void reportsLossOnlyIfDroppedForAllAlertmanagers()
    {
        const auto makeObservation = [](int second, int sentToFirst, int droppedForFirst, int droppedForSecond) {
            ObservedServer server{.name = "p", .kind = deploy::ServerKind::Prometheus, .release = "3.13.2"};
            const auto line = [](const std::string& name, const std::string& to, int value) {
                return "prometheus_notifications_" + name + "_total{alertmanager=\"" + to + "\"} " +
                    std::to_string(value) + "\n";
            };
            server.responses["/metrics"] = {.status = 200,
                .body = line("sent", "a", sentToFirst) + line("sent", "b", 0) + line("dropped", "a", droppedForFirst) +
                    line("dropped", "b", droppedForSecond)};
            return ClusterObservation{.startedAt = Time(std::chrono::seconds{1000 + second}), .servers = {server}};
        };
        ClusterWatcher watcher;
        const auto losses = [&](const ClusterObservation& observation) {
            watcher.addObservation(observation, observation.startedAt);
            return std::ranges::count(watcher.takeEvents(), kind::alertLost, &Event::kind);
        };
        QCOMPARE(losses(makeObservation(0, 0, 0, 0)), 0);
        QCOMPARE(losses(makeObservation(5, 4, 0, 4)), 0);
        QCOMPARE(losses(makeObservation(10, 4, 3, 7)), 1);
    }

    static void resetsDeliveryBaselineOnRestart()
    {
        CannedCluster cluster;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        cluster.a1.startTime = "2026-12-18T10:00:03Z";
        cluster.rateLimitedPath = "/metrics";
        cluster.feedPoll(watcher, 5);
        cluster.a1.successfulAttempts = 1;
        cluster.rateLimitedPath.clear();
        cluster.feedPoll(watcher, 10);
        QCOMPARE(std::ranges::count(watcher.takeEvents(), kind::notificationSent, &Event::kind), 1);
    }

    /// With `send_resolved: false`, a resolved alert increments notifications_total although nothing is sent. The
    /// watcher must not report a sent notification. It also must not label the next real delivery as resolved.
    static void ignoresSuppressedResolvedNotification()
    {
        CannedCluster cluster;
        cluster.a1.sendsResolved = false;
        cluster.a1.alerts = {{"Down"}};
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        cluster.a1.alerts.clear();
        ++cluster.a1.unsentNotifications;
        cluster.feedPoll(watcher, 5);
        QCOMPARE(std::ranges::count(watcher.takeEvents(), kind::notificationSent, &Event::kind), 0);
        QVERIFY(stateContains(watcher, "3 notifications sent") && !stateContains(watcher, "4 notifications"));
        ++cluster.a1.successfulAttempts;
        cluster.feedPoll(watcher, 10);
        QCOMPARE(watcher.takeEvents().front().fieldText("status"), std::string());
    }

    static void summarizesNotificationBurst()
    {
        CannedCluster cluster;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        cluster.a1.successfulAttempts += 50;
        cluster.feedPoll(watcher, 5);
        std::vector<std::string> lines;
        for (const Event& event : watcher.takeEvents())
            if (const auto line = formatWatchEvent(event, 0))
                lines.push_back(*line);
        QCOMPARE(lines.size(), std::size_t{20});
        QVERIFY2(lines.back().contains("accepted the notification, and 30 more"), lines.back().c_str());
    }

    static void namesSilenceAndInhibitorOfMutedAlert()
    {
        auto cluster = busyCluster();
        cluster.a1.alerts = {{"Down"}, {"RackDown"}};
        cluster.a1.alertStatusJson =
            "{\"state\":\"suppressed\",\"silencedBy\":[\"s1\"],\"inhibitedBy\":[\"RackDown\"]}";
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        QVERIFY(stateContains(watcher,
            "alertmanager-1 muted, prometheus-1 firing\n    silenced by {job=\"app\"} (by me, until "
            "2026-12-18T12:00:00Z)\n"
            "    inhibited by RackDown for app-1:8080\n    routed to team\n"));
        const auto state = json::parse(formatClusterStateJson(watcher)).value();
        QCOMPARE(state["alerts"].at(0)["receivers"].at(0).text(), std::string("team"));
    }
};

HALAB_TEST(WatchUnknownTest, "unknown")
#include "unknown_test.moc"
