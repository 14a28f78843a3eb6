// Tests the StepAttempt state machine: the phase that each outcome leads to, and the state that each kind of restart
// retains.

#include "lab/runner/step_attempt.h"
#include "support.h"
#include "support/registry.h"

#include <array>

using namespace std::chrono_literals;
using halab::lab::StepAttempt;
namespace lt = halab::test::lab;

namespace step_attempt_test_detail {

using Cause = StepAttempt::Cause;
using Outcome = StepAttempt::Outcome;

constexpr std::array phases{"waiting", "running", "doubtful", "failed", "passed"};
constexpr halab::Time anchoredAt{1000s};
constexpr halab::EventId anchorEvent = 10, lostAt = 20, restartEvent = 30;

/// Fake evidence one minute after the anchor: all nodes are running, and one question has been answered.
class MinuteLater final : public halab::lab::Evidence {
public:
    MinuteLater()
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
    const halab::lab::Sample* sample(const std::string& /*node*/, const std::string& /*path*/) override
    {
        return nullptr;
    }
    halab::Duration delay() const override { return {}; }
    std::optional<std::string> role(const std::string& /*name*/) const override { return std::nullopt; }

private:
    halab::lab::Exercise m_exercise;
    halab::lab::EventLog m_events;
};

halab::lab::Check check(const char* id, const char* predicate, halab::lab::Temporal::Kind kind)
{
    halab::lab::Check out;
    out.id = id;
    out.predicate = lt::ask(predicate);
    out.temporal = {.kind = kind, .to = 5s};
    return out;
}

StepAttempt attemptIn(StepAttempt::Phase phase)
{
    StepAttempt out;
    if (phase != StepAttempt::Phase::Waiting)
        out.restart(Cause::Anchor, anchorEvent, anchoredAt);
    if (phase == StepAttempt::Phase::Doubtful)
        out.note(Outcome::Doubtful, lostAt);
    if (phase == StepAttempt::Phase::Failed)
        out.note(Outcome::Failed, lostAt);
    if (phase == StepAttempt::Phase::Passed)
        out.note(Outcome::Passed, lostAt);
    return out;
}

QString phaseOf(const StepAttempt& attempt) { return QString::fromLatin1(phases.at(std::size_t(attempt.phase()))); }

} // namespace step_attempt_test_detail

class StepAttemptTest : public QObject {
    Q_OBJECT

    using Cause = StepAttempt::Cause;
    using Outcome = StepAttempt::Outcome;
    using Phase = StepAttempt::Phase;

private Q_SLOTS:
    void eachOutcomeInEachPhase_data()
    {
        QTest::addColumn<int>("phase");
        QTest::addColumn<QString>("after"); // phases after the outcomes open, doubtful, failed, passed
        QTest::newRow("waiting") << int(Phase::Waiting) << "waiting doubtful failed passed";
        QTest::newRow("running") << int(Phase::Running) << "running doubtful failed passed";
        QTest::newRow("doubtful") << int(Phase::Doubtful) << "doubtful doubtful failed passed";
        QTest::newRow("failed") << int(Phase::Failed) << "failed failed failed passed";
        QTest::newRow("passed") << int(Phase::Passed) << "passed passed passed passed";
    }

    void eachOutcomeInEachPhase()
    {
        namespace detail = step_attempt_test_detail;
        QFETCH(int, phase);
        QFETCH(QString, after);
        QStringList found;
        for (const auto outcome : {Outcome::Open, Outcome::Doubtful, Outcome::Failed, Outcome::Passed}) {
            auto attempt = detail::attemptIn(Phase(phase));
            QVERIFY(attempt.phase() == Phase(phase));
            attempt.note(outcome, detail::lostAt + 1);
            found << detail::phaseOf(attempt);
            QCOMPARE(attempt.failures(), int(Phase(phase) == Phase::Failed || attempt.phase() == Phase::Failed));
        }
        QCOMPARE(found.join(u' '), after);
    }

    void whatEachRestartKeeps_data()
    {
        QTest::addColumn<int>("cause");
        QTest::addColumn<QString>("phase");
        QTest::addColumn<int>("anchor");
        QTest::addColumn<QString>("kept");
        const auto row = [](const char* name, Cause cause, const char* phase, int anchor, const char* kept) {
            QTest::newRow(name) << int(cause) << phase << anchor << kept;
        };
        row("untouched", Cause::Untouched, "running", 30, "answered seen missed sums failures");
        row("retry", Cause::Retry, "running", 30, "answered seen sums failures");
        row("anchor", Cause::Anchor, "running", 30, "answered failures");
        row("new trial", Cause::NewTrial, "running", 10, "failures");
        row("earlier step", Cause::EarlierStep, "waiting", 0, "answered failures");
        row("early failure", Cause::EarlyFailure, "waiting", 0, "answered");
        row("stop taken back", Cause::StopTakenBack, "waiting", 0, "answered failures");
    }

    void whatEachRestartKeeps()
    {
        namespace detail = step_attempt_test_detail;
        using Kind = halab::lab::Temporal::Kind;
        QFETCH(int, cause);
        QFETCH(QString, phase);
        QFETCH(int, anchor);
        QFETCH(QString, kept);
        const std::array checks{detail::check("answered", "answer: {id: q, ask: How many, range: [0, 5]}", Kind::Once),
            detail::check("seen", "event: {kind: node.killed}", Kind::Never),
            detail::check("missed", "event: {kind: node.stopped}", Kind::Eventually)};
        auto attempt = detail::attemptIn(Phase::Failed);
        detail::MinuteLater evidence;
        for (const auto& check : checks) {
            attempt.add(check);
            attempt.judges().back().update(attempt.anchor(), 0, evidence);
            QVERIFY2(attempt.judges().back().isSettled(), check.id.c_str());
        }
        attempt.sums()["seen"] = {};

        attempt.restart(Cause(cause), detail::restartEvent, evidence.now());
        QStringList found;
        for (const auto& judge : attempt.judges()) {
            if (judge.isSettled())
                found << QString::fromStdString(judge.check().id);
        }
        if (!attempt.sums().empty())
            found << QStringLiteral("sums");
        if (attempt.failures() > 0)
            found << QStringLiteral("failures");
        QCOMPARE(found.join(u' '), kept);
        QCOMPARE(detail::phaseOf(attempt), phase);
        QCOMPARE(int(attempt.anchor().event), anchor);

        auto passed = detail::attemptIn(Phase::Passed);
        passed.restart(Cause(cause), detail::restartEvent, evidence.now());
        QCOMPARE(detail::phaseOf(passed), QStringLiteral("passed"));
    }

    void whichEventBeginsTheNextAttempt()
    {
        namespace detail = step_attempt_test_detail;
        const auto from = [](const StepAttempt& attempt) { return int(attempt.wantsAnchorFrom(5).value_or(0)); };
        QCOMPARE(from(detail::attemptIn(Phase::Waiting)), 5);
        QCOMPARE(from(detail::attemptIn(Phase::Running)), 0);
        QCOMPARE(from(detail::attemptIn(Phase::Doubtful)), 21);
        QCOMPARE(from(detail::attemptIn(Phase::Failed)), 21);
        QCOMPARE(from(detail::attemptIn(Phase::Passed)), 0);

        auto attempt = detail::attemptIn(Phase::Running);
        attempt.notePlay(15);
        QCOMPARE(from(attempt), 16);
        attempt.restart(Cause::Anchor, 17);
        QCOMPARE(from(attempt), 0);
        attempt.restart(Cause::StopTakenBack, 18);
        QCOMPARE(from(attempt), 19);
        QVERIFY(attempt.isTakenBackAfter(17) && !attempt.isTakenBackAfter(19));
    }
};

HALAB_TEST(StepAttemptTest, "step_attempt")
#include "step_attempt_test.moc"
