#include "cluster/nodes/program_node.h"

#include "base/ascii.h"
#include "base/json.h"
#include "cluster/nodes/alertmanager_log.h"
#include "cluster/nodes/binaries.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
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

/// Returns the level in lower case. Newer releases log "INFO", older ones "info".
std::string logLevelOf(const json::Value& line) { return lowerAscii(line["level"].text("info")); }

bool isStandardLogKey(std::string_view key)
{
    static constexpr std::array<std::string_view, 7> standardKeys{
        "time", "ts", "level", "source", "caller", "component", "msg"};
    return std::ranges::contains(standardKeys, key);
}

Fields extraLogFields(const json::Value& line)
{
    Fields out;
    if (const auto* members = line.object()) {
        for (const auto& [key, value] : *members) {
            if (isStandardLogKey(key))
                continue;
            if (value.string())
                out.emplace_back(key, *value.string());
            else if (value.number())
                out.emplace_back(key, *value.number());
            else if (value.boolean())
                out.emplace_back(key, *value.boolean());
        }
    }
    return out;
}

/// Converts the log of a real program, line by line, into events of its node. A real program logs less than HA Lab's
/// nodes record. Missing events are inferred if the log allows only one conclusion, and are marked as inferred.
class ProgramLog {
public:
    /// `trace` must be that of the entire lab, because a receiver records more about a notification than its sender
    /// logs.
    ProgramLog(const NodeSpec& spec, Host& host, Trace& trace)
        : m_host(host)
    {
        if (spec.kind == NodeKind::Alertmanager)
            m_alertmanagerTranslator = std::make_unique<AlertmanagerLogTranslator>(spec, host, trace);
    }

    void processLine(std::string_view text)
    {
        const auto line = json::parse(text);
        if (!line || !line->object())
            return processPlainLine(text);
        const auto level = logLevelOf(*line);
        const auto message = (*line)["msg"].text();
        const auto error = (*line)["err"].text();
        if (level == "error")
            m_lastError = error.empty() ? message : message + ": " + error;
        if (level != "debug")
            m_host.trace().log(level, (*line)["component"].text(), message, extraLogFields(*line));
        detectReload(message, error);
        if (m_alertmanagerTranslator)
            m_alertmanagerTranslator->processLine(*line);
    }

    /// Returns the last error logged so far, which serves as the exit reason. Empty if there was none.
    const std::string& lastError() const { return m_lastError; }

private:
    /// Records a non-JSON line of the program's output as an error. Such lines come from the flag parser or the
    /// operating system, before logging is set up.
    void processPlainLine(std::string_view text)
    {
        m_lastError = text;
        m_host.trace().log("error", "", text);
    }

    /// Records a config.reloaded event if the log line `message` reports a successful or failed configuration load. The
    /// initial load at startup is ignored. Newer Alertmanagers do not log the initial load, so their "Listening on"
    /// line also marks it as done. Every release logs that line after the initial load.
    void detectReload(const std::string& message, const std::string& error)
    {
        if (m_alertmanagerTranslator && message.starts_with("Listening on"))
            m_hasStarted = true;
        const bool isOk = message.starts_with("Completed loading of configuration file");
        const bool isRejected = message == "Loading configuration file failed" || message == "Error reloading config";
        if (!isOk && !isRejected)
            return;
        if (!std::exchange(m_hasStarted, true))
            return;
        Fields fields{{"ok", isOk}};
        if (isRejected)
            fields.emplace_back("error", error);
        m_host.trace().record(kind::configReloaded, std::move(fields));
    }

    Host& m_host;
    std::unique_ptr<AlertmanagerLogTranslator> m_alertmanagerTranslator;
    std::string m_lastError;
    bool m_hasStarted = false;
};

class ProgramNode final : public Node {
public:
    ProgramNode(const NodeSpec& spec, Host& host, World& world, std::string diskHost)
        : m_spec(spec)
        , m_host(host)
        , m_programs(*world.programs())
        , m_diskHost(std::move(diskHost))
        , m_log(spec, host, world.trace())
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
            .onOutputLine = [this](std::string_view line) { m_log.processLine(line); },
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
            const auto& error = m_log.lastError();
            quit(fail(ErrorKind::Io, error.empty() ? "the program has ended" : error));
        });
    }

    const NodeSpec& m_spec;
    Host& m_host;
    ProgramLauncher& m_programs;
    /// The name of the host whose disk stores this node's data. Empty if the node uses its own disk.
    std::string m_diskHost;
    ProgramLog m_log;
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
