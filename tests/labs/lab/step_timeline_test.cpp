// Tests a step's timeline, the timeline of labelled blocks that shows what each node did. Uses simulated scenarios with
// two Alertmanagers, and the course's labs.

#include "base/rfc3339.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/solved_labs.h"
#include "lab/words/step_timeline.h"
#include "support/registry.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

using namespace std::chrono_literals;
using halab::lab::Session;
using halab::lab::StepTimelineBuilder;
using halab::lab::TimelineBlock;
namespace lt = halab::test::lab;

namespace {

std::string timelineLabYaml()
{
    return R"yaml(halab: 1
id: story
title: A story
runtimes: [simulated]
seed: 3
timings: {only: {}}
topology:
  defaults:
    alertmanager: {files: {/am.yml: am.yml}, args: {config.file: /am.yml, cluster.gossip-interval: 50ms, cluster.peer-timeout: 3s}}
  nodes:
    am-1: {kind: alertmanager, args: {cluster.peer-name: am-1, cluster.peer: "am-2:9094"}}
    am-2: {kind: alertmanager, args: {cluster.peer-name: am-2, cluster.peer: "am-1:9094"}}
    prometheus-1:
      kind: prometheus
      files: {/prometheus.yml: prometheus.yml, /rules.yml: rules.yml}
      args: {config.file: /prometheus.yml, storage.tsdb.path: /data}
    app-1: {kind: receiver}
    app-2: {kind: receiver}
    pager: {kind: receiver}
ready:
  - {id: up, title: the cluster has settled, am.cluster: {at: [am-1, am-2], members: 2, status: ready}, eventually: {within: 1m}}
  - {id: apps, title: both apps are up, prom.query: {at: prometheus-1, expr: "count(up == 1)", op: "==", value: 2}, eventually: {within: 1m}}
steps:
  - id: watch
    title: Watch
    text: Watch.
    kind: do
    solve: [{stop: {node: pager}}]
    checks: [{id: one, points: 100, node: {name: pager, state: stopped}, eventually: {within: 1h}, pass: Done.}]
finish: {text: The end.}
grading: {pass: 70}
)yaml";
}

void writeTimelineLabFile(const lt::LabFolder& folder, const char* name, const char* text)
{
    QFile file(folder.folder.filePath(QString::fromLatin1(name)));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(text);
}

/// Runs the first step of the test lab, and builds the step's timeline from the trace events.
class TimelineFixture {
public:
    TimelineFixture()
        : m_folder(timelineLabYaml())
    {
        writeTimelineLabFile(m_folder, "am.yml",
            "route: {receiver: team, group_by: [instance], group_wait: 2s, group_interval: 6s, repeat_interval: 1h}\n"
            "receivers: [{name: team, webhook_configs: [{url: 'http://pager:8080/'}]}]\n");
        writeTimelineLabFile(m_folder, "prometheus.yml",
            "global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
            "alerting: {alertmanagers: [{static_configs: [{targets: ['am-1:9093', 'am-2:9093']}]}]}\n"
            "rule_files: [rules.yml]\n"
            "scrape_configs: [{job_name: app, static_configs: [{targets: ['app-1:8080', 'app-2:8080']}]}]\n");
        writeTimelineLabFile(
            m_folder, "rules.yml", "groups: [{name: apps, rules: [{alert: AppDown, expr: 'up == 0', for: 4s}]}]\n");
        auto opened = Session::open({.labFolder = m_folder.path(),
            .runtime = "simulated",
            .headless = true,
            .listener = [this](const halab::Event& event) { onEvent(event); }});
        if (!opened)
            qFatal("%s", opened.error().toString().c_str());
        session = std::move(*opened);
        if (!session->world().runUntil([&] { return session->runner().isReady(); }, 2min))
            qFatal("the lab does not begin: %s", lt::describe(*session).constData());
        runFor(1s);
    }

    void runFor(halab::Duration time)
    {
        session->world().runUntil([] { return false; }, time);
    }
    void runUntilEvent(const char* kind, const char* node)
    {
        m_recentEvents = {};
        const auto hasOccurred = [&] { return m_recentEvents.contains({kind, node}); };
        QVERIFY2(session->world().runUntil(hasOccurred, 1min), kind);
    }
    void performFault(const char* fault, const char* node) { QVERIFY(lt::act(*session, fault, node).has_value()); }
    /// Cuts or heals the link between the two Alertmanagers.
    void setPartitioned(bool isCut)
    {
        const halab::lab::LabCommand command{
            .fault = isCut ? "partition" : "heal", .node = "am-1", .otherNode = "am-2"};
        QVERIFY(session->perform(command, halab::lab::Actor::Student).has_value());
    }
    /// Replaces a file of `node`, and reloads it.
    void reconfigure(const char* node, const char* file, const std::string& text)
    {
        const halab::lab::LabCommand command{
            .fault = "config.set", .node = node, .otherNode = {}, .file = file, .text = text};
        QVERIFY(session->perform(command, halab::lab::Actor::Student).has_value());
        performFault("reload", node);
    }
    /// Stops both apps after am-1 has been set to put their alerts in one group, where app-1 inhibits app-2.
    void stopAppsWithInhibition()
    {
        performFault("stop", "am-2");
        reconfigure("am-1", "/am.yml",
            "route: {receiver: team, group_wait: 3s, group_interval: 6s}\n"
            "inhibit_rules: [{source_match: {instance: 'app-1:8080'}, target_match: {instance: 'app-2:8080'}}]\n"
            "receivers: [{name: team, webhook_configs: [{url: 'http://pager:8080/'}]}]\n");
        performFault("stop", "app-1");
        performFault("stop", "app-2");
    }
    /// Returns the phases of the unresolved alerts that `node` reports.
    std::multiset<halab::model::AlertPhase> alertPhases(const char* node) const
    {
        std::multiset<halab::model::AlertPhase> out;
        const auto nodes = session->snapshot().nodes;
        for (const auto& alert : *std::ranges::find(nodes, node, &halab::lab::NodeView::name)->alerts)
            if (!alert.isResolved)
                out.insert(alert.phase);
        return out;
    }
    void createSilence()
    {
        const auto now = session->world().now();
        halab::http::Request request;
        request.method = "POST";
        request.path = "/api/v2/silences";
        request.headers.add("Content-Type", "application/json");
        request.body = R"({"matchers":[{"name":"instance","value":"app-1:8080","isRegex":false}],"startsAt":")" +
            halab::formatRfc3339Milli(now) + R"(","endsAt":")" + halab::formatRfc3339Milli(now + 1h) +
            R"(","createdBy":"me","comment":"c"})";
        session->request(
            "am-1", request, 5s, [](const auto& response) { QVERIFY(response && response->status == 200); });
    }

    /// Formats the latest step's timeline with one line per node or link, such as "am-2: group waits 2 s | notifies
    /// pager". Omits routine entries: flushes, failed retries and scrapes.
    QString timelineText() const
    {
        QStringList lines;
        const auto now = session->world().now();
        const std::vector<std::string> nodes{"app-1", "app-2", "prometheus-1", "am-1", "am-2", "pager"};
        for (const auto& row : reader.rows(nodes, {.from = reader.steps().back().from, .to = now}, now)) {
            QStringList blocks;
            for (const auto& block : row.blocks)
                if (!isTick(block.kind))
                    blocks << QString::fromStdString(timelineLabels(block, now).front());
            const auto peer = row.peer.empty() ? std::string() : " – " + row.peer;
            if (!blocks.isEmpty())
                lines << QString::fromStdString(row.node + peer + ": ") + blocks.join(QStringLiteral(" | "));
        }
        return lines.join(u'\n');
    }

    std::unique_ptr<Session> session;
    StepTimelineBuilder reader;

private:
    void onEvent(const halab::Event& event)
    {
        reader.onEvent(event);
        m_recentEvents.emplace(event.kind, event.node);
    }

    lt::LabFolder m_folder;
    /// The (kind, node) pairs of the events since runUntilEvent() was last called.
    std::set<std::pair<std::string, std::string>> m_recentEvents;
};

/// Runs an exercise to its end with the built-in solutions. Holds the resulting timeline (the timeline). Also holds the
/// raw notification and flush events, so that tests can compare the timeline with them.
class SolvedExerciseTimeline {
public:
    SolvedExerciseTimeline(const QString& folder, const QString& timing)
    {
        auto opened = Session::open({.labFolder = folder.toStdString(),
            .runtime = "simulated",
            .timing = timing.toStdString(),
            .headless = true,
            .solveCounts = true,
            .listener = [this](const halab::Event& event) { reader.onEvent(event); }});
        if (!opened)
            qFatal("%s", opened.error().toString().c_str());
        m_session = std::move(*opened);
        if (!lt::playSolved(*m_session, 60min))
            qFatal("it does not end: %s", lt::describe(*m_session).constData());
    }

    /// Returns the blocks on a step's time axis at the moment when the step passed.
    std::vector<TimelineBlock> blocksOfStep(
        const std::string& id, const halab::lab::TopologyDisplayOptions& display = {}) const
    {
        const auto step = std::ranges::find(reader.steps(), id, &StepTimelineBuilder::Step::id);
        if (step == reader.steps().end())
            return {};
        return blocksInPeriod(reader.period(step->from, step->passedAt, step->passedAt), step->passedAt, display);
    }

    StepTimelineBuilder reader;

private:
    std::vector<TimelineBlock> blocksInPeriod(const halab::lab::TimelinePeriod& period, halab::Time until,
        const halab::lab::TopologyDisplayOptions& display = {}) const
    {
        std::vector<TimelineBlock> out;
        for (const auto& row : reader.rows({}, period, until, display))
            out.append_range(row.blocks);
        return out;
    }

    std::unique_ptr<Session> m_session;
};

using TimelineScenario = std::function<void(TimelineFixture&)>;

} // namespace

Q_DECLARE_METATYPE(TimelineScenario)

class StepTimelineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void labelNamesReceiverOnce()
    {
        halab::lab::TimelineBlock block;
        block.kind = halab::lab::TimelineBlock::Kind::Notification;
        block.subjectKey = "{}\nwebhook";
        block.group = "webhook";
        block.text = "notifies webhook";
        QCOMPARE(halab::lab::timelineLabels(block, halab::zeroTime).front(), block.text);
    }

    void describesScenario_data()
    {
        QTest::addColumn<TimelineScenario>("play");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* name, const TimelineScenario& play, const char* timeline) {
            QTest::newRow(name) << play << QString::fromUtf8(timeline);
        };
        row(
            "nothing happens", [](TimelineFixture& fixture) { fixture.runFor(20s); }, "");
        row(
            "an app stops",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runFor(30s);
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing\n"
            "am-1: group waits 2 s | notifies pager\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | receives the log entry | not sent: already notified\n"
            "pager: firing from am-1");
        row(
            "and comes back",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runFor(15s);
                fixture.performFault("start", "app-1");
                fixture.runFor(30s);
            },
            "app-1: stopped by you | started by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing | app-1: resolved\n"
            "am-1: group waits 2 s | notifies pager | notifies pager: resolved\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | receives the log entry | not sent: already notified | "
            "waits for position 0: 3 s | receives a “resolved” entry | “resolved” not sent: already notified\n"
            "pager: firing from am-1 | resolved from am-1");
        row(
            "send_resolved is off",
            [](TimelineFixture& fixture) {
                for (const char* node : {"am-1", "am-2"}) {
                    auto text = fixture.session->settings(node).files.front().text;
                    text.insert(text.find("url:"), "send_resolved: false, ");
                    fixture.reconfigure(node, "/am.yml", text);
                }
                fixture.performFault("stop", "app-1");
                fixture.runFor(15s);
                fixture.performFault("start", "app-1");
                fixture.runFor(30s);
            },
            "app-1: stopped by you | started by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing | app-1: resolved\n"
            "am-1: new /am.yml by you | configuration reloaded | group waits 2 s | notifies pager | "
            "“resolved” not sent: nothing to send\n"
            "am-2: new /am.yml by you | configuration reloaded | group waits 2 s | waits for position 0: 3 s | "
            "receives the log entry | not sent: already notified | waits for position 0: 3 s | "
            "receives a “resolved” entry | “resolved” not sent: nothing to send\n"
            "pager: firing from am-1");
        row(
            "its resolved alert is repeated",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runFor(15s);
                fixture.performFault("start", "app-1");
                fixture.runFor(4min);
            },
            "app-1: stopped by you | started by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing | app-1: resolved\n"
            "am-1: group waits 2 s | notifies pager | notifies pager: resolved\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | receives the log entry | not sent: already notified | "
            "waits for position 0: 3 s | receives a “resolved” entry | “resolved” not sent: already notified\n"
            "pager: firing from am-1 | resolved from am-1");
        row(
            "an Alertmanager is killed while its group waits",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runUntilEvent(halab::kind::groupCreated, "am-1");
                fixture.runFor(1s);
                fixture.performFault("kill", "am-1");
                fixture.runFor(4500ms);
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing\n"
            "am-1: group waited 1 s | killed by you: it loses the alerts that were waiting\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | notifies pager: no entry in its log\n"
            "pager: firing from am-2");
        row(
            "a split cluster",
            [](TimelineFixture& fixture) {
                fixture.setPartitioned(true);
                fixture.performFault("stop", "app-1");
                fixture.runFor(12s);
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing\n"
            "am-1: group waits 2 s | am-2 does not answer | notifies pager\n"
            "am-1 – am-2: cut by you\n"
            "am-2: group waits 2 s | am-1 does not answer | notifies pager\n"
            "pager: firing from am-1 | duplicate from am-2");
        row(
            "a cut that nobody has noticed yet",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runUntilEvent(halab::kind::groupCreated, "am-1");
                fixture.runFor(1800ms);
                fixture.setPartitioned(true);
                fixture.runFor(3600ms);
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing\n"
            "am-1: group waits 2 s | notifies pager | log entry for am-2 is lost at the cut\n"
            "am-1 – am-2: cut by you\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | notifies pager: no entry in its log | "
            "log entry for am-1 is lost at the cut\n"
            "pager: firing from am-1 | duplicate from am-2");
        row(
            "two groups",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runFor(2s);
                fixture.performFault("stop", "app-2");
                fixture.runFor(20s);
            },
            "app-1: stopped by you\n"
            "app-2: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-2 is down: pending 4 s | app-1 is down: firing | app-2 is "
            "down: firing\n"
            "am-1: app-1: group waits 2 s | app-2: group waits 2 s | app-1: notifies pager | app-2: notifies pager\n"
            "am-2: app-1: group waits 2 s | app-2: group waits 2 s | app-1: waits for position 0: 3 s | receives the "
            "log entry | app-2: waits for position 0: 3 s | receives the log entry | app-1: not sent: already notified "
            "| app-2: not sent: already notified\n"
            "pager: app-1: firing from am-1 | app-2: firing from am-1");
        row(
            "a silence",
            [](TimelineFixture& fixture) {
                fixture.createSilence();
                fixture.runFor(1s);
                fixture.performFault("stop", "app-1");
                fixture.runFor(30s);
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing\n"
            "am-1: new silence | group waits 2 s | not sent: silenced\n"
            "am-2: receives the silence | group waits 2 s | not sent: silenced");
        row(
            "a paused Alertmanager",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runUntilEvent(halab::kind::groupCreated, "am-1");
                fixture.performFault("pause", "am-1");
                fixture.runFor(8s);
                fixture.performFault("resume", "am-1");
                fixture.runFor(3s);
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing\n"
            "am-1: group waits 8 s | paused by you | resumed by you | notifies pager\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | notifies pager: no entry in its log | am-1 does not "
            "answer | am-1 answers again\n"
            "pager: firing from am-2 | duplicate from am-1");
        row(
            "a firing alert outlives a reload",
            [](TimelineFixture& fixture) {
                fixture.performFault("stop", "app-1");
                fixture.runFor(15s);
                fixture.performFault("reload", "prometheus-1");
                fixture.runFor(70s);
                QVERIFY(std::ranges::any_of(fixture.reader.blocks(),
                    [](const auto& block) { return block.kind == TimelineBlock::Kind::Firing && block.isOpen(); }));
            },
            "app-1: stopped by you\n"
            "prometheus-1: app-1 is down: pending 4 s | app-1 is down: firing | configuration reloaded\n"
            "am-1: group waits 2 s | notifies pager\n"
            "am-2: group waits 2 s | waits for position 0: 3 s | receives the log entry | not sent: already notified\n"
            "pager: firing from am-1");
        row(
            "a link is cut and restored",
            [](TimelineFixture& fixture) {
                fixture.setPartitioned(true);
                fixture.runFor(1s);
                fixture.setPartitioned(false);
                fixture.runFor(3s);
            },
            "am-1 – am-2: cut by you | restored by you");
        row(
            "a cut of a few milliseconds",
            [](TimelineFixture& fixture) {
                fixture.setPartitioned(true);
                fixture.performFault("stop", "app-2");
                fixture.runFor(50ms);
                fixture.setPartitioned(false);
                fixture.runFor(1ms);
            },
            "app-2: stopped by you\nam-1 – am-2: cut by you | restored by you");
    }

    void describesScenario()
    {
        QFETCH(TimelineScenario, play);
        QFETCH(QString, expectedText);
        TimelineFixture fixture;
        play(fixture);
        const auto text = fixture.timelineText();
        QVERIFY2(text == expectedText, qPrintable(text)); // QCOMPARE would truncate the text
    }

    /// am-1 is at cluster position 0 and has no peer wait. The gap between its failed and successful notification must
    /// appear as a Retry block.
    void retryIsNotShownAsPeerWait()
    {
        using enum TimelineBlock::Kind;
        TimelineFixture fixture;
        fixture.performFault("stop", "pager");
        fixture.performFault("stop", "app-1");
        fixture.runUntilEvent(halab::kind::notificationFailed, "am-1");
        fixture.runFor(2s);
        fixture.performFault("start", "pager");
        fixture.runUntilEvent(halab::kind::notificationSent, "am-1");
        auto blocks = fixture.reader.blocks();
        std::erase_if(blocks, [](const TimelineBlock& block) { return block.node != "am-1"; });
        QVERIFY2(std::ranges::equal(
                     blocks, std::vector{GroupWait, Notification, Retry, Notification}, {}, &TimelineBlock::kind),
            qPrintable(fixture.timelineText()));
        QVERIFY(blocks[1].isFailed && !blocks[3].isFailed);
        QCOMPARE(blocks[2].text, std::string("not confirmed by pager, tries again"));
        QVERIFY(blocks[2].from == blocks[1].to && blocks[2].to == blocks[3].from);
    }

    void agreesWithNodeAboutMutedAlerts()
    {
        using enum halab::model::AlertPhase;
        TimelineFixture fixture;
        fixture.createSilence();
        fixture.stopAppsWithInhibition();
        fixture.runFor(20s);
        QCOMPARE(fixture.alertPhases("am-1"), (std::multiset{Silenced, Inhibited}));
        auto text = fixture.timelineText();
        QVERIFY2(text.contains("not sent: partly silenced, partly inhibited\n") && !text.contains("pager"),
            qPrintable(text));

        fixture.performFault("start", "app-1");
        fixture.runFor(20s);
        QCOMPARE(fixture.alertPhases("am-1"), std::multiset{Sent});
        text = fixture.timelineText();
        QVERIFY2(
            text.contains("inhibited | notifies pager") && text.endsWith("pager: firing from am-1"), qPrintable(text));
    }

    void agreesWithNodeAboutAlertOfRemovedRule()
    {
        TimelineFixture fixture;
        fixture.performFault("pause", "am-2"); // so that it receives the alert after the reload
        fixture.performFault("stop", "app-1");
        fixture.runUntilEvent(halab::kind::groupCreated, "am-1");
        fixture.reconfigure("prometheus-1", "/rules.yml", "groups: []\n");
        fixture.runFor(1s);
        fixture.performFault("resume", "am-2");
        fixture.runFor(1s);
        QVERIFY(fixture.alertPhases("prometheus-1").empty() && !fixture.alertPhases("am-2").empty());
        QVERIFY(std::ranges::none_of(
            fixture.reader.blocks(), [](const auto& block) { return isAlertBlock(block.kind) && block.isOpen(); }));

        fixture.runFor(5min); // the alert expires
        const auto text = fixture.timelineText();
        QVERIFY2(text.endsWith("| resolved from am-1"), qPrintable(text));
    }

    void timeAxisOmitsIdleTime()
    {
        TimelineFixture fixture;
        fixture.runFor(5min);
        const auto stoppedAt = fixture.session->world().now();
        fixture.performFault("stop", "app-1");
        fixture.runFor(5min);
        const auto since = fixture.reader.steps().back().from;
        const auto period = fixture.reader.period(since, stoppedAt + 11s, fixture.session->world().now());
        QVERIFY(period.from <= stoppedAt && period.from > stoppedAt - 1s);
        QVERIFY(period.to - period.from == 15s);
    }

    void marksGapBetweenHeartbeatsAtCrash()
    {
        const SolvedExerciseTimeline solved(
            QString::fromStdString(lt::sourceFolder() + "/labs/watchdog"), QStringLiteral("classroom"));
        auto gaps = solved.blocksOfStep("limit", {.heartbeat = true});
        std::erase_if(gaps, [](const TimelineBlock& block) { return block.kind != TimelineBlock::Kind::HeartbeatGap; });
        QCOMPARE(gaps.size(), std::size_t{1}); // not the gap after the reload
        QCOMPARE(gaps.front().node, "webhook");
        QVERIFY2(gaps.front().to - gaps.front().from > 6s, "the question calls 1.5 intervals too short");
    }

    void timelineShowsKeyEventsOfStep_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("step");
        QTest::addColumn<QStringList>("texts"); // each must be the prefix of a different block's text
        const auto row = [](const char* lab, const char* step, const char* texts) {
            QTest::addRow("%s, %s", lab, step)
                << QString::fromLatin1(lab) << QString::fromLatin1(step) << QString::fromUtf8(texts).split(u'|');
        };
        row("three-ways-to-leave", "wake", "firing from alertmanager-2|duplicate from alertmanager-1");
        row("when-will-it-ring", "reminder", "flush|flush|flush|flush|reminder from");
        row("tell-every-one", "crash", "group waited|killed by the lab: it loses|resends AppDown|firing from");
        row("ill-pager", "back", "not confirmed by webhook, tries again|started by|firing from");
        row("watchdog", "one", "heartbeat from|heartbeat from");
        row("false-all-clear", "restart", "false “resolved” from|firing from");
        row("ghost", "play", "firing from alertmanager-1|resolved from|out of date from alertmanager-3");
        row("silence-in-a-split", "cut", "packet with the silence for alertmanager-");
        row("two-histories", "gap", "scrape|failed scrape");
    }

    void timelineShowsKeyEventsOfStep()
    {
        QFETCH(QString, lab);
        QFETCH(QString, step);
        QFETCH(QStringList, texts);
        const SolvedExerciseTimeline solved(
            QString::fromStdString(lt::sourceFolder() + "/labs/") + lab, QStringLiteral("classroom"));
        QStringList shown;
        for (const auto& block : solved.blocksOfStep(step.toStdString()))
            shown << QString::fromStdString(block.text);
        const auto allTexts = shown.join(QStringLiteral(" | "));
        for (const auto& text : std::as_const(texts)) {
            const auto found =
                std::ranges::find_if(shown, [&](const QString& label) { return label.startsWith(text); });
            QVERIFY2(found != shown.end(), qPrintable(text + QStringLiteral(" is not among ") + allTexts));
            shown.erase(found);
        }
    }

    void showsOneTrialRoundAtATime()
    {
        const SolvedExerciseTimeline solved(
            QString::fromStdString(lt::sourceFolder() + "/labs/build-a-pair"), QStringLiteral("classroom"));
        const auto isOutage = [](const TimelineBlock& block) {
            return block.node == "app" && block.kind == TimelineBlock::Kind::Stopped;
        };
        QCOMPARE(std::ranges::count_if(solved.blocksOfStep("trial"), isOutage), 1);
    }

    void startDelayIsNotCalledGroupWait()
    {
        StepTimelineBuilder reader;
        reader.onEvent({.id = 1,
            .at = halab::zeroTime + 1s,
            .node = "am-1",
            .kind = halab::kind::groupCreated,
            .fields = {{"group", std::string("{}")}, {"group_wait", 2.0}, {"start_delay", 12.0}},
            .reason = {},
            .text = {}});
        QCOMPARE(reader.blocks().back().text, std::string("start delay"));
        reader.onEvent({.id = 2,
            .at = halab::zeroTime + 5s,
            .node = "am-1",
            .kind = halab::kind::nodeKilled,
            .fields = {},
            .reason = {},
            .text = {}});
        QCOMPARE(reader.blocks().front().text, std::string("start delay"));
    }

    /// The app is not labelled as down while another of its ports responds.
    void namesPortIfOnlyOnePortIsDown()
    {
        StepTimelineBuilder reader;
        halab::EventId id = 0;
        const auto addEvent = [&](const char* kind, const char* instance) {
            ++id;
            reader.onEvent({.id = id,
                .at = halab::zeroTime + id * 1s,
                .node = "prometheus-1",
                .kind = kind,
                .fields = {{"instance", std::string(instance)}, {"alertname", std::string("AppDown")},
                    {"fingerprint", std::string(instance)}},
                .reason = {},
                .text = {}});
        };
        const auto newest = [&] { return reader.blocks().back().text; };
        addEvent(halab::kind::targetUp, "app:8080");
        addEvent(halab::kind::targetDown, "app:9100");
        QCOMPARE(newest(), std::string("app:9100 is down"));
        addEvent(halab::kind::alertPending, "app:9100");
        QCOMPARE(newest(), std::string("app:9100 is down: pending"));
        addEvent(halab::kind::targetDown, "app:8080");
        addEvent(halab::kind::alertPending, "app:8080");
        QCOMPARE(newest(), std::string("app is down: pending"));
    }
};

HALAB_TEST(StepTimelineTest, "step_timeline")
#include "step_timeline_test.moc"
