#include "cli/log_printer.h"

#include "base/ascii.h"
#include "base/json.h"
#include "base/logfmt.h"
#include "base/rfc3339.h"

#include <map>
#include <utility>
#include <vector>

namespace halab::app {

int logLevelRank(std::string_view level)
{
    if (level == "debug")
        return 0;
    if (level == "warn")
        return 2;
    return level == "error" ? 3 : 1;
}

namespace {

using Parts = std::vector<std::pair<std::string, std::string>>;

/// Lines that older releases write without a message: later ones have it there, and without the time that Go's log
/// package puts in front ("2026/12/18 10:00:00 [DEBUG] memberlist: …").
std::string messageOf(const Event& event, LogStyle style)
{
    constexpr std::size_t timeLength = 20;
    auto message = event.fieldText("msg");
    if (style == LogStyle::GoKit || !message.empty())
        return message;
    message = event.fieldText("received");
    if (const auto line = event.fieldText("memberlist"); line.size() > timeLength)
        message = line.substr(timeLength, line.find_last_not_of('\n') + 1 - timeLength);
    return message;
}

/// What messageOf() has said.
bool isMessage(std::string_view key, LogStyle style)
{
    return key == "msg" || (style == LogStyle::Slog && (key == "received" || key == "memberlist"));
}

Parts headOf(const Event& event, LogStyle style)
{
    const auto component = event.fieldText("component"), level = event.fieldText("level"),
               message = messageOf(event, style);
    const auto place = component.empty() ? "main" : component;
    Parts head{{"ts", formatRfc3339Milli(event.at)}, {"caller", place}, {"level", level}};
    if (style == LogStyle::Slog)
        head = {{"time", formatRfc3339Milli(event.at)}, {"level", upperAscii(level)}, {"source", place}};
    if (!component.empty())
        head.emplace_back("component", component);
    if (!message.empty()) // some lines of the originals have none
        head.insert(style == LogStyle::Slog ? head.begin() + 3 : head.end(), {"msg", message});
    return head;
}

} // namespace

std::string logLine(const Event& event, bool json, LogStyle style)
{
    auto parts = headOf(event, style);
    for (const auto& [key, value] : event.fields)
        if (key != "level" && key != "component" && !isMessage(key, style))
            parts.emplace_back(key, event.fieldText(key));

    std::string line;
    if (!json) {
        for (const auto& [key, value] : parts)
            appendLogfmt(line, key, value);
        return line;
    }
    if (style == LogStyle::GoKit) {
        const std::map<std::string, std::string> sorted(parts.begin(), parts.end());
        parts.assign(sorted.begin(), sorted.end());
    }
    json::Writer writer;
    writer.beginObject();
    for (const auto& [key, value] : parts) {
        const auto* typed = event.field(key);
        if (typed && !std::holds_alternative<std::string>(*typed)) // numbers and truth values stay what they are
            std::visit([&, &key = key](const auto& v) { writer.field(key, v); }, *typed);
        else
            writer.field(key, value);
    }
    writer.endObject();
    return writer.take();
}

} // namespace halab::app
