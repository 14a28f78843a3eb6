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

namespace program_log_detail {

/// Returns the level in lower case. Newer releases log "INFO", older ones "info".
std::string levelOf(const json::Value& line) { return lowerAscii(line["level"].text("info")); }

bool isShownApart(std::string_view key)
{
    static constexpr std::array<std::string_view, 7> own{"time", "ts", "level", "source", "caller", "component", "msg"};
    return std::ranges::find(own, key) != own.end();
}

Fields fieldsOf(const json::Value& line)
{
    Fields out;
    if (const auto* members = line.object()) {
        for (const auto& [key, value] : *members) {
            if (isShownApart(key))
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

class AnyLog final : public ProgramLog {
public:
    AnyLog(const NodeSpec& spec, Host& host, Trace& trace)
        : m_host(host)
    {
        if (spec.kind == NodeKind::Alertmanager)
            m_alertmanager = std::make_unique<AlertmanagerLog>(spec, host, trace);
    }

    void take(std::string_view text) override
    {
        const auto line = json::parse(text);
        if (!line || !line->object())
            return takePlain(text);
        const auto level = levelOf(*line);
        const auto message = (*line)["msg"].text();
        const auto error = (*line)["err"].text();
        if (level == "error")
            m_lastError = error.empty() ? message : message + ": " + error;
        if (level != "debug")
            m_host.trace().log(level, (*line)["component"].text(), message, fieldsOf(*line));
        takeReload(message, error);
        if (m_alertmanager)
            m_alertmanager->take(*line);
    }

    const std::string& lastError() const override { return m_lastError; }

private:
    /// Treats a non-JSON line as an error. It comes from the flag parser or the system, before logging is set up.
    void takePlain(std::string_view text)
    {
        m_lastError = text;
        m_host.trace().log("error", "", text);
    }

    /// Records config.reloaded for every load after the initial one. Newer Alertmanagers do not log the initial load,
    /// but all of them listen only after it.
    void takeReload(const std::string& message, const std::string& error)
    {
        if (m_alertmanager && message.starts_with("Listening on"))
            m_hasStarted = true;
        const bool isOk = message.starts_with("Completed loading of configuration file");
        const bool isRefused = message == "Loading configuration file failed" || message == "Error reloading config";
        if (!isOk && !isRefused)
            return;
        if (!std::exchange(m_hasStarted, true))
            return;
        Fields fields{{"ok", isOk}};
        if (isRefused)
            fields.emplace_back("error", error);
        m_host.trace().record(kind::configReloaded, std::move(fields));
    }

    Host& m_host;
    std::unique_ptr<AlertmanagerLog> m_alertmanager;
    std::string m_lastError;
    bool m_hasStarted = false;
};

} // namespace program_log_detail

std::unique_ptr<ProgramLog> makeProgramLog(const NodeSpec& spec, Host& host, Trace& trace)
{
    return std::make_unique<program_log_detail::AnyLog>(spec, host, trace);
}

} // namespace halab::lab
