// Tests complete drills of a small HA pair that has one configuration flaw or none.

#include "drilled_pair.h"
#include "lab/live/drill_recording.h"
#include "lab/recording/recording.h"
#include "support/registry.h"

#include <QTest>

using namespace std::chrono_literals;

class DrillTest : public QObject {
    Q_OBJECT

    using Drill = halab::lab::drill::Drill;
    using Kind = halab::lab::drill::Failure::Kind;
    using Options = halab::lab::drill::Options;
    using Report = halab::lab::drill::Report;

    /// A change for pairWithChanges() that removes the DiskFull rule from prom-2.
    static constexpr char lacksRule[] = "rules-2 | - {alert: DiskFull | # ";

    static Report drill(const QString& changes, Options options)
    {
        Drill made(halab::test::drilled::pairWith(changes), std::move(options));
        made.finish();
        return made.report();
    }

    static QString avoidable(const Report& report)
    {
        QStringList out;
        for (const auto& finding : report.findings)
            if (!finding.isUnavoidable())
                out << QString::fromStdString(finding.id);
        return out.join(u' ');
    }

    static QString said(const Report& report) { return halab::test::drilled::textOf(report); }

private Q_SLOTS:
    void flaws_data()
    {
        for (const char* column : {"changes", "failures", "found"})
            QTest::addColumn<QString>(column);
        const auto row = [](const char* name, const QString& changes, const char* failures, const char* found) {
            QTest::newRow(name) << changes << QString(failures) << QString(found);
        };
        const char* lost = "notified:kill:prom-1 truthful:kill:prom-1";
        row("none", "", "machine-off a", "");
        row("none, both restart", "", "restart am-1 + restart am-2", "");
        row("one lacks the rule", lacksRule, "kill prom-1", lost);
        row("one lacks the target", "prom-2 | ['db:8080'] | []", "kill prom-1", lost);
        row("one drops the metric",
            "prom-2 | metric_relabel_configs: [] | metric_relabel_configs: [{action: drop, source_labels: [__name__], "
            "regex: db_.*}]",
            "kill prom-1", lost);
        row("one waits longer", "rules-2 | 0.1', for: 40s | 0.1', for: 3m", "kill prom-1", "in-time:kill:prom-1");
        row("the replica label stays", "prom | regex: replica | regex: other", "", "once:nothing");
        row("no peers", R"(lab | , cluster.peer: ["am-1:9094", "am-2:9094"] | )", "", "once:nothing silenced:nothing");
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

    void flaws()
    {
        QFETCH(QString, changes);
        QFETCH(QString, failures);
        QFETCH(QString, found);
        const Report report = drill(changes, {.only = {halab::test::drilled::failuresOf(failures)}, .isBrief = true});
        if (avoidable(report) != found)
            qWarning().noquote() << said(report);
        QCOMPARE(avoidable(report), found);
        QCOMPARE(report.outcome, found.isEmpty() ? Report::Outcome::NothingFound : Report::Outcome::Broken);
        QVERIFY(report.isComplete);
    }

    void oneFindingForEachCause()
    {
        using halab::lab::drill::Promise;
        const Report report = drill(lacksRule,
            {.promises = {Promise::Notified},
                .kinds = {Kind::Kill, Kind::MachineOff},
                .names = {"prom-1", "prom-2", "a"},
                .isBrief = true});
        QCOMPARE(report.headline, "One failure is enough to lose the alert DiskFull.");
        QCOMPARE(report.findings.size(), 1U);
        const auto& finding = report.findings.front();
        QCOMPARE(finding.rows, (std::vector<std::size_t>{1, 3}));
        QCOMPARE(finding.story.front().text, "prom-1 is killed");
        QCOMPARE(finding.story.front().at, 0s);
        QCOMPARE(finding.story.back().text, "pager has not been notified");
        QCOMPARE(report.rows[3].cells[0].finding, 0U);
        QCOMPARE(report.rows[2].cells[0].verdict, halab::lab::drill::Cell::Verdict::Kept);
        QCOMPARE(report.rows[2].cells[1].verdict, halab::lab::drill::Cell::Verdict::NotJudged);
    }

    void momentsAndEnds()
    {
        const Report report = drill({}, {.kinds = {Kind::Kill, Kind::Pause}, .names = {"am-1"}});
        QVERIFY2(report.outcome == Report::Outcome::NothingFound, qPrintable(said(report)));
        QVERIFY2(said(report).contains("once:sender-lost"), qPrintable(said(report)));
        QVERIFY2(said(report).contains(":failure-ends"), qPrintable(said(report)));
        QVERIFY(!said(report).contains("safe"));
    }

    void sameOnAnyCoresAndShards()
    {
        Options options{.kinds = {Kind::Restart}, .names = {"prom-1", "am-1"}, .isBrief = true};
        Drill stepped(halab::test::drilled::pairWith(lacksRule), options);
        while (!stepped.advance()) { }
        const Report whole = stepped.report();
        QCOMPARE(whole.rows.size(), 3U);
        options.cores = 3;
        QCOMPARE(said(drill(lacksRule, options)), said(whole));
        options.cores = 1;
        options.shards = 2;
        for (const std::size_t shard : {1U, 2U}) {
            options.shard = shard;
            const Report part = drill(lacksRule, options);
            QCOMPARE(part.rows.size(), 2U);
            QCOMPARE(said(part).section(u'\n', 3, 3), said(whole).section(u'\n', int(2 + shard), int(2 + shard)));
        }
    }

    void pairsThatTellNothingNewAreLeftOut()
    {
        const Report report = drill(lacksRule,
            {.failures = 2,
                .promises = {halab::lab::drill::Promise::Notified},
                .kinds = {Kind::Kill, Kind::MachineOff},
                .names = {"prom-1", "prom-2", "am-1", "b"},
                .isBrief = true});
        QStringList pairs;
        for (const auto& row : report.rows)
            if (row.failures.size() == 2)
                pairs << QString::fromStdString(row.title);
        QCOMPARE(pairs.join(u'|'), "prom-2 is killed, and am-1 is killed|am-1 is killed, and the machine b goes down");
        QCOMPARE(avoidable(report), "notified:kill:prom-1");
        QCOMPARE(report.runsDone, report.runs);
    }

    void nobodyIsNotified()
    {
        const Report report = drill("am |   receiver: pager |   receiver: nobody", {});
        QVERIFY(report.notifiesNobody);
        QCOMPARE(report.outcome, Report::Outcome::Broken);
        QCOMPARE(avoidable(report), "notified:nothing");
        QCOMPARE(report.rows.size(), 1U);
        for (const auto& cell : report.rows.front().cells)
            QVERIFY(cell.verdict != halab::lab::drill::Cell::Verdict::Kept);
    }

    void nothingToJudge_data()
    {
        QTest::addColumn<QString>("changes");
        QTest::addColumn<QString>("why");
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

    void nothingToJudge()
    {
        QFETCH(QString, changes);
        QFETCH(QString, why);
        const Report report = drill(changes, {});
        QCOMPARE(report.outcome, Report::Outcome::NotJudged);
        QVERIFY2(QString::fromStdString(report.headline).contains(why), report.headline.c_str());
    }

    void endsEarly()
    {
        Drill made(halab::test::drilled::pairWith(), {.cores = 1});
        made.finish({}, [&] { return made.runsDone() >= 2; });
        const Report report = made.report();
        QVERIFY(!report.isComplete && report.runsDone >= 2 && report.runsDone < report.runs);
        QCOMPARE(report.rows.back().cells[0].verdict, halab::lab::drill::Cell::Verdict::Waiting);
        QVERIFY2(said(report).startsWith("So far") && said(report).contains("ended early"), qPrintable(said(report)));
        QCOMPARE(drill({}, {.budget = 1ns}).outcome, Report::Outcome::NotJudged);
    }

    void aFindingCanBeRepeatedAndRecorded()
    {
        namespace lab = halab::lab;
        Drill made(halab::test::drilled::pairWith("am | pager:8080/' | pager:8080/', timeout: 2s"),
            {.only = {halab::test::drilled::failuresOf("slow-receiver pager 5")}, .isBrief = true});
        made.finish();
        const auto finding = made.report().findings.at(0);
        auto run = finding.run;
        run.until = run.end = finding.harmAt + 1s;
        std::vector<halab::Duration> repeated, recorded;
        const auto note = [](const halab::Event& event, std::vector<halab::Duration>& times) {
            if (event.kind == halab::kind::notificationReceived && event.node == "pager")
                times.push_back(event.at - halab::SimulatedOptions().start);
        };
        QVERIFY(lab::drill::repeat(*made.scenario(), run, [&](const halab::Event& event) { note(event, repeated); }));
        QCOMPARE(std::ranges::count(repeated, finding.harmAt), 1);
        const auto recording = lab::drill::record(*made.scenario(), run, "Slow pager").and_then(lab::readRecording);
        QVERIFY2(recording, recording ? "" : recording.error().toString().c_str());
        QVERIFY(lab::exerciseOf(recording->lab));
        for (const auto& entry : recording->entries)
            if (const auto* heard = std::get_if<lab::HeardEvent>(&entry))
                note(heard->event, recorded);
        QCOMPARE(recorded.size(), repeated.size());
        QVERIFY(std::chrono::abs(recorded.back() - repeated.back()) < 100ms);
    }
};

HALAB_TEST(DrillTest, "drill")
#include "drill_test.moc"
