// Tests the events that the watcher produces for the GUI and the terminal. The watcher derives them from logs and from
// the differences between two polls.

#include "explain/alertmanager_log.h"
#include "explain/evidence.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "observe/canned_cluster.h"
#include "observe/watch/watch_text.h"
#include "support/registry.h"
#include "tracking/event_fields.h"

using namespace halab;
using namespace halab::observe;
using halab::test::CannedCluster;

using ClusterMutation = void (*)(CannedCluster& cluster);
Q_DECLARE_METATYPE(ClusterMutation)

class WatcherTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void reportsChangesBetweenPolls_data()
    {
        QTest::addColumn<ClusterMutation>("setUp");
        QTest::addColumn<ClusterMutation>("applyChange");
        QTest::addColumn<std::vector<std::string>>("expectedEvents");
        using EventTexts = std::vector<std::string>;
        const ClusterMutation noChange = [](CannedCluster&) {};
        const auto row = [](const char* name, ClusterMutation before, ClusterMutation then,
                             const EventTexts& expected) { QTest::newRow(name) << before << then << expected; };
        row("nothing", noChange, noChange, {});
        row("an alert is pending", noChange,
            [](CannedCluster& cluster) {
                cluster.p1.alerts = {{"Down", "pending"}};
            },
            {"prometheus-1: Down for app-1:8080 is pending"});
        row(
            "and fires",
            [](CannedCluster& cluster) {
                cluster.p1.alerts = {{"Down", "pending"}};
            },
            [](CannedCluster& cluster) { cluster.p1.alerts = {{"Down"}}; },
            {"prometheus-1: Down for app-1:8080 fires"});
        row(
            "and ends", [](CannedCluster& cluster) { cluster.p1.alerts = {{"Down"}}; },
            [](CannedCluster& cluster) { cluster.p1.alerts = {}; }, {"prometheus-1: Down for app-1:8080 is resolved"});
        row(
            "it comes to an Alertmanager", [](CannedCluster& cluster) { cluster.p1.alerts = {{"Down"}}; },
            [](CannedCluster& cluster) { cluster.a1.alerts = {{"Down"}}; },
            {"prometheus-1 sends 1 alert to alertmanager-1: Down [from concluded]",
                "alertmanager-1 received Down for app-1:8080 from prometheus-1: firing [from concluded]"});
        row("from somebody else", noChange, [](CannedCluster& cluster) { cluster.a1.alerts = {{"Down"}}; },
            {"alertmanager-1 received Down for app-1:8080: firing"});
        row("an Alertmanager goes", noChange, [](CannedCluster& cluster) { cluster.a2.error = "connection refused"; },
            {"alertmanager-2 does not answer: connection refused"});
        row(
            "and is back", [](CannedCluster& cluster) { cluster.a2.error = "connection refused"; },
            [](CannedCluster& cluster) { cluster.a2.error.clear(); }, {"alertmanager-2 answers again"});
        row("a peer is lost", noChange, [](CannedCluster& cluster) { cluster.a1.peers = {"01A"}; },
            {"alertmanager-1 declares alertmanager-2 dead"});
        row("a silence", noChange, [](CannedCluster& cluster) { cluster.a1.silenceState = "active"; },
            {"alertmanager-1 gets a new silence {job=\"app\"}"});
        row(
            "it expires", [](CannedCluster& cluster) { cluster.a1.silenceState = "active"; },
            [](CannedCluster& cluster) { cluster.a1.silenceState = "expired"; },
            {"alertmanager-1 expires the silence {job=\"app\"}"});
        row("a target is down", noChange, [](CannedCluster& cluster) { cluster.p2.targetHealth = "down"; },
            {"prometheus-2 finds app-1:8080 down: refused"});
        row("alerts are refused", noChange,
            [](CannedCluster& cluster) { cluster.p1.sentAlerts = 9, cluster.p1.sendErrors = 2; },
            {"prometheus-1 sends 2 alerts to alertmanager-1", "prometheus-1: alertmanager-1 did not accept 2 alerts"});
        row("a restart", noChange, [](CannedCluster& cluster) { cluster.p1.startTime = "2026-12-18T10:00:03Z"; },
            {"prometheus-1 is started"});
        row("a notification of nobody knows what", noChange,
            [](CannedCluster& cluster) { cluster.a1.successfulAttempts = 4; },
            {"alertmanager-1 notifies webhook", "webhook receives a notification from alertmanager-1 [all concluded]",
                "alertmanager-1: webhook accepted the notification", "alertmanager-1 sends"});
        row("one that has only begun", noChange, [](CannedCluster& cluster) { cluster.a1.unsentNotifications = 1; },
            {});
        row("one that fails", noChange,
            [](CannedCluster& cluster) { cluster.a1.unsentNotifications = cluster.a1.failedAttempts = 1; },
            {"alertmanager-1 notifies webhook", "alertmanager-1 could not send: its log says why"});
    }

    static void reportsChangesBetweenPolls()
    {
        QFETCH(ClusterMutation, setUp);
        QFETCH(ClusterMutation, applyChange);
        QFETCH(std::vector<std::string>, expectedEvents);
        CannedCluster cluster;
        setUp(cluster);
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        QVERIFY(watcher.takeEvents().empty()); // the initial state produces no events
        applyChange(cluster);
        cluster.feedPoll(watcher, 5);
        QCOMPARE(WatcherTest::formatEvents(watcher.takeEvents()), expectedEvents);
    }

    /// The notification counter does not say which group was notified. If only one group has changed, the watcher
    /// attributes the notification to that group. If the peer sends nothing by the end of its wait, the watcher infers
    /// that the peer deduplicated it.
    static void infersNotificationGroupAndDeduplication()
    {
        CannedCluster cluster;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        cluster.a1.alerts = cluster.a2.alerts = {{"Down"}};
        cluster.feedPoll(watcher, 5);
        (void)watcher.takeEvents();
        ++cluster.a1.successfulAttempts;
        cluster.feedPoll(watcher, 10);
        const auto sent = watcher.takeEvents();
        QCOMPARE(sent.size(), std::size_t{4});
        QCOMPARE(sent.front().fieldText("group"), std::string(R"({}:{job="app"})"));
        QCOMPARE(field::inferredPart(sent.front()), std::string("group"));
        cluster.feedPoll(watcher, 40);
        QVERIFY(watcher.takeEvents().empty()); // the peer wait has not ended
        cluster.feedPoll(watcher, 60);
        QCOMPARE(formatEvents(watcher.takeEvents()),
            std::vector<std::string>{"alertmanager-2 does not send: deduplicated, a peer has sent it [all concluded]"});
    }

    /// Event IDs increase with time, and each cause refers to an earlier event.
    static void eventsAreInOrder()
    {
        CannedCluster cluster;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        std::vector<Event> events;
        for (int i = 1; i < 5; ++i) {
            cluster.p1.alerts = cluster.p2.alerts = cluster.a1.alerts =
                i % 2 == 0 ? std::vector<CannedCluster::Alert>() : std::vector<CannedCluster::Alert>{{"Down"}};
            cluster.feedPoll(watcher, 5 * i);
            for (auto& event : watcher.takeEvents())
                events.push_back(std::move(event));
        }
        QVERIFY(events.size() > 10);
        for (std::size_t i = 0; i < events.size(); ++i) {
            QCOMPARE(events[i].id, EventId(i + 1));
            QVERIFY(i == 0 || events[i].at >= events[i - 1].at);
            QVERIFY(events[i].cause < events[i].id);
            QVERIFY(events[i].kind != kind::alertReceived || events[events[i].cause - 1].kind == kind::alertPost);
        }
    }

    static void addsEventsFromLogs()
    {
        CannedCluster cluster;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        const std::string group = R"({}:{job="app"})", down = "InstanceDown[a79d30d][active]";
        test::AlertmanagerLogBuilder first, second;
        first.peerEvent(1, "01A").alert(2, down).flush(3, group, down).notified(4);
        second.peerEvent(1, "01B").alert(2, down).flush(3, group, down).gossipEntry(4.1, 4, group);
        watcher.addLog("alertmanager-1.log", {}, first.text());
        watcher.addLog("x", "alertmanager-2", second.text());
        ++cluster.a1.successfulAttempts; // already reported from the log
        cluster.feedPoll(watcher, 5);
        QCOMPARE(formatEvents(watcher.takeEvents()),
            (std::vector<std::string>{"alertmanager-1 flushes group {job=\"app\"}: 1 firing, 0 resolved",
                "alertmanager-2 flushes group {job=\"app\"}: 1 firing, 0 resolved",
                "alertmanager-1 notifies webhook: firing, attempt 1",
                "webhook receives a firing notification from alertmanager-1 [all concluded]",
                "alertmanager-1: webhook accepted the notification: firing", "alertmanager-1 sends",
                "alertmanager-2 learns by gossip from alertmanager-1 that team was notified about {job=\"app\"}",
                "alertmanager-2 does not send: deduplicated, a peer has sent it [all concluded]"}));
    }

    /// A restart shows up both in the log and in the server's API, possibly in different polls. It must be reported
    /// only once.
    static void reportsRestartOnce_data()
    {
        QTest::addColumn<bool>("isSilent");
        QTest::newRow("it does not answer meanwhile") << true;
        QTest::newRow("it answers at once") << false;
    }
    static void reportsRestartOnce()
    {
        QFETCH(const bool, isSilent);
        CannedCluster cluster;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        test::AlertmanagerLogBuilder log;
        log.line(2, "level=info msg=\"Received SIGTERM, exiting gracefully...\"").start(3, "01B");
        log.line(3.1, "level=info msg=\"Completed loading of configuration file\" file=am.yml");
        watcher.addLog("x", "alertmanager-2", log.text());
        cluster.a2.error = isSilent ? "connection refused" : "";
        cluster.a2.startTime = "2026-12-18T10:00:03.4Z";
        std::vector<std::string> lines;
        for (const int second : {5, 10, 15}) {
            cluster.feedPoll(watcher, second);
            cluster.a2.error.clear();
            std::ranges::copy(formatEvents(watcher.takeEvents()), std::back_inserter(lines));
        }
        QCOMPARE(std::ranges::count(lines, "alertmanager-2 is started"), 1);
        QVERIFY(std::ranges::none_of(lines, [](const auto& line) { return line.contains("reload"); }));
    }

    static void handlesAllServersDownAtStart()
    {
        CannedCluster cluster;
        for (auto* error : {&cluster.p1.error, &cluster.p2.error, &cluster.a1.error, &cluster.a2.error})
            *error = "connection refused";
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        QCOMPARE(watcher.snapshot()->nodes.size(), std::size_t{4});
        for (const auto& node : watcher.snapshot()->nodes)
            QCOMPARE(node.stateText, std::string("does not answer: connection refused"));
        QVERIFY(!formatClusterState(watcher).empty());
        cluster.a1.error.clear();
        cluster.a1.alerts = {{"Down"}};
        cluster.feedPoll(watcher, 5);
        QCOMPARE(formatEvents(watcher.takeEvents()), std::vector<std::string>{"alertmanager-1 answers again"});
    }

    static void topologyShowsOnlyUsedLinks()
    {
        CannedCluster cluster;
        cluster.p2.sentAlerts = 0;
        ClusterWatcher watcher;
        cluster.feedPoll(watcher, 0);
        std::vector<std::string> links;
        for (const auto& link : watcher.snapshot()->links)
            links.push_back(link.from + " > " + link.to);
        QCOMPARE(links,
            (std::vector<std::string>{"prometheus-1 > app", "prometheus-1 > alertmanager-1", "prometheus-2 > app",
                "alertmanager-1 > alertmanager-2", "alertmanager-1 > webhook", "alertmanager-2 > alertmanager-1",
                "alertmanager-2 > webhook"}));
    }

    /// The user reaches an Alertmanager through a forwarded port, while Prometheus addresses it by host name. The two
    /// addresses are matched by the process start time, unless two servers have the same start time.
    static void identifiesForwardedServerByStartTime_data()
    {
        QTest::addColumn<double>("secondStartSeconds");
        QTest::addColumn<std::string>("expectedServer");
        QTest::newRow("by the start of its process") << 8.25 << std::string("127.0.0.1:19093");
        QTest::newRow("two started at once") << 7.5 << std::string();
    }
    static void identifiesForwardedServerByStartTime()
    {
        QFETCH(double, secondStartSeconds);
        QFETCH(std::string, expectedServer);
        ServerNameResolver resolver;
        const auto learn = [&resolver](const char* name, const WatchedServer& facts) {
            ObservedServer server;
            server.name = name;
            server.address = parseServerAddress("http://" + server.name).value();
            resolver.update(server, facts);
        };
        WatchedServer first, second, prometheus;
        first.processStartSeconds = 7.5;
        second.processStartSeconds = secondStartSeconds;
        prometheus.prometheus.scrapedStartTimes = {{"alertmanager-1:9093", 7.5}};
        learn("127.0.0.1:19093", first);
        learn("127.0.0.1:29093", second);
        learn("127.0.0.1:9090", prometheus);
        QCOMPARE(resolver.serverAtUrl("http://alertmanager-1:9093/api/v2/alerts"), expectedServer);
    }

private:
    static std::vector<std::string> formatEvents(const std::vector<Event>& events)
    {
        std::vector<std::string> out;
        for (const auto& event : events) {
            if (event.kind == kind::log)
                continue;
            const auto inferred = field::inferredPart(event);
            out.push_back(lab::prefixWithNode(event, lab::formatEventText(event)) +
                (inferred.empty() ? "" : " [" + inferred + " concluded]"));
        }
        return out;
    }
};

HALAB_TEST(WatcherTest, "watcher")
#include "watcher_test.moc"
