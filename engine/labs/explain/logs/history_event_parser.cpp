#include "explain/logs/history_event_parser.h"

#include "explain/logs/entry_text.h"
#include "explain/send_error.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <string_view>

namespace halab::explain {

namespace {

constexpr std::size_t shortFingerprintLength = 7;

/// Returns the peer name under `key`, which is a string or, in JSON logs, may be an object.
std::string readPeerName(const LogLine& line, std::string_view key)
{
    const auto name = line.text(key);
    return name.empty() ? line.jsonValue(key)["Name"].text() : name;
}

bool isShortFingerprint(std::string_view text)
{
    return text.size() == shortFingerprintLength &&
        text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

/// Parses "[InstanceDown[a79d30d][active] DiskFull[0123456][resolved]]" or a single alert. Names can contain any
/// character, so it searches for the fingerprints.
std::vector<AlertRef> parseAlertsWithFingerprints(std::string_view text)
{
    static constexpr std::array states{std::string_view("][active]"), std::string_view("][resolved]")};
    std::vector<AlertRef> out;
    std::size_t begin = text.starts_with('[') ? 1 : 0;
    for (auto at = text.find('[', begin); at != std::string_view::npos; at = text.find('[', at + 1)) {
        const auto id = text.substr(at + 1, shortFingerprintLength);
        const auto rest = text.substr(std::min(at + 1 + shortFingerprintLength, text.size()));
        const auto state = std::ranges::find_if(states, [&](const auto& suffix) { return rest.starts_with(suffix); });
        if (!isShortFingerprint(id) || state == states.end())
            continue;
        out.push_back({.name = std::string(text.substr(begin, at - begin)),
            .fingerprint = std::string(id),
            .isFiring = state == states.begin()});
        begin = at + 1 + shortFingerprintLength + state->size() + 1; // also skip the space
    }
    return out;
}

/// Parses the alert names from the 0.33 format "InstanceDown: 1, DiskFull: 2", which has no states.
std::vector<AlertRef> parseAlertCounts(std::string_view text)
{
    std::vector<AlertRef> out;
    while (!text.empty()) {
        const auto end = std::min(text.find(", "), text.size());
        const auto item = text.substr(0, end);
        const auto colon = item.rfind(": ");
        if (colon != std::string_view::npos)
            out.push_back({.name = std::string(item.substr(0, colon)), .fingerprint = {}});
        text.remove_prefix(std::min(end + 2, text.size()));
    }
    return out;
}

std::vector<AlertRef> parseAlertsField(const LogLine& line)
{
    const auto text = line.text("alerts");
    auto alerts = parseAlertsWithFingerprints(text);
    return alerts.empty() ? parseAlertCounts(text) : alerts;
}

/// Parses the alert of a "Received alert" line: a string or, in JSON since 0.28, an object with labels.
std::vector<AlertRef> receivedAlert(const LogLine& line)
{
    const auto labels = alertLabels(line);
    if (labels.empty())
        return parseAlertsWithFingerprints(line.text("alert"));
    const auto& alert = line.jsonValue("alert");
    const bool isResolved = !alert["endsAt"].text().empty() && !alert["Timeout"].boolOr(true) &&
        alert["endsAt"].text() <= alert["UpdatedAt"].text();
    return {{.name = std::string(labels.get(model::alertNameLabel)),
        .fingerprint = model::fingerprintText(labels.fingerprint()).substr(0, shortFingerprintLength),
        .isFiring = !isResolved}};
}

std::string readError(const LogLine& line) { return redact::redactLogText(line.text("err")); }

void readPeer(const LogLine& line, HistoryEvent& event) { event.peer = readPeerName(line, "peer"); }
void readNode(const LogLine& line, HistoryEvent& event) { event.peer = readPeerName(line, "node"); }

void readNumber(const LogLine& line, HistoryEvent& event, std::string_view key)
{
    const auto text = line.text(key);
    std::from_chars(text.data(), text.data() + text.size(), event.number);
}

void readMemberCount(const LogLine& line, HistoryEvent& event) { readNumber(line, event, "now"); }
void readReceivedAlert(const LogLine& line, HistoryEvent& event) { event.alerts = receivedAlert(line); }

void readFlush(const LogLine& line, HistoryEvent& event)
{
    event.alerts = parseAlertsField(line);
    event.number = static_cast<int>(event.alerts.size());
    readNumber(line, event, "numAlerts");
}

void readSent(const LogLine& line, HistoryEvent& event)
{
    readNumber(line, event, "attempts");
    event.alerts = parseAlertsField(line);
    event.duration = line.duration("duration");
}

void readFailedAttempt(const LogLine& line, HistoryEvent& event)
{
    readNumber(line, event, "attempts");
    event.text = readError(line);
}

constexpr std::string_view retryCanceledMarker = ": notify retry canceled";

/// Returns the attempt count in "… notify retry canceled after 7 attempts: …", or 1 if the error has no count.
/// Alertmanager up to 0.28 reports one attempt too many, which is subtracted. A log line without a group key is assumed
/// to come from such a release.
int parseAttemptCount(const HistoryEvent& failure)
{
    static constexpr std::string_view countPrefix = "after ", timeoutMarker = "retry canceled after ";
    const std::string_view error = failure.text;
    int out = 1;
    const auto end = error.find(" attempts");
    const auto begin = error.rfind(countPrefix, end);
    if (end == std::string_view::npos || begin == std::string_view::npos)
        return out;
    std::from_chars(error.data() + begin + countPrefix.size(), error.data() + end, out);
    const bool countsOneMore = error.contains(timeoutMarker) && failure.target.group.empty();
    return countsOneMore ? out - 1 : out;
}

/// Sets the receiver, integration and attempt count from an error such as "team/webhook[0]: notify retry canceled after
/// 7 attempts: …".
void parseFinalError(HistoryEvent& failure)
{
    failure.number = parseAttemptCount(failure);
    const auto end = failure.text.find(retryCanceledMarker);
    const auto slash = failure.text.rfind('/', end);
    if (end == std::string::npos || slash == std::string::npos)
        return;
    failure.target.receiver = failure.text.substr(0, slash);
    failure.target.integration = failure.text.substr(slash + 1, end - slash - 1);
}

void readGivenUp(const LogLine& line, HistoryEvent& event)
{
    event.text = readError(line);
    parseFinalError(event);
}

/// Finds the end of the first error in an Alertmanager log message that joins the errors of several integrations.
/// Returns the offset of the "; " before the second error, or npos if there is no second error.
std::size_t findNextError(const std::string& text)
{
    const auto first = text.find(retryCanceledMarker);
    const auto second = first == std::string::npos ? first : text.find(retryCanceledMarker, first + 1);
    return second == std::string::npos ? second : text.rfind("; ", second);
}

void readMuted(const LogLine& line, HistoryEvent& event)
{
    event.alerts = parseAlertsField(line);
    const auto reason = line.text("reason");
    event.text = reasonAsCause(reason == "silence" ? reason::silenced
            : reason == "inhibition"               ? reason::inhibited
                                                   : reason);
}
void readMuteTime(const LogLine&, HistoryEvent& event) { event.text = reasonAsCause(reason::timeMuted); }

void readGossipedEntry(const LogLine& line, HistoryEvent& event)
{
    event.entry = line.jsonValue("entry").object() != nullptr ? parseNflogEntryJson(line.jsonValue("entry"))
                                                              : parseNflogEntryText(line.text("entry"));
    if (event.entry)
        event.target = event.entry->target;
}

void readUnsentAlerts(const LogLine& line, HistoryEvent& event)
{
    readNumber(line, event, "count");
    readNumber(line, event, "num_dropped");
    event.peer = redact::redactLogText(line.text("alertmanager"));
    event.text = readError(line);
}

void readSaveError(const LogLine& line, HistoryEvent& event) { event.text = readError(line); }

void readNoFields(const LogLine&, HistoryEvent&) { }

/// Maps a log message to an event kind and the function that reads its fields.
struct LogMessagePattern {
    std::string_view prefix; ///< The start of the log message.
    HistoryEventKind kind;
    void (*readFields)(const LogLine& line, HistoryEvent& event);
};

constexpr std::array logMessagePatterns{
    LogMessagePattern{"Received alert", HistoryEventKind::AlertReceived, readReceivedAlert},
    LogMessagePattern{"flushing", HistoryEventKind::Flushed, readFlush},
    LogMessagePattern{"Notify success", HistoryEventKind::Sent, readSent},
    LogMessagePattern{"gossiping new entry", HistoryEventKind::EntryReceived, readGossipedEntry},
    LogMessagePattern{"Notify attempt failed", HistoryEventKind::AttemptFailed, readFailedAttempt},
    LogMessagePattern{"Notify for alerts failed", HistoryEventKind::GaveUp, readGivenUp},
    LogMessagePattern{"Notifications will not be sent for muted alerts", HistoryEventKind::Skipped, readMuted},
    LogMessagePattern{"Notifications not sent, route is", HistoryEventKind::Skipped, readMuteTime},
    LogMessagePattern{"NotifyJoin", HistoryEventKind::PeerJoined, readNode},
    LogMessagePattern{"NotifyLeave", HistoryEventKind::PeerLeft, readNode},
    LogMessagePattern{"peer rejoined", HistoryEventKind::PeerJoined, readPeer},
    LogMessagePattern{"peer joined", HistoryEventKind::PeerJoined, readPeer},
    LogMessagePattern{"peer left", HistoryEventKind::PeerLeft, readPeer},
    LogMessagePattern{"gossip not settled", HistoryEventKind::MembersCounted, readMemberCount},
    LogMessagePattern{"Starting Alertmanager", HistoryEventKind::Started, readNoFields},
    LogMessagePattern{"Received SIGTERM", HistoryEventKind::Stopping, readNoFields},
    LogMessagePattern{"Shutting down gracefully", HistoryEventKind::Stopping, readNoFields}, // since 0.34
    LogMessagePattern{"Completed loading of configuration file", HistoryEventKind::ConfigLoaded, readNoFields},
    LogMessagePattern{"Running maintenance failed", HistoryEventKind::SaveFailed, readSaveError},
    LogMessagePattern{"Creating shutdown snapshot failed", HistoryEventKind::SaveFailed, readSaveError},
    LogMessagePattern{"Error sending alert", HistoryEventKind::AlertsNotSent, readUnsentAlerts},
    LogMessagePattern{"Alert notification queue", HistoryEventKind::AlertsDropped, readUnsentAlerts},
    LogMessagePattern{"Alert batch larger than queue capacity", HistoryEventKind::AlertsDropped, readUnsentAlerts},
    LogMessagePattern{
        "Draining remaining notifications on shutdown is disabled", HistoryEventKind::AlertsDropped, readUnsentAlerts},
};

const LogMessagePattern* findMessagePattern(std::string_view message)
{
    const auto* found = std::ranges::find_if(
        logMessagePatterns, [&](const LogMessagePattern& pattern) { return message.starts_with(pattern.prefix); });
    return found == logMessagePatterns.end() ? nullptr : found;
}

/// Matches a memberlist log line, such as "… [INFO] memberlist: Suspect 01MA8F… has failed, no acks received".
struct MemberlistPattern {
    /// The texts that come before and after the value to extract from the log line. That value is a peer name or a
    /// cluster label.
    std::string_view prefix, suffix;
    HistoryEventKind kind;
    std::string_view displayText;
};

constexpr std::array memberlistPatterns{
    MemberlistPattern{"memberlist: Suspect ", " has failed", HistoryEventKind::PeerSuspected,
        "Suspect … has failed, no acks received"},
    MemberlistPattern{
        "memberlist: Stream connection ", "from=", HistoryEventKind::PeerConnected, "Stream connection from=…"},
    MemberlistPattern{" with unacceptable label \"", "\":", HistoryEventKind::ClusterLabelRejected,
        "discarding … with unacceptable label"},
    MemberlistPattern{"memberlist: Was able to connect to ", " over TCP but UDP probes failed",
        HistoryEventKind::UdpBlocked, "Was able to connect to … over TCP but UDP probes failed"},
    MemberlistPattern{"memberlist: Was able to connect to ", " but other probes failed",
        HistoryEventKind::UdpBlocked, // as of 0.25
        "Was able to connect to … but other probes failed"},
};

std::optional<HistoryEvent> parseMemberlistMessage(std::string_view text)
{
    for (const auto& pattern : memberlistPatterns) {
        const auto at = text.find(pattern.prefix);
        const auto end = at == std::string_view::npos ? at : text.find(pattern.suffix, at + pattern.prefix.size());
        if (end == std::string_view::npos)
            continue;
        HistoryEvent event;
        event.kind = pattern.kind;
        (pattern.kind == HistoryEventKind::ClusterLabelRejected ? event.text : event.peer) =
            text.substr(at + pattern.prefix.size(), end - at - pattern.prefix.size());
        event.source.message = pattern.displayText;
        return event;
    }
    return std::nullopt;
}

/// Parses "… * Failed to join 10.0.0.2:9094: dial tcp …", logged at startup and on each retry. Matches the error field,
/// because the message differs between releases. A failed refresh of a peer counts even if it names no error.
std::optional<HistoryEvent> readJoinFailure(const LogLine& line)
{
    const auto error = line.text("err");
    for (const std::string_view prefix : {"Failed to join ", "Failed to resolve "}) {
        const auto at = error.find(prefix);
        const auto colon = error.find(": ", at);
        if (colon == std::string::npos)
            continue;
        HistoryEvent event;
        event.kind = HistoryEventKind::JoinFailed;
        event.peer = error.substr(at + prefix.size(), colon - at - prefix.size());
        event.text = redact::redactLogText(error.substr(colon + 2, error.find('\n', colon) - colon - 2));
        event.source.message = std::string(prefix) + "…";
        return event;
    }
    if (line.text("msg") != "refresh" || line.text("result") != "failure" || line.text("addr").empty())
        return std::nullopt;
    HistoryEvent event;
    event.kind = HistoryEventKind::JoinFailed;
    event.peer = line.text("addr");
    event.text = error.empty() ? "result=failure" : redact::redactLogText(error);
    event.source.message = "refresh";
    return event;
}

} // namespace

bool isKnownLogMessage(std::string_view message) { return findMessagePattern(message) != nullptr; }

void redactGroupKeys(HistoryEvent& event)
{
    for (std::string* key : {&event.target.group, event.entry ? &event.entry->target.group : nullptr})
        if (key != nullptr && key->contains("://"))
            *key = redact::redactMessage(*key);
}

void splitCombinedFailures(std::vector<HistoryEvent>& events)
{
    const auto originalCount = events.size();
    for (std::size_t i = 0; i < events.size(); ++i) {
        const auto next =
            events[i].kind == HistoryEventKind::GaveUp ? findNextError(events[i].text) : std::string::npos;
        if (next == std::string::npos)
            continue;
        auto rest = events[i];
        rest.text.erase(0, next + 2);
        events[i].text.resize(next);
        parseFinalError(events[i]);
        parseFinalError(rest);
        events.push_back(std::move(rest));
    }
    std::ranges::inplace_merge(
        events, events.begin() + static_cast<std::ptrdiff_t>(originalCount), {}, &HistoryEvent::at);
}

model::Labels alertLabels(const LogLine& line) { return model::labelsFromJson(line.jsonValue("alert")["labels"]); }

std::optional<HistoryEvent> parseHistoryEvent(const LogLine& line)
{
    auto message = line.text("msg");
    if (message.empty())
        message = line.text("received"); // the key used by 0.25
    const auto gossip = line.text("memberlist");
    const LogMessagePattern* found = findMessagePattern(message);
    if (found == nullptr || message == "gossip not settled but continuing anyway") {
        auto event = parseMemberlistMessage(gossip.empty() ? message : gossip);
        if (!event)
            event = readJoinFailure(line);
        if (event)
            event->at = line.at;
        return event;
    }
    HistoryEvent event;
    event.at = line.at;
    event.kind = found->kind;
    event.target = {
        .group = line.text("aggrGroup"), .receiver = line.text("receiver"), .integration = line.text("integration")};
    event.source.message = message;
    found->readFields(line, event);
    redactGroupKeys(event);
    const bool isTruncated = event.kind == HistoryEventKind::EntryReceived && !event.entry;
    const bool isReload =
        event.kind == HistoryEventKind::GaveUp && classifySendError(event.text) == SendErrorKind::CanceledBeforeAttempt;
    return isTruncated || isReload ? std::nullopt : std::optional(std::move(event));
}

} // namespace halab::explain
