#include "lab/runner/time_sum.h"

#include "base/words.h"
#include "explain/deliveries.h"
#include "explain/evidence.h"
#include "host/vocabulary.h"
#include "lab/predicates/notification.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <map>
#include <optional>

namespace halab::lab {

namespace time_sum_detail {

using std::chrono::milliseconds;

/// A stage of the breakdown, with the event that ended it.
struct Mark {
    const Event* event = nullptr;
    const char* text = "";
    /// The category by which the stage is coloured, e.g. "alert" or "gossip".
    const char* meaning = "";
};

std::string inWords(const Event& event)
{
    const auto sentence = sentenceOf(event);
    return sentence.empty() ? event.node + " " + event.kind : withNode(event, sentence);
}

/// Returns the notification that satisfied the check of `judge`, or nullptr.
const Event* foundBy(const Judge& judge, Evidence& evidence)
{
    const auto at = judge.anchor().at + judge.elapsed();
    for (const auto* event :
        judge.check().predicate->occurrence()->all({.since = judge.anchor().event, .notBefore = zeroTime}, evidence)) {
        if (event->at == at)
            return event;
    }
    return nullptr;
}

/// Returns the last event before `targetEvent` that took its scrape target down, or started it if `resolved` is set.
/// Returns nullptr if there is none.
const Event* commandBefore(const Event& seen, bool resolved, Evidence& evidence)
{
    const auto node = hostOf(seen.fieldText("instance"));
    const auto isIt = [&](const Event& event) { return event.id < seen.id && event.node == node; };
    if (resolved)
        return evidence.events().last(kind::nodeStarted, isIt);
    const Event* latest = nullptr;
    for (const char* kind : {kind::nodeStopped, kind::nodeKilled, kind::nodePaused})
        if (const auto* event = evidence.events().last(kind, isIt); event && (!latest || event->id > latest->id))
            latest = event;
    return latest;
}

/// Appends, latest first, the stages from the failure until the alert reaches the Alertmanager that flushed: scrape,
/// evaluation, pending and sending.
void alertMarks(const Judge& judge, const Notification& wanted, const Event& flush, bool resolved, Evidence& evidence,
    std::vector<Mark>& out)
{
    const auto isWanted = [&](const Event& event) {
        return event.id < flush.id && std::ranges::all_of(wanted.labels(), [&](const auto& label) {
            const auto value = resolveName(label.second, evidence);
            return value && carriesLabel(event, label.first, *value);
        });
    };
    const auto& events = evidence.events();
    const auto since = judge.anchor().event;
    const auto* change = resolved ? kind::alertResolved : kind::alertFiring;
    const auto* told = events.first(change, since, isWanted);
    if (!told)
        return;
    const auto* received = events.first(kind::alertReceived, told->id, [&](const Event& event) {
        return event.node == flush.node && (event.fieldText("status") == "resolved") == resolved && isWanted(event);
    });
    if (received) {
        // With several Prometheus servers, use the one whose alert arrived.
        const auto* own = events.first(change, since, [&](const Event& event) {
            return event.id < received->id && event.node == received->fieldText("from") && isWanted(event);
        });
        told = own ? own : told;
        const auto isLoss = [&](const Event& event) {
            const auto to = event.fieldText("to");
            return event.id < received->id && event.node == told->node && (to.empty() || to == flush.node);
        };
        const bool wasLost = events.first(kind::alertLost, told->id, isLoss) != nullptr ||
            events.first(kind::alertPostFailed, told->id, isLoss) != nullptr;
        out.push_back({received,
            wasLost ? Words::marked("until the lost alert is sent again") : Words::marked("until the alert arrives"),
            "alert"});
    }
    const auto* noticed = told;
    const auto* pending = resolved ? nullptr : events.last(kind::alertPending, [&](const Event& event) {
        return event.id < told->id && event.node == told->node &&
            event.fieldText("fingerprint") == told->fieldText("fingerprint");
    });
    if (pending) { // a rule without "for" fires at once
        out.push_back({told, Words::marked("pending"), "alert"});
        noticed = pending;
    }
    if (noticed->id < since)
        return;
    out.push_back({noticed, Words::marked("evaluation"), "pending"});
    const auto* seen = events.last(resolved ? kind::targetUp : kind::targetDown, [&](const Event& event) {
        return event.id < noticed->id && event.node == told->node &&
            event.fieldText("instance") == told->fieldText("instance");
    });
    if (!seen || seen->id < since)
        return;
    out.push_back({seen, Words::marked("scrape"), "scrape"});
    // In some steps the clock starts before the student's command.
    if (const auto* command = commandBefore(*seen, resolved, evidence); command && command->id > since)
        out.push_back({command, resolved ? Words::marked("until the start") : Words::marked("until the stop"), ""});
}

/// Returns the state of the sender's alert group when the notification `arrival` was received, or std::nullopt if no
/// flush is known.
std::optional<explain::GroupState> groupOf(const Event& end, const EventLog& events)
{
    const auto sender = end.fieldText("from"), group = end.fieldText("group");
    std::map<EventId, const Event*> own;
    for (const char* kind : {kind::groupCreated, kind::groupFlush, kind::notifyWait, kind::notificationSend,
             kind::notificationSent, kind::notificationFailed, kind::decision})
        for (const auto& event : events.of(kind))
            if (event.id < end.id && event.node == sender && event.fieldText("group") == group)
                own.emplace(event.id, &event);
    explain::Deliveries deliveries;
    const explain::GroupState* flushed = nullptr;
    for (const auto& [id, event] : own)
        if (const auto place = deliveries.take(*event); event->kind == kind::groupFlush)
            flushed = place.group;
    const auto* arrived = deliveries.take(end).group; // the real programs do not report their attempts
    const auto* found = arrived ? arrived : flushed;
    return found && found->flush ? std::optional(*found) : std::nullopt;
}

/// Appends the stages from the flush to the receiver, latest first.
void deliveryMarks(const explain::GroupState& group, const Event& end, const EventLog& events, std::vector<Mark>& out)
{
    out.push_back({&end, Words::marked("delivery"), "notification"});
    for (const auto& [integration, delivery] : group.deliveries) {
        const auto& attempts = delivery.attempts;
        if (attempts.empty() || !attempts.back()->arrival || attempts.back()->arrival->id != end.id)
            continue;
        if (attempts.size() > 1)
            out.push_back({&attempts.back()->begin, Words::marked("failed attempts"), "alert"});
        if (delivery.wait)
            out.push_back({&attempts.front()->begin, Words::marked("wait for the peer"), "gossip"});
    }
    // A real Alertmanager does not report when its peer wait ends.
    if (out.size() == 1 && group.flush->field(explain::sourceField))
        out.back().text = Words::marked("from the flush to the receiver");
    const auto* settled = events.last(kind::clusterSettled, [&](const Event& event) {
        return event.id > group.flush->id && event.id < end.id && event.node == group.flush->node;
    });
    if (settled) // an Alertmanager sends nothing until it has settled
        out.push_back({settled, Words::marked("wait for the cluster"), "gossip"});
}

/// Returns the label of the stage that ends with an earlier flush: what the time was spent on, or why that flush did
/// not notify.
const char* inVain(const explain::GroupState& earlier, const explain::GroupState& group)
{
    for (const auto& [integration, delivery] : earlier.deliveries) {
        if (std::ranges::any_of(delivery.attempts, [](const auto& attempt) { return attempt->isFailed(); }))
            return Words::marked("failed attempts");
        const auto why = delivery.decision ? delivery.decision->reason : std::string();
        if (why == reason::silenced || why == reason::inhibited || why == reason::timeMuted ||
            why == reason::outsideActiveTime)
            return Words::marked("while muted");
    }
    const auto& created = earlier.created;
    if (created && seconds(earlier.flush->at - created->at) < created->fieldNumber("group_wait") + 0.1)
        return Words::marked("group wait");
    const bool hasEnded = earlier.flush->fieldInteger("firing") > 0 && group.flush->fieldInteger("firing") == 0;
    return hasEnded ? Words::marked("alert still firing") : Words::marked("earlier flushes");
}

/// Appends the group's stages, latest first: group_wait from the creation of a new group, or group_interval from the
/// previous flush of an existing one.
void groupMarks(const explain::GroupState& group, std::vector<Mark>& out)
{
    const auto& created = group.created;
    const auto* earlier = group.before && group.before->flush ? group.before.get() : nullptr;
    if (earlier && !(created && created->id > earlier->flush->id)) {
        out.push_back({&*group.flush, Words::marked("group interval"), "notification"});
        out.push_back({&*earlier->flush, inVain(*earlier, group), "pending"});
        return;
    }
    const bool isDelayed = created && created->field("start_delay");
    out.push_back(
        {&*group.flush, isDelayed ? Words::marked("start delay") : Words::marked("group wait"), "notification"});
    if (created)
        out.push_back({&*created, Words::marked("until the group is created"), "pending"});
}

/// Returns all stages in chronological order. Their events may point into `group`.
std::vector<Mark> marksOf(const Judge& judge, const Notification& wanted, const explain::GroupState& group,
    const Event& end, Evidence& evidence)
{
    const auto since = judge.anchor().event;
    const auto& flush = *group.flush;
    // If the node was paused, its timers do not explain the delay.
    const auto isOwn = [&](const Event& event) { return event.id < end.id && event.node == flush.node; };
    if (flush.id < since || evidence.events().first(kind::nodeResumed, since, isOwn))
        return {};
    std::vector<Mark> out, ofAlert;
    deliveryMarks(group, end, evidence.events(), out);
    groupMarks(group, out);
    alertMarks(judge, wanted, flush, end.fieldText("status") == "resolved", evidence, ofAlert);
    // Group stages that ended before the alert arrived did not delay it.
    const auto came = ofAlert.empty() ? since : ofAlert.front().event->id;
    std::erase_if(out, [&](const Mark& mark) { return mark.event->id < came; });
    out.insert(out.end(), ofAlert.begin(), ofAlert.end());
    std::ranges::reverse(out);
    return out;
}

/// Rounds the parts to tenths of a second so that they add up to the rounded `total`, and drops parts that become zero.
void roundParts(std::vector<SumPart>& parts, Duration whole)
{
    constexpr Duration tenth = milliseconds{100};
    std::vector<std::pair<Duration, std::size_t>> rests;
    auto left = tenths(whole);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        rests.emplace_back(parts[i].took % tenth, i);
        parts[i].took -= rests.back().first;
        left -= parts[i].took;
    }
    std::ranges::sort(rests, std::greater{});
    for (std::size_t i = 0; left >= tenth && i < rests.size(); ++i, left -= tenth)
        parts[rests[i].second].took += tenth;
    std::erase_if(parts, [](const SumPart& part) { return part.took <= Duration::zero(); });
}

} // namespace time_sum_detail

Duration tenths(Duration time)
{
    constexpr Duration tenth = std::chrono::milliseconds{100};
    return (time + tenth / 2) / tenth * tenth;
}

std::vector<SumPart> timeSum(const Judge& judge, Evidence& evidence)
{
    namespace detail = time_sum_detail;
    const auto* wanted = dynamic_cast<const Notification*>(judge.check().predicate.get());
    if ((judge.verdict() != Verdict::Pass && !judge.isRightSoFar()) || !wanted)
        return {};
    const auto* end = detail::foundBy(judge, evidence);
    const auto group = end ? detail::groupOf(*end, evidence.events()) : std::nullopt;
    if (!group)
        return {};
    std::vector<SumPart> out;
    auto at = judge.anchor().at;
    auto before = judge.anchor().event;
    std::string words = Words::tr("the clock starts");
    for (const auto& mark : detail::marksOf(judge, *wanted, *group, *end, evidence)) {
        const auto now = detail::inWords(*mark.event);
        words += " → ";
        words += now;
        out.push_back({.text = Words::tr(mark.text),
            .meaning = mark.meaning,
            .took = std::max(Duration::zero(), mark.event->at - at),
            .from = before,
            .to = mark.event->id,
            .between = words});
        at = std::max(at, mark.event->at);
        before = mark.event->id;
        words = now;
    }
    detail::roundParts(out, judge.elapsed());
    return out.size() < 2 ? std::vector<SumPart>{} : out;
}

} // namespace halab::lab
