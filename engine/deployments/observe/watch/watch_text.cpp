#include "observe/watch/watch_text.h"

#include "base/i18n.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "explain/evidence.h"
#include "explain/formatting.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

namespace halab::observe {

namespace {

using explain::formatCount;

/// Pads `text` to the width `columns`, plus two separating spaces.
std::string padColumn(const std::string& text, std::size_t columns)
{
    return text + std::string(columns - std::min(columns, text.size()) + 2, ' ');
}

/// Returns a time such as "14:03:12".
std::string formatTimeOfDay(Time at) { return explain::formatTimeOfDay(at).substr(0, 8); }

/// Formats a count with its noun, such as "2 alerts". Gives "alerts unknown" if `count` is NodeView::unknown.
std::string formatCountOrUnknown(int count, const std::string& noun, const std::string& state = {})
{
    return count == lab::NodeView::unknown ? noun + "s" + state + " unknown"
                                           : formatCount(std::size_t(count), noun) + state;
}

/// Returns a one-line status of a Prometheus, such as "3 of 4 targets up, 1 alert firing, 2 alerts pending".
std::string formatPrometheusSummary(const lab::NodeView& node)
{
    auto out = node.targetsTotal == lab::NodeView::unknown
        ? formatCountOrUnknown(node.targetsTotal, "target")
        : std::to_string(node.targetsUp) + " of " + formatCountOrUnknown(node.targetsTotal, "target", " up");
    if (node.alertsFiring == lab::NodeView::unknown)
        return out + ", " + formatCountOrUnknown(node.alertsFiring, "alert");
    if (node.alertsFiring > 0)
        out += ", " + formatCountOrUnknown(node.alertsFiring, "alert", " firing");
    if (node.alertsPending > 0)
        out += ", " + formatCountOrUnknown(node.alertsPending, "alert", " pending");
    return out;
}

std::string formatAlertmanagerSummary(const lab::NodeView& node, const WatchedServer& server)
{
    const auto& facts = server.alertmanager;
    auto out = facts.clusterStatus == "disabled" ? std::string("runs alone")
                                                 : facts.clusterStatus + ", position " + std::to_string(node.position) +
            ", sees " + std::to_string(node.members) + " of " + formatCountOrUnknown(node.membersExpected, "peer");
    out += ", " + formatCountOrUnknown(node.alertsFiring, "alert");
    if (node.silencesActive != 0)
        out += ", " + formatCountOrUnknown(node.silencesActive, "silence");
    out += ", " + formatCountOrUnknown(node.notificationsSent, "notification", " sent");
    if (!server.hasCurrentData(WatchTopic::Counters))
        return out;
    double failed = 0, attempts = 0;
    for (const auto& [integration, counters] : facts.notifications) {
        failed += counters.failed;
        attempts += counters.attempts.value_or(AttemptCounts()).failed;
    }
    if (failed > 0)
        out += ", " + std::to_string(int(failed)) + " failed";
    return attempts > failed ? out + ", " + formatCountOrUnknown(int(attempts), "attempt", " failed") : out;
}

std::string_view topicName(WatchTopic topic)
{
    constexpr std::array<std::string_view, 6> names{"start", "alerts", "targets", "silences", "groups", "counters"};
    return names.at(static_cast<std::size_t>(topic));
}

void appendServerLines(const ClusterWatcher& watcher, std::vector<std::string>& out)
{
    const auto columns = serverNameWidth(watcher);
    std::size_t releaseWidth = 0;
    for (const auto& [name, facts] : watcher.lastPoll().servers)
        releaseWidth = std::max(releaseWidth, facts.release.size());
    for (const auto& node : watcher.snapshot()->nodes) {
        const auto server = watcher.lastPoll().servers.find(node.name);
        if (server == watcher.lastPoll().servers.end())
            continue; // A guest node, which is not watched.
        const auto& facts = server->second;
        const auto text = !facts.isUp                        ? facts.errorText()
            : facts.kind == deploy::ServerKind::Alertmanager ? formatAlertmanagerSummary(node, facts)
                                                             : formatPrometheusSummary(node);
        out.push_back("  " + padColumn(node.name, columns) + padColumn(facts.release, releaseWidth) + text);
    }
}

/// The state of one alert across all servers.
struct AlertSummary {
    /// The earliest start time that any server reports.
    Time since{};
    /// Pairs of a server name and the alert's state on that server.
    std::vector<std::pair<std::string, std::string>> states;
    /// Display texts for the silences that mute the alert, the alerts that inhibit it, and its receivers.
    std::set<std::string> silences, inhibitors, receivers;
};

/// Describes the silence `id` by its matchers, author and end: `{job="app"} (by anna, until 2026-01-01T14:00:00Z)`.
/// Returns `id` if the silence is unknown.
std::string describeSilence(const WatchedServer& facts, const std::string& id)
{
    const auto silence = facts.alertmanager.silences.find(id);
    if (silence == facts.alertmanager.silences.end())
        return id;
    const auto end = std::chrono::floor<std::chrono::seconds>(silence->second.endsAt);
    return silence->second.matchers + " (by " + silence->second.createdBy + ", until " + formatRfc3339Nano(Time(end)) +
        ")";
}

std::string alertStateName(const WatchedServer& facts, const WatchedAlert& alert)
{
    return alert.isMuted                                 ? "muted"
        : facts.kind == deploy::ServerKind::Alertmanager ? "active"
        : alert.isFiring                                 ? "firing"
                                                         : "pending";
}

/// Returns the alert's name and instance. This identifies it across servers, whose label sets differ because of
/// external labels.
std::string alertDisplayName(const WatchedAlert& alert)
{
    const auto instance = alert.labels.get("instance");
    return alert.name() + (instance.empty() ? "" : " for " + std::string(instance));
}

std::map<std::string, AlertSummary> summarizeAlerts(const ClusterWatcher& watcher)
{
    std::map<std::string, AlertSummary> out;
    for (const auto& [name, facts] : watcher.lastPoll().servers) {
        if (!facts.hasCurrentData(WatchTopic::Alerts))
            continue;
        for (const auto& [fingerprint, alert] : facts.alerts) {
            auto& summary = out[alertDisplayName(alert)];
            summary.since = summary.since == Time() ? alert.activeSince : std::min(summary.since, alert.activeSince);
            const std::pair state{name, alertStateName(facts, alert)};
            if (!std::ranges::contains(summary.states, state))
                summary.states.push_back(state);
            for (const auto& id : alert.silencedBy)
                summary.silences.insert(describeSilence(facts, id));
            for (const auto& other : alert.inhibitedBy)
                summary.inhibitors.insert(
                    facts.alerts.contains(other) ? alertDisplayName(facts.alerts.at(other)) : other);
            summary.receivers.insert(alert.receivers.begin(), alert.receivers.end());
        }
    }
    return out;
}

void appendAlertLines(const ClusterWatcher& watcher, std::vector<std::string>& out)
{
    constexpr std::size_t shownMax = 50;
    const auto summaries = summarizeAlerts(watcher);
    if (summaries.empty())
        return;
    out.insert(out.end(), {"", "Alerts"});
    std::size_t shown = 0;
    for (const auto& [displayName, summary] : summaries) {
        if (++shown > shownMax) {
            out.push_back("  and " + std::to_string(summaries.size() - shownMax) + " more. --format json lists all.");
            return;
        }
        std::string states;
        for (const auto& [server, state] : summary.states)
            states += (states.empty() ? "" : ", ") + server + " " + state;
        out.push_back("  " + displayName + ", since " + formatTimeOfDay(summary.since) + ": " + states);
        for (const auto& [head, items] : {std::pair("silenced by ", &summary.silences),
                 std::pair("inhibited by ", &summary.inhibitors), std::pair("routed to ", &summary.receivers)})
            if (!items->empty())
                out.push_back(std::string("    ") + head + joined(*items));
    }
}

std::string_view linkLayerName(lab::LinkLayer layer)
{
    switch (layer) {
    case lab::LinkLayer::Alert:
        return "alerts";
    case lab::LinkLayer::Gossip:
        return "gossip";
    case lab::LinkLayer::Notification:
        return "notifications";
    default:
        return "scrapes";
    }
}

void appendLinkLines(const ClusterWatcher& watcher, std::vector<std::string>& out)
{
    std::vector<std::string> lines;
    for (const auto& link : watcher.snapshot()->links)
        if (link.layer != lab::LinkLayer::Scrape)
            lines.push_back("  " + link.from + " → " + link.to + ": " + std::string(linkLayerName(link.layer)) +
                (link.fault.empty() ? "" : " (" + link.fault + ")"));
    if (lines.empty())
        return;
    out.insert(out.end(), {"", "Connections that are in use"});
    out.append_range(lines);
}

/// Writes the JSON field `name`, with null for NodeView::unknown.
void writeCount(std::string_view name, int count, json::Writer& out)
{
    count == lab::NodeView::unknown ? out.key(name).null() : out.field(name, count);
}

void writeNotifications(const WatchedServer& facts, json::Writer& out)
{
    out.key("notifications");
    if (!facts.hasCurrentData(WatchTopic::Counters)) {
        out.null();
        return;
    }
    out.beginObject();
    for (const auto& [integration, counters] : facts.alertmanager.notifications) {
        if (counters.started <= 0)
            continue;
        out.key(integration).beginObject();
        writeCount("sent", int(counters.delivered().value_or(lab::NodeView::unknown)), out);
        out.field("failed", counters.failed);
        writeCount("attempts_failed", counters.attempts ? int(counters.attempts->failed) : lab::NodeView::unknown, out);
        out.endObject();
    }
    out.endObject();
}

void writeServer(const std::string& name, const WatchedServer& facts, const lab::NodeView& node, json::Writer& out)
{
    out.beginObject().field("name", name).field("address", node.address);
    out.field("kind", serverKindName(facts.kind)).field("release", facts.release).field("answers", facts.isUp);
    if (!facts.isUp)
        out.field("trouble", facts.error);
    if (facts.startedAt != Time())
        out.field("started", formatRfc3339Milli(facts.startedAt));
    writeCount("alerts_firing", node.alertsFiring, out);
    if (facts.kind == deploy::ServerKind::Prometheus) {
        writeCount("alerts_pending", node.alertsPending, out);
        writeCount("targets_up", node.targetsUp, out);
        writeCount("targets", node.targetsTotal, out);
    } else if (facts.kind == deploy::ServerKind::Alertmanager) {
        out.field("cluster", facts.alertmanager.clusterStatus).field("position", node.position);
        writeCount("peers", node.members, out);
        writeCount("silences_active", node.silencesActive, out);
        writeNotifications(facts, out);
    }
    out.key("unknown").beginObject();
    for (const auto& [topic, reason] : facts.readErrors)
        out.field(topicName(topic), reason);
    out.endObject().endObject();
}

void writeAlert(const std::string& displayName, const AlertSummary& summary, json::Writer& out)
{
    out.beginObject().field("alert", displayName).field("since", formatRfc3339Milli(summary.since));
    out.key("servers").objectOf(summary.states);
    for (const auto& [key, items] : {std::pair("silenced_by", &summary.silences),
             std::pair("inhibited_by", &summary.inhibitors), std::pair("receivers", &summary.receivers)}) {
        out.key(key).stringArray(*items);
    }
    out.endObject();
}

/// Returns whether `halab watch` prints `event`. It omits events that are of little interest or would repeat what
/// another printed line says.
bool shouldPrintEvent(const Event& event)
{
    static constexpr std::array<std::string_view, 8> hiddenKinds{kind::log, kind::notificationReceived, kind::alertPost,
        kind::notificationSend, kind::notificationRequest, kind::groupFlush, kind::nflogMerged, kind::alertPending};
    const bool isSent = event.kind == kind::decision && field::wasSent(event);
    return !isSent && !std::ranges::contains(hiddenKinds, event.kind);
}

} // namespace

std::size_t serverNameWidth(const ClusterWatcher& watcher)
{
    std::size_t out = 0;
    for (const auto& [name, facts] : watcher.lastPoll().servers)
        out = std::max(out, name.size());
    return out;
}

std::vector<std::string> formatReadErrors(const ClusterPoll& poll)
{
    std::vector<std::string> out;
    for (const auto& [name, facts] : poll.servers)
        for (const auto& [topic, reason] : facts.readErrors)
            out.push_back(name + ": " + reason);
    return out;
}

std::vector<std::string> formatClusterState(const ClusterWatcher& watcher)
{
    std::vector<std::string> out{"As the servers said at " + formatTimeOfDay(watcher.lastPoll().at) + " UTC"};
    appendServerLines(watcher, out);
    appendAlertLines(watcher, out);
    appendLinkLines(watcher, out);
    if (const auto unread = formatReadErrors(watcher.lastPoll()); !unread.empty()) {
        out.insert(out.end(), {"", "Could not be read"});
        for (const std::string& line : unread)
            out.push_back("  " + line);
    }
    return out;
}

std::string formatClusterStateJson(const ClusterWatcher& watcher)
{
    json::Writer out;
    out.beginObject().field("time", formatRfc3339Milli(watcher.lastPoll().at)).key("servers").beginArray();
    for (const auto& [name, facts] : watcher.lastPoll().servers)
        writeServer(name, facts, *watcher.snapshot()->node(name), out);
    out.endArray().key("alerts").beginArray();
    for (const auto& [displayName, summary] : summarizeAlerts(watcher))
        writeAlert(displayName, summary, out);
    out.endArray().key("connections").beginArray();
    for (const auto& link : watcher.snapshot()->links)
        out.beginObject()
            .field("from", link.from)
            .field("to", link.to)
            .field("carries", linkLayerName(link.layer))
            .field("fails", link.cut)
            .endObject();
    out.endArray().endObject();
    return out.take();
}

std::optional<std::string> formatWatchEvent(const Event& event, std::size_t nameWidth)
{
    if (!shouldPrintEvent(event))
        return std::nullopt;
    const auto inferenceText = explain::describeInference(event);
    const auto provenance = field::inferredPart(event) == "all"
        ? inferenceText
        : "observed in " + field::source(event) + (inferenceText.empty() ? "" : ", " + inferenceText);
    const auto omittedSuffix =
        event.field(omittedCountField) == nullptr ? "" : ", and " + event.fieldText(omittedCountField) + " more";
    return explain::formatTimeOfDay(event.at) + "  " + padColumn(event.node, nameWidth) + lab::formatEventText(event) +
        omittedSuffix + "  (" + provenance + ")";
}

std::string formatWatchEventJson(const Event& event)
{
    json::Writer out;
    out.beginObject().field("time", formatRfc3339Milli(event.at)).field("server", event.node);
    out.field("kind", event.kind)
        .field("text", lab::formatEventText(event))
        .field("concluded", !explain::describeInference(event).empty());
    if (!event.reason.empty())
        out.field("reason", event.reason);
    out.key("fields").beginObject();
    for (const auto& [key, value] : event.fields)
        std::visit([&out, &key = key](const auto& fieldValue) { out.field(key, fieldValue); }, value);
    out.endObject().endObject();
    return out.take();
}

} // namespace halab::observe
