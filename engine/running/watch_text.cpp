#include "running/watch_text.h"

#include "base/json.h"
#include "base/rfc3339.h"
#include "base/text.h"
#include "base/words.h"
#include "cluster/nodes/kinds.h"
#include "explain/evidence.h"
#include "explain/words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

namespace halab::running {

namespace watch_text_detail {

using explain::countWords;

/// Pads `text` to the width `columns`, plus two separating spaces.
std::string padded(const std::string& text, std::size_t columns)
{
    return text + std::string(columns - std::min(columns, text.size()) + 2, ' ');
}

/// Returns a time such as "14:03:12".
std::string clock(Time at) { return explain::clockWords(at).substr(0, 8); }

/// Returns a text such as "2 alerts" or "alerts unknown".
std::string counted(int count, const std::string& thing, const std::string& state = {})
{
    return count == lab::NodeView::unknown ? thing + "s" + state + " unknown"
                                           : countWords(std::size_t(count), thing) + state;
}

/// Returns a text such as "3 of 4 targets up, 1 alert firing, 2 alerts pending".
std::string prometheusText(const lab::NodeView& node)
{
    auto out = node.targetsTotal == lab::NodeView::unknown
        ? counted(node.targetsTotal, "target")
        : std::to_string(node.targetsUp) + " of " + counted(node.targetsTotal, "target", " up");
    if (node.alertsFiring == lab::NodeView::unknown)
        return out + ", " + counted(node.alertsFiring, "alert");
    if (node.alertsFiring > 0)
        out += ", " + counted(node.alertsFiring, "alert", " firing");
    if (node.alertsPending > 0)
        out += ", " + counted(node.alertsPending, "alert", " pending");
    return out;
}

std::string alertmanagerText(const lab::NodeView& node, const WatchedServer& server)
{
    const auto& facts = server.alertmanager;
    auto out = facts.clusterStatus == "disabled" ? std::string("runs alone")
                                                 : facts.clusterStatus + ", position " + std::to_string(node.position) +
            ", sees " + std::to_string(node.members) + " of " + counted(node.membersExpected, "peer");
    out += ", " + counted(node.alertsFiring, "alert");
    if (node.silencesActive != 0)
        out += ", " + counted(node.silencesActive, "silence");
    out += ", " + counted(node.notificationsSent, "notification", " sent");
    if (!server.knows(Topic::Counters))
        return out;
    double failed = 0, attempts = 0;
    for (const auto& [integration, figures] : facts.notifications) {
        failed += figures.failed;
        attempts += figures.attempts.value_or(Count()).failed;
    }
    if (failed > 0)
        out += ", " + std::to_string(int(failed)) + " failed";
    return attempts > failed ? out + ", " + counted(int(attempts), "attempt", " failed") : out;
}

std::string_view topicWord(Topic topic)
{
    constexpr std::array<std::string_view, 6> words{"start", "alerts", "targets", "silences", "groups", "counters"};
    return words.at(static_cast<std::size_t>(topic));
}

const lab::NodeView* viewOf(const lab::Snapshot& snapshot, const std::string& name)
{
    const auto found = std::ranges::find(snapshot.nodes, name, &lab::NodeView::name);
    return found == snapshot.nodes.end() ? nullptr : &*found;
}

void addServers(const Watcher& watcher, std::vector<std::string>& out)
{
    const auto columns = nameColumns(watcher);
    std::size_t releases = 0;
    for (const auto& [name, facts] : watcher.look().servers)
        releases = std::max(releases, facts.release.size());
    for (const auto& node : watcher.snapshot()->nodes) {
        const auto server = watcher.look().servers.find(node.name);
        if (server == watcher.look().servers.end())
            continue; // A guest node, which is not watched.
        const auto& facts = server->second;
        const auto text = !facts.isUp                  ? facts.troubleText()
            : facts.kind == deploy::Kind::Alertmanager ? alertmanagerText(node, facts)
                                                       : prometheusText(node);
        out.push_back("  " + padded(node.name, columns) + padded(facts.release, releases) + text);
    }
}

/// The state of one alert across all servers.
struct Spread {
    /// The earliest start time that any server reports.
    Time since{};
    /// Pairs of a server name and the alert's state on that server.
    std::vector<std::pair<std::string, std::string>> states;
    std::set<std::string> silences, inhibitors, receivers; ///< Formatted for display.
};

/// Returns a text such as `{job="app"} (by anna, until 2026-01-01T14:00:00Z)`, or `id` if the silence is unknown.
std::string silenceText(const WatchedServer& facts, const std::string& id)
{
    const auto silence = facts.alertmanager.silences.find(id);
    if (silence == facts.alertmanager.silences.end())
        return id;
    const auto end = std::chrono::floor<std::chrono::seconds>(silence->second.endsAt);
    return silence->second.matchers + " (by " + silence->second.createdBy + ", until " + formatRfc3339Nano(Time(end)) +
        ")";
}

std::string stateOf(const WatchedServer& facts, const HeldAlert& alert)
{
    return alert.isMuted                           ? "muted"
        : facts.kind == deploy::Kind::Alertmanager ? "active"
        : alert.isFiring                           ? "firing"
                                                   : "pending";
}

/// Returns the alert's name and instance. This identifies it across servers, whose label sets differ because of
/// external labels.
std::string subjectOf(const HeldAlert& alert)
{
    const auto instance = alert.labels.get("instance");
    return alert.name() + (instance.empty() ? "" : " for " + std::string(instance));
}

std::map<std::string, Spread> spreadOf(const Watcher& watcher)
{
    std::map<std::string, Spread> out;
    for (const auto& [name, facts] : watcher.look().servers) {
        if (!facts.knows(Topic::Alerts))
            continue;
        for (const auto& [fingerprint, alert] : facts.alerts) {
            auto& one = out[subjectOf(alert)];
            one.since = one.since == Time() ? alert.since : std::min(one.since, alert.since);
            const std::pair state{name, stateOf(facts, alert)};
            if (std::ranges::find(one.states, state) == one.states.end())
                one.states.push_back(state);
            for (const auto& id : alert.silencedBy)
                one.silences.insert(silenceText(facts, id));
            for (const auto& other : alert.inhibitedBy)
                one.inhibitors.insert(facts.alerts.contains(other) ? subjectOf(facts.alerts.at(other)) : other);
            one.receivers.insert(alert.receivers.begin(), alert.receivers.end());
        }
    }
    return out;
}

void addAlerts(const Watcher& watcher, std::vector<std::string>& out)
{
    constexpr std::size_t shownMax = 50;
    const auto all = spreadOf(watcher);
    if (all.empty())
        return;
    out.insert(out.end(), {"", "Alerts"});
    std::size_t shown = 0;
    for (const auto& [subject, spread] : all) {
        if (++shown > shownMax) {
            out.push_back("  and " + std::to_string(all.size() - shownMax) + " more. --format json lists all.");
            return;
        }
        std::string states;
        for (const auto& [server, state] : spread.states)
            states += (states.empty() ? "" : ", ") + server + " " + state;
        out.push_back("  " + subject + ", since " + clock(spread.since) + ": " + states);
        for (const auto& [head, items] : {std::pair("silenced by ", &spread.silences),
                 std::pair("inhibited by ", &spread.inhibitors), std::pair("routed to ", &spread.receivers)})
            if (!items->empty())
                out.push_back(std::string("    ") + head + joined(*items));
    }
}

std::string_view layerWord(lab::LinkLayer layer)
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

void addLinks(const Watcher& watcher, std::vector<std::string>& out)
{
    std::vector<std::string> lines;
    for (const auto& link : watcher.snapshot()->links)
        if (link.layer != lab::LinkLayer::Scrape)
            lines.push_back("  " + link.from + " → " + link.to + ": " + std::string(layerWord(link.layer)) +
                (link.fault.empty() ? "" : " (" + link.fault + ")"));
    if (lines.empty())
        return;
    out.insert(out.end(), {"", "Connections that are in use"});
    out.insert(out.end(), lines.begin(), lines.end());
}

/// Writes the JSON field `name`, with null for NodeView::unknown.
void writeCount(std::string_view name, int count, json::Writer& out)
{
    count == lab::NodeView::unknown ? out.key(name).null() : out.field(name, count);
}

void writeNotifications(const WatchedServer& facts, json::Writer& out)
{
    out.key("notifications");
    if (!facts.knows(Topic::Counters)) {
        out.null();
        return;
    }
    out.beginObject();
    for (const auto& [integration, figures] : facts.alertmanager.notifications) {
        if (figures.begun <= 0)
            continue;
        out.key(integration).beginObject();
        writeCount("sent", int(figures.delivered().value_or(lab::NodeView::unknown)), out);
        out.field("failed", figures.failed);
        writeCount("attempts_failed", figures.attempts ? int(figures.attempts->failed) : lab::NodeView::unknown, out);
        out.endObject();
    }
    out.endObject();
}

void writeServer(const std::string& name, const WatchedServer& facts, const lab::NodeView& node, json::Writer& out)
{
    out.beginObject().field("name", name).field("address", node.address);
    out.field("kind", kindWord(facts.kind)).field("release", facts.release).field("answers", facts.isUp);
    if (!facts.isUp)
        out.field("trouble", facts.trouble);
    if (facts.startedAt != Time())
        out.field("started", formatRfc3339Milli(facts.startedAt));
    writeCount("alerts_firing", node.alertsFiring, out);
    if (facts.kind == deploy::Kind::Prometheus) {
        writeCount("alerts_pending", node.alertsPending, out);
        writeCount("targets_up", node.targetsUp, out);
        writeCount("targets", node.targetsTotal, out);
    } else if (facts.kind == deploy::Kind::Alertmanager) {
        out.field("cluster", facts.alertmanager.clusterStatus).field("position", node.position);
        writeCount("peers", node.members, out);
        writeCount("silences_active", node.silencesActive, out);
        writeNotifications(facts, out);
    }
    out.key("unknown").beginObject();
    for (const auto& [topic, why] : facts.unread)
        out.field(topicWord(topic), why);
    out.endObject().endObject();
}

void writeAlert(const std::string& subject, const Spread& spread, json::Writer& out)
{
    out.beginObject().field("alert", subject).field("since", formatRfc3339Milli(spread.since));
    out.key("servers").beginObject();
    for (const auto& [server, state] : spread.states)
        out.field(server, state);
    out.endObject();
    for (const auto& [key, items] : {std::pair("silenced_by", &spread.silences),
             std::pair("inhibited_by", &spread.inhibitors), std::pair("receivers", &spread.receivers)}) {
        out.key(key).beginArray();
        for (const std::string& item : *items)
            out.string(item);
        out.endArray();
    }
    out.endObject();
}

/// Returns false for events that repeat other lines or are of little interest.
bool isTold(const Event& event)
{
    static constexpr std::array<std::string_view, 8> quiet{kind::log, kind::notificationReceived, kind::alertPost,
        kind::notificationSend, kind::notificationRequest, kind::groupFlush, kind::nflogMerged, kind::alertPending};
    const bool isSent = event.kind == kind::decision && event.fieldText("outcome") == "sent";
    return !isSent && std::ranges::find(quiet, event.kind) == quiet.end();
}

} // namespace watch_text_detail

std::size_t nameColumns(const Watcher& watcher)
{
    std::size_t out = 0;
    for (const auto& [name, facts] : watcher.look().servers)
        out = std::max(out, name.size());
    return out;
}

std::vector<std::string> unreadText(const Look& look)
{
    std::vector<std::string> out;
    for (const auto& [name, facts] : look.servers)
        for (const auto& [topic, why] : facts.unread)
            out.push_back(name + ": " + why);
    return out;
}

std::vector<std::string> stateText(const Watcher& watcher)
{
    using namespace watch_text_detail;
    std::vector<std::string> out{"As the servers said at " + clock(watcher.look().at) + " UTC"};
    addServers(watcher, out);
    addAlerts(watcher, out);
    addLinks(watcher, out);
    if (const auto unread = unreadText(watcher.look()); !unread.empty()) {
        out.insert(out.end(), {"", "Could not be read"});
        for (const std::string& line : unread)
            out.push_back("  " + line);
    }
    return out;
}

std::string stateJson(const Watcher& watcher)
{
    using namespace watch_text_detail;
    json::Writer out;
    out.beginObject().field("time", formatRfc3339Milli(watcher.look().at)).key("servers").beginArray();
    for (const auto& [name, facts] : watcher.look().servers)
        writeServer(name, facts, *viewOf(*watcher.snapshot(), name), out);
    out.endArray().key("alerts").beginArray();
    for (const auto& [subject, spread] : spreadOf(watcher))
        writeAlert(subject, spread, out);
    out.endArray().key("connections").beginArray();
    for (const auto& link : watcher.snapshot()->links)
        out.beginObject()
            .field("from", link.from)
            .field("to", link.to)
            .field("carries", layerWord(link.layer))
            .field("fails", link.cut)
            .endObject();
    out.endArray().endObject();
    return out.take();
}

std::optional<std::string> eventText(const Event& event, std::size_t columns)
{
    using namespace watch_text_detail;
    if (!isTold(event))
        return std::nullopt;
    const auto words = explain::concludedWords(event);
    const auto how = event.fieldText(explain::concludedField) == "all"
        ? words
        : "observed in " + event.fieldText(explain::sourceField) + (words.empty() ? "" : ", " + words);
    const auto others = event.field(othersField) == nullptr ? "" : ", and " + event.fieldText(othersField) + " more";
    return explain::clockWords(event.at) + "  " + padded(event.node, columns) + lab::eventInWords(event) + others +
        "  (" + how + ")";
}

std::string eventJson(const Event& event)
{
    json::Writer out;
    out.beginObject().field("time", formatRfc3339Milli(event.at)).field("server", event.node);
    out.field("kind", event.kind)
        .field("text", lab::eventInWords(event))
        .field("concluded", !explain::concludedWords(event).empty());
    if (!event.reason.empty())
        out.field("reason", event.reason);
    out.key("fields").beginObject();
    for (const auto& [key, value] : event.fields)
        std::visit([&out, &key = key](const auto& one) { out.field(key, one); }, value);
    out.endObject().endObject();
    return out.take();
}

} // namespace halab::running
