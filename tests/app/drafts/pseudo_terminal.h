#pragma once

#include "oracle/processes.h"

#include <QByteArray>
#include <QProcess>
#include <QStringList>

#include <array>
#include <cstdlib>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace halab::test {

/// Runs `halab` on a pseudo-terminal, so that it shows its prompt.
class PseudoTerminal {
public:
    explicit PseudoTerminal(const QStringList& arguments)
        : m_master(::posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC))
    {
        const winsize size{.ws_row = 24, .ws_col = 80, .ws_xpixel = 0, .ws_ypixel = 0};
        if (::unlockpt(m_master) != 0 || ::ioctl(m_master, TIOCSWINSZ, &size) != 0)
            qFatal("no pseudo-terminal");
        m_process.start("sh",
            QStringList{"-c", R"(exec env --default-signal TERM=xterm NO_COLOR=1 "$@" <"$0" >"$0" 2>&1)",
                ::ptsname(m_master), ourProgram()} +
                arguments);
    }
    ~PseudoTerminal()
    {
        m_process.kill();
        m_process.waitForFinished();
        ::close(m_master);
    }
    PseudoTerminal(const PseudoTerminal&) = delete;
    PseudoTerminal& operator=(const PseudoTerminal&) = delete;

    QProcess& process() { return m_process; }
    const QByteArray& output() const { return m_output; }

    /// Waits until the output since the last enter() contains `text`.
    bool waitFor(const QByteArray& text)
    {
        return eventually([&] {
            std::array<char, 4096> buffer{};
            for (ssize_t count = 0; (count = ::read(m_master, buffer.data(), buffer.size())) > 0;)
                m_output.append(buffer.data(), count);
            return m_output.simplified().contains(text);
        });
    }
    bool enter(const QByteArray& line, const QByteArray& response)
    {
        m_output.clear();
        const QByteArray typed = line + '\r';
        return ::write(m_master, typed.data(), std::size_t(typed.size())) == typed.size() && waitFor(response);
    }

private:
    int m_master;
    QProcess m_process;
    QByteArray m_output;
};

} // namespace halab::test
