#include "lab/runner/time_breakdown.h"

#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/predicates/notification.h"
#include "lab/words/event_text.h"
#include "tracking/delivery_tracker.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <map>
#include <optional>

namespace halab::lab {

namespace {

using std::chrono::milliseconds;

/// One stage in the breakdown of a notification's latency, such as the peer wait. `event` is the trace event that ended
/// the stage.
struct StageEnd {
    const Event* event = nullptr;
    const char* label = "";
    /// The category that selects this stage's colour in the breakdown of a notification's delay, e.g. "alert" or
    /// "gossip".
    const char* category = "";
};

std::string describeStageEvent(const Event& event)
{
    const auto sentence = formatNotableEvent(event);
    return sentence.empty() ? event.node + " " + event.kind : prefixWithNode(event, sentence);
}

/// Returns the notification event that made an exercise check pass, or nullptr. `judge` is the check's evaluator.
const Event* matchedNotification(const Judge& judge, Evidence& evidence)
{
    const auto at = judge.anchor().at + judge.elapsed();
    for (const auto* event : judge.check().predicate->asOccurrence()->matchingEvents(
             {.since = judge.anchor().event, .notBefore = zeroTime}, evidence)) {
        if (event->at == at)
            return event;
    }
    return nullptr;
}

/// Finds the command behind a scrape target's change of health. Returns the last stop, kill or pause of the target's
/// node before `targetEvent`. If `resolved` is set, returns the node's last start instead. Returns nullptr if there is
/// no such event.
const Event* findTargetCommand(const Event& targetEvent, bool resolved, Evidence& evidence)
{
    const auto node = hostOf(field::instance(targetEvent));
    const auto isEarlierOnNode = [&](const Event& event) { return event.id < targetEvent.id && event.node == node; };
    if (resolved)
        return evidence.events().last(kind::nodeStarted, isEarlierOnNode);
    const Event* latest = nullptr;
    for (const char* kind : {kind::nodeStopped, kind::nodeKilled, kind::nodePaused})
        if (const auto* event = evidence.events().last(kind, isEarlierOnNode);
            event && (!latest || event->id > latest->id))
            latest = event;
    return latest;
}

/// Appends to `out` the stages of a notification's delay that are spent in Prometheus: scrape, evaluation, pending and
/// sending. They cover the time from the failure until the alert reaches the Alertmanager that performed `flush`. The
/// latest stage is appended first.
void addAlertStages(const Judge& judge, const NotificationPredicate& predicate, const Event& flush, bool resolved,
    Evidence& evidence, std::vector<StageEnd>& out)
{
    const auto matchesAlert = [&](const Event& event) {
        return event.id < flush.id && std::ranges::all_of(predicate.labels(), [&](const auto& label) {
            const auto value = resolveName(label.second, evidence);
            return value && carriesLabel(event, label.first, *value);
        });
    };
    const auto& events = evidence.events();
    const auto since = judge.anchor().event;
    const auto* change = resolved ? kind::alertResolved : kind::alertFiring;
    const auto* stateChange = events.first(change, since, matchesAlert);
    if (!stateChange)
        return;
    const auto* received = events.first(kind::alertReceived, stateChange->id, [&](const Event& event) {
        return event.node == flush.node && (field::isResolved(event)) == resolved && matchesAlert(event);
    });
    if (received) {
        // With several Prometheus servers, use the one whose alert arrived.
        const auto* senderChange = events.first(change, since, [&](const Event& event) {
            return event.id < received->id && event.node == field::from(*received) && matchesAlert(event);
        });
        stateChange = senderChange ? senderChange : stateChange;
        const auto isLoss = [&](const Event& event) {
            const auto to = field::to(event);
            return event.id < received->id && event.node == stateChange->node && (to.empty() || to == flush.node);
        };
        const bool wasLost = events.first(kind::alertLost, stateChange->id, isLoss) != nullptr ||
            events.first(kind::alertPostFailed, stateChange->id, isLoss) != nullptr;
        out.push_back({received,
            wasLost ? I18n::trNoop("until the lost alert is sent again") : I18n::trNoop("until the alert arrives"),
            "alert"});
    }
    const auto* evaluation = stateChange;
    const auto* pending = resolved ? nullptr : events.last(kind::alertPending, [&](const Event& event) {
        return event.id < stateChange->id && event.node == stateChange->node &&
            field::fingerprint(event) == field::fingerprint(*stateChange);
    });
    if (pending) { // a rule without "for" fires at once
        out.push_back({stateChange, I18n::trNoop("pending"), "pending"});
        evaluation = pending;
    }
    if (evaluation->id < since)
        return;
    out.push_back({evaluation, I18n::trNoop("evaluation"), "pending"});
    const auto* targetEvent = events.last(resolved ? kind::targetUp : kind::targetDown, [&](const Event& event) {
        return event.id < evaluation->id && event.node == stateChange->node &&
            field::instance(event) == field::instance(*stateChange);
    });
    if (!targetEvent || targetEvent->id < since)
        return;
    out.push_back({targetEvent, I18n::trNoop("scrape"), "scrape"});
    // In some steps the clock starts before the student's command.
    if (const auto* command = findTargetCommand(*targetEvent, resolved, evidence); command && command->id > since)
        out.push_back({command, resolved ? I18n::trNoop("until the start") : I18n::trNoop("until the stop"), ""});
}

/// Returns the state of the sender's alert group when the notification `arrival` was received, or std::nullopt if no
/// flush is known.
std::optional<tracking::GroupDeliveryState> senderGroupState(const Event& arrival, const EventLog& events)
{
    const auto sender = field::from(arrival), group = field::group(arrival);
    std::map<EventId, const Event*> groupEvents;
    for (const char* kind : {kind::groupCreated, kind::groupFlush, kind::notifyWait, kind::notificationSend,
             kind::notificationSent, kind::notificationFailed, kind::decision})
        for (const auto& event : events.of(kind))
            if (event.id < arrival.id && event.node == sender && field::group(event) == group)
                groupEvents.emplace(event.id, &event);
    tracking::DeliveryTracker deliveries;
    const tracking::GroupDeliveryState* flushed = nullptr;
    for (const auto& [id, event] : groupEvents)
        if (const auto affected = deliveries.onEvent(*event); event->kind == kind::groupFlush)
            flushed = affected.group;
    const auto* arrived = deliveries.onEvent(arrival).group; // the real programs do not report their attempts
    const auto* found = arrived ? arrived : flushed;
    return found && found->flush ? std::optional(*found) : std::nullopt;
}

/// Appends the stages of a notification's latency between the group flush and `arrival` at the receiver, latest first.
/// Examples are the peer wait and failed attempts.
void addDeliveryStages(
    const tracking::GroupDeliveryState& group, const Event& arrival, const EventLog& events, std::vector<StageEnd>& out)
{
    out.push_back({&arrival, I18n::trNoop("delivery"), "notification"});
    for (const auto& [integration, delivery] : group.deliveries) {
        const auto& attempts = delivery.attempts;
        if (attempts.empty() || !attempts.back()->arrival || attempts.back()->arrival->id != arrival.id)
            continue;
        if (attempts.size() > 1)
            out.push_back({&attempts.back()->begin, I18n::trNoop("failed attempts"), "alert"});
        if (delivery.wait)
            out.push_back({&attempts.front()->begin, I18n::trNoop("wait for the peer"), "gossip"});
    }
    // A real Alertmanager does not report when its peer wait ends.
    if (out.size() == 1 && field::source.isIn(*group.flush))
        out.back().label = I18n::trNoop("from the flush to the receiver");
    const auto* settled = events.last(kind::clusterSettled, [&](const Event& event) {
        return event.id > group.flush->id && event.id < arrival.id && event.node == group.flush->node;
    });
    if (settled) // an Alertmanager sends nothing until it has settled
        out.push_back({settled, I18n::trNoop("wait for the cluster"), "gossip"});
}

/// Returns the label for one phase of a notification's delay. The phase ends at `earlier`, the alert group's previous
/// flush. The label says either how the time was spent ("group wait") or why that flush did not notify ("while muted").
const char* earlierFlushLabel(const tracking::GroupDeliveryState& earlier, const tracking::GroupDeliveryState& group)
{
    for (const auto& [integration, delivery] : earlier.deliveries) {
        if (std::ranges::any_of(delivery.attempts, [](const auto& attempt) { return attempt->isFailed(); }))
            return I18n::trNoop("failed attempts");
        const auto decisionReason = delivery.decision ? delivery.decision->reason : std::string();
        if (decisionReason == reason::silenced || decisionReason == reason::inhibited ||
            decisionReason == reason::timeMuted || decisionReason == reason::outsideActiveTime)
            return I18n::trNoop("while muted");
    }
    const auto& created = earlier.created;
    if (created && earlier.flush->at - created->at < field::groupWait(*created) + milliseconds{100})
        return I18n::trNoop("group wait");
    const bool hasEnded = field::firing(*earlier.flush) > 0 && field::firing(*group.flush) == 0;
    if (hasEnded)
        return I18n::trNoop("until the last firing flush");
    const bool wasNothingDue = std::ranges::any_of(earlier.deliveries, [](const auto& entry) {
        return entry.second.decision && entry.second.decision->reason == reason::alreadyNotified;
    });
    return wasNothingDue ? I18n::trNoop("until the last flush with nothing due")
                         : I18n::trNoop("until the previous flush");
}

/// Appends the stages in which the alert group waited, latest first. A new group waits for group_wait after its
/// creation. An existing group waits for group_interval after its previous flush. The measurement starts
/// at the event `since`.
void addGroupStages(const tracking::GroupDeliveryState& group, EventId since, std::vector<StageEnd>& out)
{
    const auto& created = group.created;
    const auto* earlier = group.previous && group.previous->flush ? group.previous.get() : nullptr;
    if (earlier && !(created && created->id > earlier->flush->id)) {
        out.push_back({&*group.flush, I18n::trNoop("until the next flush"), "notification"});
        out.push_back({&*earlier->flush, earlierFlushLabel(*earlier, group), "pending"});
        return;
    }
    const bool isDelayed = created && field::startDelay.isIn(*created);
    const auto* const waitLabel =
        created && created->id < since ? I18n::trNoop("rest of the group wait") : I18n::trNoop("group wait");
    out.push_back({&*group.flush, isDelayed ? I18n::trNoop("start delay") : waitLabel, "notification"});
    if (created)
        out.push_back({&*created, I18n::trNoop("until the group is created"), "pending"});
}

/// Splits a notification's delay into stages, such as scrape and group wait, in chronological order. `arrival` is the
/// event in which the receiver got the notification. The result may hold pointers to events in `group`.
std::vector<StageEnd> collectStages(const Judge& judge, const NotificationPredicate& predicate,
    const tracking::GroupDeliveryState& group, const Event& arrival, Evidence& evidence)
{
    const auto since = judge.anchor().event;
    const auto& flush = *group.flush;
    // If the node was paused, its timers do not explain the delay.
    const auto isOnSender = [&](const Event& event) { return event.id < arrival.id && event.node == flush.node; };
    if (flush.id < since || evidence.events().first(kind::nodeResumed, since, isOnSender))
        return {};
    std::vector<StageEnd> out, alertStages;
    addDeliveryStages(group, arrival, evidence.events(), out);
    addGroupStages(group, since, out);
    addAlertStages(judge, predicate, flush, field::isResolved(arrival), evidence, alertStages);
    // Group stages that ended before the alert arrived did not delay it.
    const auto alertArrival = alertStages.empty() ? since : alertStages.front().event->id;
    std::erase_if(out, [&](const StageEnd& stage) { return stage.event->id < alertArrival; });
    out.append_range(alertStages);
    std::ranges::reverse(out);
    return out;
}

/// Rounds the durations in a latency breakdown to tenths of a second, so that they add up to the rounded `total`.
/// Removes the parts whose duration becomes zero.
void roundParts(std::vector<LatencyPart>& parts, Duration total)
{
    constexpr Duration tenth = milliseconds{100};
    std::vector<std::pair<Duration, std::size_t>> remainders;
    auto left = roundToTenths(total);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        remainders.emplace_back(parts[i].duration % tenth, i);
        parts[i].duration -= remainders.back().first;
        left -= parts[i].duration;
    }
    std::ranges::sort(remainders, std::greater{});
    for (std::size_t i = 0; left >= tenth && i < remainders.size(); ++i, left -= tenth)
        parts[remainders[i].second].duration += tenth;
    std::erase_if(parts, [](const LatencyPart& part) { return part.duration <= Duration::zero(); });
}

} // namespace

Duration roundToTenths(Duration time)
{
    constexpr Duration tenth = std::chrono::milliseconds{100};
    return (time + tenth / 2) / tenth * tenth;
}

std::vector<LatencyPart> timeBreakdown(const Judge& judge, Evidence& evidence)
{
    const auto* predicate = dynamic_cast<const NotificationPredicate*>(judge.check().predicate.get());
    if ((judge.verdict() != ExerciseVerdict::Pass && !judge.isRightSoFar()) || !predicate)
        return {};
    const auto* arrival = matchedNotification(judge, evidence);
    const auto group = arrival ? senderGroupState(*arrival, evidence.events()) : std::nullopt;
    if (!group)
        return {};
    std::vector<LatencyPart> out;
    auto at = judge.anchor().at;
    auto before = judge.anchor().event;
    std::string description = I18n::tr("the clock starts");
    for (const auto& stage : collectStages(judge, *predicate, *group, *arrival, evidence)) {
        const auto eventText = describeStageEvent(*stage.event);
        description += " → ";
        description += eventText;
        out.push_back({.text = I18n::tr(stage.label),
            .colorRole = stage.category,
            .duration = std::max(Duration::zero(), stage.event->at - at),
            .from = before,
            .to = stage.event->id,
            .boundsText = description});
        at = std::max(at, stage.event->at);
        before = stage.event->id;
        description = eventText;
    }
    roundParts(out, judge.elapsed());
    return out.size() < 2 ? std::vector<LatencyPart>{} : out;
}

} // namespace halab::lab
