// Tests that a correct solution passes on real sockets despite frequent machine stalls. To the lab's thread a stall
// looks like a clock jump, so the test makes the clocks jump forward at random. HALAB_RUNS=100 runs each case with 100
// seeds. In that case run the test program directly, because ctest's time limit allows for only one run.

#include "host/random.h"
#include "lab/live/lab_session.h"
#include "solved_labs.h"
#include "support/real_time.h"

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

/// Provides machine clocks that jump forward at random, as they appear to a thread that is often descheduled.
class StallingMachine {
public:
    StallingMachine(std::uint64_t seed, int stallMax)
        : m_random(seed)
        , m_stallMax(std::uint64_t(stallMax))
    {
    }

    halab::MachineClocks clocks()
    {
        return {.steady = [this] { return readSteadyClock(); },
            .wall = [this] { return halab::machineDate() + m_totalStallTime; }};
    }

private:
    halab::Duration readSteadyClock()
    {
        constexpr std::uint64_t readingsPerStall = 200;
        if (m_random.below(readingsPerStall) == 0)
            m_totalStallTime += std::chrono::milliseconds{m_random.below(m_stallMax)};
        return halab::steadyTime() + m_totalStallTime;
    }

    halab::Random m_random;
    std::uint64_t m_stallMax; ///< The longest simulated stall, in milliseconds.
    halab::Duration m_totalStallTime{};
};

class BusyMachineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void correctSolutionPassesDespiteStalls_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("speed");
        QTest::addColumn<int>("stallMax");
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(1, qEnvironmentVariableIntValue("HALAB_RUNS")); ++seed) {
            const auto addRow = [seed](const char* lab, int speed, int stallMax) {
                QTest::addRow("%s at x%d, stalls up to %d ms, seed %d", lab, speed, stallMax, seed)
                    << lab << speed << stallMax << seed;
            };
            addRow("lose-one-prometheus", 50, 100);
            addRow("lose-one-prometheus", 50, 2000);
            for (const char* lab : {"silence-sync", "split-brain", "half-a-reload", "tell-every-one"})
                addRow(lab, 5, 2000);
        }
    }

    void correctSolutionPassesDespiteStalls()
    {
        QFETCH(QString, lab);
        QFETCH(int, speed);
        QFETCH(int, stallMax);
        QFETCH(int, seed);
        const auto machineHost = halab::makeMachineHost();
        const auto folder = lt::sourceFolder() + "/labs/" + lab.toStdString();
        auto exercise = halab::lab::loadExercise(machineHost->host().disk(), folder, "classroom");
        QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
        StallingMachine machine(std::uint64_t(seed), stallMax);
        const auto labSeed = exercise->seed;
        halab::lab::LabSession session(
            {.labFolder = folder, .timing = "classroom", .seed = labSeed, .headless = true, .solveCounts = true},
            std::move(*exercise),
            halab::makeLoopbackWorld({.speed = double(speed), .reach = halab::Reach::Lab, .clocks = machine.clocks()}));
        QVERIFY(session.begin());
        lt::verifySolutionPasses(session, 10min);
    }
};

HALAB_REAL_TIME_TEST(BusyMachineTest, "busy_machine")

#include "busy_machine_test.moc"
