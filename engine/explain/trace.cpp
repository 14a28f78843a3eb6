#include "explain/trace.h"

#include "explain/deliveries.h"
#include "explain/evidence.h"
#include "explain/flushed_alerts.h"
#include "host/reason_words.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace halab::explain {

namespace trace_detail {

/// Returns true for an event derived from a real program's output, which has only the details that were logged.
bool isFromLog(const Event& event) { return event.field(sourceField) != nullptr; }

/// Returns std::nullopt if the event has no alert counts.
std::optional<bool> areAllResolved(const Event& event)
{
    if (event.field("firing") == nullptr)
        return std::nullopt;
    return event.fieldInteger("firing") == 0;
}

/// Matches the gossiped entries of one target to their notifications. An nflog.merged event has only the forwarding
/// peer and alert counts.
class Entries {
public:
    void written(const Event& sent)
    {
        m_newest[sent.node] = m_sent.size();
        m_sent.push_back(&sent);
    }

    /// Returns the notification.sent event for an nflog.merged event, or nullptr if the trace starts after it.
    const Event* merged(const Event& event)
    {
        const auto peer = m_newest.find(event.fieldText("from"));
        for (auto i = peer == m_newest.end() ? m_sent.size() : peer->second + 1; i-- > 0;) {
            const auto& sent = *m_sent[i];
            if (sent.field("firing") != nullptr && sent.fieldInteger("firing") != event.fieldInteger("firing"))
                continue;
            m_newest[event.node] = i;
            return &sent;
        }
        return nullptr;
    }

private:
    std::vector<const Event*> m_sent;
    std::map<std::string, std::size_t> m_newest; ///< Index in m_sentEvents of the entry that each member holds.
};

/// Converts trace events to a ClusterHistory.
class Reader {
public:
    void take(const Event& event)
    {
        m_now = event.at;
        m_attempt = m_deliveries.take(event).attempt;
        const auto found = std::find_if(
            readers.begin(), readers.end(), [&](const auto& reader) { return reader.first == event.kind; });
        if (found == readers.end())
            return;
        auto fact = factOf(event);
        if ((this->*found->second)(event, fact))
            m_record.facts.push_back(std::move(fact));
    }

    static std::vector<std::string_view> kinds()
    {
        std::vector<std::string_view> out(readers.size());
        std::ranges::transform(readers, out.begin(), [](const auto& reader) { return reader.first; });
        return out;
    }

    Record finish()
    {
        for (auto& one : m_tries)
            if (one.fact.arrived && (!one.attempt->answer || one.attempt->isFailed()))
                m_record.facts.push_back(unconfirmed(one));
        for (const auto& [node, pause] : m_pauses)
            m_record.facts.push_back(sleep(*pause));
        m_record.sort();
        // All kinds of nodes have lifecycle events, so only the other events identify an Alertmanager.
        for (const auto& fact : m_record.facts)
            if (!isOfLife(fact.what))
                m_alertmanagers.insert(fact.member);
        std::erase_if(m_record.facts, [&](const Fact& fact) { return !m_alertmanagers.contains(fact.member); });
        for (const auto& fact : m_record.facts) {
            auto& member = m_record.members[fact.member];
            if (!member.hasLog)
                member = {.id = fact.member, .tellsAll = true, .hasLog = true, .from = fact.at, .until = m_now};
        }
        return std::move(m_record);
    }

private:
    // Handles one kind of trace event. Returns true if `historyEvent` should be added to the history.
    using Read = bool (Reader::*)(const Event& event, Fact& fact);
    using Way = std::pair<std::string, Target>; ///< A member and the target that it notifies.

    /// A delivery attempt and the history event that describes its content.
    struct Try {
        AttemptPtr attempt;
        Fact fact;
        bool isAbandoned = false; ///< its sender was killed
    };

    /// When an alert fired on one Prometheus, as far as the trace shows.
    struct Firing {
        std::optional<Time> since = {}, until = {};
        std::vector<std::size_t> reports = {}; ///< Indexes of its AlertReceived events in the history.
    };

    static Fact factOf(const Event& event)
    {
        Fact fact;
        fact.at = event.at;
        fact.member = event.node;
        fact.target = {.group = event.fieldText("group"),
            .receiver = event.fieldText("receiver"),
            .integration = event.fieldText("integration")};
        fact.source.words = event.kind;
        fact.source.event = event.id;
        return fact;
    }

    static std::string ruleOf(const std::string& server, const Event& alert)
    {
        return server + "\n" + alert.fieldText("alertname") + "\n" + alert.fieldText("instance");
    }

    /// Returns the event for an attempt that was delivered without confirmation: Unconfirmed, or Sent if the response
    /// is still pending.
    Fact unconfirmed(Try& one) const
    {
        auto fact = std::move(one.fact);
        const auto& answer = one.attempt->answer;
        if (answer || one.isAbandoned) {
            fact.what = What::Unconfirmed;
            fact.text = answer ? answer->fieldText("error") : std::string();
            return fact;
        }
        fact.what = What::Sent;
        fact.number = 0;
        fact.took = m_now - fact.at;
        fact.at = m_now;
        return fact;
    }

    /// Returns a Paused event that lasts from `pause` until the latest event.
    Fact sleep(const Event& pause) const
    {
        auto fact = factOf(pause);
        fact.what = What::Slept;
        fact.at = m_now;
        fact.took = m_now - pause.at;
        return fact;
    }

    void wake(const std::string& node)
    {
        if (const auto pause = m_pauses.extract(node))
            m_record.facts.push_back(sleep(*pause.mapped()));
    }

    /// Sets the attempt number, destination and alerts. The alerts come from the flush, and stay empty if some were
    /// muted or omitted.
    void describe(const Event& event, Fact& fact)
    {
        fact.number = static_cast<int>(event.fieldInteger("attempt", 1));
        fact.peer = event.fieldText("to");
        fact.isOver = areAllResolved(event);
        fact.alerts = m_flushed[{event.node, fact.target.group}];
        if (event.fieldInteger("resolved") == 0)
            std::erase_if(fact.alerts, [](const AlertMark& alert) { return !alert.isFiring; });
        if (std::ssize(fact.alerts) != event.fieldInteger("firing") + event.fieldInteger("resolved"))
            fact.alerts.clear();
        if (const auto looked = m_looked.find({event.node, fact.target}); looked != m_looked.end())
            fact.began = looked->second;
    }

    bool started(const Event& event, Fact& fact)
    {
        fact.what = What::Started;
        m_alerts.erase(event.node);
        if (event.fieldText("node_kind") == "alertmanager")
            m_alertmanagers.insert(event.node);
        return true;
    }

    bool ended(const Event& event, Fact& fact)
    {
        fact.what = event.kind == kind::nodeKilled ? What::Killed : What::Stopping;
        wake(event.node);
        if (fact.what == What::Killed)
            for (auto& one : m_tries)
                one.isAbandoned = one.isAbandoned || one.fact.member == event.node;
        return true;
    }

    bool wiped(const Event& /*event*/, Fact& fact)
    {
        fact.what = What::Wiped;
        return true;
    }

    bool reloaded(const Event& event, Fact& fact)
    {
        fact.what = What::ConfigLoaded;
        return event.fieldBool("ok");
    }

    bool paused(const Event& event, Fact& /*fact*/)
    {
        m_pauses[event.node] = &event;
        return false;
    }

    bool resumed(const Event& event, Fact& /*fact*/)
    {
        wake(event.node);
        return false;
    }

    bool linkChanged(const Event& event, Fact& /*fact*/)
    {
        m_record.links.push_back({.at = event.at,
            .from = event.fieldText("from"),
            .to = event.fieldText("to"),
            .isHealthy = event.fieldText("state") == "healthy",
            .isCut = event.fieldBool("cut")});
        return false;
    }

    bool peer(const Event& event, Fact& fact)
    {
        fact.peer = event.fieldText("member");
        fact.what = event.kind == kind::memberJoined ? What::PeerSeen
            : event.kind == kind::memberSuspected    ? What::PeerSuspected
                                                     : What::PeerGone;
        return true;
    }

    bool fired(const Event& event, Fact& /*fact*/)
    {
        m_fired[ruleOf(event.node, event)] = {.since = event.at};
        return false;
    }

    bool resolved(const Event& event, Fact& /*fact*/)
    {
        auto& firing = m_fired[ruleOf(event.node, event)];
        firing.until = event.at;
        for (const auto report : firing.reports)
            m_record.facts[report].took = event.at - m_record.facts[report].at;
        return false;
    }

    bool posted(const Event& event, Fact& /*fact*/)
    {
        m_servers.insert(event.node);
        return false;
    }

    bool received(const Event& event, Fact& fact)
    {
        fact.what = What::AlertCame;
        fact.text = event.fieldText("labels");
        fact.alerts = {m_alerts[event.node].received(event)};
        if (const auto from = event.fieldText("from"); m_servers.contains(from))
            fact.peer = from;
        auto& firing = m_fired[ruleOf(fact.peer, event)];
        fact.began = firing.since;
        if (firing.until)
            fact.took = *firing.until - event.at;
        else
            firing.reports.push_back(m_record.facts.size());
        return true;
    }

    bool flushed(const Event& event, Fact& fact)
    {
        fact.what = What::Flushed;
        fact.number = static_cast<int>(event.fieldInteger("alerts"));
        fact.alerts = m_alerts[event.node].flushed(event);
        fact.isOver = areAllResolved(event);
        m_flushed[{event.node, fact.target.group}] = fact.alerts;
        if (event.field("position") != nullptr)
            fact.position = static_cast<int>(event.fieldInteger("position"));
        return true;
    }

    bool waited(const Event& event, Fact& fact)
    {
        fact.what = What::Waited;
        fact.took = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(event.fieldNumber("wait")));
        fact.position = static_cast<int>(event.fieldInteger("position"));
        return true;
    }

    bool decided(const Event& event, Fact& fact)
    {
        const auto outcome = event.fieldText("outcome");
        fact.what = outcome == "failed" ? What::GaveUp : What::KeptSilent;
        fact.text = outcome == "failed" ? event.fieldText("error") : reasonAsCause(event.reason);
        fact.number = static_cast<int>(event.fieldInteger("attempts", isFromLog(event) ? 1 : 0));
        return outcome != "sent";
    }

    bool tried(const Event& event, Fact& fact)
    {
        if (!m_attempt || fact.target.receiver.empty())
            return false;
        if (m_attempt->number() == 1 && !isFromLog(event))
            m_looked[{event.node, fact.target}] = event.at;
        describe(event, fact);
        m_tries.push_back({.attempt = m_attempt, .fact = std::move(fact)});
        return false;
    }

    /// Records the arrival of an attempt. After a pause, a receiver also processes requests that their senders have
    /// abandoned.
    bool arrived(const Event& event, Fact& fact)
    {
        const auto isIt = [&](const Try& one) {
            const auto& its = one.fact;
            if (m_attempt && m_attempt->begin.fieldText("status") == event.fieldText("status"))
                return one.attempt == m_attempt;
            return !its.arrived && its.peer == event.node && its.member == event.fieldText("from") &&
                its.target.group == fact.target.group && its.isOver == areAllResolved(event);
        };
        if (const auto found = std::find_if(m_tries.rbegin(), m_tries.rend(), isIt); found != m_tries.rend())
            found->fact.arrived = event.at;
        return false;
    }

    bool sent(const Event& event, Fact& fact)
    {
        fact.what = What::Sent;
        fact.text = event.reason;
        describe(event, fact);
        noteTimes(fact);
        m_entries[fact.target].written(event);
        return true;
    }

    bool failed(const Event& event, Fact& fact)
    {
        fact.what = What::AttemptFailed;
        fact.number = static_cast<int>(event.fieldInteger("attempt", 1));
        fact.text = event.fieldText("error");
        noteTimes(fact);
        return true;
    }

    void noteTimes(Fact& answer) const
    {
        if (!m_attempt)
            return;
        answer.took = answer.at - m_attempt->begin.at;
        if (m_attempt->arrival)
            answer.arrived = m_attempt->arrival->at;
    }

    bool merged(const Event& event, Fact& fact)
    {
        const auto* sent = m_entries[fact.target].merged(event);
        if (sent == nullptr)
            return false;
        fact.what = What::EntryCame;
        fact.entry = Entry{.target = fact.target, .at = sent->at, .firing = {}, .resolved = {}, .writer = sent->node};
        return true;
    }

    static const std::array<std::pair<const char*, Read>, 24> readers;

    Record m_record;
    Time m_now = zeroTime; ///< The time of the latest event.
    std::set<std::string> m_alertmanagers, m_servers;
    std::map<std::string, const Event*> m_pauses; ///< by node
    std::map<std::string, Firing> m_fired; ///< by server and alert
    std::map<std::string, FlushedAlerts> m_alerts; ///< by member
    std::map<std::pair<std::string, std::string>, std::vector<AlertMark>> m_flushed; ///< By member and group.
    Deliveries m_deliveries;
    AttemptPtr m_attempt; ///< The attempt that the current event belongs to, if any.
    std::vector<Try> m_tries;
    std::map<Way, Time> m_looked; ///< when the first attempt of the last notification began
    std::map<Target, Entries> m_entries;
};

const std::array<std::pair<const char*, Reader::Read>, 24> Reader::readers{{
    {kind::nodeStarted, &Reader::started},
    {kind::nodeStopping, &Reader::ended},
    {kind::nodeKilled, &Reader::ended},
    {kind::nodeWiped, &Reader::wiped},
    {kind::configReloaded, &Reader::reloaded},
    {kind::nodePaused, &Reader::paused},
    {kind::nodeResumed, &Reader::resumed},
    {kind::linkChanged, &Reader::linkChanged},
    {kind::memberJoined, &Reader::peer},
    {kind::memberLeft, &Reader::peer},
    {kind::memberFailed, &Reader::peer},
    {kind::memberSuspected, &Reader::peer},
    {kind::alertFiring, &Reader::fired},
    {kind::alertResolved, &Reader::resolved},
    {kind::alertPost, &Reader::posted},
    {kind::alertReceived, &Reader::received},
    {kind::groupFlush, &Reader::flushed},
    {kind::notifyWait, &Reader::waited},
    {kind::decision, &Reader::decided},
    {kind::notificationSend, &Reader::tried},
    {kind::notificationReceived, &Reader::arrived},
    {kind::notificationSent, &Reader::sent},
    {kind::notificationFailed, &Reader::failed},
    {kind::nflogMerged, &Reader::merged},
}};

} // namespace trace_detail

Record readTrace(std::span<const Event> events)
{
    trace_detail::Reader reader;
    for (const auto& event : events)
        reader.take(event);
    return reader.finish();
}

std::vector<std::string_view> traceKinds() { return trace_detail::Reader::kinds(); }

std::optional<NotificationCause> findNotificationCause(std::span<const Event> events, const std::string& sender,
    Time arrived, const std::function<bool(const Target&)>& isWanted)
{
    const Account account = explain(readTrace(events));
    for (const Story& story : account.stories)
        for (const Explanation& explanation : story.explanations) {
            const auto& about = explanation.about;
            if (about.empty() || about.back().message->cameAt() != arrived || !isWanted(about.back().history->target))
                continue;
            // Two notifications that arrive at the same instant may be listed in either order.
            const Message &first = *about.front().message, &last = *about.back().message;
            if (last.member == sender || (first.member == sender && first.cameAt() == arrived))
                return NotificationCause{.name = explanation.cause,
                    .answer = explanation.ruling.answer,
                    .brief = explanation.ruling.brief,
                    .advice = explanation.ruling.advice,
                    .previousSender = last.member == sender ? first.member : last.member};
        }
    return std::nullopt;
}

Account explainTrace(std::span<const Event> events)
{
    NotificationJudge judge;
    std::map<EventId, JudgedNotification> judged;
    for (const auto& event : events)
        if (auto one = judge.take(event); one && one->kind != NotificationKind::Failed)
            judged[one->event] = std::move(*one);
    std::multimap<std::tuple<Time, std::string, std::string>, NotificationKind> kinds; // by time, sender and group
    for (const auto& event : events)
        if (const auto one = judged.find(event.id); one != judged.end())
            kinds.emplace(std::tuple(event.at, one->second.sender, event.fieldText("group")), one->second.kind);
    auto out = explain(readTrace(events));
    for (auto& story : out.stories) {
        for (auto& message : story.messages) {
            const std::tuple key(message.at, message.member, message.group);
            if (const auto found = kinds.lower_bound(key); found != kinds.end() && found->first == key)
                message.kind = kinds.extract(found).mapped();
        }
        // Of two that came at the same instant, a story may name the duplicate first.
        for (std::size_t i = 1; i < story.messages.size(); ++i)
            if (auto &before = story.messages[i - 1], &next = story.messages[i];
                before.at == next.at && before.kind == NotificationKind::Duplicate)
                std::swap(before.kind, next.kind);
    }
    return out;
}

} // namespace halab::explain
