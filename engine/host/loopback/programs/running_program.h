#pragma once

#include "host/loopback/programs/namespaces.h"
#include "host/loopback/programs/port_forward.h"
#include "host/program.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace halab::loopback {

/// A process that runs in a host's container. Reports its output line by line, and its exit after the last line.
class RunningProgram final : public Program {
public:
    RunningProgram(Reactor& reactor, SocketNetwork& network, Namespaces::Process process, ProgramSpec spec);
    ~RunningProgram() override;
    RunningProgram(const RunningProgram&) = delete;
    RunningProgram& operator=(const RunningProgram&) = delete;

    void send(Signal signal) override;
    void pause(bool on);
    /// Returns a pointer that expires when this object is destroyed.
    std::weak_ptr<RunningProgram*> self() const { return m_self; }

private:
    void kill(int signal) const;
    void readLog();
    void takeLine(std::string_view line) const;
    void hasEnded();

    Reactor& m_reactor;
    Descriptor m_log, m_process;
    ProgramSpec m_spec;
    std::string m_line; ///< Output after the last newline.
    std::uint64_t m_logWatch = 0, m_endWatch = 0;
    std::vector<std::unique_ptr<PortForward>> m_ports;
    std::shared_ptr<RunningProgram*> m_self = std::make_shared<RunningProgram*>(this);
};

} // namespace halab::loopback
