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

constexpr std::size_t lineBytesMax = 256 * 1024; ///< Longer lines are split.
constexpr int logReadsInARow = 16;
constexpr int goneWithinMilliseconds = 5000; ///< How long to wait for the exit after SIGKILL.

} // namespace

RunningProgram::RunningProgram(Reactor& reactor, SocketNetwork& network, Namespaces::Process process, ProgramSpec spec)
    : m_reactor(reactor)
    , m_log(std::move(process.log))
    , m_process(std::move(process.process))
    , m_spec(std::move(spec))
{
    ::fcntl(m_log.get(), F_SETFL, O_NONBLOCK);
    m_logWatch = reactor.watch(m_log.get(), EPOLLIN, [this](std::uint32_t) { readLog(); });
    m_endWatch = reactor.watch(m_process.get(), EPOLLIN, [this](std::uint32_t) { hasEnded(); });
    for (const auto port : m_spec.ports)
        m_ports.push_back(std::make_unique<PortForward>(network, port));
}

RunningProgram::~RunningProgram()
{
    m_reactor.unwatch(m_logWatch);
    m_reactor.unwatch(m_endWatch);
    kill(SIGKILL);
    pollfd end{.fd = m_process.get(), .events = POLLIN, .revents = 0};
    ::poll(&end, 1, goneWithinMilliseconds); // a restart needs the ports and the lock file to be free
}

void RunningProgram::kill(int signal) const { ::syscall(SYS_pidfd_send_signal, m_process.get(), signal, nullptr, 0); }

void RunningProgram::send(Signal signal) { kill(signal == Signal::Terminate ? SIGTERM : SIGHUP); }

void RunningProgram::pause(bool on) { kill(on ? SIGSTOP : SIGCONT); }

void RunningProgram::readLog()
{
    static thread_local std::array<char, 65536> buffer;
    for (int i = 0; i < logReadsInARow; ++i) {
        const auto got = ::read(m_log.get(), buffer.data(), buffer.size());
        if (got == 0) // end of file
            return m_reactor.unwatch(std::exchange(m_logWatch, 0));
        if (got < 0)
            return;
        m_line.append(buffer.data(), static_cast<std::size_t>(got));
        std::size_t from = 0;
        for (auto end = m_line.find('\n'); end != std::string::npos; end = m_line.find('\n', from)) {
            takeLine(std::string_view(m_line).substr(from, end - from));
            from = end + 1;
        }
        m_line.erase(0, from);
        if (m_line.size() > lineBytesMax)
            takeLine(std::exchange(m_line, {}));
    }
}

void RunningProgram::takeLine(std::string_view line) const
{
    if (m_spec.logged && !line.empty())
        m_spec.logged(line);
}

void RunningProgram::hasEnded()
{
    m_reactor.unwatch(std::exchange(m_endWatch, 0));
    readLog();
    takeLine(std::exchange(m_line, {}));
    if (const auto ended = std::exchange(m_spec.ended, nullptr))
        ended(); // may destroy this
}

} // namespace halab::loopback
