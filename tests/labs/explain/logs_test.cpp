// Tests that the cause of a duplicate or missing notification is diagnosed from small Alertmanager logs.

#include "base/json.h"
#include "base/text.h"
#include "explain/alertmanager_log.h"
#include "explain/logs/files.h"
#include "explain/report.h"
#include "support/registry.h"

namespace history = halab::explain;
using halab::test::AlertmanagerLogBuilder;
using halab::test::twoIntegrationsGaveUpLine, halab::test::status503Line, halab::test::gaveUpAfterTimeoutLine,
    halab::test::attemptTimedOutLine, halab::test::sigtermLine, halab::test::notifyCancelledLine,
    halab::test::connectionRefusedLine, halab::test::udpBlockedLine;
using LogsByFileName = std::map<std::string, std::string>;
Q_DECLARE_METATYPE(LogsByFileName)

class LogsTest : public QObject {
    Q_OBJECT

    inline static const std::string appGroup = R"({}:{job="app"})";
    inline static const std::string firingAlert = "InstanceDown[a79d30d][active]";
    inline static const std::string resolvedAlert = "InstanceDown[a79d30d][resolved]";

    /// Returns the log of the member `ownName`, which receives an alert at 60 s and flushes it at 70 s. If `peerName`
    /// is not empty, that peer joins the cluster first.
    static AlertmanagerLogBuilder logUpToFlush(const std::string& ownName, const std::string& peerName)
    {
        AlertmanagerLogBuilder log;
        log.start(1, ownName);
        if (!peerName.empty())
            log.peerEvent(2, peerName);
        return log.alert(60, firingAlert).flush(70, appGroup, firingAlert);
    }

    /// Returns a log in the format of 0.33, whose flush lines only give a count for each alert name.
    static AlertmanagerLogBuilder logWithAlertCounts(const std::string& ownName)
    {
        const std::string flushing =
            "msg=flushing component=dispatcher aggrGroup=" + AlertmanagerLogBuilder::quoted(appGroup) +
            " numAlerts=1 alerts=\"InstanceDown: 1\"";
        AlertmanagerLogBuilder log;
        return log.start(1, ownName)
            .alert(60, firingAlert)
            .line(70, flushing)
            .notified(71)
            .alert(300, resolvedAlert)
            .line(370, flushing)
            .notified(370);
    }

    /// Returns an Alertmanager log in which two alert groups flush at the same time. Up to Alertmanager 0.27, the log
    /// line for a failed notification does not name its group.
    static AlertmanagerLogBuilder logWithTwoGroups()
    {
        AlertmanagerLogBuilder log;
        return log.start(1, "A")
            .flush(70, R"({}/{job="app"}:{job="app"})", firingAlert)
            .flush(70, R"({}/{job="db"}:{job="db"})", "DatabaseDown[1234567][active]");
    }

    static history::DiagnosisReport diagnose(const LogsByFileName& logs)
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk", .publishedPorts = {}, .mountedFiles = logs});
        std::vector<std::string> names;
        for (const auto& [name, text] : logs)
            names.push_back(name);
        auto clusterHistory = history::readFiles(host.disk(), names);
        if (!clusterHistory)
            qFatal("%s", clusterHistory.error().toString().c_str());
        return history::explain(std::move(*clusterHistory));
    }

private Q_SLOTS:
    static void diagnosesCause_data()
    {
        QTest::addColumn<LogsByFileName>("logs");
        QTest::addColumn<std::string>("causes"); // from all stories, those with a problem first
        QTest::addColumn<std::string>("expectedAnswer"); // a substring of one of the diagnoses
        const auto addRow = [](const char* name, const LogsByFileName& logs, const char* causes, const char* answer) {
            QTest::newRow(name) << logs << std::string(causes) << std::string(answer);
        };
        addRow("once",
            {{"a.log", logUpToFlush("A", "B").notified(71).text()},
                {"b.log", logUpToFlush("B", "A").gossipEntry(71.2, 71, appGroup).text()}},
            "", "");
        addRow("a turn that was too short",
            {{"a.log", logUpToFlush("A", "B").notified(74).gossipEntry(75.2, 75, appGroup).text()},
                {"b.log", logUpToFlush("B", "A").gossipEntry(74.1, 74, appGroup).notified(75).text()}},
            "short-turn", "b waited only about 1 s for its turn, and team took 4 s to answer a.");
        addRow("a turn that was too short, and its message the first",
            {{"a.log", logUpToFlush("A", "B").gossipEntry(71.6, 71.5, appGroup).notified(78).text()},
                {"b.log", logUpToFlush("B", "A").notified(71.5).text()}},
            "short-turn", "Two notifications came because b waited less than 1.5 s");
        addRow("only one of the logs",
            {{"b.log", logUpToFlush("B", "A").gossipEntry(74.1, 74, appGroup).notified(75).text()}}, "short-turn",
            "b waited less than 4.1 s for its turn, and the notification of another Alertmanager was not delivered "
            "yet.");
        addRow("a member that slept",
            {{"a.log", logUpToFlush("A", "B").notified(110).text()},
                {"b.log",
                    logUpToFlush("B", "A")
                        .line(76,
                            R"(memberlist="2026/12/18 10:01:16 [INFO] memberlist: Suspect A has failed, no acks received\n")")
                        .notified(85.1)
                        .text()}},
            "slept", "a was suspended or overloaded when it had to notify");
        addRow("a member that slept, in logs without its gossip name",
            {{"a.log", AlertmanagerLogBuilder().flush(70, appGroup, firingAlert).notified(75.5).text()},
                {"b.log",
                    AlertmanagerLogBuilder()
                        .flush(70, appGroup, firingAlert)
                        .line(72.5,
                            R"(memberlist="2026/12/18 10:01:12 [INFO] memberlist: Suspect A has failed, no acks received\n")")
                        .notified(74)
                        .text()}},
            "unknown", "The logs do not say why");
        addRow("members that do not see each other",
            {{"a.log", logUpToFlush("A", "").notified(71).text()},
                {"b.log", logUpToFlush("B", "").notified(71.3).text()}},
            "not-connected", "b did not see a in its cluster");
        const std::string otherAlert = "DiskFull[1234567][active]";
        AlertmanagerLogBuilder balanced;
        balanced.start(1, "B");
        balanced.peerEvent(2, "A");
        addRow("alerts spread by a balancer",
            {{"a.log", logUpToFlush("A", "B").notified(71).text()},
                {"b.log", balanced.alert(60, otherAlert).flush(70, appGroup, otherAlert).notified(85).text()}},
            "alerts-spread", "a and b had received different alerts");
        addRow("no cluster at all",
            {{"a.log", logUpToFlush("", "").notified(71).text()},
                {"b.log", logUpToFlush("", "").notified(71.3).text()}},
            "not-connected", "did not see");
        addRow("a reminder",
            {{"a.log", logUpToFlush("A", "B").notified(71).flush(3672, appGroup, firingAlert).notified(3672).text()},
                {"b.log",
                    logUpToFlush("B", "A").gossipEntry(71.2, 71, appGroup).gossipEntry(3672.2, 3672, appGroup).text()}},
            "reminder", "is a reminder: the alerts were still firing after repeat_interval, 1h.");
        addRow("it is over",
            {{"a.log",
                logUpToFlush("A", "B")
                    .notified(71)
                    .alert(300, resolvedAlert)
                    .flush(370, appGroup, resolvedAlert)
                    .notified(370)
                    .text()}},
            "news", "The second notification says that all alerts");
        addRow("one more alert",
            {{"a.log",
                logUpToFlush("A", "B")
                    .notified(71)
                    .flush(370, appGroup, firingAlert + " InstanceDown[1234567][active]")
                    .notified(370)
                    .text()}},
            "news", "reports 1 more alert");
        addRow("two alerts that differ in a label",
            {{"a.log",
                AlertmanagerLogBuilder()
                    .flush(70, R"({}:{job="app", replica="x"})", "Down[1111111][active]")
                    .notified(70.1)
                    .flush(71, R"({}:{job="app", replica="y"})", "Down[2222222][active]")
                    .notified(71.1)
                    .text()}},
            "two-alerts", "two alerts, which differ in replica");
        addRow("two routes",
            {{"a.log",
                AlertmanagerLogBuilder()
                    .flush(70, R"({}/{job="app"}:{})", firingAlert)
                    .notified(70.1)
                    .flush(70.5, R"({}/{severity="page"}:{})", firingAlert)
                    .notified(70.6)
                    .text()}},
            "two-routes", R"(two routes lead to team: {}/{job="app"} and {}/{severity="page"})");
        addRow("two routes at once",
            {{"a.log",
                AlertmanagerLogBuilder()
                    .flush(70, R"({}/{job="app"}:{})", firingAlert)
                    .flush(70, R"({}/{severity="page"}:{})", firingAlert)
                    .notifiedForGroup(70.1, R"({}/{job="app"}:{})")
                    .notifiedForGroup(70.1, R"({}/{severity="page"}:{})")
                    .text()}},
            "two-routes", R"(two routes lead to team: {}/{job="app"} and {}/{severity="page"})");
        addRow("a lost notification log",
            {{"a.log",
                logUpToFlush("A", "")
                    .notified(71)
                    .line(75, sigtermLine)
                    .start(80, "A2")
                    .flush(90, appGroup, firingAlert)
                    .notified(90.1)
                    .text()}},
            "forgotten", "a had restarted");
        addRow("a crash",
            {{"a.log",
                logUpToFlush("A", "")
                    .notified(71)
                    .start(80, "A2")
                    .flush(90, appGroup, firingAlert)
                    .notified(90.1)
                    .text()}},
            "forgotten", "a had crashed or was killed");
        addRow("killed while it sent",
            {{"a.log", logUpToFlush("A", "B").text()}, {"b.log", logUpToFlush("B", "A").notified(85.1).text()}},
            "interrupted",
            "team may have received 1 more notification: the log of a ends 0 s after it flushed the group.");
        addRow("killed and started again while it sent",
            {{"a.log", logUpToFlush("A", "").start(80, "A2").flush(90, appGroup, firingAlert).notified(90.1).text()}},
            "interrupted", "a flushed the group, and crashed or was killed");
        addRow("stopped while it sent",
            {{"a.log", logUpToFlush("A", "B").line(71, sigtermLine).line(71.1, notifyCancelledLine).text()},
                {"b.log", logUpToFlush("B", "A").notified(85.1).text()}},
            "interrupted", "team may have received 1 more notification: a was stopped before the answer came.");
        addRow("reloaded while it sent",
            {{"a.log",
                logUpToFlush("A", "")
                    .line(70.3, R"(msg="Completed loading of configuration file")")
                    .flush(70.4, appGroup, firingAlert)
                    .line(70.41, notifyCancelledLine)
                    .notified(70.5)
                    .text()}},
            "interrupted", "team may have received 1 more notification: a reloaded its configuration");
        addRow("contact that was lost",
            {{"a.log",
                 AlertmanagerLogBuilder()
                     .start(1, "A")
                     .peerEvent(2, "B")
                     .peerEvent(40, "B", "Leave")
                     .alert(60, firingAlert)
                     .flush(70, appGroup, firingAlert)
                     .notified(70.1)
                     .text()},
                {"b.log", logUpToFlush("B", "A").notified(85.1).text()}},
            "not-connected", "a had lost contact with b 30 s earlier");
        addRow("two configurations",
            {{"a.log", logUpToFlush("A", "B").notified(70.1).text()},
                {"b.log",
                    AlertmanagerLogBuilder()
                        .start(1, "B")
                        .peerEvent(2, "A")
                        .alert(60, firingAlert)
                        .flush(70, R"({}:{alertname="InstanceDown", job="app"})", firingAlert)
                        .notified(85.1)
                        .text()}},
            "two-configurations",
            "a and b have different configurations: a puts the alert into the group {job=\"app\"}");
        addRow("two groups at once",
            {{"a.log",
                AlertmanagerLogBuilder()
                    .flush(70, R"({}:{job="app", replica="x"})", "Down[1111111][active]")
                    .flush(70, R"({}:{job="app", replica="y"})", "Down[2222222][active]")
                    .notified(70.1)
                    .notified(70.1)
                    .text()}},
            "two-alerts", "two alerts, which differ in replica");
        addRow("nobody knows, though a log ends",
            {{"a.log", logUpToFlush("A", "B").flush(370, appGroup, firingAlert).text()},
                {"b.log", logUpToFlush("B", "A").flush(370, appGroup, firingAlert).text()}},
            "unknown", "The logs do not say why nobody was notified.");
        addRow("all notification logs lost",
            {{"a.log", logUpToFlush("A", "B").notified(71).start(80, "A2").peerEvent(81, "B2").text()},
                {"b.log",
                    logUpToFlush("B", "A")
                        .gossipEntry(71.2, 71, appGroup)
                        .start(80, "B2")
                        .peerEvent(81, "A2")
                        .flush(90, appGroup, firingAlert)
                        .notified(90.1)
                        .text()}},
            "forgotten", "all Alertmanagers had restarted");
        addRow("a round that was overtaken",
            {{"a.log",
                 logUpToFlush("A", "B")
                     .notified(71)
                     .alert(75.5, resolvedAlert)
                     .flush(76, appGroup, resolvedAlert)
                     .notified(76.1)
                     .text()},
                {"b.log",
                    logUpToFlush("B", "A")
                        .gossipEntry(71.2, 71, appGroup)
                        .flush(75, appGroup, firingAlert)
                        .alert(75.5, resolvedAlert)
                        .gossipEntry(76.2, 76.1, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                        .notified(78)
                        .text()}},
            "news overtaken", "is out of date. b had flushed the group 3 s earlier");
        addRow("alerts that are only counted",
            {{"a.log", logWithAlertCounts("A").text()}, {"b.log", AlertmanagerLogBuilder().start(1, "B").text()}},
            "news", "The second notification says that all alerts");
        addRow("a reload that changes the group",
            {{"a.log",
                logUpToFlush("A", "")
                    .notified(70.1)
                    .line(80, R"(msg="Completed loading of configuration file")")
                    .flush(80.1, R"({}/{job="app"}:{job="app"})", firingAlert)
                    .notified(80.2)
                    .text()}},
            "regrouped", "a loaded a configuration that puts the alert into another group");
        addRow("refused at first",
            {{"a.log", logUpToFlush("A", "B").notified(74, "team", 3).gossipEntry(75.2, 75, appGroup).text()},
                {"b.log", logUpToFlush("B", "A").gossipEntry(74.1, 74, appGroup).notified(75).text()}},
            "short-turn retries", "team accepted the notification of a only after 4 s, on attempt 3");
        addRow("refused",
            {{"a.log",
                logUpToFlush("A", "B")
                    .line(71,
                        R"(level=error msg="Notify for alerts failed" err="team/webhook[0]: notify retry canceled due to unrecoverable error after 1 attempts: status code 400")")
                    .text()}},
            "refused", "team did not accept the notification, but answered with an error: 1 attempt by a");
        addRow("no answer in time",
            {{"a.log", logUpToFlush("A", "B").line(75, attemptTimedOutLine).line(90, gaveUpAfterTimeoutLine).text()}},
            "no-answer", "these attempts may have arrived: 3 attempts by a.");
        addRow("stopped during the next flush",
            {{"a.log",
                logUpToFlush("A", "")
                    .line(90, gaveUpAfterTimeoutLine)
                    .flush(90.1, appGroup, firingAlert)
                    .line(91, sigtermLine)
                    .text()}},
            "no-answer", "these attempts may have arrived: 4 attempts by a.");
        addRow("nothing was reached", {{"a.log", logUpToFlush("A", "B").line(90, connectionRefusedLine).text()}},
            "refused", "No notification came because team could not be reached");
        addRow("one of two groups failed", {{"a.log", logWithTwoGroups().line(90, gaveUpAfterTimeoutLine).text()}},
            "group-not-named group-not-named", "a failed to notify team, but the log does not say for which group.");
        addRow("both groups failed",
            {{"a.log", logWithTwoGroups().line(90, gaveUpAfterTimeoutLine).line(90.1, gaveUpAfterTimeoutLine).text()}},
            "no-answer no-answer", "these attempts may have arrived: 3 attempts by a.");
        addRow("a failure beside a success",
            {{"a.log", logWithTwoGroups().notified(70.1).line(90, gaveUpAfterTimeoutLine).text()},
                {"b.log",
                    AlertmanagerLogBuilder()
                        .start(1, "B")
                        .gossipEntry(70.2, 70.1, R"({}/{job="db"}:{job="db"})")
                        .text()}},
            "no-answer", "these attempts may have arrived: 3 attempts by a.");
        addRow("a failure beside another receiver",
            {{"a.log", logWithTwoGroups().notified(70.1, "other").line(90, gaveUpAfterTimeoutLine).text()},
                {"b.log",
                    AlertmanagerLogBuilder()
                        .start(1, "B")
                        .gossipEntry(70.2, 70.1, R"({}/{job="db"}:{job="db"})", "other")
                        .text()}},
            "no-answer", "these attempts may have arrived: 3 attempts by a.");
        addRow("news of one of two groups",
            {{"a.log",
                logWithTwoGroups()
                    .notified(70.1)
                    .notified(70.1)
                    .flush(370, R"({}/{job="app"}:{job="app"})", firingAlert + " InstanceDown[1234567][active]")
                    .flush(370, R"({}/{job="db"}:{job="db"})", "DatabaseDown[1234567][active]")
                    .notified(370.1)
                    .text()}},
            "news", "reports 1 more alert");
        addRow("two integrations of one receiver",
            {{"a.log", logUpToFlush("A", "B").line(90, twoIntegrationsGaveUpLine).text()}}, "refused no-answer",
            "No notification came because team could not be reached: 2 attempts by a.");
        addRow("accepted at last",
            {{"a.log", logUpToFlush("A", "B").line(70.1, status503Line).notified(74, "team", 3).text()}}, "retries",
            "team may have received 2 more notifications, because Alertmanager tried again: 3 attempts by a.");
        addRow("gossip without UDP",
            {{"a.log", logUpToFlush("A", "B").notified(70.1).text()},
                {"b.log", logUpToFlush("B", "A").line(75, udpBlockedLine).notified(85.1).text()}},
            "udp-blocked", "gossip over UDP does not get through between a and b");
        addRow("gossip that did not come",
            {{"a.log", logUpToFlush("A", "B").notified(70.1).text()},
                {"b.log", logUpToFlush("B", "A").notified(85.1).text()}},
            "gossip-lost", "the log entry of a had not reached b when b checked, 14.9 s later.");
        addRow("only one heard of the end",
            {{"a.log",
                 logUpToFlush("A", "B")
                     .notified(71)
                     .alert(300, resolvedAlert)
                     .flush(370, appGroup, resolvedAlert)
                     .notified(370.1)
                     .text()},
                {"b.log",
                    logUpToFlush("B", "A")
                        .gossipEntry(71.2, 71, appGroup)
                        .gossipEntry(370.2, 370.1, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                        .flush(371, appGroup, firingAlert)
                        .notified(386)
                        .text()}},
            "news resolved-missed", "says that InstanceDown is firing, because b never received that it was resolved.");
        addRow("only one heard of the end, and flushed later",
            {{"a.log",
                 logUpToFlush("A", "B")
                     .notified(71)
                     .alert(300, resolvedAlert)
                     .flush(370.1, appGroup, resolvedAlert)
                     .notified(370.2)
                     .text()},
                {"b.log",
                    logUpToFlush("B", "A")
                        .gossipEntry(71.2, 71, appGroup)
                        .flush(370, appGroup, firingAlert)
                        .gossipEntry(370.3, 370.2, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                        .notified(385)
                        .text()}},
            "news resolved-missed", "says that InstanceDown is firing, because b never received that it was resolved.");
        addRow("only the log of the one that did not hear of it",
            {{"b.log",
                logUpToFlush("B", "A")
                    .gossipEntry(71.2, 71, appGroup)
                    .gossipEntry(370.2, 370.1, appGroup, "team", "resolved_alerts:17276406486253991185 ")
                    .flush(371, appGroup, firingAlert)
                    .notified(386)
                    .text()}},
            "news resolved-missed", "says that InstanceDown is firing, because b never received that it was resolved.");
        addRow("it fires once more",
            {{"a.log",
                logUpToFlush("A", "B")
                    .notified(71)
                    .alert(300, resolvedAlert)
                    .flush(370, appGroup, resolvedAlert)
                    .notified(370.1)
                    .alert(500, firingAlert)
                    .flush(670, appGroup, firingAlert)
                    .notified(670.1)
                    .text()}},
            "news news", "reports 1 alert firing again after “resolved”.");
        addRow("older than the logs",
            {{"a.log",
                AlertmanagerLogBuilder()
                    .flush(70, appGroup, firingAlert)
                    .alert(80, firingAlert)
                    .line(300, "level=debug")
                    .text()}},
            "earlier", "The alerts are older than these logs");
        addRow("muted",
            {{"a.log",
                logUpToFlush("A", "B").line(70, R"(msg="Notifications not sent, route is within mute time")").text()}},
            "muted", "because of a time interval of its route");
        addRow("the log ends", {{"a.log", logUpToFlush("B", "A").text()}}, "ended",
            "The log of a ends 0 s after the flush");
        addRow("nobody knows", {{"a.log", logUpToFlush("A", "B").line(300, "level=debug").text()}}, "unknown",
            "The logs do not say");
    }

    static void diagnosesCause()
    {
        QFETCH(LogsByFileName, logs);
        QFETCH(std::string, causes);
        QFETCH(std::string, expectedAnswer);
        const auto report = diagnose(logs);
        std::string actualCauses, answers;
        for (const auto& story : report.stories)
            for (const auto& explanation : story.explanations) {
                actualCauses += (actualCauses.empty() ? "" : " ") + explanation.cause;
                answers += explanation.diagnosis.summary + "\n";
            }
        std::string reportText;
        for (const auto& line : history::writeText(report))
            reportText += line + "\n";
        QVERIFY2(actualCauses == causes, reportText.c_str());
        QVERIFY2(answers.contains(expectedAnswer), reportText.c_str());
        QVERIFY(halab::json::parse(history::writeJson(report)).has_value());
    }

    /// The clock of member B is one minute ahead. B's notification log entry therefore seems to reach member A before
    /// it was written. A's entry seems to reach B one minute late.
    static void leadsWithTheReasonOfAnExit()
    {
        const auto log = AlertmanagerLogBuilder().start(1, "").line(2,
            "level=error msg=\"unable to initialize gossip mesh\" err=\"listen tcp :9094: bind: address already in "
            "use\"");
        const std::string text = halab::joined(history::writeText(diagnose({{"a.log", log.text()}})), "\n");
        QVERIFY2(text.contains("Alertmanager exited") && text.contains("Another process has this port") &&
                !text.contains("log.level"),
            text.c_str());
    }

    static void correctsClockSkew()
    {
        const auto report =
            diagnose({{"a.log", logUpToFlush("A", "B").notified(74).gossipEntry(75.2, 135, appGroup).text()},
                {"b.log",
                    AlertmanagerLogBuilder()
                        .start(61, "B")
                        .peerEvent(62, "A")
                        .alert(120, firingAlert)
                        .flush(130, appGroup, firingAlert)
                        .gossipEntry(134.2, 74, appGroup)
                        .notified(135)
                        .text()}});
        QCOMPARE(report.members.at("b").clockOffset, halab::Duration(std::chrono::seconds{60}));
        QCOMPARE(report.stories.at(0).explanations.at(0).cause, std::string("short-turn"));
    }

    static void identifiesOwnPeerName_data()
    {
        // Each character stands for one line in the startup log of member B. "A" or "B" logs that this member joins.
        // "a" or "b" logs "peer rejoined" for this member. "." logs an incoming connection.
        QTest::addColumn<QString>("start");
        QTest::newRow("itself first") << "B.Aa";
        QTest::newRow("a peer gets in first") << ".AaB";
        QTest::newRow("a peer knocks first, and gets in second") << ".BAa";
        QTest::newRow("it is one of its own peers") << "Bb.Aa";
        QTest::newRow("likewise, and the other one is not") << "Bb.A";
    }
    static void identifiesOwnPeerName()
    {
        QFETCH(const QString, start);
        AlertmanagerLogBuilder log;
        log.start(1, {});
        for (const auto symbol : start) {
            const auto name = QString(symbol.toUpper()).toStdString();
            if (symbol == u'.')
                log.line(1, R"(level=debug memberlist="[DEBUG] memberlist: Stream connection from=127.0.0.1:39248")");
            else if (symbol.isLower())
                log.line(1, R"(level=debug msg="peer rejoined" peer=)" + name);
            else
                log.peerEvent(1, name);
        }
        // Alertmanager 0.33 logs only the second of these lines.
        for (const char* nextLine : {R"(level=info msg="Completed loading of configuration file")",
                 R"(level=info msg="gossip not settled" polls=0 before=0 now=2)"}) {
            auto whole = log;
            whole.line(2, nextLine)
                .alert(60, firingAlert)
                .flush(70, appGroup, firingAlert)
                .gossipEntry(74.2, 74, appGroup)
                .notified(75);
            const auto report =
                diagnose({{"a.log", logUpToFlush("A", "B").notified(74).text()}, {"b.log", whole.text()}});
            QCOMPARE(report.stories.at(0).positions, (std::map<std::string, int>{{"a", 0}, {"b", 1}}));
        }
    }

    /// A suspended Alertmanager receives gossip late, although the clocks agree. The delay must not be mistaken for
    /// clock skew.
    static void delayedGossipIsNotClockSkew()
    {
        const auto report =
            diagnose({{"a.log", logUpToFlush("A", "B").gossipEntry(90, 71, appGroup).notified(90.1).text()},
                {"b.log", logUpToFlush("B", "A").notified(71).gossipEntry(90.3, 90.1, appGroup).text()}});
        QCOMPARE(report.members.at("a").clockOffset, halab::Duration{});
        QCOMPARE(report.members.at("b").clockOffset, halab::Duration{});
    }

    static void reloadDoesNotCountAsSecondMember()
    {
        const auto report = diagnose({{"a.log",
            logUpToFlush("A", "")
                .line(70.3, R"(msg="Completed loading of configuration file")")
                .flush(70.4, appGroup, firingAlert)
                .notified(70.5)
                .text()}});
        QCOMPARE(report.members.size(), std::size_t{1});
    }

    /// Two routes with equal matchers flush groups with the same key at the same time. The repeated flush line must not
    /// be mistaken for a second Alertmanager in the log.
    static void twoReceiversDoNotCountAsTwoMembers()
    {
        const auto report = diagnose({{"a.log",
            logUpToFlush("A", "")
                .flush(70, appGroup, firingAlert)
                .notified(70.1, "team")
                .notified(70.1, "ops")
                .text()}});
        QCOMPARE(report.members.size(), std::size_t{1});
        QCOMPARE(report.stories.size(), std::size_t{2});
    }

    /// A "muted alerts" log line must be attributed to the group that contains those alerts. Version 0.28 does not log
    /// that group, and the lines of simultaneous flushes can be in any order.
    static void mutedAlertsBelongToTheirOwnGroup()
    {
        const auto mutedLine = [](const std::string& alert) {
            return "msg=\"Notifications will not be sent for muted alerts\" alerts=[" + alert + "] reason=inhibition";
        };
        const auto mutedGroups = [](AlertmanagerLogBuilder log) {
            std::string out;
            for (const auto& story : diagnose({{"a.log", log.line(300, "level=debug").text()}}).stories)
                for (const auto& explanation : story.explanations)
                    if (explanation.cause == "muted")
                        out += story.target.group;
            return out;
        };
        QCOMPARE(mutedGroups(logWithTwoGroups().line(70, mutedLine(firingAlert))),
            std::string(R"({}/{job="app"}:{job="app"})"));
        QCOMPARE(mutedGroups(logWithTwoGroups().line(70, mutedLine("Other[7654321][active]"))), std::string());
    }

    /// Up to 0.27, the line "Notify success" has no group key. The key normally comes from a gossiped entry that is
    /// logged later. These logs end before that entry, but the notification must still be attributed to its group.
    static void attributesNotificationAtEndOfLog_data()
    {
        QTest::addColumn<LogsByFileName>("logs");
        const std::string otherAlert = "Other[1234567][active]";
        const std::string sameRoute = R"({}:{job="db"})", otherRoute = R"({}/{job="db"}:{job="db"})";
        const auto senderLog = [] { return logUpToFlush("A", "B").notified(70.05); };
        const auto peerLog = [] { return logUpToFlush("B", "A").gossipEntry(70.2, 70.05, appGroup); };
        const auto withSecondGroup = [&](AlertmanagerLogBuilder log, const std::string& group) {
            return log.alert(90, otherAlert).flush(100, group, otherAlert).notified(115).text();
        };
        QTest::newRow("a new group") << LogsByFileName{
            {"a.log", withSecondGroup(senderLog(), sameRoute)}, {"b.log", peerLog().text()}};
        QTest::newRow("a new route") << LogsByFileName{
            {"a.log", withSecondGroup(senderLog(), otherRoute)}, {"b.log", peerLog().text()}};
        QTest::newRow("the other member")
            << LogsByFileName{{"a.log", senderLog().text()}, {"b.log", withSecondGroup(peerLog(), sameRoute)}};
        QTest::newRow("one alone") << LogsByFileName{{"a.log", withSecondGroup(senderLog(), sameRoute)}};
    }

    static void attributesNotificationAtEndOfLog()
    {
        QFETCH(LogsByFileName, logs);
        const auto report = diagnose(logs);
        const auto reportText = halab::joined(history::writeText(report), "\n");
        QVERIFY2(report.stories.size() == 2, reportText.c_str());
        for (const auto& story : report.stories)
            QVERIFY2(story.notifications.size() == 1 && story.explanations.empty(), reportText.c_str());
    }

    static void rejectsInvalidMissingAndOversizedFiles()
    {
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk",
            .publishedPorts = {},
            .mountedFiles = {{"notes.txt", "hello\n"}, {"am.log", "ts=2026-12-18T10:00:00Z level=info\n"}}});
        QCOMPARE(history::readFiles(host.disk(), {"notes.txt"}).error().toString(),
            std::string("notes.txt: this is not a log or a snapshot (nflog, silences) of an Alertmanager"));
        QVERIFY(!history::readFiles(host.disk(), {"gone.log"}));
        QVERIFY(!history::readFiles(host.disk(), {"am.log"}, {.filesMax = 200, .bytesMax = 10}));
        const auto named = history::readFiles(host.disk(), {"pager=am.log"});
        QVERIFY(named && named->members.contains("pager"));
    }

    /// A newline in logged text must not make writeText() return the rest of that text as a separate line. Escaping
    /// control characters is left to the terminal output.
    static void loggedNewlineDoesNotStartReportLine()
    {
        const auto report = diagnose({{"a.log",
            logUpToFlush("A", "B")
                .line(71,
                    R"(level=warn receiver=team integration=webhook[0] msg="Notify attempt failed, will retry later" attempts=1 err="no\nmessage")")
                .text()}});
        for (const auto& line : history::writeText(report))
            QVERIFY2(!line.starts_with("message"), line.c_str());
    }
};

HALAB_TEST(LogsTest, "logs")
#include "logs_test.moc"
