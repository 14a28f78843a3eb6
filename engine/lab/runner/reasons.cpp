#include "lab/runner/reasons.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/trace.h"
#include "host/vocabulary.h"
#include "lab/predicates/notification.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace reasons_detail {

/// Returns the notifications that `judges` counted, in chronological order. Empty if any check counts something else.
std::vector<const Event*> counted(const std::vector<const Judge*>& judges, Evidence& evidence)
{
    std::vector<const Event*> out;
    for (const auto* judge : judges) {
        const auto* wanted = dynamic_cast<const Notification*>(judge->check().predicate.get());
        if (!wanted)
            return {};
        const auto all = wanted->all({.since = judge->anchor().event, .notBefore = zeroTime}, evidence);
        out.insert(out.end(), all.begin(), all.begin() + std::min<std::ptrdiff_t>(judge->counted(), std::ssize(all)));
    }
    std::ranges::sort(out, {}, &Event::id);
    return out;
}

/// Returns true if `event` is on the sender of the notification `arrival` and concerns the same group.
bool isOwn(const Event& event, const Event& arrival)
{
    return event.node == arrival.fieldText("from") && event.fieldText("group") == arrival.fieldText("group");
}

/// Returns the peer wait that preceded the notification `arrival`, or nullptr if its sender did not wait.
const Event* waitOf(const Event& arrival, const EventLog& events)
{
    const auto isBefore = [&](const Event& event) { return event.id < arrival.id && isOwn(event, arrival); };
    const auto* flush = events.last(kind::groupFlush, isBefore);
    const auto* wait = events.last(kind::notifyWait, isBefore);
    return flush && wait && wait->id > flush->id ? wait : nullptr;
}

std::string whyAgain(const Event& again, const EventLog& events)
{
    static constexpr std::array<std::string_view, 5> missedEntry{
        "not-connected", "udp-blocked", "gossip-lost", "short-turn", "slept"};
    std::vector<Event> trace;
    for (const std::string_view kind : explain::traceKinds())
        trace.insert(trace.end(), events.of(kind).begin(), events.of(kind).end());
    std::ranges::sort(trace, {}, &Event::id);
    const auto sender = again.fieldText("from");
    const auto cause = explain::findNotificationCause(trace, sender, again.at,
        [&](const explain::Target& target) { return target.group == again.fieldText("group"); });
    if (!cause || std::ranges::find(missedEntry, cause->name) == missedEntry.end())
        return {};
    const auto text = filled(Words::tr("%1 found no entry from %2 in its notification log, so it notified, too."),
        {sender, cause->previousSender});
    return cause->brief.empty() ? text : text + " " + cause->brief;
}

std::string whyOnce(const Event& only, const EventLog& events)
{
    const auto* quiet = events.first(kind::decision, only.id, [&](const Event& event) {
        return event.reason == reason::deduplicated && event.node != only.fieldText("from") &&
            event.fieldText("group") == only.fieldText("group");
    });
    return quiet
        ? filled(Words::tr("%1 found this notification in its notification log, so it sent none."), {quiet->node})
        : std::string();
}

std::string whyApart(const Event& first, const Event& again, const EventLog& events)
{
    const auto* wait = waitOf(again, events);
    if (!wait || waitOf(first, events))
        return {};
    const auto waited = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(wait->fieldNumber("wait")));
    return filled(Words::tr("%1 sent at once, and %2 first waited %3 for its turn."),
        {first.fieldText("from"), wait->node, formatHumanDuration(waited)});
}

std::string fromTrace(LaterTruth::Kind truth, const std::vector<const Event*>& all, const EventLog& events)
{
    if (truth == LaterTruth::Kind::Count && all.size() == 1)
        return whyOnce(*all.front(), events);
    if (truth == LaterTruth::Kind::Count && all.size() == 2)
        return whyAgain(*all.back(), events);
    if (truth == LaterTruth::Kind::Apart && all.size() == 2)
        return whyApart(*all.front(), *all.back(), events);
    return {};
}

} // namespace reasons_detail

std::string reasonFor(LaterTruth::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence)
{
    namespace detail = reasons_detail;
    // The real programs do not report their peer waits or all gossip, so a missing event proves nothing there.
    auto read = evidence.tells(kind::notifyWait)
        ? detail::fromTrace(truth, detail::counted(judges, evidence), evidence.events())
        : std::string();
    if (!read.empty())
        return read;
    std::string out;
    for (const auto* judge : judges) {
        if (judge->verdict() == Verdict::Pass && !judge->text().empty())
            out += (out.empty() ? "" : " ") + judge->text();
    }
    return out;
}

} // namespace halab::lab
