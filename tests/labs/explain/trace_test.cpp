// Tests diagnosing duplicates from the trace of simulated nodes: two Alertmanagers with a peer timeout of 1 s, and a
// pager that takes 4 s to respond.

#include "explain/history/trace.h"
#include "explain/report.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "support/registry.h"

#include <QFile>
#include <QTemporaryDir>

using namespace halab;
using namespace std::chrono_literals;

class TraceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void diagnosesShortPeerTimeout_data()
    {
        QTest::addColumn<std::string>("timeout");
        QTest::addColumn<std::string>("cause"); // empty if no duplicate is expected
        QTest::newRow("1 s") << std::string("1s") << std::string("short-turn");
        QTest::newRow("15 s") << std::string("15s") << std::string();
    }

    static void diagnosesShortPeerTimeout()
    {
        QFETCH(std::string, timeout);
        QFETCH(std::string, cause);
        const auto report = runAndDiagnose(timeout, 60s);
        const auto reportText = formatReport(report);
        QCOMPARE(report.members.size(), std::size_t{2});
        QVERIFY2(report.stories.size() == 1, reportText.c_str());
        const auto& story = report.stories.front();
        QVERIFY2(story.notifications.size() == (cause.empty() ? 1 : 2), reportText.c_str());
        QVERIFY2(story.explanations.size() == story.notifications.size() - 1, reportText.c_str());
        if (!cause.empty()) {
            QVERIFY2(story.explanations.front().cause == cause, reportText.c_str());
            QVERIFY2(
                reportText.contains("waited only 1 s for its turn, and team took 4 s to answer"), reportText.c_str());
        }
    }

    /// Before the pager has responded, the report gives the arrival times and says that the response is pending.
    static void reportsPendingReceiverResponse()
    {
        const auto report = runAndDiagnose("1s", 3500ms);
        const auto reportText = formatReport(report);
        QVERIFY2(report.stories.size() == 1 && report.stories.front().notifications.size() == 2, reportText.c_str());
        const auto& messages = report.stories.front().notifications;
        QCOMPARE(messages[0].member, std::string("am-1"));
        const auto interval = messages[1].at - messages[0].at;
        QVERIFY2(interval > 900ms && interval < 1200ms, reportText.c_str());
        QVERIFY2(
            reportText.contains("waited only 1 s for its turn, and the notification of am-1 was not delivered yet"),
            reportText.c_str());
        QVERIFY2(reportText.contains("has not answered yet"), reportText.c_str());
    }

    /// In the exercise "ghost", one member flushes while the alert is still firing. That member sends its "firing"
    /// notification only after its peer has sent "resolved".
    static void diagnosesStaleFiringNotification()
    {
        std::vector<Event> events;
        auto session =
            lab::Session::open({.labFolder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/ghost",
                .runtime = "simulated",
                .timing = "classroom",
                .headless = true,
                .listener = [&](const Event& event) { events.push_back(event); }});
        QVERIFY(session);
        auto& world = (*session)->world();
        QVERIFY(world.runUntil([&] { return (*session)->runner().isReady(); }, 2min));
        for (int step = 0; step < 2; ++step) {
            QVERIFY((*session)->solveStep());
            QVERIFY(world.runUntil([&] { return (*session)->runner().currentStep() > step; }, 15min));
        }
        world.runUntil([] { return false; }, 6s);
        const auto report = halab::explain::explain(halab::explain::readTrace(events));
        const auto isStale = [](const auto& explanation) { return explanation.cause == "overtaken"; };
        QVERIFY2(std::ranges::any_of(report.stories,
                     [&](const auto& story) { return std::ranges::any_of(story.explanations, isStale); }),
            formatReport(report).c_str());
    }

private:
    /// Posts an alert to both Alertmanagers, runs the lab for `duration`, and returns the diagnosis of its trace.
    static halab::explain::DiagnosisReport runAndDiagnose(const std::string& peerTimeout, Duration duration)
    {
        const QTemporaryDir folder;
        writeLabFile(folder, "am.yml",
            "route: {receiver: team, group_wait: 1s, group_interval: 5m, repeat_interval: 1h}\n"
            "receivers: [{name: team, webhook_configs: [{url: 'http://pager:8080/'}]}]\n");
        writeLabFile(folder, "lab.yaml", labYaml(peerTimeout));
        std::vector<Event> events;
        auto session = lab::Session::open({.labFolder = folder.path().toStdString(),
            .runtime = "simulated",
            .headless = true,
            .listener = [&](const Event& event) { events.push_back(event); }});
        if (!session)
            qFatal("%s", session.error().toString().c_str());
        auto& world = (*session)->world();
        if (!world.runUntil([&] { return (*session)->runner().isReady(); }, 2min) || !(*session)->solveStep())
            qFatal("the lab does not begin");
        world.runUntil([] { return false; }, duration);
        return halab::explain::explain(halab::explain::readTrace(events));
    }

    static std::string formatReport(const halab::explain::DiagnosisReport& report)
    {
        std::string reportText;
        for (const auto& line : writeText(report))
            reportText += line + "\n";
        return reportText;
    }

    static void writeLabFile(const QTemporaryDir& folder, const QString& name, const std::string& text)
    {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray::fromStdString(text));
    }

    static std::string labYaml(const std::string& peerTimeout)
    {
        return R"(halab: 1
id: twice
title: Twice
runtimes: [simulated]
seed: 3
timings: {only: {}}
topology:
  defaults: {alertmanager: {files: {/am.yml: am.yml}, args: {config.file: /am.yml, cluster.peer: ["am-1:9094", "am-2:9094"], cluster.peer-timeout: )" +
            peerTimeout + R"(}}}
  nodes:
    am-1: {kind: alertmanager}
    am-2: {kind: alertmanager}
    pager: {kind: receiver, args: {answer.delay: 4s}}
ready: [{id: up, title: the cluster has settled, event: {kind: cluster.settled, at: am-2}, eventually: {within: 1m}}]
steps:
  - id: tell
    title: Tell both
    text: Tell both.
    kind: do
    solve: [{alert.post: {at: am-1, labels: {alertname: Fire}}}, {alert.post: {at: am-2, labels: {alertname: Fire}}}]
    checks: [{id: one, points: 100, am.alert: {at: [am-1, am-2], match: {alertname: Fire}}, eventually: {within: 5s}, pass: Told.}]
finish: {text: The end.}
grading: {pass: 70}
)";
    }
};

HALAB_TEST(TraceTest, "trace")
#include "trace_test.moc"
