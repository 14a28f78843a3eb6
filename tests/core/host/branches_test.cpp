// Tests running branches of a simulation from a shared prefix (the trunk), in forked processes and on threads.

#include "host/branches.h"
#include "host/world.h"
#include "support/registry.h"

#include <array>
#include <atomic>
#include <csignal>
#include <future>
#include <map>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace halab;

namespace branches_test {

using BranchResults = std::map<std::size_t, std::string>;

/// A simulation that draws a random number each second. Branch n forks after n / 2 minutes and draws n more numbers.
class RandomNumberTrunk final : public SimulationTrunk {
public:
    explicit RandomNumberTrunk(std::function<void(std::size_t)> onBranch)
        : m_onBranch(std::move(onBranch))
    {
        drawNextNumber();
    }
    void advanceToBranch(std::size_t branch) override
    {
        m_world->runUntil([] { return false; }, m_start + std::chrono::minutes{branch / 2} - m_world->now());
    }
    std::string finishBranch(std::size_t branch) override
    {
        m_onBranch(branch);
        m_world->runUntil([] { return false; }, std::chrono::seconds{branch});
        // Covers an empty result, and results larger than a pipe's buffer.
        return branch == 1 ? "" : m_drawnNumbers + std::string(branch * 20'000, '\0');
    }

private:
    void drawNextNumber()
    {
        m_drawnNumbers += std::to_string(m_host.random()()) + " ";
        m_timer = m_host.clock().after(std::chrono::seconds{1}, [this] { drawNextNumber(); });
    }

    std::function<void(std::size_t)> m_onBranch;
    std::unique_ptr<World> m_world = makeSimulatedWorld();
    Host& m_host = m_world->addHost({.name = "a"});
    Time m_start = m_world->now();
    std::string m_drawnNumbers;
    Timer m_timer;
};

/// Sets up twelve runs that branch off from one random-number simulation, and collects their results.
struct BranchFixture {
    std::function<void(std::size_t)> onBranch = [](std::size_t) {};
    std::atomic<std::size_t> trunksStarted = 0;
    BranchResults results;
    BranchRunSpec branches{.count = 12,
        .makeTrunk =
            [this] {
                ++trunksStarted;
                return std::make_unique<RandomNumberTrunk>(onBranch);
            },
        .onBranchDone =
            [this](std::size_t branch, const Result<std::string>& result) {
                results[branch] += result ? *result : result.error().message;
            }};

    BranchResults runEachSeparately() const
    {
        BranchResults out;
        for (std::size_t branch = 0; branch < branches.count; ++branch)
            out[branch] = runSingleBranch(branches, branch);
        return out;
    }
};

/// Runs `work` in a forked process and returns its result. Unlike the test process, the child has only one thread.
std::string runInSingleThreadedChild(const std::function<std::string()>& work)
{
    std::array<int, 2> pipeEnds{};
    if (::pipe(pipeEnds.data()) != 0)
        return "no pipe";
    const pid_t process = ::fork();
    if (process == 0) {
        std::string output = work();
        if (::waitpid(-1, nullptr, WNOHANG) >= 0)
            output += ", and a process is left";
        ::_exit(::write(pipeEnds[1], output.data(), output.size()) < 0 ? 1 : 0);
    }
    ::close(pipeEnds[1]);
    ::waitpid(process, nullptr, 0);
    std::string output(1024, '\0');
    output.resize(static_cast<std::size_t>(std::max<ssize_t>(0, ::read(pipeEnds[0], output.data(), output.size()))));
    ::close(pipeEnds[0]);
    return output;
}

/// Runs all branches of a forked simulation. Returns "same, begun N" if their results equal `expected`, otherwise
/// "other, begun N". N counts the starts of the shared simulation from which the branches fork.
std::string runAndCompareBranches(BranchFixture& fixture, const BranchResults& expected)
{
    runBranches(fixture.branches);
    return (fixture.results == expected ? "same, begun " : "other, begun ") + std::to_string(fixture.trunksStarted);
}

} // namespace branches_test

using namespace branches_test;

class BranchesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void processesAndThreadsGiveSameResults_data()
    {
        QTest::addColumn<int>("cores");
        for (const int cores : {0, 1, 3, 100})
            QTest::addRow("%d cores", cores) << cores;
    }

    void processesAndThreadsGiveSameResults()
    {
        QFETCH(const int, cores);
        const BranchResults expected = BranchFixture().runEachSeparately();
        QVERIFY(expected.at(2) != expected.at(3));
        BranchFixture fixture;
        fixture.branches.cores = static_cast<std::size_t>(cores);
        const auto play = [&] { return runAndCompareBranches(fixture, expected); };
        QCOMPARE(runInSingleThreadedChild(play), "same, begun 1");
        QCOMPARE(std::async(std::launch::async, play).get(), "same, begun 12");
    }

    void crashedProcessFailsOnlyItsBranch()
    {
        BranchResults expected = BranchFixture().runEachSeparately();
        expected[3] = "the run's process was ended by signal 9";
        expected[7] = "the run's process ended without a result";
        BranchFixture fixture;
        fixture.onBranch = [](std::size_t branch) {
            if (branch == 3)
                std::raise(SIGKILL);
            if (branch == 5)
                std::raise(SIGINT); // ignored: only the parent handles it
            if (branch == 7)
                ::_exit(0);
        };
        QCOMPARE(runInSingleThreadedChild([&] { return runAndCompareBranches(fixture, expected); }), "same, begun 1");
    }

    void runsEachBranchFromStartIfForkingFails()
    {
        const BranchResults expected = BranchFixture().runEachSeparately();
        BranchFixture fixture;
        const auto play = [&] {
            const rlimit noPipes{};
            ::setrlimit(RLIMIT_NOFILE, &noPipes);
            return runAndCompareBranches(fixture, expected);
        };
        QCOMPARE(runInSingleThreadedChild(play), "same, begun 12");
    }

    void cancellationEndsHangingBranches()
    {
        const BranchResults expected{{0, BranchFixture().runEachSeparately().at(0)}};
        BranchFixture fixture;
        fixture.branches.cores = 3;
        fixture.branches.isCancelled = [&] { return !fixture.results.empty(); };
        fixture.onBranch = [](std::size_t branch) {
            if (branch > 0)
                ::pause();
        };
        QCOMPARE(runInSingleThreadedChild([&] { return runAndCompareBranches(fixture, expected); }), "same, begun 1");
    }

    void threadsReportNoResultsAfterCancellation()
    {
        BranchFixture fixture;
        fixture.branches.isCancelled = [&] { return fixture.results.size() == 2; };
        std::async(std::launch::async, [&] { runBranches(fixture.branches); }).get();
        QCOMPARE(fixture.results.size(), 2U);
    }
};

HALAB_TEST(BranchesTest, "branches")

#include "branches_test.moc"
