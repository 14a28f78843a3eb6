// Tests a check that cannot be judged because the machine fell behind: it neither fails nor earns points, and can be
// retried.

#include "host/vocabulary.h"
#include "support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::NodeState;
using halab::lab::Verdict;
namespace lt = halab::test::lab;

/// Fake evidence in which the test sets the time, the state of the nodes, and how far the machine has fallen behind.
class LateMachine final : public halab::lab::Evidence {
public:
    explicit LateMachine(halab::lab::Exercise exercise)
        : m_exercise(std::move(exercise))
    {
    }

    halab::Time now() const override { return m_now; }
    const halab::lab::Exercise& exercise() const override { return m_exercise; }
    std::uint64_t seed() const override { return 1; }
    const halab::lab::EventLog& events() const override { return m_log; }
    NodeState state(const std::string&) const override { return m_state; }
    const halab::lab::Sample* sample(const std::string&, const std::string&) override { return nullptr; }
    halab::Duration delay() const override { return {}; }
    halab::Duration late(halab::Time) const override { return m_late; }
    std::optional<std::string> role(const std::string&) const override { return std::nullopt; }

    halab::EventId happens(std::string_view kind, const halab::Fields& fields)
    {
        m_log.add({.id = ++m_id,
            .at = m_now,
            .node = "hook",
            .kind = std::string(kind),
            .fields = fields,
            .reason = {},
            .text = {}});
        return m_id;
    }

    halab::lab::Exercise m_exercise;
    halab::lab::EventLog m_log;
    halab::EventId m_id = 0;
    halab::Time m_now{1000s};
    halab::Duration m_late{};
    NodeState m_state = NodeState::Running;
};

class DoubtTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLateMachineIsNoFailureAndTheStepCanBeDoneAgain()
    {
        auto exercise = lt::load(lt::smallLab());
        QVERIFY(exercise.has_value());
        LateMachine world(std::move(*exercise));
        halab::lab::Runner runner(world.m_exercise, {.solveCounts = true}, world,
            [&](std::string_view kind, const halab::Fields& fields) { return world.happens(kind, fields); });
        const auto stop = [&] {
            const auto id = world.happens(halab::kind::nodeStopped, {{"node_kind", std::string("receiver")}});
            runner.noteNarration(world.m_log.of(halab::kind::nodeStopped).back());
            runner.update();
            return id;
        };
        runner.update();
        QVERIFY(runner.isReady());
        stop();
        world.m_now += 11s; // a second more than the check allows
        world.m_late = 2s;
        world.m_state = NodeState::Stopped;
        runner.update();
        QVERIFY(runner.isDoubtful());
        QVERIFY(!runner.hasFailed());
        QCOMPARE(runner.worst(), Verdict::Unknown);
        QCOMPARE(runner.score(), 0);
        QCOMPARE(runner.view().steps[0].checks[0].text,
            std::string("Not judged: this machine was too slow and fell 2 s behind. Try again when it is less busy."));

        world.m_late = 0s;
        stop();
        QVERIFY(!runner.isDoubtful());
        QCOMPARE(runner.currentStep(), 1);
        QCOMPARE(runner.score(), 60);
    }
};

HALAB_TEST(DoubtTest, "doubt")

#include "doubt_test.moc"
