#pragma once

#include "host/loopback/programs/namespaces.h"
#include "host/loopback/programs/port_forward.h"
#include "host/program.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace halab::loopback {

/// A process that runs in a host's container. Output is reported line by line. The exit is reported after the last
/// line.
class RunningProgram final : public ProgramHandle {
public:
    RunningProgram(Reactor& reactor, SocketNetwork& network, NamespaceManager::Process process, ProgramSpec spec);
    ~RunningProgram() override;
    RunningProgram(const RunningProgram&) = delete;
    RunningProgram& operator=(const RunningProgram&) = delete;

    void sendSignal(Signal signal) override;
    void setPaused(bool isPaused);
    /// Returns a pointer that expires when this object is destroyed.
    std::weak_ptr<RunningProgram*> weakHandle() const { return m_self; }

private:
    void kill(int signal) const;
    void readLog();
    void emitLine(std::string_view line) const;
    void onProcessExited();

    Reactor& m_reactor;
    Descriptor m_logPipe, m_pidFd;
    ProgramSpec m_spec;
    std::string m_partialLine; ///< Output after the last newline.
    std::uint64_t m_logWatchId = 0, m_exitWatchId = 0;
    std::vector<std::unique_ptr<PortForward>> m_portForwards;
    std::shared_ptr<RunningProgram*> m_self = std::make_shared<RunningProgram*>(this);
};

} // namespace halab::loopback
