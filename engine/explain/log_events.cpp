#include "explain/log_events.h"

#include "explain/evidence.h"
#include "host/reason_words.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <string_view>

namespace halab::explain {

namespace log_events_detail {

constexpr char resolved[] = "resolved", firing[] = "firing";
constexpr std::size_t knownMax = 10'000; ///< The maps of flushes and peers are cleared at this size.

Event eventOf(const Fact& fact, std::string_view kind, Fields fields)
{
    Event out;
    out.at = fact.at;
    out.node = fact.member;
    out.kind = kind;
    out.fields = std::move(fields);
    out.fields.emplace_back(sourceField, "log");
    return out;
}

std::int64_t firingOf(const std::vector<AlertMark>& alerts)
{
    return std::ranges::count(alerts, true, &AlertMark::isFiring);
}

/// Returns false if there are no alerts or they lack fingerprints: 0.33 logs only counts by name, without states.
bool areStatesKnown(const std::vector<AlertMark>& alerts)
{
    return !alerts.empty() && std::ranges::none_of(alerts, [](const AlertMark& alert) { return alert.id.empty(); });
}

/// Maps the display text stored in a history event back to its reason keyword. Returns an empty string if unknown.
std::string reasonOf(const std::string& cause)
{
    for (const auto& [reason, words] : reasonWords())
        if (!words.cause.empty() && reasonAsCause(reason) == cause)
            return std::string(reason);
    return {};
}

bool isOutcome(const Fact& fact)
{
    return fact.what == What::Sent || fact.what == What::AttemptFailed || fact.what == What::GaveUp ||
        fact.what == What::KeptSilent;
}

} // namespace log_events_detail

std::string integrationKind(const std::string& integration) { return integration.substr(0, integration.find('[')); }

Fields arrivalOf(const std::string& sender, const Fields& attempt)
{
    Fields out{{"from", sender}};
    for (const auto& field : attempt)
        if (field.first == "group" || field.first == "receiver" || field.first == "status")
            out.push_back(field);
    out.emplace_back(concludedField, "all");
    return out;
}

std::vector<Event> LogEvents::take(const Fact& fact, const model::Labels& labels)
{
    using namespace log_events_detail;
    if (isOutcome(fact) && fact.target.group.empty()) {
        const auto isIt = [&](const auto& one) { // a flush may lack its group too
            return one.first.first == fact.member && !one.first.second.empty() && one.second.isOpen;
        };
        if (const auto open = std::ranges::find_if(m_flushes, isIt); open != m_flushes.end()) {
            auto named = fact;
            named.target.group = open->first.second;
            return take(named, labels);
        }
    }
    std::vector<Event> out;
    if (fact.what == What::Started || fact.what == What::Stopping || fact.what == What::ConfigLoaded)
        addLife(fact, out);
    else if (fact.what == What::PeerSeen || fact.what == What::PeerGone || fact.what == What::PeerSuspected)
        addPeer(fact, out);
    else if (fact.what == What::AlertCame)
        addArrivals(fact, labels, out);
    else if (fact.what == What::Flushed)
        addFlush(fact, out);
    else if (fact.what == What::Sent || fact.what == What::AttemptFailed)
        addAttempt(fact, out);
    else if (fact.what == What::GaveUp || fact.what == What::KeptSilent)
        addEnd(fact, out);
    else if (fact.what == What::EntryCame)
        addEntry(fact, out);
    return out; // other kinds are inferred by the story, or shown as plain log lines
}

void LogEvents::addLife(const Fact& fact, std::vector<Event>& out)
{
    using namespace log_events_detail;
    if (fact.what == What::Started) {
        std::erase_if(m_peers, [&](const auto& one) { return one.first.first == fact.member; });
        m_starting.insert(fact.member);
        m_alone.insert(fact.member);
        out.push_back(eventOf(fact, kind::nodeStarted, {{"node_kind", "alertmanager"}}));
    } else if (fact.what == What::Stopping) {
        out.push_back(eventOf(fact, kind::nodeStopping, {}));
    } else if (m_starting.erase(fact.member) == 0) {
        out.push_back(eventOf(fact, kind::configReloaded, {{"ok", true}}));
    }
}

/// Alertmanager logs each join and leave twice, so only state changes produce an event.
void LogEvents::addPeer(const Fact& fact, std::vector<Event>& out)
{
    using namespace log_events_detail;
    const auto name = m_others.peer(fact.peer);
    const bool isFirst = fact.what == What::PeerSeen && m_alone.erase(fact.member) > 0;
    if (isFirst || name == fact.member) // a member's first join is its own
        return;
    if (m_peers.size() >= knownMax)
        m_peers.clear();
    const Fields fields{{"member", name}, {"name", fact.peer}};
    const auto [known, isNew] = m_peers.emplace(Key{fact.member, fact.peer}, Peer{});
    auto& peer = known->second;
    if (fact.what == What::PeerSuspected) {
        peer.isSuspected = true;
        out.push_back(eventOf(fact, kind::memberSuspected, fields));
        return;
    }
    const bool isThere = fact.what == What::PeerSeen;
    const bool wasSuspected = std::exchange(peer.isSuspected, false);
    if (std::exchange(peer.isThere, isThere) == isThere && !isNew)
        return;
    out.push_back(eventOf(fact,
        isThere            ? kind::memberJoined
            : wasSuspected ? kind::memberFailed
                           : kind::memberLeft,
        fields));
}

void LogEvents::addArrivals(const Fact& fact, const model::Labels& labels, std::vector<Event>& out)
{
    using namespace log_events_detail;
    for (const auto& alert : fact.alerts) {
        Fields fields{{"alertname", alert.name}, {"status", alert.isFiring ? firing : resolved}};
        if (labels.empty()) {
            fields.emplace_back("fingerprint", alert.id);
        } else {
            fields.emplace_back("fingerprint", model::fingerprintText(labels.fingerprint()));
            fields.emplace_back("labels", labels.toString());
            fields.emplace_back("instance", std::string(labels.get("instance")));
        }
        out.push_back(eventOf(fact, kind::alertReceived, std::move(fields)));
    }
}

LogEvents::Flush& LogEvents::flushOf(const Fact& fact)
{
    const Key key{fact.member, fact.target.group};
    if (m_flushes.size() >= log_events_detail::knownMax && !m_flushes.contains(key))
        m_flushes.clear();
    return m_flushes[key];
}

/// Takes the receiver from the event, from an earlier event of the group, or from the lookup.
std::string LogEvents::receiverOf(const Fact& fact)
{
    auto& known = flushOf(fact).receiver;
    if (!fact.target.receiver.empty())
        known = fact.target.receiver;
    if (known.empty() && m_others.receiver)
        known = m_others.receiver(fact.target.group);
    return known;
}

Fields LogEvents::aboutGroup(const Fact& fact)
{
    Fields out{{"group", fact.target.group}, {"receiver", receiverOf(fact)}};
    if (!fact.target.integration.empty())
        out.emplace_back("integration", fact.target.integration);
    return out;
}

void LogEvents::addFlush(const Fact& fact, std::vector<Event>& out)
{
    using namespace log_events_detail;
    auto& flush = flushOf(fact);
    flush.alerts = fact.alerts;
    flush.count = fact.number;
    flush.isOpen = true;
    Fields fields{{"group", fact.target.group}, {"receiver", receiverOf(fact)}, {"alerts", std::int64_t{fact.number}}};
    if (areStatesKnown(fact.alerts)) {
        const auto fired = firingOf(fact.alerts);
        fields.emplace_back("firing", fired);
        fields.emplace_back("resolved", std::int64_t(fact.alerts.size()) - fired);
    }
    out.push_back(eventOf(fact, kind::groupFlush, std::move(fields)));
}

LogEvents::Delivery LogEvents::deliveryOf(const Fact& fact)
{
    using namespace log_events_detail;
    if (m_others.delivery) { // for a failed attempt, only the destination is known
        auto last = m_others.delivery(fact.target.group);
        return fact.what == What::Sent ? last : Delivery{.to = std::move(last.to), .status = {}, .reason = {}};
    }
    const auto& alerts = fact.alerts.empty() ? flushOf(fact).alerts : fact.alerts;
    const auto fired = firingOf(alerts);
    return {.to = integrationKind(fact.target.integration),
        .status = !areStatesKnown(alerts) ? ""
            : fired > 0                   ? firing
                                          : resolved,
        .reason = {},
        .firing = fired,
        .resolved = std::int64_t(alerts.size()) - fired};
}

/// An attempt is logged when it ends, so the send event is backdated by its duration.
void LogEvents::addAttempt(const Fact& fact, std::vector<Event>& out)
{
    using namespace log_events_detail;
    const auto delivery = deliveryOf(fact);
    auto fields = aboutGroup(fact);
    fields.emplace_back("to", delivery.to);
    if (!delivery.status.empty()) {
        fields.emplace_back("status", delivery.status);
        fields.emplace_back("firing", delivery.firing);
        fields.emplace_back("resolved", delivery.resolved);
    }
    fields.emplace_back("attempt", std::int64_t{std::max(fact.number, 1)});
    if (!m_others.delivery) {
        out.push_back(eventOf(fact, kind::notificationSend, fields));
        out.back().at -= fact.took.value_or(Duration{});
    }
    if (fact.what == What::AttemptFailed) {
        out.push_back(eventOf(fact, kind::notificationFailed, std::move(fields)));
        out.back().fields.emplace_back("error", fact.text);
        return;
    }
    if (!m_others.delivery) {
        out.push_back(eventOf(fact, kind::notificationReceived, arrivalOf(fact.member, fields)));
        out.back().node = delivery.to;
    }
    out.push_back(eventOf(fact, kind::notificationSent, std::move(fields)));
    out.back().reason = delivery.reason;
    flushOf(fact).isPeers = false;
    decide(fact, "sent", delivery.reason, out);
}

void LogEvents::decide(const Fact& fact, const char* outcome, std::string reason, std::vector<Event>& out)
{
    auto& flush = flushOf(fact);
    auto fields = aboutGroup(fact);
    fields.emplace_back("outcome", outcome);
    fields.emplace_back("alerts", std::int64_t{flush.count});
    out.push_back(log_events_detail::eventOf(fact, kind::decision, std::move(fields)));
    out.back().reason = std::move(reason);
    flush.isOpen = false;
}

void LogEvents::addEnd(const Fact& fact, std::vector<Event>& out)
{
    if (fact.what == What::KeptSilent)
        return decide(fact, "skipped", log_events_detail::reasonOf(fact.text), out);
    const bool isStopped = fact.text.find("context canceled") != std::string::npos; // by a reload or a shutdown
    decide(fact, "failed", isStopped ? reason::canceled : reason::sendFailed, out);
    out.back().fields.emplace_back("error", fact.text);
}

void LogEvents::addEntry(const Fact& fact, std::vector<Event>& out)
{
    if (!fact.entry)
        return;
    auto about = aboutGroup(fact);
    if (!fact.entry->writer.empty())
        about.emplace_back("from", fact.entry->writer);
    about.emplace_back("firing", std::int64_t(fact.entry->firing.size()));
    about.emplace_back("resolved", std::int64_t(fact.entry->resolved.size()));
    out.push_back(log_events_detail::eventOf(fact, kind::nflogMerged, std::move(about)));
    auto& flush = flushOf(fact);
    flush.isPeers = true;
    flush.writer = fact.entry->writer;
}

bool LogEvents::isOpen(const std::string& member, const std::string& group) const
{
    const auto flush = m_flushes.find({member, group});
    return flush != m_flushes.end() && flush->second.isOpen;
}

std::optional<Event> LogEvents::conclude(const std::string& member, const std::string& group, Time at)
{
    if (!isOpen(member, group))
        return std::nullopt;
    Fact fact;
    fact.at = at;
    fact.member = member;
    fact.target.group = group;
    std::vector<Event> out;
    const auto& flush = flushOf(fact);
    decide(fact, "skipped", flush.isPeers ? reason::deduplicated : reason::alreadyNotified, out);
    if (flush.isPeers && !flush.writer.empty())
        out.back().fields.emplace_back("peer", flush.writer);
    out.back().fields.emplace_back(concludedField, "all");
    return std::move(out.back());
}

} // namespace halab::explain
