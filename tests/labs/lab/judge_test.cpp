// How a check turns what happens into pass, fail or not known yet: each temporal operator over
// a made-up course of events.

#include "base/human_duration.h"
#include "lab/checks/judge.h"
#include "lab/runner/time_breakdown.h"
#include "support/registry.h"
#include "support.h"

using namespace std::chrono_literals;
using halab::lab::Judge;
using halab::lab::ExerciseVerdict;
namespace lt = halab::test::lab;

/// Evidence that the test writes itself.
class MadeUp final : public halab::lab::Evidence {
public:
    halab::Time now() const override { return m_now; }
    const halab::lab::Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return 1; }
    const halab::lab::EventLog& events() const override { return m_log; }
    halab::lab::NodeState state(const std::string&) const override { return m_state; }
    const halab::lab::ApiResponse* sample(const std::string&, const std::string&) override { return m_sample ? &*m_sample : nullptr; }
    halab::Duration delay() const override { return 1s; }
    halab::Duration late(halab::Time) const override { return m_late; }
    double speed() const override { return m_speed; }
    bool tells(std::string_view kind) const override { return kind != m_untold; }
    std::optional<std::string> role(const std::string&) const override { return std::nullopt; }

    /// The moment `s` seconds after the anchor.
    void at(double s) { m_now = halab::Time{std::chrono::seconds{1000}} + std::chrono::milliseconds{std::llround(s * 1000)}; }
    void notify(const char* instance, std::int64_t firing = 1)
    {
        m_log.add({.id = ++m_id, .at = m_now, .node = "webhook", .kind = "notification.received",
            .fields = {{"from", std::string("am-1")}, {"status", std::string("firing")}, {"firing", firing}, {"instances", std::string(instance)}},
            .reason = {}, .text = {}});
    }
    void happens(const char* kind, const char* node)
    {
        m_log.add({.id = ++m_id, .at = m_now, .node = node, .kind = kind, .fields = {}, .reason = {}, .text = {}});
    }
    void answer(const char* value)
    {
        m_log.add({.id = ++m_id, .at = m_now, .node = "student", .kind = "answer",
            .fields = {{"id", std::string("q")}, {"value", std::string(value)}}, .reason = {}, .text = {}});
    }

    halab::Time m_now{std::chrono::seconds{1000}};
    halab::lab::Exercise m_exercise;
    halab::lab::EventLog m_log;
    halab::lab::NodeState m_state = halab::lab::NodeState::Running;
    halab::EventId m_id = 10;
    std::optional<halab::lab::ApiResponse> m_sample; ///< what every node answers
    halab::Duration m_late{};
    double m_speed = 1;
    std::string m_untold; ///< a kind of events that these nodes keep to themselves
};

class JudgeTest : public QObject {
    Q_OBJECT

    using T = halab::lab::Temporal::Kind;

    static halab::lab::Check notificationCheck(
        T kind, halab::Duration from, halab::Duration to, const std::string& more = {})
    {
        halab::lab::Check check;
        check.points = 20;
        check.predicate =
            lt::ask("notification: {receiver: webhook, match: {instance: \"prometheus-2:9090\"}" + more + "}");
        check.temporal = {.kind = kind, .from = from, .to = to};
        check.pass = "{{count}} after {{elapsed}} from {{from}}";
        check.feedback = {{.when = nullptr, .say = "{{count}} came"}};
        return check;
    }
    static halab::lab::Check stateCheck(T kind, halab::Duration to)
    {
        halab::lab::Check check;
        check.predicate = lt::ask("node: {name: am-1, state: stopped}");
        check.temporal = {.kind = kind, .to = to};
        return check;
    }
    static Judge::Anchor anchor() { return {.set = true, .event = 10, .at = halab::Time{std::chrono::seconds{1000}}}; }

private Q_SLOTS:
    void targetHealthCountsOnlyAtTheNamedServer()
    {
        halab::lab::Check check;
        check.predicate = lt::ask("prom.target: {at: prometheus-1, instance: 'app:8080', health: down}");
        check.temporal = {.kind = T::Eventually, .to = 30s};
        MadeUp world;
        Judge judge(check);
        const auto verdictAfterFailedScrape = [&](const char* server) {
            world.m_log.add({.id = ++world.m_id, .at = world.m_now, .node = server, .kind = "target.down",
                .fields = {{"instance", std::string("app:8080")}}, .reason = {}, .text = {}});
            judge.update(anchor(), 0, world);
            return judge.verdict();
        };
        QCOMPARE(verdictAfterFailedScrape("prometheus-2"), ExerciseVerdict::Unknown);
        QCOMPARE(verdictAfterFailedScrape("prometheus-1"), ExerciseVerdict::Pass);
    }

    void countsInItsWindow_data()
    {
        QTest::addColumn<QList<double>>("arrivals");
        QTest::addColumn<double>("lookAt");
        QTest::addColumn<int>("verdict");
        QTest::addColumn<bool>("settled");
        const auto row = [](const char* name, QList<double> arrivals, double lookAt, ExerciseVerdict verdict, bool settled) {
            QTest::newRow(name) << arrivals << lookAt << static_cast<int>(verdict) << settled;
        };
        row("nothing yet", {}, 20, ExerciseVerdict::Unknown, false);
        row("one, and another may still come", {12}, 13, ExerciseVerdict::Unknown, false);
        row("one, and the window has ended", {12}, 31, ExerciseVerdict::Pass, true);
        row("two are too many", {12, 14}, 15, ExerciseVerdict::Fail, true);
        row("none until the end", {}, 31, ExerciseVerdict::Fail, true);
        row("one before the window", {5}, 31, ExerciseVerdict::Fail, true);
        row("one after the window", {35}, 36, ExerciseVerdict::Fail, true);
        row("one inside and one long after", {12, 40}, 41, ExerciseVerdict::Pass, true);
    }

    void countsInItsWindow()
    {
        QFETCH(QList<double>, arrivals);
        QFETCH(double, lookAt);
        QFETCH(int, verdict);
        QFETCH(bool, settled);
        MadeUp world;
        for (const double s : arrivals) {
            world.at(s);
            world.notify("prometheus-2:9090");
        }
        world.at(1);
        world.notify("prometheus-22:9090"); // somebody else's
        world.at(lookAt);
        const auto check = notificationCheck(T::Count, 10s, 30s);
        Judge judge(check);
        // The log is in order of time for this test's events of interest only; ids are what counts.
        judge.update(anchor(), 0, world);
        QCOMPARE(static_cast<int>(judge.verdict()), verdict);
        QCOMPARE(judge.isSettled(), settled);
    }

    void saysWhatItSaw()
    {
        MadeUp world;
        world.at(12.34);
        world.notify("prometheus-1:9090,prometheus-2:9090");
        world.at(13);
        const auto check = notificationCheck(T::Count, 10s, 30s);
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QVERIFY(judge.isRightSoFar());
        QCOMPARE(judge.text(), std::string("1 so far."));
        QCOMPARE(judge.left(world.now()), 17s);
        QCOMPARE(judge.points(), 0);
        auto another = judge;
        world.at(30.1);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.text(), std::string("1 after 12.3 s from am-1"));
        QCOMPARE(judge.points(), 20);
        world.at(14);
        world.notify("prometheus-2:9090");
        another.update(anchor(), 0, world);
        QCOMPARE(another.verdict(), ExerciseVerdict::Fail);
        QCOMPARE(another.text(), std::string("2 came"));
        QCOMPARE(another.points(), 0);
    }

    void aNewAttemptKeepsThePoints()
    {
        MadeUp world;
        const auto check = stateCheck(T::Eventually, 10s);
        auto scored = check;
        scored.points = 5;
        world.m_state = halab::lab::NodeState::Stopped;
        Judge judge(scored);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.points(), 5);
        judge.reset();
        QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
        QCOMPARE(judge.points(), 5);
    }

    /// An answer from before the student acted tells nothing about the command.
    void whatWasTrueBeforeTheAnchorDoesNotCount()
    {
        MadeUp world;
        halab::lab::Check check;
        check.predicate = lt::ask("prom.target: {at: prometheus-1, instance: app, health: up}");
        check.temporal = {.kind = T::Eventually, .to = 10s};
        const auto answerOf = [&](double at) {
            world.at(at);
            world.m_sample = halab::lab::ApiResponse{.requestedAt = world.now(), .status = 200,
                .json = *halab::json::parse(R"({"data":{"activeTargets":[{"labels":{"instance":"app"},"health":"up"}]}})"), .text = {}};
        };
        answerOf(-1);
        world.at(2);
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
        answerOf(3);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Pass);
    }

    void withoutAnAnchorNothingIsKnown()
    {
        MadeUp world;
        world.notify("prometheus-2:9090");
        const auto check = notificationCheck(T::Count, 0s, 30s);
        Judge judge(check);
        judge.update({}, 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
        QVERIFY(!judge.isRunning());
    }

    void eventuallyHasADeadlineAndGivesTheAnswersTimeToArrive()
    {
        MadeUp world;
        const auto check = stateCheck(T::Eventually, 5s);
        Judge late(check), inTime(check);
        world.at(5.5); // past the deadline, but an answer may be on its way
        late.update(anchor(), 0, world);
        QCOMPARE(late.verdict(), ExerciseVerdict::Unknown);
        world.at(6.1);
        late.update(anchor(), 0, world);
        QCOMPARE(late.verdict(), ExerciseVerdict::Fail);
        world.m_state = halab::lab::NodeState::Stopped;
        late.update(anchor(), 0, world);
        QCOMPARE(late.verdict(), ExerciseVerdict::Fail); // settled is settled
        world.at(4);
        inTime.update(anchor(), 0, world);
        QCOMPARE(inTime.verdict(), ExerciseVerdict::Pass);
    }

    void alwaysFailsAtTheFirstException()
    {
        MadeUp world;
        world.m_state = halab::lab::NodeState::Stopped;
        auto check = stateCheck(T::Always, 3s);
        check.feedback = {{.when = lt::ask("node: {name: am-1, state: stopped}"), .say = "It was stopped too late."}};
        Judge judge(check), broken(check);
        for (const double s : {0.1, 1.0, 2.9}) {
            world.at(s);
            judge.update(anchor(), 0, world);
            broken.update(anchor(), 0, world);
            QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
            QCOMPARE(judge.text(), std::string()); // it is as it should be
        }
        world.at(3);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Pass);
        world.m_state = halab::lab::NodeState::Running;
        broken.update(anchor(), 0, world);
        QCOMPARE(broken.verdict(), ExerciseVerdict::Fail);
        world.m_state = halab::lab::NodeState::Stopped;
        broken.update(anchor(), 0, world);
        QCOMPARE(broken.text(), std::string("It was stopped too late."));
    }

    void neverLooksStrictlyAfterItsAnchor()
    {
        MadeUp world;
        world.at(0);
        world.notify("prometheus-2:9090"); // event 11
        const auto check = notificationCheck(T::Never, 0s, 20s);
        Judge afterTheFirst(check), fromTheStart(check);
        auto first = anchor();
        first.event = 11;
        world.at(19);
        afterTheFirst.update(first, 0, world);
        fromTheStart.update(anchor(), 0, world);
        QCOMPARE(afterTheFirst.verdict(), ExerciseVerdict::Unknown);
        QCOMPARE(fromTheStart.verdict(), ExerciseVerdict::Fail);
        world.at(20.1);
        afterTheFirst.update(first, 0, world);
        QCOMPARE(afterTheFirst.verdict(), ExerciseVerdict::Pass);
    }

    /// An Alertmanager that has just started notifies nobody before its cluster has settled.
    void theSumNamesTheWaitForTheCluster()
    {
        MadeUp world;
        world.at(1);
        world.happens("group.flush", "am-1");
        world.at(3);
        world.happens("cluster.settled", "am-1");
        world.notify("prometheus-2:9090");
        const auto check = notificationCheck(T::Eventually, 0s, 20s);
        Judge judge(check);
        judge.update(anchor(), 0, world);
        const auto sum = halab::lab::timeBreakdown(judge, world);
        QCOMPARE(sum.size(), std::size_t(2));
        QCOMPARE(sum[0].text, std::string("group wait"));
        QCOMPARE(sum[1].text, std::string("wait for the cluster"));
        QCOMPARE(sum[1].duration, halab::Duration(2s));
    }

    void silenceOfANodeThatIsAwayProvesNothing()
    {
        MadeUp world;
        world.m_exercise.nodes.emplace_back().name = "webhook";
        const auto never = notificationCheck(T::Never, 0s, 20s);
        auto none = notificationCheck(T::Count, 0s, 20s);
        none.temporal.min = none.temporal.max = 0;
        world.m_state = halab::lab::NodeState::Paused;
        world.at(20.1);
        for (const auto& check : {never, none}) {
            Judge judge(check);
            judge.update(anchor(), 0, world);
            QCOMPARE(judge.verdict(), ExerciseVerdict::Fail);
            QCOMPARE(judge.text(), std::string("webhook is paused, but this check needs it."));
        }
    }

    /// What explained the failure is put right afterwards: then the usual explanation would be wrong.
    void anExplanationThatHasPassed()
    {
        MadeUp world;
        auto check = notificationCheck(T::Never, 0s, 20s);
        check.predicate = lt::ask("any: [{notification: {receiver: webhook}}, {node: {name: am-1, state: away}}]");
        check.feedback = {{.when = lt::ask("node: {name: am-1, state: away}"), .say = "am-1 is away."},
            {.when = nullptr, .say = "A notification came."}};
        Judge judge(check);
        world.m_state = halab::lab::NodeState::Stopped;
        world.at(5);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Fail);
        QCOMPARE(judge.text(), std::string("am-1 is away."));
        world.m_state = halab::lab::NodeState::Running;
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.text(), std::string("The cause is gone. Press “Try this step again”."));
    }

    void aWrongAnswerCostsHalfAndMayBeCorrected()
    {
        MadeUp world;
        halab::lab::Check check;
        check.points = 10;
        check.predicate = lt::ask("answer: {id: q, ask: Which, choices: [a, b], is: a, wrong: {b: Not b.}}");
        check.pass = "Yes.";
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
        world.at(1);
        world.answer("b");
        for (int i = 0; i < 3; ++i) // looking again is not answering again
            judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Fail);
        QCOMPARE(judge.text(), std::string("Not b."));
        world.at(2);
        world.answer("a");
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Pass);
        QCOMPARE(judge.text(), std::string("Yes."));
        QCOMPARE(judge.points(), 5);
    }

    void aNumberMayBeTooSmallOrTooLarge()
    {
        std::string right;
        for (const char* value : {"4", "5", "10", "11", "ten"}) {
            MadeUp world;
            halab::lab::Check check;
            check.predicate = lt::ask("answer: {id: q, ask: Which, range: [5, 10]}");
            world.at(1);
            world.answer(value);
            Judge judge(check);
            judge.update(anchor(), 0, world);
            right += judge.verdict() == ExerciseVerdict::Pass ? std::string(value) + " " : "";
        }
        QCOMPARE(right, std::string("5 10 "));
    }

    void whatANodeHasToAnswer_data()
    {
        static constexpr char silence[] = "am.silence: {at: am-1, match: {alertname: Down}}";
        static constexpr char query[] = "prom.query: {at: am-1, expr: m, value: 3}";
        QTest::addColumn<QString>("asked");
        QTest::addColumn<QByteArray>("answer");
        QTest::addColumn<int>("verdict");
        const auto row = [](const char* name, const char* asked, const char* answer, ExerciseVerdict verdict) {
            QTest::newRow(name) << QString::fromUtf8(asked) << QByteArray(answer) << static_cast<int>(verdict);
        };
        row("a silence", silence,
            R"([{"id":"x","matchers":[{"name":"alertname","value":"Down","isEqual":true}]}])", ExerciseVerdict::Pass);
        row("a silence of all others", silence,
            R"([{"id":"x","matchers":[{"name":"alertname","value":"Down","isEqual":false}]}])", ExerciseVerdict::Unknown);
        row("a query", query, R"({"data":{"result":[{"value":[0,"3"]},{"value":[0,"3"]}]}})", ExerciseVerdict::Pass);
        row("a query, one element of two", query,
            R"({"data":{"result":[{"value":[0,"3"]},{"value":[0,"1"]}]}})", ExerciseVerdict::Unknown);
        row("a metric, the sum of its series", "metric: {at: am-1, name: m, value: 3}", "m{x=\"1\"} 1\nm{x=\"2\"} 2\n", ExerciseVerdict::Pass);
    }

    void whatANodeHasToAnswer()
    {
        QFETCH(QString, asked);
        QFETCH(QByteArray, answer);
        QFETCH(int, verdict);
        MadeUp world;
        halab::lab::Check check;
        check.predicate = lt::ask(asked.toStdString());
        check.temporal = {.kind = T::Eventually, .to = 10s};
        world.at(1);
        world.m_sample = halab::lab::ApiResponse{.requestedAt = world.now(),
            .status = 200,
            .json = halab::json::parse(answer.toStdString()).value_or(halab::json::Value()),
            .text = answer.toStdString()};
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), static_cast<ExerciseVerdict>(verdict));
    }

    void theBeginOfAnAlertIsNotItsEnd()
    {
        MadeUp world;
        const auto check = notificationCheck(T::Count, 10s, 30s, ", status: resolved");
        world.at(12);
        world.notify("prometheus-2:9090"); // that it fires
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
    }

    void aMessageIsAboutSoManyAlerts_data()
    {
        QTest::addColumn<int>("alerts");
        QTest::addColumn<int>("verdict");
        QTest::newRow("as many") << 2 << static_cast<int>(ExerciseVerdict::Pass);
        QTest::newRow("fewer") << 3 << static_cast<int>(ExerciseVerdict::Fail);
    }

    void aMessageIsAboutSoManyAlerts()
    {
        QFETCH(int, alerts);
        QFETCH(int, verdict);
        MadeUp world;
        const auto check = notificationCheck(T::Count, 10s, 30s, ", alerts: " + std::to_string(alerts));
        world.at(12);
        world.notify("prometheus-2:9090", 2);
        world.at(30.1);
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), static_cast<ExerciseVerdict>(verdict));
    }

    void feedbackComesWhileNothingIsDecided()
    {
        MadeUp world;
        auto check = notificationCheck(T::Count, 10s, 30s);
        check.feedback.insert(
            check.feedback.begin(), {.when = lt::ask("node: {name: am-1, state: stopped}"), .say = "am-1 is down."});
        Judge judge(check);
        judge.update({}, 0, world);
        QCOMPARE(judge.text(), std::string());
        world.m_state = halab::lab::NodeState::Killed; // to everybody else the same as stopped
        judge.update({}, 0, world);
        QCOMPARE(judge.text(), std::string("am-1 is down."));
    }

    void whatTheMachineMayHaveCausedIsNoFailure_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QList<double>>("arrivals");
        QTest::addColumn<double>("late"); // the machine, in seconds
        QTest::addColumn<double>("lookAt");
        QTest::addColumn<int>("verdict");
        QTest::addColumn<bool>("doubtful");
        const auto row = [](const char* name, T kind, QList<double> arrivals, double late, double lookAt, ExerciseVerdict verdict, bool doubtful) {
            QTest::newRow(name) << static_cast<int>(kind) << arrivals << late << lookAt << static_cast<int>(verdict) << doubtful;
        };
        row("one, late by less than the machine was", T::Count, {31.5}, 2, 32, ExerciseVerdict::Unknown, true);
        row("one, late by more than that", T::Count, {33}, 2, 34, ExerciseVerdict::Fail, false);
        row("one, early by less", T::Count, {9}, 2, 32.5, ExerciseVerdict::Unknown, true);
        row("none, but it may still come", T::Count, {}, 2, 31.5, ExerciseVerdict::Unknown, false);
        row("none, and the machine is no excuse any more", T::Count, {}, 2, 32.5, ExerciseVerdict::Fail, false);
        row("two: a peer may not have heard in time", T::Count, {12, 14}, 1.5, 15, ExerciseVerdict::Unknown, true);
        row("two, on a machine that was hardly late", T::Count, {12, 14}, 0.5, 15, ExerciseVerdict::Fail, false);
        row("in time, on a late machine", T::Count, {12}, 5, 36, ExerciseVerdict::Pass, false);
        row("never, and yet one came", T::Never, {12}, 1.5, 15, ExerciseVerdict::Unknown, true);
        row("eventually, late by less", T::Eventually, {31}, 2, 32, ExerciseVerdict::Unknown, true);
        row("eventually, late by more", T::Eventually, {33.5}, 2, 34, ExerciseVerdict::Fail, false);
        row("eventually, may still come", T::Eventually, {}, 2, 32.5, ExerciseVerdict::Unknown, false);
        row("eventually, too late for any excuse", T::Eventually, {}, 2, 33.5, ExerciseVerdict::Fail, false);
    }

    void whatTheMachineMayHaveCausedIsNoFailure()
    {
        QFETCH(int, kind);
        QFETCH(QList<double>, arrivals);
        QFETCH(double, late);
        QFETCH(double, lookAt);
        QFETCH(int, verdict);
        QFETCH(bool, doubtful);
        MadeUp world;
        for (const double s : arrivals) {
            world.at(s);
            world.notify("prometheus-2:9090");
        }
        world.at(lookAt);
        world.m_late = std::chrono::milliseconds{std::llround(late * 1000)};
        world.m_speed = 50;
        const auto check = notificationCheck(static_cast<T>(kind), kind == static_cast<int>(T::Count) ? 10s : 0s, 30s);
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QVERIFY2(static_cast<int>(judge.verdict()) == verdict, judge.text().c_str());
        QCOMPARE(judge.isDoubtful(), doubtful);
        QCOMPARE(judge.text().starts_with("Not judged: this machine was too slow for ×50 and "), doubtful);
        QCOMPARE(judge.text().ends_with("Try again at ×20."), doubtful);
    }

    /// That nobody tells of it does not mean that it did not happen.
    void whatNobodyTellsIsNotJudged()
    {
        MadeUp world;
        world.m_untold = "gossip.send";
        world.at(60);
        for (const auto* asked : {"event: {kind: gossip.send}", "all: [{event: {kind: gossip.send}}, {node: {name: am-1, state: running}}]"}) {
            halab::lab::Check check;
            check.points = 20;
            check.predicate = lt::ask(asked);
            check.temporal = {.kind = T::Eventually, .to = 10s};
            Judge judge(check);
            judge.update(anchor(), 0, world);
            QCOMPARE(judge.verdict(), ExerciseVerdict::Unknown);
            QVERIFY(judge.isUntold() && judge.isSettled() && !judge.isDoubtful());
            QCOMPARE(judge.text(), std::string("Cannot tell: the real programs do not say this."));
            world.m_untold.clear();
            judge.reset();
            judge.update(anchor(), 0, world);
            QCOMPARE(judge.verdict(), ExerciseVerdict::Fail);
            world.m_untold = "gossip.send";
        }
    }

    void sayWhenTheRightNumberCameAtTheWrongTime_data()
    {
        QTest::addColumn<QList<double>>("arrivals");
        QTest::addColumn<QString>("text");
        QTest::newRow("late") << QList<double>{35} << "It came too late, after 35 s. It was expected between 10 s and 30 s.";
        QTest::newRow("early") << QList<double>{5} << "It came too early, after 5 s. It was expected between 10 s and 30 s.";
        QTest::newRow("two") << QList<double>{12, 13} << "2 came";
        QTest::newRow("one early, one in time") << QList<double>{5, 12} << "2 came";
        QTest::newRow("none") << QList<double>{} << "0 came";
    }

    void sayWhenTheRightNumberCameAtTheWrongTime()
    {
        QFETCH(QList<double>, arrivals);
        QFETCH(QString, text);
        MadeUp world;
        for (const double s : arrivals) {
            world.at(s);
            world.notify("prometheus-2:9090");
        }
        world.at(36);
        const auto check = notificationCheck(T::Count, 10s, 30s);
        Judge judge(check);
        judge.update(anchor(), 0, world);
        QCOMPARE(judge.verdict(), ExerciseVerdict::Fail);
        QCOMPARE(QString::fromStdString(judge.text()), text);
    }

    void speaksDurations_data()
    {
        QTest::addColumn<qint64>("ms");
        QTest::addColumn<QString>("text");
        QTest::newRow("nothing") << qint64(0) << "0 s";
        QTest::newRow("gossip") << qint64(89) << "89 ms";
        QTest::newRow("a scrape") << qint64(20600) << "20.6 s";
        QTest::newRow("almost a second") << qint64(999) << "999 ms";
        QTest::newRow("a notification") << qint64(109000) << "1 min 49 s";
        QTest::newRow("a reminder of a reminder") << qint64(620000) << "10 min 20 s";
    }

    void speaksDurations()
    {
        QFETCH(qint64, ms);
        QFETCH(QString, text);
        QCOMPARE(QString::fromStdString(halab::formatHumanDuration(std::chrono::milliseconds{ms})), text);
    }
};

HALAB_TEST(JudgeTest, "judge")

#include "judge_test.moc"
