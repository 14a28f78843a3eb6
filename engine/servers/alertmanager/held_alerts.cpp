#include "alertmanager/held_alerts.h"

#include "alertmanager/notify/pipeline_run.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace halab::alertmanager {

namespace {

/// Derives the status of one alert.
class HeldAlertReader {
public:
    HeldAlertReader(const HeldAlertSources& sources, const Alert& alert)
        : m_sources(sources)
        , m_alert(alert)
        , m_hash(alert.labels.hash())
        , m_base(readStore())
    {
    }

    model::HeldAlert read() const
    {
        auto out = m_base;
        const auto& dispatcher = m_sources.generation.dispatcher;
        for (const auto* route : dispatcher.route().match(m_alert.labels)) {
            const auto labels = route->groupLabels(m_alert.labels);
            const auto group = dispatcher.groups().find({route, labels});
            const bool isInGroup = group != dispatcher.groups().end() && group->second->contains(m_alert.fingerprint());
            const auto& receivers = m_sources.generation.config.receivers;
            const auto receiver = std::ranges::find(receivers, route->options().receiver, &ReceiverConfig::name);
            for (std::size_t i = 0; receiver != receivers.end() && i < receiver->integrations.size(); ++i) {
                const auto& config = receiver->integrations[i];
                const auto [entry, own] = m_sources.log.peek(
                    route->groupKey(labels), {receiver->name, config.type, static_cast<std::uint32_t>(config.index)});
                auto status = readDelivery({.group = isInGroup ? group->second.get() : nullptr,
                    .index = i,
                    .sendsResolved = config.sendResolved,
                    .repeatInterval = route->options().repeatInterval,
                    .entry = entry,
                    .own = own});
                if (status.phase >= out.phase)
                    out = std::move(status);
            }
        }
        return out;
    }

private:
    using enum model::AlertPhase;

    /// Clients and files choose these times, so they are limited to prevent an overflow.
    static constexpr std::chrono::days distanceMax{30};

    /// The alert's way to one integration. Each pointer may be nullptr.
    struct Delivery {
        const AggregationGroup* group;
        std::size_t index;
        bool sendsResolved;
        Duration repeatInterval;
        const LogEntry* entry;
        const OwnLogEntry* own;
    };

    Time labTime(Duration steady) const { return m_sources.steadyEpoch + steady; }
    Time labTime(Time nodeTime) const
    {
        const Time epoch = m_sources.steadyEpoch + m_sources.skew;
        return std::clamp<Time>(nodeTime, epoch - distanceMax, epoch + distanceMax) - m_sources.skew;
    }
    template <class Entry> bool covers(const Entry* entry, bool asResolved) const
    {
        return entry && std::ranges::contains(asResolved ? entry->resolved : entry->firing, m_hash);
    }

    /// Returns the part of the status that does not depend on a route.
    model::HeldAlert readStore() const
    {
        model::HeldAlert out{.labels = m_alert.labels,
            .phase = NotSent,
            .isResolved = m_alert.isResolvedAt(m_sources.clock.now()),
            .since = labTime(m_alert.changedAt)};
        out.expiry = {labTime(m_alert.updatedAt.instant), labTime(m_alert.endsAt.instant)};
        if (out.isResolved) {
            out.hasExpired = m_alert.updatedAt.instant < m_alert.endsAt.instant;
            out.since = out.changedAt = std::max(out.since, labTime(m_alert.endsAt.instant));
        }
        if (const auto inhibition = m_sources.generation.inhibitor.peek(m_alert.labels);
            inhibition && !out.isResolved) {
            out.isInhibited = true;
            out.phase = Inhibited;
            out.changedAt = std::max(out.since, labTime(inhibition.source->changedAt));
        }
        if (const auto* silence = m_sources.silences.peek(m_alert.labels);
            silence && (!out.isResolved || labTime(silence->startsAt) <= out.since)) {
            out.isSilenced = true;
            out.phase = Silenced;
            out.changedAt = std::max(out.since, labTime(silence->startsAt));
        }
        return out;
    }

    /// Returns the integration's latest decision about the alert in its present state, or nullptr.
    const Decision* findDecision(const Delivery& delivery) const
    {
        const auto* group = delivery.group;
        if (!group)
            return nullptr;
        const Decision* found = nullptr;
        if (delivery.index < group->lastDecisions().size() && labTime(group->times().decided) >= m_base.since)
            found = &group->lastDecisions()[delivery.index];
        if (group->run() && labTime(group->times().flushed) >= m_base.since)
            if (const auto& decision = group->run()->decision(delivery.index))
                found = &*decision;
        return found && found->reason != reason::silenced && found->reason != reason::inhibited ? found : nullptr;
    }

    /// Applies the flush under way to `out`. Returns false if there is none, or if it only repeats a decision.
    bool readFlush(const Delivery& delivery, model::HeldAlert& out) const
    {
        const auto* run = delivery.group ? delivery.group->run() : nullptr;
        const auto* copy = run && !run->decision(delivery.index) ? run->findUnmuted(m_alert.fingerprint()) : nullptr;
        if (!copy)
            return false;
        const bool saysResolved = !isZero(copy->endsAt.instant), isStale = saysResolved != out.isResolved;
        const auto& notification = run->notification(delivery.index);
        const auto* decision = findDecision(delivery);
        if (isStale && saysResolved)
            return false;
        if (notification.attempts > 0) {
            const bool hasFailedBefore = decision && decision->outcome == Decision::Outcome::Failed;
            out.phase = notification.hasFailedAttempt || hasFailedBefore ? Failing : Sending;
        } else if (covers(delivery.entry, saysResolved) && (decision || isStale)) {
            return false;
        } else {
            out.phase = PeerWait;
            out.wait = {labTime(notification.waitStart), labTime(notification.waitEnd)};
        }
        out.isStale = isStale;
        out.changedAt = std::max(out.since, labTime(notification.waitStart));
        return true;
    }

    /// Applies this node's last notification to `out`. Returns false if it has sent none since the alert changed.
    bool readOwnNotification(const Delivery& delivery, model::HeldAlert& out) const
    {
        if (!delivery.own || labTime(delivery.own->loggedAt) < out.since)
            return false;
        out.isStale = out.isResolved && covers(delivery.own, false);
        if (!out.isStale && (!covers(delivery.own, out.isResolved) || (out.isResolved && !delivery.sendsResolved)))
            return false;
        out.phase = delivery.entry->origin.empty() || out.isStale || !out.hasLogEntry ? Sent : SentBeforePeer;
        out.changedAt = labTime(delivery.own->loggedAt);
        return true;
    }

    model::HeldAlert readDelivery(const Delivery& delivery) const
    {
        auto out = m_base;
        out.hasLogEntry = covers(delivery.entry, out.isResolved);
        if (out.hasLogEntry && !out.isResolved) {
            const Time notifiedAt = labTime(delivery.entry->timestamp);
            out.reminder = {notifiedAt, notifiedAt + std::min<Duration>(delivery.repeatInterval, distanceMax)};
        }
        if (readFlush(delivery, out) || out.isSilenced || out.isInhibited)
            return out;
        const auto* decision = findDecision(delivery);
        if (decision && decision->outcome == Decision::Outcome::Failed && decision->attempts > 0)
            out.phase = Failing;
        else if (!readOwnNotification(delivery, out))
            readIdleGroup(delivery, decision, out);
        return out;
    }

    /// Sets the phase of an alert that this node neither sends nor has sent.
    void readIdleGroup(const Delivery& delivery, const Decision* decision, model::HeldAlert& out) const
    {
        const auto* group = delivery.group;
        if (group && !group->hasFlushed()) {
            out.phase = group->isDelayedByStart() ? StartDelay : GroupWait;
            out.wait = {labTime(group->times().armed), labTime(group->times().due)};
        } else if ((!group || decision) && out.hasLogEntry && (!out.isResolved || delivery.sendsResolved)) {
            out.phase = Deduplicated;
            out.changedAt = std::max(out.since, labTime(delivery.entry->arrivedAt));
        } else if (group && (!decision || (!out.isResolved && decision->interval.empty()))) {
            out.phase = Received;
        }
    }

    const HeldAlertSources& m_sources;
    const Alert& m_alert;
    std::uint64_t m_hash;
    model::HeldAlert m_base;
};

} // namespace

model::HeldAlerts readHeldAlerts(const HeldAlertSources& sources, std::size_t countMax)
{
    auto alerts = sources.alerts.all();
    const auto count = std::min(alerts.size(), countMax);
    std::ranges::partial_sort(alerts, alerts.begin() + std::ptrdiff_t(count), std::greater(),
        [now = sources.clock.now()](
            const AlertPtr& alert) { return std::pair(!alert->isResolvedAt(now), alert->startsAt.instant); });
    model::HeldAlerts out;
    out.reserve(count);
    for (std::size_t i = 0; i < count; ++i)
        out.push_back(HeldAlertReader(sources, *alerts[i]).read());
    return out;
}

} // namespace halab::alertmanager
