// Tests the events that the watcher derives for the GUI and the terminal, from differences between two polls and from
// logs.

#include "explain/alertmanager_log.h"
#include "explain/evidence.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"
#include "running/canned_cluster.h"
#include "running/watch_text.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::running;
using halab::test::CannedCluster;

using Change = void (*)(CannedCluster& cluster);
Q_DECLARE_METATYPE(Change)

class WatcherTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void changes_data()
    {
        QTest::addColumn<Change>("before");
        QTest::addColumn<Change>("then");
        QTest::addColumn<std::vector<std::string>>("told");
        using Told = std::vector<std::string>;
        const Change asItIs = [](CannedCluster&) {};
        const auto row = [](const char* name, Change before, Change then, const Told& told) {
            QTest::newRow(name) << before << then << told;
        };
        row("nothing", asItIs, asItIs, {});
        row("an alert is pending", asItIs,
            [](CannedCluster& all) {
                all.p1.alerts = {{"Down", "pending"}};
            },
            {"prometheus-1: Down for app-1:8080 is pending"});
        row(
            "and fires",
            [](CannedCluster& all) {
                all.p1.alerts = {{"Down", "pending"}};
            },
            [](CannedCluster& all) { all.p1.alerts = {{"Down"}}; }, {"prometheus-1: Down for app-1:8080 fires"});
        row(
            "and ends", [](CannedCluster& all) { all.p1.alerts = {{"Down"}}; },
            [](CannedCluster& all) { all.p1.alerts = {}; }, {"prometheus-1: Down for app-1:8080 is resolved"});
        row(
            "it comes to an Alertmanager", [](CannedCluster& all) { all.p1.alerts = {{"Down"}}; },
            [](CannedCluster& all) { all.a1.alerts = {{"Down"}}; },
            {"prometheus-1 sends 1 alert to alertmanager-1: Down [from concluded]",
                "alertmanager-1 received Down for app-1:8080 from prometheus-1: firing [from concluded]"});
        row("from somebody else", asItIs, [](CannedCluster& all) { all.a1.alerts = {{"Down"}}; },
            {"alertmanager-1 received Down for app-1:8080: firing"});
        row("an Alertmanager goes", asItIs, [](CannedCluster& all) { all.a2.trouble = "connection refused"; },
            {"alertmanager-2 does not answer: connection refused"});
        row(
            "and is back", [](CannedCluster& all) { all.a2.trouble = "connection refused"; },
            [](CannedCluster& all) { all.a2.trouble.clear(); }, {"alertmanager-2 answers again"});
        row("a peer is lost", asItIs, [](CannedCluster& all) { all.a1.peers = {"01A"}; },
            {"alertmanager-1 declares alertmanager-2 dead"});
        row("a silence", asItIs, [](CannedCluster& all) { all.a1.silence = "active"; },
            {"alertmanager-1 gets a new silence {job=\"app\"}"});
        row(
            "it expires", [](CannedCluster& all) { all.a1.silence = "active"; },
            [](CannedCluster& all) { all.a1.silence = "expired"; },
            {"alertmanager-1 expires the silence {job=\"app\"}"});
        row("a target is down", asItIs, [](CannedCluster& all) { all.p2.health = "down"; },
            {"prometheus-2 finds app-1:8080 down: refused"});
        row("alerts are refused", asItIs, [](CannedCluster& all) { all.p1.sent = 9, all.p1.failed = 2; },
            {"prometheus-1 sends 2 alerts to alertmanager-1", "prometheus-1: alertmanager-1 did not accept 2 alerts"});
        row("a restart", asItIs, [](CannedCluster& all) { all.p1.started = "2026-12-18T10:00:03Z"; },
            {"prometheus-1 is started"});
        row("a notification of nobody knows what", asItIs, [](CannedCluster& all) { all.a1.notified = 4; },
            {"alertmanager-1 notifies webhook", "webhook receives a notification from alertmanager-1 [all concluded]",
                "alertmanager-1: webhook accepted the notification", "alertmanager-1 sends"});
        row("one that has only begun", asItIs, [](CannedCluster& all) { all.a1.unsent = 1; }, {});
        row("one that fails", asItIs, [](CannedCluster& all) { all.a1.unsent = all.a1.failed = 1; },
            {"alertmanager-1 notifies webhook", "alertmanager-1 could not send: its log says why"});
    }

    static void changes()
    {
        QFETCH(Change, before);
        QFETCH(Change, then);
        QFETCH(std::vector<std::string>, told);
        CannedCluster cluster;
        before(cluster);
        Watcher watcher;
        cluster.look(watcher, 0);
        QVERIFY(watcher.takeEvents().empty()); // the initial state produces no events
        then(cluster);
        cluster.look(watcher, 5);
        QCOMPARE(WatcherTest::told(watcher.takeEvents()), told);
    }

    /// If only one group has changed, a counter increase is attributed to that group, and the peer is inferred to have
    /// deduplicated the notification.
    static void notificationsAreConcluded()
    {
        CannedCluster cluster;
        Watcher watcher;
        cluster.look(watcher, 0);
        cluster.a1.alerts = cluster.a2.alerts = {{"Down"}};
        cluster.look(watcher, 5);
        (void)watcher.takeEvents();
        ++cluster.a1.notified;
        cluster.look(watcher, 10);
        const auto sent = watcher.takeEvents();
        QCOMPARE(sent.size(), std::size_t{4});
        QCOMPARE(sent.front().fieldText("group"), std::string(R"({}:{job="app"})"));
        QCOMPARE(sent.front().fieldText(explain::concludedField), std::string("group"));
        cluster.look(watcher, 40);
        QVERIFY(watcher.takeEvents().empty()); // the peer wait has not ended
        cluster.look(watcher, 60);
        QCOMPARE(told(watcher.takeEvents()),
            std::vector<std::string>{"alertmanager-2 does not send: deduplicated, a peer has sent it [all concluded]"});
    }

    /// Event IDs increase with time, and each cause refers to an earlier event.
    static void eventsAreInOrder()
    {
        CannedCluster cluster;
        Watcher watcher;
        cluster.look(watcher, 0);
        std::vector<Event> all;
        for (int i = 1; i < 5; ++i) {
            cluster.p1.alerts = cluster.p2.alerts = cluster.a1.alerts =
                i % 2 == 0 ? std::vector<CannedCluster::Alert>() : std::vector<CannedCluster::Alert>{{"Down"}};
            cluster.look(watcher, 5 * i);
            for (auto& event : watcher.takeEvents())
                all.push_back(std::move(event));
        }
        QVERIFY(all.size() > 10);
        for (std::size_t i = 0; i < all.size(); ++i) {
            QCOMPARE(all[i].id, EventId(i + 1));
            QVERIFY(i == 0 || all[i].at >= all[i - 1].at);
            QVERIFY(all[i].cause < all[i].id);
            QVERIFY(all[i].kind != kind::alertReceived || all[all[i].cause - 1].kind == kind::alertPost);
        }
    }

    static void logsTellTheRest()
    {
        CannedCluster cluster;
        Watcher watcher;
        cluster.look(watcher, 0);
        const std::string group = R"({}:{job="app"})", down = "InstanceDown[a79d30d][active]";
        test::AlertmanagerLog first, second;
        first.peer(1, "01A").alert(2, down).flush(3, group, down).sent(4);
        second.peer(1, "01B").alert(2, down).flush(3, group, down).entry(4.1, 4, group);
        watcher.addLog("alertmanager-1.log", {}, first.text());
        watcher.addLog("x", "alertmanager-2", second.text());
        ++cluster.a1.notified; // already reported from the log
        cluster.look(watcher, 5);
        QCOMPARE(told(watcher.takeEvents()),
            (std::vector<std::string>{"alertmanager-1 flushes group {job=\"app\"}: 1 firing, 0 resolved",
                "alertmanager-2 flushes group {job=\"app\"}: 1 firing, 0 resolved",
                "alertmanager-1 notifies webhook: firing, attempt 1",
                "webhook receives a firing notification from alertmanager-1 [all concluded]",
                "alertmanager-1: webhook accepted the notification: firing", "alertmanager-1 sends",
                "alertmanager-2 learns by gossip from alertmanager-1 that team was notified about {job=\"app\"}",
                "alertmanager-2 does not send: deduplicated, a peer has sent it [all concluded]"}));
    }

    /// The log may show the restart before or after the server's API does.
    static void aRestartIsToldOnce_data()
    {
        QTest::addColumn<bool>("isSilent");
        QTest::newRow("it does not answer meanwhile") << true;
        QTest::newRow("it answers at once") << false;
    }
    static void aRestartIsToldOnce()
    {
        QFETCH(const bool, isSilent);
        CannedCluster cluster;
        Watcher watcher;
        cluster.look(watcher, 0);
        test::AlertmanagerLog log;
        log.line(2, "level=info msg=\"Received SIGTERM, exiting gracefully...\"").start(3, "01B");
        log.line(3.1, "level=info msg=\"Completed loading of configuration file\" file=am.yml");
        watcher.addLog("x", "alertmanager-2", log.text());
        cluster.a2.trouble = isSilent ? "connection refused" : "";
        cluster.a2.started = "2026-12-18T10:00:03.4Z";
        std::vector<std::string> all;
        for (const int second : {5, 10, 15}) {
            cluster.look(watcher, second);
            cluster.a2.trouble.clear();
            std::ranges::copy(told(watcher.takeEvents()), std::back_inserter(all));
        }
        QCOMPARE(std::ranges::count(all, "alertmanager-2 is started"), 1);
        QVERIFY(std::ranges::none_of(all, [](const auto& one) { return one.find("reload") != std::string::npos; }));
    }

    static void nobodyAnswers()
    {
        CannedCluster cluster;
        for (auto* trouble : {&cluster.p1.trouble, &cluster.p2.trouble, &cluster.a1.trouble, &cluster.a2.trouble})
            *trouble = "connection refused";
        Watcher watcher;
        cluster.look(watcher, 0);
        QCOMPARE(watcher.snapshot()->nodes.size(), std::size_t{4});
        for (const auto& node : watcher.snapshot()->nodes)
            QCOMPARE(node.stateText, std::string("does not answer: connection refused"));
        QVERIFY(!stateText(watcher).empty());
        cluster.a1.trouble.clear();
        cluster.a1.alerts = {{"Down"}};
        cluster.look(watcher, 5);
        QCOMPARE(told(watcher.takeEvents()), std::vector<std::string>{"alertmanager-1 answers again"});
    }

    static void thePictureShowsWhatIsUsed()
    {
        CannedCluster cluster;
        cluster.p2.sent = 0;
        Watcher watcher;
        cluster.look(watcher, 0);
        std::vector<std::string> links;
        for (const auto& link : watcher.snapshot()->links)
            links.push_back(link.from + " > " + link.to);
        QCOMPARE(links,
            (std::vector<std::string>{"prometheus-1 > app", "prometheus-1 > alertmanager-1", "prometheus-2 > app",
                "alertmanager-1 > alertmanager-2", "alertmanager-1 > webhook", "alertmanager-2 > alertmanager-1",
                "alertmanager-2 > webhook"}));
    }

    /// The user reaches an Alertmanager through a forwarded port, while Prometheus addresses it by host name.
    static void forwardedPortsAreFound_data()
    {
        QTest::addColumn<double>("other");
        QTest::addColumn<std::string>("found");
        QTest::newRow("by the start of its process") << 8.25 << std::string("127.0.0.1:19093");
        QTest::newRow("two started at once") << 7.5 << std::string();
    }
    static void forwardedPortsAreFound()
    {
        QFETCH(double, other);
        QFETCH(std::string, found);
        Who who;
        const auto learn = [&who](const char* name, const WatchedServer& facts) {
            SeenServer server;
            server.name = name;
            server.address = readAddress("http://" + server.name).value();
            who.learn(server, facts);
        };
        WatchedServer first, second, prometheus;
        first.start = 7.5;
        second.start = other;
        prometheus.prometheus.starts = {{"alertmanager-1:9093", 7.5}};
        learn("127.0.0.1:19093", first);
        learn("127.0.0.1:29093", second);
        learn("127.0.0.1:9090", prometheus);
        QCOMPARE(who.at("http://alertmanager-1:9093/api/v2/alerts"), found);
    }

private:
    static std::vector<std::string> told(const std::vector<Event>& events)
    {
        std::vector<std::string> out;
        for (const auto& event : events) {
            if (event.kind == kind::log)
                continue;
            const auto concluded = event.fieldText(explain::concludedField);
            out.push_back(lab::withNode(event, lab::eventInWords(event)) +
                (concluded.empty() ? "" : " [" + concluded + " concluded]"));
        }
        return out;
    }
};

HALAB_TEST(WatcherTest, "watcher")
#include "watcher_test.moc"
