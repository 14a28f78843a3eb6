#include "cluster/nodes/program_node.h"

#include "cluster/nodes/binaries.h"
#include "cluster/nodes/program_log.h"

#include <set>
#include <utility>
#include <vector>

namespace halab::lab {

namespace {

/// Returns the directories of the node's files, such as "/etc/prometheus".
std::vector<std::string> configFoldersOf(const NodeSpec& spec)
{
    std::set<std::string> out;
    for (const auto& [path, text] : spec.files)
        if (const auto end = path.rfind('/'); end != std::string::npos && end > 0)
            out.insert(path.substr(0, end));
    return {out.begin(), out.end()};
}

class ProgramNode final : public Node {
public:
    ProgramNode(const NodeSpec& spec, Host& host, World& world, std::string diskHost)
        : m_spec(spec)
        , m_host(host)
        , m_programs(*world.programs())
        , m_diskHost(std::move(diskHost))
        , m_log(makeProgramLog(spec, host, world.trace()))
    {
    }

    Status start() override
    {
        const auto found = findBinaryFor(m_spec, m_programs);
        HALAB_TRY(found);
        ProgramSpec program{.path = found->path,
            .arguments = programArguments(m_spec, found->release),
            .environment = m_spec.environment,
            .diskHost = m_diskHost,
            .ownFolders = m_diskHost.empty() ? std::vector<std::string>() : configFoldersOf(m_spec),
            .publishedPorts = {m_spec.webPort},
            .onOutputLine = [this](std::string_view line) { m_log->processLine(line); },
            .onExited = [this] { onProgramExited(); }};
        auto started = m_programs.run(m_spec.name, std::move(program));
        HALAB_TRY(started);
        m_program = std::move(*started);
        return {};
    }

    void stop(std::function<void()> done) override
    {
        m_onStopped = std::move(done);
        if (m_hasExited)
            onProgramExited();
        else
            m_program->sendSignal(ProgramHandle::Signal::Terminate);
    }

    Status reload() override
    {
        m_program->sendSignal(ProgramHandle::Signal::Reload);
        return {};
    }

private:
    void onProgramExited()
    {
        m_hasExited = true;
        // Deferred, because the callback could otherwise destroy this object while it is still in use.
        m_exitTimer = m_host.clock().after({}, [this] {
            if (m_onStopped)
                return std::exchange(m_onStopped, nullptr)();
            const auto& error = m_log->lastError();
            quit(fail(ErrorKind::Io, error.empty() ? "the program has ended" : error));
        });
    }

    const NodeSpec& m_spec;
    Host& m_host;
    ProgramLauncher& m_programs;
    /// The name of the host whose disk stores this node's data. Empty if the node uses its own disk.
    std::string m_diskHost;
    std::unique_ptr<ProgramLog> m_log;
    std::unique_ptr<ProgramHandle> m_program;
    std::function<void()> m_onStopped;
    Timer m_exitTimer;
    bool m_hasExited = false;
};

} // namespace

std::unique_ptr<Node> makeProgramNode(const NodeSpec& spec, Host& host, World& world, std::string diskHost)
{
    return std::make_unique<ProgramNode>(spec, host, world, std::move(diskHost));
}

} // namespace halab::lab
