#include "explain/logs/log_events.h"

#include "explain/evidence.h"
#include "explain/send_error.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <string_view>

namespace halab::explain {

namespace {

constexpr char resolvedStatus[] = "resolved", firingStatus[] = "firing";
/// Size limit for the maps that track flushes and peers. A map is cleared when it reaches this size.
constexpr std::size_t trackedEntriesMax = 10'000;

Event makeTraceEvent(const HistoryEvent& historyEvent, std::string_view kind, Fields fields)
{
    Event out;
    out.at = historyEvent.at;
    out.node = historyEvent.member;
    out.kind = kind;
    out.fields = std::move(fields);
    out.fields.emplace_back(field::source.key, "log");
    return out;
}

std::int64_t countFiring(const std::vector<AlertRef>& alerts)
{
    return std::ranges::count(alerts, true, &AlertRef::isFiring);
}

/// Returns true if the log says whether each of `alerts` is firing or resolved. Returns false if the list is empty or
/// an alert has no fingerprint. Alertmanager 0.33 logs only a count per alert name, without fingerprints or states.
bool areStatesKnown(const std::vector<AlertRef>& alerts)
{
    return !alerts.empty() &&
        std::ranges::none_of(alerts, [](const AlertRef& alert) { return alert.fingerprint.empty(); });
}

/// Maps the display text stored in a history event back to its reason keyword. Returns an empty string if unknown.
std::string reasonFromCauseText(const std::string& cause)
{
    for (const auto& [reason, texts] : reasonTexts())
        if (!texts.cause.empty() && reasonAsCause(reason) == cause)
            return std::string(reason);
    return {};
}

} // namespace

std::string integrationKind(const std::string& integration) { return integration.substr(0, integration.find('[')); }

Fields inferredArrivalFields(const std::string& sender, const Fields& attempt)
{
    Fields out{{"from", sender}};
    for (const auto& field : attempt)
        if (field.first == "group" || field.first == "receiver" || field.first == "status")
            out.push_back(field);
    out.emplace_back(field::inferredPart.key, "all");
    return out;
}

std::vector<Event> LogEventConverter::convert(const HistoryEvent& historyEvent, const model::Labels& labels)
{
    if (endsFlush(historyEvent) && historyEvent.target.group.empty()) {
        const auto isPendingFlush = [&](const auto& entry) { // a flush may lack its group too
            return entry.first.first == historyEvent.member && !entry.first.second.empty() && entry.second.isPending;
        };
        if (const auto pending = std::ranges::find_if(m_flushes, isPendingFlush); pending != m_flushes.end()) {
            auto withGroup = historyEvent;
            withGroup.target.group = pending->first.second;
            return convert(withGroup, labels);
        }
    }
    std::vector<Event> out;
    if (historyEvent.kind == HistoryEventKind::Started || historyEvent.kind == HistoryEventKind::Stopping ||
        historyEvent.kind == HistoryEventKind::ConfigLoaded)
        addLifecycleEvent(historyEvent, out);
    else if (historyEvent.kind == HistoryEventKind::PeerJoined || historyEvent.kind == HistoryEventKind::PeerLeft ||
        historyEvent.kind == HistoryEventKind::PeerSuspected)
        addMembershipEvent(historyEvent, out);
    else if (historyEvent.kind == HistoryEventKind::AlertReceived)
        addAlertReceivedEvents(historyEvent, labels, out);
    else if (historyEvent.kind == HistoryEventKind::Flushed)
        addFlushEvent(historyEvent, out);
    else if (historyEvent.kind == HistoryEventKind::Sent || historyEvent.kind == HistoryEventKind::AttemptFailed)
        addAttemptEvents(historyEvent, out);
    else if (historyEvent.kind == HistoryEventKind::GaveUp || historyEvent.kind == HistoryEventKind::Skipped)
        addSkippedOrFailedDecision(historyEvent, out);
    else if (historyEvent.kind == HistoryEventKind::EntryReceived)
        addNflogMergedEvent(historyEvent, out);
    return out; // other kinds are inferred by the story, or shown as plain log lines
}

void LogEventConverter::addLifecycleEvent(const HistoryEvent& historyEvent, std::vector<Event>& out)
{
    if (historyEvent.kind == HistoryEventKind::Started) {
        std::erase_if(m_peers, [&](const auto& entry) { return entry.first.first == historyEvent.member; });
        m_starting.insert(historyEvent.member);
        m_awaitingSelfJoin.insert(historyEvent.member);
        out.push_back(makeTraceEvent(historyEvent, kind::nodeStarted, {{"node_kind", "alertmanager"}}));
    } else if (historyEvent.kind == HistoryEventKind::Stopping) {
        out.push_back(makeTraceEvent(historyEvent, kind::nodeStopping, {}));
    } else if (m_starting.erase(historyEvent.member) == 0) {
        out.push_back(makeTraceEvent(historyEvent, kind::configReloaded, {{"ok", true}}));
    }
}

/// Adds the trace event for a peer that joined, left or is suspected. Alertmanager logs each join and leave twice, so
/// the repeated line is ignored.
void LogEventConverter::addMembershipEvent(const HistoryEvent& historyEvent, std::vector<Event>& out)
{
    const auto name = m_lookups.peer(historyEvent.peer);
    const bool isFirst =
        historyEvent.kind == HistoryEventKind::PeerJoined && m_awaitingSelfJoin.erase(historyEvent.member) > 0;
    if (isFirst || name == historyEvent.member) // a member's first join is its own
        return;
    if (m_peers.size() >= trackedEntriesMax)
        m_peers.clear();
    const Fields fields{{"member", name}, {"name", historyEvent.peer}};
    const auto [known, isNew] = m_peers.emplace(Key{historyEvent.member, historyEvent.peer}, Peer{});
    auto& peer = known->second;
    if (historyEvent.kind == HistoryEventKind::PeerSuspected) {
        peer.isSuspected = true;
        out.push_back(makeTraceEvent(historyEvent, kind::memberSuspected, fields));
        return;
    }
    const bool isMember = historyEvent.kind == HistoryEventKind::PeerJoined;
    const bool wasSuspected = std::exchange(peer.isSuspected, false);
    if (std::exchange(peer.isMember, isMember) == isMember && !isNew)
        return;
    out.push_back(makeTraceEvent(historyEvent,
        isMember           ? kind::memberJoined
            : wasSuspected ? kind::memberFailed
                           : kind::memberLeft,
        fields));
}

void LogEventConverter::addAlertReceivedEvents(
    const HistoryEvent& historyEvent, const model::Labels& labels, std::vector<Event>& out)
{
    for (const auto& alert : historyEvent.alerts) {
        Fields fields{{"alertname", alert.name}, {"status", alert.isFiring ? firingStatus : resolvedStatus}};
        if (labels.empty()) {
            fields.emplace_back("fingerprint", alert.fingerprint);
        } else {
            fields.emplace_back("fingerprint", model::fingerprintText(labels.fingerprint()));
            fields.emplace_back("labels", labels.toString());
            fields.emplace_back("instance", std::string(labels.get("instance")));
        }
        out.push_back(makeTraceEvent(historyEvent, kind::alertReceived, std::move(fields)));
    }
}

LogEventConverter::Flush& LogEventConverter::flushOf(const HistoryEvent& historyEvent)
{
    const Key key{historyEvent.member, historyEvent.target.group};
    if (m_flushes.size() >= trackedEntriesMax && !m_flushes.contains(key))
        m_flushes.clear();
    return m_flushes[key];
}

/// Returns the name of the event's receiver. If the event names no receiver, uses the receiver of an earlier event of
/// the same alert group. The last resort is the `m_lookups.receiver` callback.
std::string LogEventConverter::receiverOf(const HistoryEvent& historyEvent)
{
    auto& known = flushOf(historyEvent).receiver;
    if (!historyEvent.target.receiver.empty())
        known = historyEvent.target.receiver;
    if (known.empty() && m_lookups.receiver)
        known = m_lookups.receiver(historyEvent.target.group);
    return known;
}

Fields LogEventConverter::groupFields(const HistoryEvent& historyEvent)
{
    Fields out{{"group", historyEvent.target.group}, {"receiver", receiverOf(historyEvent)}};
    if (!historyEvent.target.integration.empty())
        out.emplace_back("integration", historyEvent.target.integration);
    return out;
}

void LogEventConverter::addFlushEvent(const HistoryEvent& historyEvent, std::vector<Event>& out)
{
    auto& flush = flushOf(historyEvent);
    flush.alerts = historyEvent.alerts;
    flush.alertCount = historyEvent.number;
    flush.isPending = true;
    Fields fields{{"group", historyEvent.target.group}, {"receiver", receiverOf(historyEvent)},
        {"alerts", std::int64_t{historyEvent.number}}};
    if (areStatesKnown(historyEvent.alerts)) {
        const auto firingCount = countFiring(historyEvent.alerts);
        fields.emplace_back("firing", firingCount);
        fields.emplace_back("resolved", std::int64_t(historyEvent.alerts.size()) - firingCount);
    }
    out.push_back(makeTraceEvent(historyEvent, kind::groupFlush, std::move(fields)));
}

LogEventConverter::Delivery LogEventConverter::deliveryOf(const HistoryEvent& historyEvent)
{
    if (m_lookups.delivery) { // for a failed attempt, only the destination is known
        auto last = m_lookups.delivery(historyEvent.target.group);
        return historyEvent.kind == HistoryEventKind::Sent
            ? last
            : Delivery{.to = std::move(last.to), .status = {}, .reason = {}};
    }
    const auto& alerts = historyEvent.alerts.empty() ? flushOf(historyEvent).alerts : historyEvent.alerts;
    const auto firingCount = countFiring(alerts);
    return {.to = integrationKind(historyEvent.target.integration),
        .status = !areStatesKnown(alerts) ? ""
            : firingCount > 0             ? firingStatus
                                          : resolvedStatus,
        .reason = {},
        .firing = firingCount,
        .resolved = std::int64_t(alerts.size()) - firingCount};
}

/// Adds the trace events for one successful or failed notification attempt. An attempt is logged when it ends, so the
/// send event is backdated by the attempt's duration.
void LogEventConverter::addAttemptEvents(const HistoryEvent& historyEvent, std::vector<Event>& out)
{
    const auto delivery = deliveryOf(historyEvent);
    auto fields = groupFields(historyEvent);
    fields.emplace_back("to", delivery.to);
    if (!delivery.status.empty()) {
        fields.emplace_back("status", delivery.status);
        fields.emplace_back("firing", delivery.firing);
        fields.emplace_back("resolved", delivery.resolved);
    }
    fields.emplace_back("attempt", std::int64_t{std::max(historyEvent.number, 1)});
    if (!m_lookups.delivery) {
        out.push_back(makeTraceEvent(historyEvent, kind::notificationSend, fields));
        out.back().at -= historyEvent.duration.value_or(Duration{});
    }
    if (historyEvent.kind == HistoryEventKind::AttemptFailed) {
        out.push_back(makeTraceEvent(historyEvent, kind::notificationFailed, std::move(fields)));
        out.back().fields.emplace_back("error", historyEvent.text);
        return;
    }
    if (!m_lookups.delivery) {
        out.push_back(makeTraceEvent(
            historyEvent, kind::notificationReceived, inferredArrivalFields(historyEvent.member, fields)));
        out.back().node = delivery.to;
    }
    out.push_back(makeTraceEvent(historyEvent, kind::notificationSent, std::move(fields)));
    out.back().reason = delivery.reason;
    flushOf(historyEvent).isLatestEntryFromPeer = false;
    addDecisionEvent(historyEvent, "sent", delivery.reason, out);
}

void LogEventConverter::addDecisionEvent(
    const HistoryEvent& historyEvent, const char* outcome, std::string reason, std::vector<Event>& out)
{
    auto& flush = flushOf(historyEvent);
    auto fields = groupFields(historyEvent);
    fields.emplace_back("outcome", outcome);
    fields.emplace_back("alerts", std::int64_t{flush.alertCount});
    out.push_back(makeTraceEvent(historyEvent, kind::decision, std::move(fields)));
    out.back().reason = std::move(reason);
    flush.isPending = false;
}

void LogEventConverter::addSkippedOrFailedDecision(const HistoryEvent& historyEvent, std::vector<Event>& out)
{
    if (historyEvent.kind == HistoryEventKind::Skipped)
        return addDecisionEvent(historyEvent, "skipped", reasonFromCauseText(historyEvent.text), out);
    const bool isStopped = isCancellation(historyEvent.text);
    addDecisionEvent(historyEvent, "failed", isStopped ? reason::canceled : reason::sendFailed, out);
    out.back().fields.emplace_back("error", historyEvent.text);
}

void LogEventConverter::addNflogMergedEvent(const HistoryEvent& historyEvent, std::vector<Event>& out)
{
    if (!historyEvent.entry)
        return;
    auto fields = groupFields(historyEvent);
    if (!historyEvent.entry->writer.empty())
        fields.emplace_back("from", historyEvent.entry->writer);
    fields.emplace_back("firing", std::int64_t(historyEvent.entry->firing.size()));
    fields.emplace_back("resolved", std::int64_t(historyEvent.entry->resolved.size()));
    out.push_back(makeTraceEvent(historyEvent, kind::nflogMerged, std::move(fields)));
    auto& flush = flushOf(historyEvent);
    flush.isLatestEntryFromPeer = true;
    flush.writer = historyEvent.entry->writer;
}

bool LogEventConverter::hasPendingFlush(const std::string& member, const std::string& group) const
{
    const auto flush = m_flushes.find({member, group});
    return flush != m_flushes.end() && flush->second.isPending;
}

std::optional<Event> LogEventConverter::closeFlush(const std::string& member, const std::string& group, Time at)
{
    if (!hasPendingFlush(member, group))
        return std::nullopt;
    HistoryEvent historyEvent;
    historyEvent.at = at;
    historyEvent.member = member;
    historyEvent.target.group = group;
    std::vector<Event> out;
    const auto& flush = flushOf(historyEvent);
    addDecisionEvent(
        historyEvent, "skipped", flush.isLatestEntryFromPeer ? reason::deduplicated : reason::alreadyNotified, out);
    if (flush.isLatestEntryFromPeer && !flush.writer.empty())
        out.back().fields.emplace_back("peer", flush.writer);
    out.back().fields.emplace_back(field::inferredPart.key, "all");
    return std::move(out.back());
}

} // namespace halab::explain
