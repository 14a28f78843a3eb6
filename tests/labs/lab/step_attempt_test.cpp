// Tests the StepAttempt state machine: the phase that each outcome leads to, and the state that each kind of restart
// retains.

#include "lab/runner/step_attempt.h"
#include "support.h"
#include "support/registry.h"

#include <array>

using namespace std::chrono_literals;
using halab::lab::StepAttempt;
namespace lt = halab::test::lab;

namespace {

using AttemptRestartCause = StepAttempt::RestartCause;
using AttemptOutcome = StepAttempt::Outcome;

constexpr std::array phaseNames{"waiting", "running", "doubtful", "failed", "passed"};
constexpr halab::Time anchoredAt{1000s};
constexpr halab::EventId anchorEvent = 10, outcomeEvent = 20, restartEvent = 30;

/// Fake evidence whose clock stands one minute after the anchor, the event that started the step's checks. All nodes
/// are running, and the question "q" has been answered.
class MinuteAfterAnchorEvidence final : public halab::lab::Evidence {
public:
    MinuteAfterAnchorEvidence()
    {
        m_events.add({.id = anchorEvent + 1,
            .at = anchoredAt,
            .node = "student",
            .kind = "answer",
            .fields = {{"id", std::string("q")}, {"value", std::string("1")}},
            .reason = {},
            .text = {}});
    }

    halab::Time now() const override { return anchoredAt + 1min; }
    const halab::lab::Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return 1; }
    const halab::lab::EventLog& events() const override { return m_events; }
    halab::lab::NodeState state(const std::string& /*node*/) const override { return halab::lab::NodeState::Running; }
    const halab::lab::ApiResponse* sample(const std::string& /*node*/, const std::string& /*path*/) override
    {
        return nullptr;
    }
    halab::Duration delay() const override { return {}; }
    std::optional<std::string> role(const std::string& /*name*/) const override { return std::nullopt; }

private:
    halab::lab::Exercise m_exercise;
    halab::lab::EventLog m_events;
};

halab::lab::Check makeCheck(const char* id, const char* predicate, halab::lab::Temporal::Kind kind)
{
    halab::lab::Check out;
    out.id = id;
    out.predicate = lt::ask(predicate);
    out.temporal = {.kind = kind, .to = 5s};
    return out;
}

StepAttempt attemptInPhase(StepAttempt::Phase phase)
{
    StepAttempt out;
    if (phase != StepAttempt::Phase::Waiting)
        out.restart(AttemptRestartCause::Anchor, anchorEvent, anchoredAt);
    if (phase == StepAttempt::Phase::Doubtful)
        out.applyOutcome(AttemptOutcome::Doubtful, outcomeEvent);
    if (phase == StepAttempt::Phase::Failed)
        out.applyOutcome(AttemptOutcome::Failed, outcomeEvent);
    if (phase == StepAttempt::Phase::Passed)
        out.applyOutcome(AttemptOutcome::Passed, outcomeEvent);
    return out;
}

QString phaseNameOf(const StepAttempt& attempt)
{
    return QString::fromLatin1(phaseNames.at(std::size_t(attempt.phase())));
}

} // namespace

class StepAttemptTest : public QObject {
    Q_OBJECT

    using Cause = StepAttempt::RestartCause;
    using Outcome = StepAttempt::Outcome;
    using Phase = StepAttempt::Phase;

private Q_SLOTS:
    void outcomeDeterminesNextPhase_data()
    {
        QTest::addColumn<int>("phase");
        // the resulting phase for each outcome, in the order Open, Doubtful, Failed, Passed
        QTest::addColumn<QString>("after");
        QTest::newRow("waiting") << int(Phase::Waiting) << "waiting doubtful failed passed";
        QTest::newRow("running") << int(Phase::Running) << "running doubtful failed passed";
        QTest::newRow("doubtful") << int(Phase::Doubtful) << "doubtful doubtful failed passed";
        QTest::newRow("failed") << int(Phase::Failed) << "failed failed failed passed";
        QTest::newRow("passed") << int(Phase::Passed) << "passed passed passed passed";
    }

    void outcomeDeterminesNextPhase()
    {
        QFETCH(int, phase);
        QFETCH(QString, after);
        QStringList found;
        for (const auto outcome : {Outcome::Open, Outcome::Doubtful, Outcome::Failed, Outcome::Passed}) {
            auto attempt = attemptInPhase(Phase(phase));
            QVERIFY(attempt.phase() == Phase(phase));
            attempt.applyOutcome(outcome, outcomeEvent + 1);
            found << phaseNameOf(attempt);
            QCOMPARE(attempt.failureCount(), int(Phase(phase) == Phase::Failed || attempt.phase() == Phase::Failed));
        }
        QCOMPARE(found.join(u' '), after);
    }

    void restartCauseDeterminesRetainedState_data()
    {
        QTest::addColumn<int>("cause");
        QTest::addColumn<QString>("phase");
        QTest::addColumn<int>("anchor");
        QTest::addColumn<QString>("retainedState");
        const auto addRow = [](const char* name, Cause cause, const char* phase, int anchor, const char* kept) {
            QTest::newRow(name) << int(cause) << phase << anchor << kept;
        };
        addRow("untouched", Cause::Untouched, "running", 30, "answered seen missed sums failures");
        addRow("retry", Cause::Retry, "running", 30, "answered seen sums failures");
        addRow("anchor", Cause::Anchor, "running", 30, "answered failures");
        addRow("new trial", Cause::NewTrial, "running", 10, "failures");
        addRow("earlier step", Cause::EarlierStep, "waiting", 0, "answered failures");
        addRow("early failure", Cause::EarlyFailure, "waiting", 0, "answered");
        addRow("stop taken back", Cause::StopUndone, "waiting", 0, "answered failures");
    }

    void restartCauseDeterminesRetainedState()
    {
        using Kind = halab::lab::Temporal::Kind;
        QFETCH(int, cause);
        QFETCH(QString, phase);
        QFETCH(int, anchor);
        QFETCH(QString, retainedState);
        const std::array checks{makeCheck("answered", "answer: {id: q, ask: How many, range: [0, 5]}", Kind::Once),
            makeCheck("seen", "event: {kind: node.killed}", Kind::Never),
            makeCheck("missed", "event: {kind: node.stopped}", Kind::Eventually)};
        auto attempt = attemptInPhase(Phase::Failed);
        MinuteAfterAnchorEvidence evidence;
        for (const auto& check : checks) {
            attempt.addCheck(check);
            attempt.judges().back().update(attempt.anchor(), 0, evidence);
            QVERIFY2(attempt.judges().back().isSettled(), check.id.c_str());
        }
        attempt.timeBreakdowns()["seen"] = {};

        attempt.restart(Cause(cause), restartEvent, evidence.now());
        QStringList found;
        for (const auto& judge : attempt.judges()) {
            if (judge.isSettled())
                found << QString::fromStdString(judge.check().id);
        }
        if (!attempt.timeBreakdowns().empty())
            found << QStringLiteral("sums");
        if (attempt.failureCount() > 0)
            found << QStringLiteral("failures");
        QCOMPARE(found.join(u' '), retainedState);
        QCOMPARE(phaseNameOf(attempt), phase);
        QCOMPARE(int(attempt.anchor().event), anchor);

        auto passed = attemptInPhase(Phase::Passed);
        passed.restart(Cause(cause), restartEvent, evidence.now());
        QCOMPARE(phaseNameOf(passed), QStringLiteral("passed"));
    }

    void tracksEarliestEventForNextAnchor()
    {
        const auto earliestAnchor = [](const StepAttempt& attempt) {
            return int(attempt.anchorSearchStart(5).value_or(0));
        };
        QCOMPARE(earliestAnchor(attemptInPhase(Phase::Waiting)), 5);
        QCOMPARE(earliestAnchor(attemptInPhase(Phase::Running)), 0);
        QCOMPARE(earliestAnchor(attemptInPhase(Phase::Doubtful)), 21);
        QCOMPARE(earliestAnchor(attemptInPhase(Phase::Failed)), 21);
        QCOMPARE(earliestAnchor(attemptInPhase(Phase::Passed)), 0);

        auto attempt = attemptInPhase(Phase::Running);
        attempt.markButtonPressed(15);
        QCOMPARE(earliestAnchor(attempt), 16);
        attempt.restart(Cause::Anchor, 17);
        QCOMPARE(earliestAnchor(attempt), 0);
        attempt.restart(Cause::StopUndone, 18);
        QCOMPARE(earliestAnchor(attempt), 19);
        QVERIFY(attempt.wasStopUndoneSince(17) && !attempt.wasStopUndoneSince(19));
    }
};

HALAB_TEST(StepAttemptTest, "step_attempt")
#include "step_attempt_test.moc"
