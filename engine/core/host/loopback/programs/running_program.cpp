#include "host/loopback/programs/running_program.h"

#include <array>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <utility>

namespace halab::loopback {

namespace {

/// The maximum length of one line of the program's log. Longer lines are split.
constexpr std::size_t lineBytesMax = 256 * 1024;
constexpr int logReadsPerWakeupMax = 16;
constexpr int killTimeoutMs = 5000; ///< How long to wait for the exit after SIGKILL.

} // namespace

RunningProgram::RunningProgram(
    Reactor& reactor, SocketNetwork& network, NamespaceManager::Process process, ProgramSpec spec)
    : m_reactor(reactor)
    , m_logPipe(std::move(process.logPipe))
    , m_pidFd(std::move(process.pidFd))
    , m_spec(std::move(spec))
{
    ::fcntl(m_logPipe.get(), F_SETFL, O_NONBLOCK);
    m_logWatchId = reactor.watch(m_logPipe.get(), EPOLLIN, [this](std::uint32_t) { readLog(); });
    m_exitWatchId = reactor.watch(m_pidFd.get(), EPOLLIN, [this](std::uint32_t) { onProcessExited(); });
    for (const auto port : m_spec.publishedPorts)
        m_portForwards.push_back(std::make_unique<PortForward>(network, port));
}

RunningProgram::~RunningProgram()
{
    m_reactor.unwatch(m_logWatchId);
    m_reactor.unwatch(m_exitWatchId);
    kill(SIGKILL);
    pollfd end{.fd = m_pidFd.get(), .events = POLLIN, .revents = 0};
    ::poll(&end, 1, killTimeoutMs); // a restart needs the ports and the lock file to be free
}

void RunningProgram::kill(int signal) const { ::syscall(SYS_pidfd_send_signal, m_pidFd.get(), signal, nullptr, 0); }

void RunningProgram::sendSignal(Signal signal) { kill(signal == Signal::Terminate ? SIGTERM : SIGHUP); }

void RunningProgram::setPaused(bool isPaused) { kill(isPaused ? SIGSTOP : SIGCONT); }

void RunningProgram::readLog()
{
    static thread_local std::array<char, 65536> buffer;
    for (int i = 0; i < logReadsPerWakeupMax; ++i) {
        const auto bytesRead = ::read(m_logPipe.get(), buffer.data(), buffer.size());
        if (bytesRead == 0) // end of file
            return m_reactor.unwatch(std::exchange(m_logWatchId, 0));
        if (bytesRead < 0)
            return;
        m_partialLine.append(buffer.data(), static_cast<std::size_t>(bytesRead));
        std::size_t from = 0;
        for (auto end = m_partialLine.find('\n'); end != std::string::npos; end = m_partialLine.find('\n', from)) {
            emitLine(std::string_view(m_partialLine).substr(from, end - from));
            from = end + 1;
        }
        m_partialLine.erase(0, from);
        if (m_partialLine.size() > lineBytesMax)
            emitLine(std::exchange(m_partialLine, {}));
    }
}

void RunningProgram::emitLine(std::string_view line) const
{
    if (m_spec.onOutputLine && !line.empty())
        m_spec.onOutputLine(line);
}

void RunningProgram::onProcessExited()
{
    m_reactor.unwatch(std::exchange(m_exitWatchId, 0));
    readLog();
    emitLine(std::exchange(m_partialLine, {}));
    if (const auto onExited = std::exchange(m_spec.onExited, nullptr))
        onExited(); // may destroy this
}

} // namespace halab::loopback
