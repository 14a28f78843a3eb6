#include "explain/logs/warnings.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/regex.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "explain/logs/history_event_parser.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>

namespace halab::explain {

namespace {

constexpr std::size_t distinctWarningsMax = 200, warningBytesMax = 400;
/// Attempts to reconnect to a lost peer are logged only with this text, which memberlist marks as debug output.
constexpr std::string_view failedJoinText = "memberlist: Failed to join";

constexpr std::string_view fatalGossipText = "unable to initialize gossip mesh";

struct KnownWarning {
    std::string_view substring;
    const char* advice;
};

constexpr std::array knownWarnings{
    KnownWarning{"no private IP",
        I18n::trNoop(
            "Alertmanager finds no address to gossip on. Set --cluster.advertise-address, or switch gossip off "
            "with an empty --cluster.listen-address.")},
    KnownWarning{"address already in use",
        I18n::trNoop("Another process has this port. Stop it, or choose another port with --cluster.listen-address or "
                     "--web.listen-address.")},
    KnownWarning{"advertise address",
        I18n::trNoop("Set --cluster.advertise-address to an IP address of this machine and the gossip port.")},
    KnownWarning{fatalGossipText,
        I18n::trNoop("Set --cluster.listen-address to an address of this machine and a free port, or leave it empty "
                     "to switch gossip off.")},
    KnownWarning{"Loading configuration file failed",
        I18n::trNoop("Alertmanager refuses this file. After a reload it keeps the old one, and at a start it exits. "
                     "halab check FILE names the line.")},
    KnownWarning{"dropping messages because too many are queued",
        I18n::trNoop(
            "Without peers, this is harmless: nobody takes the messages. An empty --cluster.listen-address ends "
            "it. With peers, they may notify twice. Then check that the cluster port is open for UDP and TCP.")},
    KnownWarning{"greater than the data retention period",
        I18n::trNoop("Use a shorter repeat_interval or a longer --data.retention.")},
    KnownWarning{"Conflicting address for",
        I18n::trNoop("Two addresses claim one peer name. That is harmless after a restart. If it goes on, give each "
                     "Alertmanager its own --cluster.peer-name.")},
    KnownWarning{"received invalid msgType",
        I18n::trNoop("Another kind of server answers at this address, such as the web port of an Alertmanager. Put "
                     "the cluster port into --cluster.peer: 9094 by default.")},
    KnownWarning{"user state length (",
        I18n::trNoop("The silences and the notification log are too large for a full exchange, so a restarted peer "
                     "does not get them. Alertmanager 0.35 fixes this error.")},
    KnownWarning{failedJoinText,
        I18n::trNoop("This Alertmanager cannot reach a peer. That is harmless if the peer is gone, as after a pod was "
                     "replaced. Otherwise check that no firewall or NetworkPolicy blocks the address.")},
};

/// Returns the text of a warning or an error, or an empty string for any other line.
std::string warningTextOf(const LogLine& line)
{
    const std::string level = lowerAscii(line.text("level"));
    std::string text = line.text("memberlist");
    if (text.empty())
        text = line.text("msg");
    // Alertmanager logs all lines of memberlist at the level debug.
    for (const std::string_view mark : {"[WARN] ", "[ERR] "})
        if (const auto at = text.find(mark); at != std::string::npos)
            return trimSpace(text.substr(at + mark.size()));
    if (const auto at = text.find(failedJoinText); at != std::string::npos)
        return trimSpace(text.substr(at));
    return level.starts_with("warn") || level == "error" ? text : std::string();
}

} // namespace

void WarningCollector::add(const SavedLine& saved, const std::optional<HistoryEvent>& event)
{
    if (!m_serverOrigins.contains(saved.origin) && (saved.line.isFromAlertmanager() || saved.line.isFromPrometheus()))
        m_serverOrigins.insert(saved.origin);
    m_hasJoinFailure = m_hasJoinFailure || (event && event->kind == HistoryEventKind::JoinFailed);
    if (event || m_warnings.size() >= distinctWarningsMax)
        return;
    std::string text = warningTextOf(saved.line);
    std::string message = text;
    std::erase_if(message, [](char c) { return c >= '0' && c <= '9'; }); // such as ports and counts
    if (text.empty() || isKnownLogMessage(text) || m_warnings.contains({saved.origin, message}))
        return;
    if (const std::string error = saved.line.text("err"); !error.empty())
        text += ": " + trimSpace(error);
    text = redact::redactLogText(text);
    const auto* known =
        std::ranges::find_if(knownWarnings, [&](const KnownWarning& entry) { return text.contains(entry.substring); });
    m_warnings[{saved.origin, message}] = {
        .text = text.size() > warningBytesMax ? text.substr(0, text.rfind(' ', warningBytesMax)) + " …" : text,
        .advice = known == knownWarnings.end() ? std::string() : I18n::tr(known->advice),
        .line = saved.number,
        .isFatal = text.starts_with(fatalGossipText) || text.starts_with("Listen error")};
}

void WarningCollector::finish(const std::string& file, std::vector<QuotedWarning>& out) const
{
    if (out.size() >= distinctWarningsMax)
        return;
    const auto first = std::ssize(out);
    for (const auto& [key, warning] : m_warnings) {
        const bool isAboutJoin =
            key.second.starts_with("memberlist: Failed to resolve") || key.second.starts_with(failedJoinText);
        const bool isRepeat =
            (m_hasJoinFailure && isAboutJoin) || std::ranges::contains(out, warning.text, &QuotedWarning::text);
        if (!isRepeat && (m_serverOrigins.empty() || m_serverOrigins.contains(key.first)))
            out.emplace_back(warning).file = file;
    }
    std::ranges::sort(out.begin() + first, out.end(), {}, &QuotedWarning::line);
}

std::string addMissingTimestamps(std::string_view text)
{
    static const Regex serverError = *Regex::compile(R"((?i)\bmsg=.*\berr=|\blevel=(warn|error).*\bmsg=)");
    const std::string timestamp = "ts=" + formatRfc3339Milli(unknownLogTime) + " ";
    return joined(splitAt(text, '\n'), "\n", [&](const std::string& line) {
        if (serverError.matches(line))
            return timestamp + line;
        return !line.contains("] memberlist: ") ? std::string() : timestamp + "memberlist=" + json::quotePlain(line);
    });
}

} // namespace halab::explain
