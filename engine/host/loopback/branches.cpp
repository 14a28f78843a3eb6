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

namespace branches_detail {

constexpr std::chrono::milliseconds askEvery{50};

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
[[noreturn]] void liveAsCopy(pid_t parent, Trunk& trunk, std::size_t branch, int pipe) noexcept
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent)
        ::_exit(1);
    std::signal(SIGINT, SIG_IGN); // Ctrl+C reaches the entire process group; the parent handles it
    const std::string result = trunk.finish(branch);
    const std::size_t length = result.size();
    ::_exit(loopback::writeAll(pipe, result) &&
                loopback::writeAll(pipe, {reinterpret_cast<const char*>(&length), sizeof length})
            ? 0
            : 1);
}

/// Runs one branch in a forked process. The destructor kills the process if it is still running.
class Copy {
public:
    Copy(Trunk& trunk, std::size_t branch)
        : m_branch(branch)
    {
        std::array<int, 2> ends{};
        if (::pipe2(ends.data(), O_CLOEXEC) != 0)
            return;
        m_pipe.reset(ends[0]);
        const loopback::Descriptor writing(ends[1]);
        const pid_t parent = ::getpid();
        m_process = ::fork();
        if (m_process == 0)
            liveAsCopy(parent, trunk, branch, writing.get());
    }
    ~Copy()
    {
        if (isRunning()) {
            ::kill(m_process, SIGKILL);
            reap();
        }
    }
    Copy(const Copy&) = delete;
    Copy& operator=(const Copy&) = delete;

    bool isRunning() const { return m_process > 0; }
    std::size_t branch() const { return m_branch; }
    int pipe() const { return m_pipe.get(); }

    /// Reads the available bytes from the pipe. Returns false at end of file or on an error.
    bool read()
    {
        std::array<char, 16384> buffer{};
        const auto count = ::read(m_pipe.get(), buffer.data(), buffer.size());
        if (count > 0)
            m_bytes.append(buffer.data(), static_cast<std::size_t>(count));
        return count > 0 || (count < 0 && errno == EINTR);
    }

    /// Reaps the process and returns its result. Call after read() has returned false.
    Result<std::string> result()
    {
        const int status = reap();
        if (std::size_t length = 0; m_bytes.size() >= sizeof length) {
            const std::size_t end = m_bytes.size() - sizeof length;
            std::memcpy(&length, m_bytes.data() + end, sizeof length);
            m_bytes.resize(end);
            if (length == end)
                return std::move(m_bytes);
        }
        return fail(ErrorKind::Internal,
            WIFSIGNALED(status) ? "the run's process was ended by signal " + std::to_string(WTERMSIG(status))
                                : "the run's process ended without a result");
    }

private:
    int reap()
    {
        int status = 0;
        while (::waitpid(m_process, &status, 0) < 0 && errno == EINTR) { }
        m_process = -1;
        return status;
    }

    std::size_t m_branch;
    pid_t m_process = -1;
    loopback::Descriptor m_pipe;
    std::string m_bytes;
};

/// Waits briefly for output, and reports and removes the first process that has finished.
void hearOf(std::list<Copy>& copies, const Branches& branches)
{
    std::vector<pollfd> pipes;
    pipes.reserve(copies.size());
    for (const Copy& copy : copies)
        pipes.push_back({.fd = copy.pipe(), .events = POLLIN, .revents = 0});
    if (::poll(pipes.data(), pipes.size(), askEvery.count()) <= 0)
        return;
    auto pipe = pipes.begin();
    for (auto copy = copies.begin(); copy != copies.end(); ++copy, ++pipe) {
        if (pipe->revents != 0 && !copy->read()) {
            branches.done(copy->branch(), copy->result());
            copies.erase(copy);
            return;
        }
    }
}

void playInCopies(const Branches& branches, std::size_t atOnce)
{
    std::unique_ptr<Trunk> trunk;
    std::list<Copy> copies;
    for (std::size_t next = 0; (next < branches.count || !copies.empty()) && !branches.isCalledOff();) {
        if (next == branches.count || copies.size() == atOnce) {
            hearOf(copies, branches);
            continue;
        }
        if (!trunk)
            trunk = branches.begin();
        trunk->reach(next);
        if (!copies.emplace_back(*trunk, next).isRunning()) { // could not fork, so run the branch here
            copies.pop_back();
            branches.done(next, std::exchange(trunk, nullptr)->finish(next));
        }
        ++next;
    }
}

void playOnThreads(const Branches& branches, std::size_t atOnce)
{
    std::atomic<std::size_t> next = 0;
    std::mutex mutex;
    std::condition_variable hasNews;
    std::deque<std::pair<std::size_t, std::string>> news;
    std::vector<std::jthread> players; // declared last, so that the threads are joined before their data is destroyed
    players.reserve(atOnce);
    while (players.size() < atOnce)
        players.emplace_back([&] {
            for (auto branch = next++; branch < branches.count; branch = next++) {
                std::string result = playBranch(branches, branch);
                const std::scoped_lock lock(mutex);
                news.emplace_back(branch, std::move(result));
                hasNews.notify_one();
            }
        });
    for (std::size_t told = 0; told < branches.count && !branches.isCalledOff();) {
        std::unique_lock lock(mutex);
        if (!hasNews.wait_for(lock, askEvery, [&] { return !news.empty(); }))
            continue;
        auto one = std::move(news.front());
        news.pop_front();
        lock.unlock();
        branches.done(one.first, std::move(one.second));
        ++told;
    }
    next = branches.count; // on cancellation, each worker finishes only its current branch
}

} // namespace branches_detail

void branchOut(const Branches& branches)
{
    using namespace branches_detail;
    const auto atOnce =
        std::min({branches.cores > 0 ? branches.cores : usableCores(), branches.count, branchesAtOnceMax});
    if (isOnlyThread())
        playInCopies(branches, atOnce);
    else
        playOnThreads(branches, atOnce);
}

} // namespace halab
