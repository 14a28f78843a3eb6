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
class DrawingTrunk final : public Trunk {
public:
    explicit DrawingTrunk(std::function<void(std::size_t)> atBranch)
        : m_atBranch(std::move(atBranch))
    {
        draw();
    }
    void reach(std::size_t branch) override
    {
        m_world->runUntil([] { return false; }, m_start + std::chrono::minutes{branch / 2} - m_world->now());
    }
    std::string finish(std::size_t branch) override
    {
        m_atBranch(branch);
        m_world->runUntil([] { return false; }, std::chrono::seconds{branch});
        // Covers an empty result, and results larger than a pipe's buffer.
        return branch == 1 ? "" : m_drawn + std::string(branch * 20'000, '\0');
    }

private:
    void draw()
    {
        m_drawn += std::to_string(m_host.random()()) + " ";
        m_timer = m_host.clock().after(std::chrono::seconds{1}, [this] { draw(); });
    }

    std::function<void(std::size_t)> m_atBranch;
    std::unique_ptr<World> m_world = makeSimulatedWorld();
    Host& m_host = m_world->addHost({.name = "a"});
    Time m_start = m_world->now();
    std::string m_drawn;
    Timer m_timer;
};

/// Twelve branches of a RandomNumberTrunk, and their collected results.
struct DrawnBranches {
    std::function<void(std::size_t)> atBranch = [](std::size_t) {};
    std::atomic<std::size_t> begun = 0;
    BranchResults results;
    Branches branches{.count = 12,
        .begin =
            [this] {
                ++begun;
                return std::make_unique<DrawingTrunk>(atBranch);
            },
        .done =
            [this](std::size_t branch, const Result<std::string>& result) {
                results[branch] += result ? *result : result.error().message;
            }};

    BranchResults alone() const
    {
        BranchResults out;
        for (std::size_t branch = 0; branch < branches.count; ++branch)
            out[branch] = playBranch(branches, branch);
        return out;
    }
};

/// Runs `work` in a forked process and returns its result. Unlike the test process, the child has only one thread.
std::string saidOnOnlyThread(const std::function<std::string()>& work)
{
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0)
        return "no pipe";
    const pid_t process = ::fork();
    if (process == 0) {
        std::string said = work();
        if (::waitpid(-1, nullptr, WNOHANG) >= 0)
            said += ", and a process is left";
        ::_exit(::write(ends[1], said.data(), said.size()) < 0 ? 1 : 0);
    }
    ::close(ends[1]);
    ::waitpid(process, nullptr, 0);
    std::string said(1024, '\0');
    said.resize(static_cast<std::size_t>(std::max<ssize_t>(0, ::read(ends[0], said.data(), said.size()))));
    ::close(ends[0]);
    return said;
}

/// Runs all branches. Returns "same" or "other", compared with `expected`, followed by the number of trunks started.
std::string verdictOnBranches(DrawnBranches& drawn, const BranchResults& expected)
{
    branchOut(drawn.branches);
    return (drawn.results == expected ? "same, begun " : "other, begun ") + std::to_string(drawn.begun);
}

} // namespace branches_test

using namespace branches_test;

class BranchesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyWayGivesTheSame_data()
    {
        QTest::addColumn<int>("cores");
        for (const int cores : {0, 1, 3, 100})
            QTest::addRow("%d cores", cores) << cores;
    }

    void everyWayGivesTheSame()
    {
        QFETCH(const int, cores);
        const BranchResults expected = DrawnBranches().alone();
        QVERIFY(expected.at(2) != expected.at(3));
        DrawnBranches drawn;
        drawn.branches.cores = static_cast<std::size_t>(cores);
        const auto play = [&] { return verdictOnBranches(drawn, expected); };
        QCOMPARE(saidOnOnlyThread(play), "same, begun 1");
        QCOMPARE(std::async(std::launch::async, play).get(), "same, begun 12");
    }

    void aProcessThatDiesCostsOnlyItsBranch()
    {
        BranchResults expected = DrawnBranches().alone();
        expected[3] = "the run's process was ended by signal 9";
        expected[7] = "the run's process ended without a result";
        DrawnBranches drawn;
        drawn.atBranch = [](std::size_t branch) {
            if (branch == 3)
                std::raise(SIGKILL);
            if (branch == 5)
                std::raise(SIGINT); // ignored: only the parent handles it
            if (branch == 7)
                ::_exit(0);
        };
        QCOMPARE(saidOnOnlyThread([&] { return verdictOnBranches(drawn, expected); }), "same, begun 1");
    }

    void withoutCopiesEachIsPlayedFromItsStart()
    {
        const BranchResults expected = DrawnBranches().alone();
        DrawnBranches drawn;
        const auto play = [&] {
            const rlimit noPipes{};
            ::setrlimit(RLIMIT_NOFILE, &noPipes);
            return verdictOnBranches(drawn, expected);
        };
        QCOMPARE(saidOnOnlyThread(play), "same, begun 12");
    }

    void callingOffEndsThoseThatHang()
    {
        const BranchResults expected{{0, DrawnBranches().alone().at(0)}};
        DrawnBranches drawn;
        drawn.branches.cores = 3;
        drawn.branches.isCalledOff = [&] { return !drawn.results.empty(); };
        drawn.atBranch = [](std::size_t branch) {
            if (branch > 0)
                ::pause();
        };
        QCOMPARE(saidOnOnlyThread([&] { return verdictOnBranches(drawn, expected); }), "same, begun 1");
    }

    void afterCallingOffNoThreadIsHeardOf()
    {
        DrawnBranches drawn;
        drawn.branches.isCalledOff = [&] { return drawn.results.size() == 2; };
        std::async(std::launch::async, [&] { branchOut(drawn.branches); }).get();
        QCOMPARE(drawn.results.size(), 2U);
    }
};

HALAB_TEST(BranchesTest, "branches")

#include "branches_test.moc"
