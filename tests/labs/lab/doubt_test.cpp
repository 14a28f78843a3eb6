// Tests a check that cannot be judged because the machine fell behind: it neither fails nor earns points, and can be
// retried.

#include "host/vocabulary.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict;
using halab::lab::NodeState;
namespace lt = halab::test::lab;

/// A fake Evidence, the source of the data that exercise checks read. The test sets the time, the state of the nodes,
/// and the lag caused by a slow computer.
class LateMachineEvidence final : public halab::lab::Evidence {
public:
    explicit LateMachineEvidence(halab::lab::Exercise exercise)
        : m_exercise(std::move(exercise))
    {
    }

    halab::Time now() const override { return m_now; }
    const halab::lab::Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return 1; }
    const halab::lab::EventLog& events() const override { return m_events; }
    NodeState state(const std::string&) const override { return m_nodeState; }
    const halab::lab::ApiResponse* sample(const std::string&, const std::string&) override { return nullptr; }
    halab::Duration delay() const override { return {}; }
    halab::Duration late(halab::Time) const override { return m_lateness; }
    std::optional<std::string> role(const std::string&) const override { return std::nullopt; }

    halab::EventId addEvent(std::string_view kind, const halab::Fields& fields)
    {
        m_events.add({.id = ++m_lastEventId,
            .at = m_now,
            .node = "hook",
            .kind = std::string(kind),
            .fields = fields,
            .reason = {},
            .text = {}});
        return m_lastEventId;
    }

    halab::lab::Exercise m_exercise;
    halab::lab::EventLog m_events;
    halab::EventId m_lastEventId = 0;
    halab::Time m_now{1000s};
    halab::Duration m_lateness{};
    NodeState m_nodeState = NodeState::Running;
};

class DoubtTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void lateMachineLeavesCheckUnjudgedAndRetryable()
    {
        auto exercise = lt::load(lt::smallLab());
        QVERIFY(exercise.has_value());
        LateMachineEvidence evidence(std::move(*exercise));
        halab::lab::Runner runner(evidence.m_exercise, {.solveCounts = true}, evidence,
            [&](std::string_view kind, const halab::Fields& fields) { return evidence.addEvent(kind, fields); });
        const auto stop = [&] {
            const auto id = evidence.addEvent(halab::kind::nodeStopped, {{"node_kind", std::string("receiver")}});
            runner.noteNarration(evidence.m_events.of(halab::kind::nodeStopped).back());
            runner.update();
            return id;
        };
        runner.update();
        QVERIFY(runner.isReady());
        stop();
        evidence.m_now += 11s; // a second more than the check allows
        evidence.m_lateness = 2s;
        evidence.m_nodeState = NodeState::Stopped;
        runner.update();
        QVERIFY(runner.isDoubtful());
        QVERIFY(!runner.hasFailed());
        QCOMPARE(runner.worst(), ExerciseVerdict::Unknown);
        QCOMPARE(runner.score(), 0);
        QCOMPARE(runner.view().steps[0].checks[0].text,
            std::string("Not judged: this machine was too slow and fell 2 s behind. Try again when it is less busy."));

        evidence.m_lateness = 0s;
        stop();
        QVERIFY(!runner.isDoubtful());
        QCOMPARE(runner.currentStep(), 1);
        QCOMPARE(runner.score(), 60);
    }
};

HALAB_TEST(DoubtTest, "doubt")

#include "doubt_test.moc"
