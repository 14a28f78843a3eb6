#include "host/branches.h"

#include "host/loopback/descriptor.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <deque>
#include <fcntl.h>
#include <list>
#include <mutex>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <utility>
#include <vector>

namespace halab {

namespace {

constexpr std::chrono::milliseconds cancelPollInterval{50};

std::size_t usableCores()
{
    cpu_set_t usable{};
    return ::sched_getaffinity(0, sizeof usable, &usable) == 0 ? static_cast<std::size_t>(CPU_COUNT(&usable)) : 1;
}

bool isOnlyThread()
{
    struct stat tasks { };
    return ::stat("/proc/self/task", &tasks) == 0 && tasks.st_nlink == 3; // ".", ".." and a folder for each thread
}

/// Entry point of a forked child. Writes the branch's result to the pipe, followed by its length. Ends with _exit(),
/// because the file buffers and exit handlers belong to the parent.
[[noreturn]] void runBranchInChild(pid_t parent, SimulationTrunk& trunk, std::size_t branch, int pipe) noexcept
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent)
        ::_exit(1);
    std::signal(SIGINT, SIG_IGN); // Ctrl+C reaches the entire process group; the parent handles it
    const std::string result = trunk.finishBranch(branch);
    const std::size_t length = result.size();
    ::_exit(loopback::writeAll(pipe, result) &&
                loopback::writeAll(pipe, {reinterpret_cast<const char*>(&length), sizeof length})
            ? 0
            : 1);
}

/// Forks a process that continues a shared simulation as one of its variants (a branch). The destructor kills the
/// process if it is still running.
class BranchProcess {
public:
    BranchProcess(SimulationTrunk& trunk, std::size_t branch)
        : m_branch(branch)
    {
        std::array<int, 2> ends{};
        if (::pipe2(ends.data(), O_CLOEXEC) != 0)
            return;
        m_pipe.reset(ends[0]);
        const loopback::Descriptor writeEnd(ends[1]);
        const pid_t parent = ::getpid();
        m_pid = ::fork();
        if (m_pid == 0)
            runBranchInChild(parent, trunk, branch, writeEnd.get());
    }
    ~BranchProcess()
    {
        if (isRunning()) {
            ::kill(m_pid, SIGKILL);
            reap();
        }
    }
    BranchProcess(const BranchProcess&) = delete;
    BranchProcess& operator=(const BranchProcess&) = delete;

    bool isRunning() const { return m_pid > 0; }
    std::size_t branch() const { return m_branch; }
    int pipe() const { return m_pipe.get(); }

    /// Reads the available bytes from the pipe. Returns false at end of file or on an error.
    bool read()
    {
        std::array<char, 16384> buffer{};
        const auto count = ::read(m_pipe.get(), buffer.data(), buffer.size());
        if (count > 0)
            m_output.append(buffer.data(), static_cast<std::size_t>(count));
        return count > 0 || (count < 0 && errno == EINTR);
    }

    /// Reaps the process and returns its result. Call after read() has returned false.
    Result<std::string> result()
    {
        const int status = reap();
        if (std::size_t length = 0; m_output.size() >= sizeof length) {
            const std::size_t end = m_output.size() - sizeof length;
            std::memcpy(&length, m_output.data() + end, sizeof length);
            m_output.resize(end);
            if (length == end)
                return std::move(m_output);
        }
        return fail(ErrorKind::Internal,
            WIFSIGNALED(status) ? "the run's process was ended by signal " + std::to_string(WTERMSIG(status))
                                : "the run's process ended without a result");
    }

private:
    int reap()
    {
        int status = 0;
        while (::waitpid(m_pid, &status, 0) < 0 && errno == EINTR) { }
        m_pid = -1;
        return status;
    }

    std::size_t m_branch;
    pid_t m_pid = -1;
    loopback::Descriptor m_pipe;
    std::string m_output;
};

/// Waits briefly for output from the child processes that run simulation branches. Passes the result of the first
/// finished process to `branches.onBranchDone`, and removes that process from `processes`.
void pollBranchProcesses(std::list<BranchProcess>& processes, const BranchRunSpec& branches)
{
    std::vector<pollfd> pipes;
    pipes.reserve(processes.size());
    for (const BranchProcess& process : processes)
        pipes.push_back({.fd = process.pipe(), .events = POLLIN, .revents = 0});
    if (::poll(pipes.data(), pipes.size(), cancelPollInterval.count()) <= 0)
        return;
    auto pipe = pipes.begin();
    for (auto process = processes.begin(); process != processes.end(); ++process, ++pipe) {
        if (pipe->revents != 0 && !process->read()) {
            branches.onBranchDone(process->branch(), process->result());
            processes.erase(process);
            return;
        }
    }
}

void runBranchesInForks(const BranchRunSpec& branches, std::size_t concurrency)
{
    std::unique_ptr<SimulationTrunk> trunk;
    std::list<BranchProcess> processes;
    for (std::size_t next = 0; (next < branches.count || !processes.empty()) && !branches.isCancelled();) {
        if (next == branches.count || processes.size() == concurrency) {
            pollBranchProcesses(processes, branches);
            continue;
        }
        if (!trunk)
            trunk = branches.makeTrunk();
        trunk->advanceToBranch(next);
        if (!processes.emplace_back(*trunk, next).isRunning()) { // could not fork, so run the branch here
            processes.pop_back();
            branches.onBranchDone(next, std::exchange(trunk, nullptr)->finishBranch(next));
        }
        ++next;
    }
}

void runBranchesOnThreads(const BranchRunSpec& branches, std::size_t concurrency)
{
    std::atomic<std::size_t> next = 0;
    std::mutex mutex;
    std::condition_variable resultReady;
    std::deque<std::pair<std::size_t, std::string>> results;
    std::vector<std::jthread> workers; // declared last, so that the threads are joined before their data is destroyed
    workers.reserve(concurrency);
    while (workers.size() < concurrency)
        workers.emplace_back([&] {
            for (auto branch = next++; branch < branches.count; branch = next++) {
                std::string result = runSingleBranch(branches, branch);
                const std::scoped_lock lock(mutex);
                results.emplace_back(branch, std::move(result));
                resultReady.notify_one();
            }
        });
    for (std::size_t reported = 0; reported < branches.count && !branches.isCancelled();) {
        std::unique_lock lock(mutex);
        if (!resultReady.wait_for(lock, cancelPollInterval, [&] { return !results.empty(); }))
            continue;
        auto finished = std::move(results.front());
        results.pop_front();
        lock.unlock();
        branches.onBranchDone(finished.first, std::move(finished.second));
        ++reported;
    }
    next = branches.count; // on cancellation, each worker finishes only its current branch
}

} // namespace

void runBranches(const BranchRunSpec& branches)
{
    const auto concurrency =
        std::min({branches.cores > 0 ? branches.cores : usableCores(), branches.count, maxConcurrentBranches});
    if (isOnlyThread())
        runBranchesInForks(branches, concurrency);
    else
        runBranchesOnThreads(branches, concurrency);
}

} // namespace halab
