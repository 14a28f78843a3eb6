#pragma once

// Checks a NotificationExplanation against the trace of the lab in traced_lab.h. The verifier is an independent oracle
// and shares no logic with engine/labs/explain. It reconstructs the two explained notifications from the raw trace
// events.

#include "explain/story.h"
#include "host/vocabulary.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <functional>
#include <ranges>
#include <set>
#include <string>
#include <vector>

namespace halab::test {

class ExplanationVerifier {
public:
    /// Creates a verifier that checks the explanation in `story` against the trace `events`. `story` must contain a
    /// single explanation, as returned by DiagnosisReport::focusOnExplanation(). That explanation must be about two
    /// notifications.
    ExplanationVerifier(const std::vector<Event>& events, const explain::NotificationStory& story)
        : m_events(events)
        , m_story(story)
        , m_explanation(story.explanations.front())
        , m_diagnosisText(m_explanation.diagnosis.summary + " " + m_explanation.diagnosis.details + " " +
              m_explanation.diagnosis.advice)
        , m_earlier(traceNotification(*m_explanation.notifications.front().notification))
        , m_later(traceNotification(*m_explanation.notifications.back().notification))
    {
    }

    /// Returns the first way in which the trace contradicts the explanation, or an empty string if they agree.
    std::string findContradiction() const
    {
        if (!confirmsCause())
            return "the trace does not show the cause " + m_explanation.cause;
        if (!isAdviceApplicable())
            return "the advice does not fit";
        if (const auto duration = findUnsupportedDuration(); !duration.empty())
            return "no two events of these notifications are " + duration + " apart";
        for (const auto* notification : {&m_earlier, &m_later})
            if (!isInTimeline(*notification->flush) || notification->arrivedAt < m_story.timeline.front().at ||
                notification->arrivedAt > m_story.timeline.back().at)
                return "a notification is not drawn";
        return {};
    }

private:
    using EventPredicate = std::function<bool(const Event&)>;

    /// The trace events of one notification, from the flush to the receiver's response.
    struct Notification {
        std::string sender = {}, status = {};
        Time arrivedAt = zeroTime;
        const Event* flush = nullptr;
        /// the first send attempt, which happens right after the notification log lookup
        const Event* firstAttempt = nullptr;
        /// The event in which the sender learned whether the notification succeeded, or nullptr if the sender got no
        /// result.
        const Event* response = nullptr;
        Duration peerWait{};

        bool isConfirmed() const { return response != nullptr && response->kind == kind::notificationSent; }
    };

    /// Returns the last matching event with an ID in [from, until), or nullptr. An empty `node` matches any node.
    const Event* findLastEvent(const char* kind, const std::string& node, EventId from, EventId until,
        const EventPredicate& predicate = {}) const
    {
        const auto found = std::ranges::find_if(std::views::reverse(m_events), [&](const Event& event) {
            return event.id >= from && event.id < until && event.kind == kind && (node.empty() || event.node == node) &&
                (!predicate || predicate(event));
        });
        return found == m_events.rend() ? nullptr : &*found;
    }

    static EventPredicate fieldEquals(const char* field, const std::string& value)
    {
        return [=](const Event& event) { return event.fieldText(field) == value; };
    }

    Notification traceNotification(const explain::SentNotification& message) const
    {
        const auto& sender = message.member;
        const auto isSameGroup = fieldEquals("group", message.sent->target.group);
        const auto* attempt =
            findLastEvent(kind::notificationSend, sender, 0, message.source.traceEventId + 1, isSameGroup);
        Notification out{.sender = sender, .status = attempt->fieldText("status"), .arrivedAt = message.deliveryTime()};
        out.flush = findLastEvent(kind::groupFlush, sender, 0, attempt->id, isSameGroup);
        out.firstAttempt = findLastEvent(kind::notificationSend, sender, out.flush->id, attempt->id + 1,
            [&](const Event& event) { return isSameGroup(event) && event.fieldInteger("attempt") == 1; });
        if (const auto* wait = findLastEvent(kind::notifyWait, sender, out.flush->id, attempt->id, isSameGroup))
            out.peerWait = std::chrono::milliseconds{std::llround(wait->fieldNumber("wait") * 1000)};
        const auto next = std::find_if(attempt + 1, m_events.data() + m_events.size(), [&](const Event& event) {
            const bool isResponse = event.kind == kind::notificationSent || event.kind == kind::notificationFailed;
            return event.node == sender && (event.kind == kind::nodeKilled || (isResponse && isSameGroup(event)));
        });
        out.response = next == m_events.data() + m_events.size() || next->kind == kind::nodeKilled ? nullptr : next;
        return out;
    }

    bool textContains(const std::string& phrase) const { return m_diagnosisText.contains(phrase); }
    bool isInTimeline(const Event& event) const
    {
        return std::ranges::any_of(m_story.timeline, [&](const explain::StoryTimelineEntry& moment) {
            return moment.source.traceEventId == event.id && moment.at == event.at && moment.member == event.node;
        });
    }

    /// Returns whether `node` is in a state, such as paused, just before the event `until`. A `startKind` event begins
    /// the state, and any of `endKinds` ends it. If `predicate` is set, only matching events count.
    bool isStateActive(const std::string& node, EventId until, const char* startKind,
        std::initializer_list<const char*> endKinds, const EventPredicate& predicate = {}) const
    {
        const auto* begin = findLastEvent(startKind, node, 0, until, predicate);
        return begin != nullptr && std::ranges::none_of(endKinds, [&](const char* endKind) {
            return findLastEvent(endKind, node, begin->id, until, predicate) != nullptr;
        });
    }
    /// Returns whether the sender of `notification` knew its peer as a cluster member at the time of the flush. The
    /// peer is the sender of `other`.
    bool senderSawPeer(const Notification& notification, const Notification& other) const
    {
        const auto* joined = findLastEvent(
            kind::memberJoined, notification.sender, 0, notification.flush->id, fieldEquals("member", other.sender));
        return joined != nullptr &&
            findLastEvent(kind::nodeStarted, notification.sender, joined->id, notification.flush->id) == nullptr &&
            isStateActive(notification.sender, notification.flush->id, kind::memberJoined,
                {kind::memberLeft, kind::memberFailed});
    }
    /// Returns true if the Alertmanager that sent the notification `reader` had no notification log entry for the
    /// notification `writer`. There are two cases. Either the delivery of `writer` was never confirmed, so no entry was
    /// written. Or the entry had not arrived by the first attempt to send `reader`.
    bool missedLogEntry(const Notification& reader, const Notification& writer) const
    {
        const auto isWritersEntry = [&](const Event& event) {
            return event.fieldText("group") == writer.flush->fieldText("group") &&
                (event.fieldInteger("firing") > 0) == (writer.status == "firing");
        };
        return !writer.isConfirmed() ||
            findLastEvent(kind::nflogMerged, reader.sender, writer.response->id, reader.firstAttempt->id,
                isWritersEntry) == nullptr;
    }
    const Event* lastAlertBeforeFlush(const Notification& notification) const
    {
        return findLastEvent(kind::alertReceived, notification.sender, 0, notification.flush->id);
    }
    const Notification& resolvedNotification() const { return m_later.status == "resolved" ? m_later : m_earlier; }
    /// Returns the notification that deduplication should have suppressed, according to the explanation.
    const Notification& secondInPeerOrder() const
    {
        return m_explanation.diagnosis.inferredEvents.at(0).member == m_later.sender ? m_later : m_earlier;
    }
    const Notification& firstInPeerOrder() const { return &secondInPeerOrder() == &m_later ? m_earlier : m_later; }

    bool confirmsServersDisagree() const
    {
        const auto resolvingServer = lastAlertBeforeFlush(resolvedNotification())->fieldText("from");
        const std::string other = resolvingServer == "prom-1" ? "prom-2" : "prom-1";
        return lastAlertBeforeFlush(resolvedNotification())->fieldText("status") == "resolved" &&
            textContains(resolvingServer + " reported it as resolved, " + other + " as firing") &&
            textContains("that was the report of " + lastAlertBeforeFlush(m_later)->fieldText("from")) &&
            isStateActive(other, resolvedNotification().flush->id, kind::alertFiring, {kind::alertResolved});
    }

    /// Returns false if the diagnosis text claims that a link was cut or degraded, but the trace does not show it.
    bool confirmsLinkState() const
    {
        static const QRegularExpression link("link from (\\S+) to (\\S+) was (cut|degraded)");
        const auto match = link.match(QString::fromStdString(m_diagnosisText));
        const auto isSameLink = [&](const Event& event) {
            return event.fieldText("from") == match.captured(1).toStdString() &&
                event.fieldText("to") == match.captured(2).toStdString();
        };
        const auto begin = std::min(m_earlier.flush->id, m_later.flush->id);
        const auto* previousChange = findLastEvent(kind::linkChanged, {}, 0, begin, isSameLink);
        const auto state = match.captured(3) == u"cut" ? "cut" : "bad";
        return !match.hasMatch() ||
            findLastEvent(kind::linkChanged, {}, previousChange == nullptr ? begin : previousChange->id,
                std::max(m_earlier.firstAttempt->id, m_later.firstAttempt->id),
                [&](const Event& event) { return isSameLink(event) && event.fieldText("state") == state; }) != nullptr;
    }

    bool confirmsCause() const
    {
        const auto& cause = m_explanation.cause;
        const bool isSameGroup = m_earlier.flush->fieldText("group") == m_later.flush->fieldText("group");
        if (cause == "unknown")
            return textContains("does not know why");
        if (m_earlier.status != m_later.status)
            return isSameGroup && confirmsStatusChangeCause();
        if (cause == "two-configurations" || cause == "regrouped")
            return !isSameGroup && confirmsConfigurationCause();
        if (cause == "reminder")
            return m_later.status == "firing" &&
                (!m_later.isConfirmed() || m_later.response->reason == reason::repeatInterval);
        if (cause == "news") // there is only one alert, so the sender must have seen its state change in between
            return m_later.isConfirmed() &&
                (m_later.response->reason == reason::newAlerts || m_later.response->reason == reason::allResolved) &&
                (m_earlier.sender == m_later.sender || !missedLogEntry(m_later, m_earlier));
        if (cause == "unconfirmed")
            return !m_earlier.isConfirmed() && textContains(m_earlier.sender) &&
                textContains("was killed") == (m_earlier.response == nullptr);
        if (cause == "forgotten")
            return findLastEvent(kind::nodeStarted, m_later.sender, m_earlier.firstAttempt->id,
                       m_later.firstAttempt->id) != nullptr &&
                findLastEvent(textContains("saves its notification log") ? kind::nodeKilled : kind::nodeWiped, {},
                    m_earlier.firstAttempt->id, m_later.firstAttempt->id) != nullptr;
        return m_earlier.sender != m_later.sender && isSameGroup && confirmsLinkState() && confirmsGossipCause();
    }

    /// Returns whether the trace confirms the cause "two-configurations" or "regrouped". Both causes involve two group
    /// keys. The lab has one route, so a group key is "{}:" followed by the group labels.
    bool confirmsConfigurationCause() const
    {
        const auto labels = [](const Notification& notification) {
            return notification.flush->fieldText("group").substr(3);
        };
        if (m_explanation.cause == "two-configurations")
            return m_earlier.sender != m_later.sender &&
                textContains(m_earlier.sender + " puts the alert into the group " + labels(m_earlier)) &&
                textContains(m_later.sender + " into the group " + labels(m_later));
        return textContains(m_later.sender + " loaded") &&
            textContains(labels(m_later) + " instead of " + labels(m_earlier)) &&
            findLastEvent(kind::groupFlush, m_later.sender, 0, m_later.flush->id,
                fieldEquals("group", m_earlier.flush->fieldText("group"))) != nullptr;
    }

    /// Returns whether the trace confirms the diagnosed cause. Used if one notification is "firing" and the other is
    /// "resolved".
    bool confirmsStatusChangeCause() const
    {
        const auto& cause = m_explanation.cause;
        if (cause == "servers-disagree")
            return confirmsServersDisagree();
        if (cause == "ran-out")
            return lastAlertBeforeFlush(resolvedNotification())->fieldText("status") == "firing" &&
                textContains(resolvedNotification().sender + " last received it") &&
                textContains("from " + lastAlertBeforeFlush(resolvedNotification())->fieldText("from"));
        if (cause == "resolved-missed")
            return m_later.status == "firing" && lastAlertBeforeFlush(m_later)->fieldText("status") == "firing" &&
                lastAlertBeforeFlush(m_earlier)->fieldText("status") == "resolved" &&
                textContains("because " + m_later.sender);
        if (cause == "overtaken")
            return textContains("sent “" + m_earlier.status) && m_later.flush->id < m_earlier.flush->id &&
                textContains(m_later.sender + " had flushed") &&
                textContains("While it waited") == (m_later.flush->at + m_later.peerWait >= m_earlier.flush->at);
        return cause == "news" && textContains(m_later.status == "resolved" ? "are resolved" : "firing again");
    }

    bool confirmsGossipCause() const
    {
        const auto& cause = m_explanation.cause;
        if (cause == "not-connected")
            return missedLogEntry(m_later, m_earlier) &&
                (!senderSawPeer(m_later, m_earlier) || !senderSawPeer(m_earlier, m_later));
        if (cause == "slept")
            return std::ranges::any_of(std::array{&m_earlier, &m_later}, [&](const Notification* notification) {
                const auto& other = notification == &m_earlier ? m_later : m_earlier;
                return textContains("because " + notification->sender + " was suspended") &&
                    isStateActive(notification->sender, other.firstAttempt->id, kind::nodePaused,
                        {kind::nodeResumed, kind::nodeKilled});
            });
        if (cause == "gossip-lost" || cause == "udp-blocked")
            return firstInPeerOrder().isConfirmed() &&
                firstInPeerOrder().response->id < secondInPeerOrder().firstAttempt->id &&
                missedLogEntry(secondInPeerOrder(), firstInPeerOrder());
        return cause == "short-turn" && missedLogEntry(secondInPeerOrder(), firstInPeerOrder()) &&
            (!firstInPeerOrder().isConfirmed() ||
                firstInPeerOrder().response->at + std::chrono::milliseconds{500} >=
                    secondInPeerOrder().firstAttempt->at) &&
            textContains("did not wait") == (secondInPeerOrder().peerWait == Duration{});
    }

    bool isAdviceApplicable() const
    {
        if (textContains("Make group_interval longer"))
            return m_later.peerWait >= std::chrono::seconds{6};
        if (!textContains("--cluster.peer-timeout") || textContains("expect duplicates"))
            return true;
        const auto& notification = firstInPeerOrder();
        const auto until = notification.response == nullptr ? m_events.back().id : notification.response->id + 1;
        const bool hasFailed =
            findLastEvent(kind::notificationFailed, notification.sender, notification.flush->id, until) != nullptr;
        return !hasFailed &&
            (secondInPeerOrder().flush->fieldInteger("position") == 1 || secondInPeerOrder().peerWait > Duration{}) &&
            (!textContains("Keep the default") ||
                notification.response->at < secondInPeerOrder().flush->at + std::chrono::seconds{15});
    }

    /// Checks the durations in the diagnosis text that are given in seconds, such as "2.5 s". Each must equal the time
    /// between two events of the notifications, within about 0.05 s. Returns the first duration that does not match, or
    /// an empty string.
    std::string findUnsupportedDuration() const
    {
        std::set<Time> times;
        for (const auto* notification : {&m_earlier, &m_later}) {
            times.insert({notification->arrivedAt, notification->flush->at, notification->firstAttempt->at,
                notification->flush->at + notification->peerWait, notification->flush->at + std::chrono::seconds{15}});
            for (const auto* event : {notification->response, lastAlertBeforeFlush(*notification),
                     findLastEvent(kind::groupFlush, notification->sender, 0, notification->flush->id,
                         fieldEquals("group", notification->flush->fieldText("group"))),
                     findLastEvent(kind::memberFailed, notification->sender, 0, notification->flush->id),
                     findLastEvent(kind::memberLeft, notification->sender, 0, notification->flush->id)})
                if (event != nullptr)
                    times.insert(event->at);
        }
        static const QRegularExpression durationPattern("([0-9.]+) s\\b");
        for (auto matches = durationPattern.globalMatch(QString::fromStdString(m_diagnosisText)); matches.hasNext();) {
            const auto match = matches.next();
            const auto startsMatchingInterval = [&](Time from) {
                return std::ranges::any_of(times,
                    [&](Time until) { return std::abs(seconds(until - from) - match.captured(1).toDouble()) < 0.051; });
            };
            if (std::ranges::none_of(times, startsMatchingInterval))
                return match.captured().toStdString();
        }
        return {};
    }

    const std::vector<Event>& m_events;
    const explain::NotificationStory& m_story;
    const explain::NotificationExplanation& m_explanation;
    std::string m_diagnosisText;
    /// The two notifications that the explanation is about.
    Notification m_earlier, m_later;
};

} // namespace halab::test
