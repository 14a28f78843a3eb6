// A right solution on real sockets passes, however often the machine is busy with something else. The lab's thread
// cannot tell a stall from a jump of the machine's clocks, so this test makes them jump, at any place where they are
// read. HALAB_RUNS=100 asks for more than one run of each kind (run the test's program itself then: ctest's time limit
// is for one).

#include "host/random.h"
#include "lab/live/lab_session.h"
#include "solved.h"
#include "support/real_time.h"

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

/// The machine's clocks, as a thread sees them that is often not allowed to run.
class StallingMachine {
public:
    StallingMachine(std::uint64_t seed, int stallMax)
        : m_random(seed)
        , m_stallMax(std::uint64_t(stallMax))
    {
    }

    halab::MachineClocks clocks()
    {
        return {.steady = [this] { return steady(); }, .wall = [this] { return halab::machineDate() + m_away; }};
    }

private:
    halab::Duration steady()
    {
        constexpr std::uint64_t readingsPerStall = 200;
        if (m_random.below(readingsPerStall) == 0)
            m_away += std::chrono::milliseconds{m_random.below(m_stallMax)};
        return halab::steadyTime() + m_away;
    }

    halab::Random m_random;
    std::uint64_t m_stallMax; ///< in milliseconds
    halab::Duration m_away{};
};

class BusyMachineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRightSolutionPasses_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("speed");
        QTest::addColumn<int>("stallMax");
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(1, qEnvironmentVariableIntValue("HALAB_RUNS")); ++seed) {
            const auto row = [seed](const char* lab, int speed, int stallMax) {
                QTest::addRow("%s at x%d, stalls up to %d ms, seed %d", lab, speed, stallMax, seed)
                    << lab << speed << stallMax << seed;
            };
            row("lose-one-prometheus", 50, 100);
            row("lose-one-prometheus", 50, 2000);
            for (const char* lab : {"silence-sync", "split-brain", "half-a-reload", "tell-every-one"})
                row(lab, 5, 2000);
        }
    }

    void aRightSolutionPasses()
    {
        QFETCH(QString, lab);
        QFETCH(int, speed);
        QFETCH(int, stallMax);
        QFETCH(int, seed);
        const auto files = halab::makeMachineHost();
        const auto folder = lt::sourceFolder() + "/labs/" + lab.toStdString();
        auto exercise = halab::lab::loadExercise(files->host().disk(), folder, "classroom");
        QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
        StallingMachine machine(std::uint64_t(seed), stallMax);
        const auto labSeed = exercise->seed;
        halab::lab::LabSession session(
            {.labFolder = folder, .timing = "classroom", .seed = labSeed, .headless = true, .solveCounts = true},
            std::move(*exercise),
            halab::makeLoopbackWorld({.speed = double(speed), .reach = halab::Reach::Lab, .clocks = machine.clocks()}));
        QVERIFY(session.begin());
        lt::expectSolvedItPasses(session, 10min);
    }
};

HALAB_REAL_TIME_TEST(BusyMachineTest, "busy_machine")

#include "busy_machine_test.moc"
