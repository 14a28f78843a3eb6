// Tests that the cause of a duplicate or missing notification is diagnosed from small Alertmanager logs.

#include "base/json.h"
#include "base/text.h"
#include "explain/alertmanager_log.h"
#include "explain/files.h"
#include "explain/report.h"
#include "support/registry.h"

namespace history = halab::explain;
using halab::test::AlertmanagerLog;
using halab::test::bothGaveUp, halab::test::busy, halab::test::gaveUp, halab::test::noAnswer, halab::test::sigterm,
    halab::test::stoppedMeanwhile, halab::test::unreachable, halab::test::withoutUdp;
using HistoryLogs = std::map<std::string, std::string>;
Q_DECLARE_METATYPE(HistoryLogs)

class LogsTest : public QObject {
    Q_OBJECT

    inline static const std::string appGroup = R"({}:{job="app"})";
    inline static const std::string down = "InstanceDown[a79d30d][active]";
    inline static const std::string over = "InstanceDown[a79d30d][resolved]";

    /// Returns the log of a member that sees `peerName` join (unless empty), receives an alert at 60 s and flushes it
    /// at 70 s.
    static AlertmanagerLog member(const std::string& own, const std::string& other)
    {
        AlertmanagerLog log;
        log.start(1, own);
        if (!other.empty())
            log.peer(2, other);
        return log.alert(60, down).flush(70, appGroup, down);
    }

    /// Returns a log in the format of 0.33, whose flush lines only give a count for each alert name.
    static AlertmanagerLog counted(const std::string& own)
    {
        const std::string flushing =
            "msg=flushing component=dispatcher aggrGroup=" + AlertmanagerLog::quoted(appGroup) +
            " numAlerts=1 alerts=\"InstanceDown: 1\"";
        AlertmanagerLog log;
        return log.start(1, own)
            .alert(60, down)
            .line(70, flushing)
            .sent(71)
            .alert(300, over)
            .line(370, flushing)
            .sent(370);
    }

    /// Returns a log in which two groups flush at the same time. Up to 0.27, a failure line does not name its group.
    static AlertmanagerLog twoGroups()
    {
        AlertmanagerLog log;
        return log.start(1, "A")
            .flush(70, R"({}/{job="app"}:{job="app"})", down)
            .flush(70, R"({}/{job="db"}:{job="db"})", "DatabaseDown[1234567][active]");
    }

    static history::Account explained(const HistoryLogs& logs)
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = logs});
        std::vector<std::string> names;
        for (const auto& [name, text] : logs)
            names.push_back(name);
        auto record = history::readFiles(host.disk(), names);
        if (!record)
            qFatal("%s", record.error().toString().c_str());
        return history::explain(std::move(*record));
    }

private Q_SLOTS:
    static void causes_data()
    {
        QTest::addColumn<HistoryLogs>("logs");
        QTest::addColumn<std::string>("causes"); // from all stories, those with a problem first
        QTest::addColumn<std::string>("answer"); // a substring of one of the diagnoses
        const auto row = [](const char* name, const HistoryLogs& logs, const char* causes, const char* answer) {
            QTest::newRow(name) << logs << std::string(causes) << std::string(answer);
        };
        row("once",
            {{"a.log", member("A", "B").sent(71).text()}, {"b.log", member("B", "A").entry(71.2, 71, appGroup).text()}},
            "", "");
        row("a turn that was too short",
            {{"a.log", member("A", "B").sent(74).entry(75.2, 75, appGroup).text()},
                {"b.log", member("B", "A").entry(74.1, 74, appGroup).sent(75).text()}},
            "short-turn", "b waited only about 1 s for its turn, and team took 4 s to answer a.");
        row("a turn that was too short, and its message the first",
            {{"a.log", member("A", "B").entry(71.6, 71.5, appGroup).sent(78).text()},
                {"b.log", member("B", "A").sent(71.5).text()}},
            "short-turn", "Two notifications came because b waited less than 1.5 s");
        row("only one of the logs", {{"b.log", member("B", "A").entry(74.1, 74, appGroup).sent(75).text()}},
            "short-turn",
            "b waited less than 4.1 s for its turn, and the notification of another Alertmanager was not delivered "
            "yet.");
        row("a member that slept",
            {{"a.log", member("A", "B").sent(110).text()},
                {"b.log",
                    member("B", "A")
                        .line(76,
                            R"(memberlist="2026/12/18 10:01:16 [INFO] memberlist: Suspect A has failed, no acks received\n")")
                        .sent(85.1)
                        .text()}},
            "slept", "a was suspended or overloaded when it had to notify");
        row("members that do not see each other",
            {{"a.log", member("A", "").sent(71).text()}, {"b.log", member("B", "").sent(71.3).text()}}, "not-connected",
            "b did not see a in its cluster");
        row("no cluster at all",
            {{"a.log", member("", "").sent(71).text()}, {"b.log", member("", "").sent(71.3).text()}}, "not-connected",
            "did not see");
        row("a reminder",
            {{"a.log", member("A", "B").sent(71).flush(3672, appGroup, down).sent(3672).text()},
                {"b.log", member("B", "A").entry(71.2, 71, appGroup).entry(3672.2, 3672, appGroup).text()}},
            "reminder", "is a reminder: the alerts were still firing after repeat_interval, 1h.");
        row("it is over",
            {{"a.log", member("A", "B").sent(71).alert(300, over).flush(370, appGroup, over).sent(370).text()}}, "news",
            "The second notification says that all alerts");
        row("one more alert",
            {{"a.log",
                member("A", "B")
                    .sent(71)
                    .flush(370, appGroup, down + " InstanceDown[1234567][active]")
                    .sent(370)
                    .text()}},
            "news", "reports 1 more alert");
        row("two alerts that differ in a label",
            {{"a.log",
                AlertmanagerLog()
                    .flush(70, R"({}:{job="app", replica="x"})", "Down[1111111][active]")
                    .sent(70.1)
                    .flush(71, R"({}:{job="app", replica="y"})", "Down[2222222][active]")
                    .sent(71.1)
                    .text()}},
            "two-alerts", "two alerts, which differ in replica");
        row("two routes",
            {{"a.log",
                AlertmanagerLog()
                    .flush(70, R"({}/{job="app"}:{})", down)
                    .sent(70.1)
                    .flush(70.5, R"({}/{severity="page"}:{})", down)
                    .sent(70.6)
                    .text()}},
            "two-routes", R"(two routes lead to team: {}/{job="app"} and {}/{severity="page"})");
        row("two routes at once",
            {{"a.log",
                AlertmanagerLog()
                    .flush(70, R"({}/{job="app"}:{})", down)
                    .flush(70, R"({}/{severity="page"}:{})", down)
                    .sentAbout(70.1, R"({}/{job="app"}:{})")
                    .sentAbout(70.1, R"({}/{severity="page"}:{})")
                    .text()}},
            "two-routes", R"(two routes lead to team: {}/{job="app"} and {}/{severity="page"})");
        row("a lost notification log",
            {{"a.log",
                member("A", "")
                    .sent(71)
                    .line(75, sigterm)
                    .start(80, "A2")
                    .flush(90, appGroup, down)
                    .sent(90.1)
                    .text()}},
            "forgotten", "a had restarted");
        row("a crash",
            {{"a.log", member("A", "").sent(71).start(80, "A2").flush(90, appGroup, down).sent(90.1).text()}},
            "forgotten", "a had crashed or was killed");
        row("killed while it sent", {{"a.log", member("A", "B").text()}, {"b.log", member("B", "A").sent(85.1).text()}},
            "interrupted",
            "team may have received 1 more notification: the log of a ends 0 s after it flushed the group.");
        row("killed and started again while it sent",
            {{"a.log", member("A", "").start(80, "A2").flush(90, appGroup, down).sent(90.1).text()}}, "interrupted",
            "a flushed the group, and crashed or was killed");
        row("stopped while it sent",
            {{"a.log", member("A", "B").line(71, sigterm).line(71.1, stoppedMeanwhile).text()},
                {"b.log", member("B", "A").sent(85.1).text()}},
            "interrupted", "team may have received 1 more notification: a was stopped before the answer came.");
        row("reloaded while it sent",
            {{"a.log",
                member("A", "")
                    .line(70.3, R"(msg="Completed loading of configuration file")")
                    .flush(70.4, appGroup, down)
                    .line(70.41, stoppedMeanwhile)
                    .sent(70.5)
                    .text()}},
            "interrupted", "team may have received 1 more notification: a reloaded its configuration");
        row("contact that was lost",
            {{"a.log",
                 AlertmanagerLog()
                     .start(1, "A")
                     .peer(2, "B")
                     .peer(40, "B", "Leave")
                     .alert(60, down)
                     .flush(70, appGroup, down)
                     .sent(70.1)
                     .text()},
                {"b.log", member("B", "A").sent(85.1).text()}},
            "not-connected", "a had lost contact with b 30 s earlier");
        row("two configurations",
            {{"a.log", member("A", "B").sent(70.1).text()},
                {"b.log",
                    AlertmanagerLog()
                        .start(1, "B")
                        .peer(2, "A")
                        .alert(60, down)
                        .flush(70, R"({}:{alertname="InstanceDown", job="app"})", down)
                        .sent(85.1)
                        .text()}},
            "two-configurations",
            "a and b have different configurations: a puts the alert into the group {job=\"app\"}");
        row("two groups at once",
            {{"a.log",
                AlertmanagerLog()
                    .flush(70, R"({}:{job="app", replica="x"})", "Down[1111111][active]")
                    .flush(70, R"({}:{job="app", replica="y"})", "Down[2222222][active]")
                    .sent(70.1)
                    .sent(70.1)
                    .text()}},
            "two-alerts", "two alerts, which differ in replica");
        row("nobody knows, though a log ends",
            {{"a.log", member("A", "B").flush(370, appGroup, down).text()},
                {"b.log", member("B", "A").flush(370, appGroup, down).text()}},
            "unknown", "The logs do not say why nobody was notified.");
        row("all notification logs lost",
            {{"a.log", member("A", "B").sent(71).start(80, "A2").peer(81, "B2").text()},
                {"b.log",
                    member("B", "A")
                        .entry(71.2, 71, appGroup)
                        .start(80, "B2")
                        .peer(81, "A2")
                        .flush(90, appGroup, down)
                        .sent(90.1)
                        .text()}},
            "forgotten", "all Alertmanagers had restarted");
        row("a round that was overtaken",
            {{"a.log", member("A", "B").sent(71).alert(75.5, over).flush(76, appGroup, over).sent(76.1).text()},
                {"b.log",
                    member("B", "A")
                        .entry(71.2, 71, appGroup)
                        .flush(75, appGroup, down)
                        .alert(75.5, over)
                        .entry(76.2, 76.1, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                        .sent(78)
                        .text()}},
            "news overtaken", "is out of date. b had flushed the group 3 s earlier");
        row("alerts that are only counted",
            {{"a.log", counted("A").text()}, {"b.log", AlertmanagerLog().start(1, "B").text()}}, "news",
            "The second notification says that all alerts");
        row("a reload that changes the group",
            {{"a.log",
                member("A", "")
                    .sent(70.1)
                    .line(80, R"(msg="Completed loading of configuration file")")
                    .flush(80.1, R"({}/{job="app"}:{job="app"})", down)
                    .sent(80.2)
                    .text()}},
            "regrouped", "a loaded a configuration that puts the alert into another group");
        row("refused at first",
            {{"a.log", member("A", "B").sent(74, "team", 3).entry(75.2, 75, appGroup).text()},
                {"b.log", member("B", "A").entry(74.1, 74, appGroup).sent(75).text()}},
            "short-turn retries", "team accepted the notification of a only after 4 s, on attempt 3");
        row("refused",
            {{"a.log",
                member("A", "B")
                    .line(71,
                        R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled due to unrecoverable error after 1 attempts: status code 400")")
                    .text()}},
            "refused", "team did not accept the notification, but answered with an error: 1 attempt by a");
        row("no answer in time", {{"a.log", member("A", "B").line(75, noAnswer).line(90, gaveUp).text()}}, "no-answer",
            "these attempts may have arrived: 3 attempts by a.");
        row("nothing was reached", {{"a.log", member("A", "B").line(90, unreachable).text()}}, "refused",
            "No notification came because team could not be reached");
        row("one of two groups failed", {{"a.log", twoGroups().line(90, gaveUp).text()}},
            "group-not-named group-not-named", "a failed to notify team, but the log does not say for which group.");
        row("both groups failed", {{"a.log", twoGroups().line(90, gaveUp).line(90.1, gaveUp).text()}},
            "no-answer no-answer", "these attempts may have arrived: 3 attempts by a.");
        row("a failure beside a success",
            {{"a.log", twoGroups().sent(70.1).line(90, gaveUp).text()},
                {"b.log", AlertmanagerLog().start(1, "B").entry(70.2, 70.1, R"({}/{job="db"}:{job="db"})").text()}},
            "no-answer", "these attempts may have arrived: 3 attempts by a.");
        row("a failure beside another receiver",
            {{"a.log", twoGroups().sent(70.1, "other").line(90, gaveUp).text()},
                {"b.log",
                    AlertmanagerLog().start(1, "B").entry(70.2, 70.1, R"({}/{job="db"}:{job="db"})", "other").text()}},
            "no-answer", "these attempts may have arrived: 3 attempts by a.");
        row("news of one of two groups",
            {{"a.log",
                twoGroups()
                    .sent(70.1)
                    .sent(70.1)
                    .flush(370, R"({}/{job="app"}:{job="app"})", down + " InstanceDown[1234567][active]")
                    .flush(370, R"({}/{job="db"}:{job="db"})", "DatabaseDown[1234567][active]")
                    .sent(370.1)
                    .text()}},
            "news", "reports 1 more alert");
        row("two integrations of one receiver", {{"a.log", member("A", "B").line(90, bothGaveUp).text()}},
            "refused no-answer", "No notification came because team could not be reached: 2 attempts by a.");
        row("accepted at last", {{"a.log", member("A", "B").line(70.1, busy).sent(74, "team", 3).text()}}, "retries",
            "team may have received 2 more notifications, because Alertmanager tried again: 3 attempts by a.");
        row("gossip without UDP",
            {{"a.log", member("A", "B").sent(70.1).text()},
                {"b.log", member("B", "A").line(75, withoutUdp).sent(85.1).text()}},
            "udp-blocked", "gossip over UDP does not get through between a and b");
        row("gossip that did not come",
            {{"a.log", member("A", "B").sent(70.1).text()}, {"b.log", member("B", "A").sent(85.1).text()}},
            "gossip-lost", "the log entry of a had not reached b when b checked, 14.9 s later.");
        row("only one heard of the end",
            {{"a.log", member("A", "B").sent(71).alert(300, over).flush(370, appGroup, over).sent(370.1).text()},
                {"b.log",
                    member("B", "A")
                        .entry(71.2, 71, appGroup)
                        .entry(370.2, 370.1, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                        .flush(371, appGroup, down)
                        .sent(386)
                        .text()}},
            "news resolved-missed", "says that InstanceDown is firing, because b never received that it was resolved.");
        row("only one heard of the end, and flushed later",
            {{"a.log", member("A", "B").sent(71).alert(300, over).flush(370.1, appGroup, over).sent(370.2).text()},
                {"b.log",
                    member("B", "A")
                        .entry(71.2, 71, appGroup)
                        .flush(370, appGroup, down)
                        .entry(370.3, 370.2, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                        .sent(385)
                        .text()}},
            "news resolved-missed", "says that InstanceDown is firing, because b never received that it was resolved.");
        row("only the log of the one that did not hear of it",
            {{"b.log",
                member("B", "A")
                    .entry(71.2, 71, appGroup)
                    .entry(370.2, 370.1, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                    .flush(371, appGroup, down)
                    .sent(386)
                    .text()}},
            "news resolved-missed", "says that InstanceDown is firing, because b never received that it was resolved.");
        row("it fires once more",
            {{"a.log",
                member("A", "B")
                    .sent(71)
                    .alert(300, over)
                    .flush(370, appGroup, over)
                    .sent(370.1)
                    .alert(500, down)
                    .flush(670, appGroup, down)
                    .sent(670.1)
                    .text()}},
            "news news", "reports 1 alert firing again after “resolved”.");
        row("older than the logs",
            {{"a.log", AlertmanagerLog().flush(70, appGroup, down).alert(80, down).line(300, "level=debug").text()}},
            "earlier", "The alerts are older than these logs");
        row("muted",
            {{"a.log", member("A", "B").line(70, R"(msg="Notifications not sent, route is within mute time")").text()}},
            "muted", "because of a time interval of its route");
        row("the log ends", {{"a.log", member("B", "A").text()}}, "ended", "The log of a ends 0 s after the flush");
        row("nobody knows", {{"a.log", member("A", "B").line(300, "level=debug").text()}}, "unknown",
            "The logs do not say");
    }

    static void causes()
    {
        QFETCH(HistoryLogs, logs);
        QFETCH(std::string, causes);
        QFETCH(std::string, answer);
        const auto account = explained(logs);
        std::string named, answers;
        for (const auto& story : account.stories)
            for (const auto& explanation : story.explanations) {
                named += (named.empty() ? "" : " ") + explanation.cause;
                answers += explanation.ruling.answer + "\n";
            }
        std::string page;
        for (const auto& line : history::writeText(account))
            page += line + "\n";
        QVERIFY2(named == causes, page.c_str());
        QVERIFY2(answers.find(answer) != std::string::npos, page.c_str());
        QVERIFY(halab::json::parse(history::writeJson(account)).has_value());
    }

    /// The clock of b is one minute ahead. Its entry seems to arrive before it was written, and that of a one minute
    /// late.
    static void clocksAreAligned()
    {
        const auto account = explained({{"a.log", member("A", "B").sent(74).entry(75.2, 135, appGroup).text()},
            {"b.log",
                AlertmanagerLog()
                    .start(61, "B")
                    .peer(62, "A")
                    .alert(120, down)
                    .flush(130, appGroup, down)
                    .entry(134.2, 74, appGroup)
                    .sent(135)
                    .text()}});
        QCOMPARE(account.members.at("b").ahead, halab::Duration(std::chrono::seconds{60}));
        QCOMPARE(account.stories.at(0).explanations.at(0).cause, std::string("short-turn"));
    }

    static void aMemberKnowsItsOwnName_data()
    {
        // The startup lines of B. Upper case: that peer joins. Lower case: "peer rejoined". Dot: an incoming
        // connection.
        QTest::addColumn<QString>("start");
        QTest::newRow("itself first") << "B.Aa";
        QTest::newRow("a peer gets in first") << ".AaB";
        QTest::newRow("a peer knocks first, and gets in second") << ".BAa";
        QTest::newRow("it is one of its own peers") << "Bb.Aa";
        QTest::newRow("likewise, and the other one is not") << "Bb.A";
    }
    static void aMemberKnowsItsOwnName()
    {
        QFETCH(const QString, start);
        AlertmanagerLog log;
        log.start(1, {});
        for (const auto sign : start) {
            const auto name = QString(sign.toUpper()).toStdString();
            if (sign == u'.')
                log.line(1, R"(level=debug memberlist="[DEBUG] memberlist: Stream connection from=127.0.0.1:39248")");
            else if (sign.isLower())
                log.line(1, R"(level=debug msg="peer rejoined" peer=)" + name);
            else
                log.peer(1, name);
        }
        log.line(2, R"(level=info msg="Completed loading of configuration file")");
        log.alert(60, down).flush(70, appGroup, down).entry(74.2, 74, appGroup).sent(75);
        const auto account = explained({{"a.log", member("A", "B").sent(74).text()}, {"b.log", log.text()}});
        QCOMPARE(account.stories.at(0).positions, (std::map<std::string, int>{{"a", 0}, {"b", 1}}));
    }

    /// A suspended member receives its gossip late, although the clocks agree.
    static void gossipThatTookLong()
    {
        const auto account = explained({{"a.log", member("A", "B").entry(90, 71, appGroup).sent(90.1).text()},
            {"b.log", member("B", "A").sent(71).entry(90.3, 90.1, appGroup).text()}});
        QCOMPARE(account.members.at("a").ahead, halab::Duration{});
        QCOMPARE(account.members.at("b").ahead, halab::Duration{});
    }

    static void aReloadIsNoSecondMember()
    {
        const auto account = explained({{"a.log",
            member("A", "")
                .line(70.3, R"(msg="Completed loading of configuration file")")
                .flush(70.4, appGroup, down)
                .sent(70.5)
                .text()}});
        QCOMPARE(account.members.size(), std::size_t{1});
    }

    /// Two routes with equal matchers flush groups with the same key at the same time.
    static void oneMemberWithTwoReceivers()
    {
        const auto account = explained(
            {{"a.log", member("A", "").flush(70, appGroup, down).sent(70.1, "team").sent(70.1, "ops").text()}});
        QCOMPARE(account.members.size(), std::size_t{1});
        QCOMPARE(account.stories.size(), std::size_t{2});
    }

    /// Version 0.28 does not log the group of muted alerts, and the lines of simultaneous flushes can be in any order.
    static void mutedAlertsBelongToTheirOwnGroup()
    {
        const auto muted = [](const std::string& alert) {
            return "msg=\"Notifications will not be sent for muted alerts\" alerts=[" + alert + "] reason=inhibition";
        };
        const auto mutedGroups = [](AlertmanagerLog log) {
            std::string out;
            for (const auto& story : explained({{"a.log", log.line(300, "level=debug").text()}}).stories)
                for (const auto& explanation : story.explanations)
                    if (explanation.cause == "muted")
                        out += story.target.group;
            return out;
        };
        QCOMPARE(mutedGroups(twoGroups().line(70, muted(down))), std::string(R"({}/{job="app"}:{job="app"})"));
        QCOMPARE(mutedGroups(twoGroups().line(70, muted("Other[7654321][active]"))), std::string());
    }

    /// Up to 0.27, "Notify success" has no group key. The gossip entry that has it is logged later, and is missing
    /// here.
    static void aLogThatEndsAfterItsNotification_data()
    {
        QTest::addColumn<HistoryLogs>("logs");
        const std::string other = "Other[1234567][active]";
        const std::string sameRoute = R"({}:{job="db"})", otherRoute = R"({}/{job="db"}:{job="db"})";
        const auto first = [] { return member("A", "B").sent(70.05); };
        const auto second = [] { return member("B", "A").entry(70.2, 70.05, appGroup); };
        const auto more = [&](AlertmanagerLog log, const std::string& group) {
            return log.alert(90, other).flush(100, group, other).sent(115).text();
        };
        QTest::newRow("a new group") << HistoryLogs{{"a.log", more(first(), sameRoute)}, {"b.log", second().text()}};
        QTest::newRow("a new route") << HistoryLogs{{"a.log", more(first(), otherRoute)}, {"b.log", second().text()}};
        QTest::newRow("the other member")
            << HistoryLogs{{"a.log", first().text()}, {"b.log", more(second(), sameRoute)}};
        QTest::newRow("one alone") << HistoryLogs{{"a.log", more(first(), sameRoute)}};
    }

    static void aLogThatEndsAfterItsNotification()
    {
        QFETCH(HistoryLogs, logs);
        const auto account = explained(logs);
        const auto page = halab::joined(history::writeText(account), "\n");
        QVERIFY2(account.stories.size() == 2, page.c_str());
        for (const auto& story : account.stories)
            QVERIFY2(story.messages.size() == 1 && story.explanations.empty(), page.c_str());
    }

    static void whatIsNoLogIsRefused()
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk",
            .publishedPorts = {},
            .mountedFiles = {{"notes.txt", "hello\n"}, {"am.log", "ts=2026-12-18T10:00:00Z level=info\n"}}});
        QCOMPARE(history::readFiles(host.disk(), {"notes.txt"}).error().toString(),
            std::string("notes.txt: this is not a log or a snapshot (nflog, silences) of an Alertmanager"));
        QVERIFY(!history::readFiles(host.disk(), {"gone.log"}));
        QVERIFY(!history::readFiles(host.disk(), {"am.log"}, {.files = 200, .bytes = 10}));
        const auto named = history::readFiles(host.disk(), {"pager=am.log"});
        QVERIFY(named && named->members.contains("pager"));
    }

    /// Text from a log must not begin a line of the report. Escaping control characters is left to the terminal output.
    static void aTextStaysInItsLine()
    {
        const auto account = explained({{"a.log",
            member("A", "B")
                .line(71,
                    R"(level=warn receiver=team integration=webhook[0] msg="Notify attempt failed, will retry later" attempts=1 err="no\nmessage")")
                .text()}});
        for (const auto& line : history::writeText(account))
            QVERIFY2(!line.starts_with("message"), line.c_str());
    }
};

HALAB_TEST(LogsTest, "logs")
#include "logs_test.moc"
