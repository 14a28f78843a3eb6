#include "cluster/nodes/program_node.h"

#include "cluster/nodes/binaries.h"
#include "cluster/nodes/program_log.h"

#include <set>
#include <utility>
#include <vector>

namespace halab::lab {

namespace program_node_detail {

/// Returns the directories of the node's files, such as "/etc/prometheus".
std::vector<std::string> foldersOf(const NodeSpec& spec)
{
    std::set<std::string> out;
    for (const auto& [path, text] : spec.files)
        if (const auto end = path.rfind('/'); end != std::string::npos && end > 0)
            out.insert(path.substr(0, end));
    return {out.begin(), out.end()};
}

class ProgramNode final : public Node {
public:
    ProgramNode(const NodeSpec& spec, Host& host, World& world, std::string disk)
        : m_spec(spec)
        , m_host(host)
        , m_programs(*world.programs())
        , m_disk(std::move(disk))
        , m_log(makeProgramLog(spec, host, world.trace()))
    {
    }

    Status start() override
    {
        const auto found = programFor(m_spec, m_programs);
        HALAB_TRY(found);
        ProgramSpec program{.path = found->path,
            .arguments = programArguments(m_spec, found->release),
            .environment = m_spec.environment,
            .disk = m_disk,
            .ownFolders = m_disk.empty() ? std::vector<std::string>() : foldersOf(m_spec),
            .ports = {m_spec.webPort},
            .logged = [this](std::string_view line) { m_log->take(line); },
            .ended = [this] { hasEnded(); }};
        auto started = m_programs.run(m_spec.name, std::move(program));
        HALAB_TRY(started);
        m_program = std::move(*started);
        return {};
    }

    void stop(std::function<void()> done) override
    {
        m_done = std::move(done);
        if (m_isOver)
            hasEnded();
        else
            m_program->send(Program::Signal::Terminate);
    }

    Status reload() override
    {
        m_program->send(Program::Signal::Reload);
        return {};
    }

private:
    void hasEnded()
    {
        m_isOver = true;
        // Deferred, because the callback could otherwise destroy this object while it is still in use.
        m_end = m_host.clock().after({}, [this] {
            if (m_done)
                return std::exchange(m_done, nullptr)();
            const auto& why = m_log->lastError();
            quit(fail(ErrorKind::Io, why.empty() ? "the program has ended" : why));
        });
    }

    const NodeSpec& m_spec;
    Host& m_host;
    Programs& m_programs;
    std::string m_disk; ///< the host whose disk holds the data; empty for the node's own
    std::unique_ptr<ProgramLog> m_log;
    std::unique_ptr<Program> m_program;
    std::function<void()> m_done;
    Timer m_end;
    bool m_isOver = false;
};

} // namespace program_node_detail

std::unique_ptr<Node> makeProgramNode(const NodeSpec& spec, Host& host, World& world, std::string disk)
{
    return std::make_unique<program_node_detail::ProgramNode>(spec, host, world, std::move(disk));
}

} // namespace halab::lab
