// Tests complete drills of a small HA pair that has one configuration flaw or none.

#include "lab/drilled_pair.h"
#include "lab/live/drill_recording.h"
#include "lab/recording/recording.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class DrillTest : public QObject {
    Q_OBJECT

    using Drill = halab::drill::Drill;
    using FailureKind = halab::drill::DrillFailure::Kind;
    using DrillOptions = halab::drill::DrillOptions;
    using DrillReport = halab::drill::DrillReport;

    /// A change for pairWithChanges() that removes the DiskFull rule from prom-2.
    static constexpr char missingRuleChange[] = "rules-2 | - {alert: DiskFull | # ";

    static DrillReport runDrill(const QString& changes, DrillOptions options)
    {
        Drill runner(halab::test::drilled::pairWithChanges(changes), std::move(options));
        runner.finish();
        return runner.report();
    }

    static QString avoidableFindingIds(const DrillReport& report)
    {
        QStringList out;
        for (const auto& finding : report.findings)
            if (!finding.isUnavoidable())
                out << QString::fromStdString(finding.id);
        return out.join(u' ');
    }

    static QString reportText(const DrillReport& report) { return halab::test::drilled::formatDrillReport(report); }

private Q_SLOTS:
    void detectsFlaw_data()
    {
        for (const char* column : {"changes", "failures", "expectedFindings"})
            QTest::addColumn<QString>(column);
        const auto row = [](const char* name, const QString& changes, const char* failures, const char* found) {
            QTest::newRow(name) << changes << QString(failures) << QString(found);
        };
        const char* lostAlertFindings = "notified:kill:prom-1 truthful:kill:prom-1";
        row("none", "", "machine-off a", "");
        row("none, both restart", "", "restart am-1 + restart am-2", "");
        row("one lacks the rule", missingRuleChange, "kill prom-1", lostAlertFindings);
        row("one lacks the target", "prom-2 | ['db:8080'] | []", "kill prom-1", lostAlertFindings);
        row("one drops the metric",
            "prom-2 | metric_relabel_configs: [] | metric_relabel_configs: [{action: drop, source_labels: [__name__], "
            "regex: db_.*}]",
            "kill prom-1", lostAlertFindings);
        row("one waits longer", "rules-2 | 0.1', for: 40s | 0.1', for: 3m", "kill prom-1", "in-time:kill:prom-1");
        row("the replica label stays", "prom | regex: replica | regex: other", "", "once:nothing");
        row("no peers", R"(lab | , cluster.peer: ["am-1:9094", "am-2:9094"] | )", "", "once:nothing silenced:nothing");
        row("an Alertmanager of another cluster",
            R"(lab | , cluster.peer: ["am-1:9094", "am-2:9094"] | )"
            "\nprom | ['am-1:9093', 'am-2:9093'] | ['am-2:9093']",
            "", "");
        row("a long peer timeout", "lab | like: \"0.33\" | like: \"0.33\", cluster.peer-timeout: 3m", "cut am-1 pager",
            "in-time:cut:am-1,pager noticed:cut:am-1,pager");
        row("the news inhibits",
            "am | receivers: | inhibit_rules: [{source_match: {severity: urgent}, target_match: {severity: "
            "page}}]\\nreceivers:",
            "kill am-2", "notified:kill:am-2");
        row("the news opens the group", "am | group_by: [alertname] | group_by: [site]", "kill am-2",
            "in-time:kill:am-2");
        row("the news goes to nobody",
            "am |   routes: |   routes:\\n    - {match: {severity: urgent}, receiver: nobody}", "kill am-2",
            "noticed:kill:am-2");
        row("nobody watches", "prom | , 'am-1:9093', 'am-2:9093']}]\\n | ]}]\\n", "kill am-2", "noticed:kill:am-2");
        row("discovery may watch",
            "prom | , 'am-1:9093', 'am-2:9093']}]\\n | ]}]\\n  - {job_name: found, dns_sd_configs: [{names: "
            "[am.example]}]}\\n",
            "kill am-2", "");
        row("a route for labels of the series",
            "am-2 |   routes: |   routes:\\n    - {match: {team: db}, receiver: nobody}", "kill am-1",
            "notified:kill:am-1");
        row("a bridge on each machine",
            "am-2 | pager:8080 | bridge:8080\n"
            "lab | pager: {kind: receiver} | pager: {kind: receiver, machine: a}\\n    bridge: {kind: receiver, "
            "machine: b}",
            "slow-receiver pager 20", "");
        row("a short timeout", "am | pager:8080/' | pager:8080/', timeout: 2s", "slow-receiver pager 5",
            "once:slow-receiver:pager");
        row("a short timeout in a shared group",
            "am | pager:8080/' | pager:8080/', timeout: 2s\nam | [alertname] | [site]", "slow-receiver pager 5",
            "once:slow-receiver:pager");
        row("no volumes", "lab | kind: alertmanager, | kind: alertmanager, volume: false,",
            "restart am-1 + restart am-2", "once:restart:am-1+restart:am-2 silenced:restart:am-1+restart:am-2");
        row("mail",
            "am | pager, webhook_configs: [{url: 'http://pager:8080/'}] | pager, email_configs: [{to: a@b.example, "
            "from: c@b.example, smarthost: 'mail.example:25', require_tls: false}]\n"
            "lab | pager: {kind: receiver | pager: {kind: receiver, names: ['mail.example:25:2525']",
            "kill am-1", "");
        row("anchors",
            "am | group_by: [alertname] | group_by: &by [alertname]\n"
            "am |   routes: |   routes:\\n    - {<<: {receiver: nobody, group_by: *by}, receiver: pager, match: "
            "{severity: page}}",
            "kill am-1", "");
    }

    void detectsFlaw()
    {
        QFETCH(QString, changes);
        QFETCH(QString, failures);
        QFETCH(QString, expectedFindings);
        const DrillReport report =
            runDrill(changes, {.explicitFailures = {halab::test::drilled::parseFailures(failures)}, .isBrief = true});
        if (avoidableFindingIds(report) != expectedFindings)
            qWarning().noquote() << reportText(report);
        QCOMPARE(avoidableFindingIds(report), expectedFindings);
        QCOMPARE(report.outcome,
            expectedFindings.isEmpty() ? DrillReport::Outcome::NothingFound : DrillReport::Outcome::Broken);
        QVERIFY(report.isComplete);
    }

    void reportsOneFindingPerCause()
    {
        using halab::drill::DrillPromise;
        const DrillReport report = runDrill(missingRuleChange,
            {.promises = {DrillPromise::Notified},
                .kinds = {FailureKind::Kill, FailureKind::MachineOff},
                .targetNames = {"prom-1", "prom-2", "a"},
                .isBrief = true});
        QCOMPARE(report.headline, "One failure is enough to lose an alert.");
        QCOMPARE(report.findings.size(), 1U);
        const auto& finding = report.findings.front();
        QCOMPARE(finding.rows, (std::vector<std::size_t>{1, 3}));
        QCOMPARE(finding.story.front().text, "prom-1 is killed");
        QCOMPARE(finding.story.front().at, 0s);
        QCOMPARE(finding.story.back().text, "pager has not been notified");
        QCOMPARE(report.rows[3].cells[0].findingIndex, 0U);
        QCOMPARE(report.rows[2].cells[0].verdict, halab::drill::DrillCell::Verdict::Kept);
        QCOMPARE(report.rows[2].cells[1].verdict, halab::drill::DrillCell::Verdict::NotEvaluated);
    }

    void separatesMachineThatHoldsBothPrometheusServers()
    {
        const DrillReport report = runDrill(
            "prom | ['am-1:9093', 'am-2:9093'] | ['am-1:9093']\nlab | prometheus, machine: b | prometheus, machine: a",
            {.promises = {halab::drill::DrillPromise::Notified},
                .kinds = {FailureKind::Kill, FailureKind::MachineOff},
                .targetNames = {"am-1", "a"},
                .isBrief = true});
        QCOMPARE(avoidableFindingIds(report), "notified:kill:am-1 notified:machine-off:a");
    }

    void exemptsViolationsAtFailureStartAndEnd()
    {
        const DrillReport report =
            runDrill({}, {.kinds = {FailureKind::Kill, FailureKind::Pause}, .targetNames = {"am-1"}});
        QVERIFY2(report.outcome == DrillReport::Outcome::NothingFound, qPrintable(reportText(report)));
        QVERIFY2(reportText(report).contains("once:sender-lost"), qPrintable(reportText(report)));
        QVERIFY2(reportText(report).contains(":failure-ends"), qPrintable(reportText(report)));
        QVERIFY(!reportText(report).contains("safe"));
    }

    void resultIsIndependentOfCoresAndShards()
    {
        DrillOptions options{.kinds = {FailureKind::Restart}, .targetNames = {"prom-1", "am-1"}, .isBrief = true};
        Drill stepped(halab::test::drilled::pairWithChanges(missingRuleChange), options);
        while (!stepped.advance()) { }
        const DrillReport fullReport = stepped.report();
        QCOMPARE(fullReport.rows.size(), 3U);
        options.cores = 3;
        QCOMPARE(reportText(runDrill(missingRuleChange, options)), reportText(fullReport));
        options.cores = 1;
        options.shards = 2;
        for (const std::size_t shard : {1U, 2U}) {
            options.shard = shard;
            const DrillReport shardReport = runDrill(missingRuleChange, options);
            QCOMPARE(shardReport.rows.size(), 2U);
            QCOMPARE(reportText(shardReport).section(u'\n', 3, 3),
                reportText(fullReport).section(u'\n', int(2 + shard), int(2 + shard)));
        }
    }

    void skipsRedundantFailurePairs()
    {
        const DrillReport report = runDrill(missingRuleChange,
            {.simultaneousFailures = 2,
                .promises = {halab::drill::DrillPromise::Notified},
                .kinds = {FailureKind::Kill, FailureKind::MachineOff},
                .targetNames = {"prom-1", "prom-2", "am-1", "b"},
                .isBrief = true});
        QStringList pairs;
        for (const auto& row : report.rows)
            if (row.failures.size() == 2)
                pairs << QString::fromStdString(row.title);
        QCOMPARE(pairs.join(u'|'), "prom-2 is killed, and am-1 is killed|am-1 is killed, and the machine b goes down");
        QCOMPARE(avoidableFindingIds(report), "notified:kill:prom-1");
        QCOMPARE(report.runsDone, report.runs);
    }

    void reportsClusterThatNotifiesNobody()
    {
        const DrillReport report = runDrill("am |   receiver: pager |   receiver: nobody", {});
        QVERIFY(report.notifiesNobody);
        QCOMPARE(report.outcome, DrillReport::Outcome::Broken);
        QCOMPARE(avoidableFindingIds(report), "notified:nothing");
        QCOMPARE(report.rows.size(), 1U);
        for (const auto& cell : report.rows.front().cells)
            QVERIFY(cell.verdict != halab::drill::DrillCell::Verdict::Kept);
    }

    void explainsWhyClusterCannotBeJudged_data()
    {
        QTest::addColumn<QString>("changes");
        QTest::addColumn<QString>("expectedReason");
        QTest::newRow("no rules") << "prom | [rules.yml] | []"
                                  << "No Prometheus has an alerting rule";
        QTest::newRow("no Alertmanager") << "lab | kind: alertmanager, | kind: alertmanager, start: false,"
                                         << "A drill needs";
        QTest::newRow("discovery")
            << "prom-2 | 10s, static_configs: [{targets: ['am-1:9093', 'am-2:9093']}] | 10s, dns_sd_configs: [{names: "
               "[am.example]}]"
            << "prom-2 looks for Alertmanagers";
        QTest::newRow("labels are dropped") << "prom | regex: replica | regex: replica|halab.*"
                                            << "drops the labels";
    }

    void explainsWhyClusterCannotBeJudged()
    {
        QFETCH(QString, changes);
        QFETCH(QString, expectedReason);
        const DrillReport report = runDrill(changes, {});
        QCOMPARE(report.outcome, DrillReport::Outcome::NotEvaluated);
        QVERIFY2(QString::fromStdString(report.headline).contains(expectedReason), report.headline.c_str());
    }

    void cancelledDrillReportsPartialResult()
    {
        Drill runner(halab::test::drilled::pairWithChanges(), {.cores = 1});
        runner.finish({}, [&] { return runner.runsDone() >= 2; });
        const DrillReport report = runner.report();
        QVERIFY(!report.isComplete && report.runsDone >= 2 && report.runsDone < report.runs);
        QCOMPARE(report.rows.back().cells[0].verdict, halab::drill::DrillCell::Verdict::Waiting);
        QVERIFY2(report.headline.ends_with(" runs were done.") && reportText(report).contains("ended early"),
            qPrintable(reportText(report)));
        QCOMPARE(runDrill({}, {.timeBudget = 1ns}).outcome, DrillReport::Outcome::NotEvaluated);
    }

    void findingCanBeReplayedAndRecorded()
    {
        namespace lab = halab::lab;
        Drill runner(halab::test::drilled::pairWithChanges("am | pager:8080/' | pager:8080/', timeout: 2s"),
            {.explicitFailures = {halab::test::drilled::parseFailures("slow-receiver pager 5")}, .isBrief = true});
        runner.finish();
        const auto finding = runner.report().findings.at(0);
        auto run = finding.run;
        run.failureEnd = run.end = finding.violationAt + 1s;
        std::vector<halab::Duration> repeated, recorded;
        const auto collectArrival = [](const halab::Event& event, std::vector<halab::Duration>& times) {
            if (event.kind == halab::kind::notificationReceived && event.node == "pager")
                times.push_back(event.at - halab::SimulatedOptions().start);
        };
        QVERIFY(
            replayRun(*runner.scenario(), run, [&](const halab::Event& event) { collectArrival(event, repeated); }));
        QCOMPARE(std::ranges::count(repeated, finding.violationAt), 1);
        const auto recording = lab::recordRun(*runner.scenario(), run, "Slow pager").and_then(lab::readRecording);
        QVERIFY2(recording, recording ? "" : recording.error().toString().c_str());
        QVERIFY(lab::exerciseOf(recording->lab));
        for (const auto& entry : recording->entries)
            if (const auto* recordedEvent = std::get_if<lab::RecordedEvent>(&entry))
                collectArrival(recordedEvent->event, recorded);
        QCOMPARE(recorded.size(), repeated.size());
        QVERIFY(std::chrono::abs(recorded.back() - repeated.back()) < 100ms);
    }
};

HALAB_TEST(DrillTest, "drill")
#include "drill_test.moc"
