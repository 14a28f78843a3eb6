#include "cluster/nodes/program_log.h"

#include "base/ascii.h"
#include "base/json.h"
#include "cluster/nodes/alertmanager_log.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

namespace halab::lab {

namespace {

/// Returns the level in lower case. Newer releases log "INFO", older ones "info".
std::string logLevelOf(const json::Value& line) { return lowerAscii(line["level"].text("info")); }

bool isStandardLogKey(std::string_view key)
{
    static constexpr std::array<std::string_view, 7> standardKeys{
        "time", "ts", "level", "source", "caller", "component", "msg"};
    return std::ranges::find(standardKeys, key) != standardKeys.end();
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

class JsonProgramLog final : public ProgramLog {
public:
    JsonProgramLog(const NodeSpec& spec, Host& host, Trace& trace)
        : m_host(host)
    {
        if (spec.kind == NodeKind::Alertmanager)
            m_alertmanagerTranslator = std::make_unique<AlertmanagerLogTranslator>(spec, host, trace);
    }

    void processLine(std::string_view text) override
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

    const std::string& lastError() const override { return m_lastError; }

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

} // namespace

std::unique_ptr<ProgramLog> makeProgramLog(const NodeSpec& spec, Host& host, Trace& trace)
{
    return std::make_unique<JsonProgramLog>(spec, host, trace);
}

} // namespace halab::lab
