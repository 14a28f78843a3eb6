#include "explain/silent.h"

#include "alertmanager/defaults.h"
#include "base/human_duration.h"
#include "base/words.h"
#include "explain/doubts.h"
#include "explain/words.h"
#include "model/matcher.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <string_view>

namespace halab::explain {

namespace silent_detail {

/// The input for diagnosing a missing notification.
struct Case {
    const Record& record;
    const Cluster& cluster;
    const GroupHistory& history;
    const std::vector<Sending>& sendings;
};

Ruling because(std::string answer, std::string why = {})
{
    return {.is = Answer::Yes, .answer = std::move(answer), .because = std::move(why)};
}

/// Returns a diagnosis for normal or intended behavior.
Ruling asWished(std::string answer, std::string why = {})
{
    auto out = because(std::move(answer), std::move(why));
    out.isExpected = true;
    return out;
}

const Fact* last(const GroupHistory& history, What what)
{
    const auto found = std::find_if(history.facts.rbegin(), history.facts.rend(), [&](const Fact* fact) {
        return fact->what == what && !fact->text.ends_with("context canceled"); // a reload or a shutdown
    });
    return found == history.facts.rend() ? nullptr : *found;
}

/// Returns true if an attempt got no response, and so may have been delivered.
bool isUnanswered(const Case& one)
{
    return std::ranges::any_of(one.sendings, [](const Sending& sending) { return sending.unanswered > 0; });
}

Ruling unanswered(const Case& one)
{
    return isUnanswered(one) ? rulingOfFailures(one.history, one.sendings) : Ruling{.is = Answer::No};
}

Ruling refused(const Case& one)
{
    return one.sendings.empty() ? Ruling{.is = Answer::No} : rulingOfFailures(one.history, one.sendings);
}

Ruling muted(const Case& one)
{
    const auto* fact = last(one.history, What::KeptSilent);
    return fact == nullptr || fact->text.empty()
        ? Ruling{.is = Answer::No}
        : asWished(filled(Words::tr("No notification came because of %1."), {fact->text}));
}

/// Returns the labels that the group's alerts are known to have.
model::Labels knownLabels(const GroupHistory& history)
{
    model::LabelsBuilder labels;
    for (const auto& [name, value] : readGroupKey(history.target.group).values)
        labels.set(name, value);
    for (const auto* fact : history.facts)
        if (fact->alerts.size() == 1)
            labels.set(model::alertNameLabel, fact->alerts.front().name);
    return labels.labels();
}

/// Checks for a silence that was active at the last flush. All labels that it matches on must be known.
Ruling silenced(const Case& one)
{
    const auto labels = knownLabels(one.history);
    const auto* flush = last(one.history, What::Flushed);
    for (const auto& silence : one.record.silences) {
        const bool wasActive = flush != nullptr && silence.startsAt <= flush->at && silence.endsAt > flush->at;
        const bool matches = std::all_of(silence.matchers.begin(), silence.matchers.end(),
            [&](const model::Matcher& matcher) { return labels.has(matcher.name()) && matcher.matches(labels); });
        if (wasActive && matches)
            return asWished(filled(Words::tr("No notification came because of a silence by %1: %2"),
                                {silence.createdBy, silence.comment}),
                filled(Words::tr("The silence ends at %1 on %2, unless somebody expires it earlier."),
                    {clockWords(silence.endsAt).substr(0, 8), dateWords(silence.endsAt)}));
    }
    return {.is = Answer::No};
}

Ruling unnamed(const Case& one)
{
    return one.history.doubts.empty() ? Ruling{.is = Answer::No} : rulingOfDoubts(one.history);
}

Ruling resolvedBefore(const Case& one)
{
    bool isResolved = false;
    for (const auto* fact : one.history.facts) {
        if (fact->what != What::Flushed || fact->alerts.empty())
            continue;
        if (std::any_of(fact->alerts.begin(), fact->alerts.end(), [](const auto& alert) { return alert.isFiring; }))
            return {.is = Answer::No};
        isResolved = true;
    }
    return isResolved
        ? asWished(Words::tr("No notification came because the alerts were resolved before the group was flushed."))
        : Ruling{.is = Answer::No};
}

/// Checks whether the group predates the logs, as it does if it was flushed before any of its alerts was received.
Ruling startedBefore(const Case& one)
{
    const auto found = std::ranges::find(one.history.facts, What::Flushed, &Fact::what);
    if (found == one.history.facts.end() || (*found)->alerts.empty())
        return {.is = Answer::No};
    const auto& flush = **found;
    if (one.record.olderGroups.contains(one.history.target.group))
        return asWished(Words::tr("The group is older than this time range, so the notification may have been sent "
                                  "before."));
    const auto hasCome = [&](const Fact& fact) {
        return fact.what == What::AlertCame && fact.member == flush.member &&
            std::ranges::any_of(fact.alerts, [&](const AlertMark& alert) {
                return std::ranges::find(flush.alerts, alert.name, &AlertMark::name) != flush.alerts.end();
            });
    };
    // Search backwards: alerts are resent regularly, so a match is usually close.
    const auto& facts = one.record.facts;
    const auto end = facts.begin() + (&flush - facts.data());
    return std::any_of(std::make_reverse_iterator(end), facts.rend(), hasCome)
        ? Ruling{.is = Answer::No}
        : asWished(Words::tr("The alerts are older than these logs, so the notification may have been sent before."));
}

/// Returns true if the member's log continues past the peer wait that follows `flush`.
bool hasHadItsTurn(const Case& one, const Fact& flush)
{
    static constexpr Duration turn = alertmanager::defaultPeerTimeout;
    const auto position = one.cluster.position(flush.member, flush.at).value_or(1);
    return one.record.members.at(flush.member).until > flush.at + turn * position + std::chrono::seconds{1};
}

/// Checks whether every member stopped, or its log ends, before its peer wait was over.
Ruling endedBefore(const Case& one)
{
    const auto* flush = last(one.history, What::Flushed);
    const bool isKnown = std::ranges::any_of(
        one.history.facts, [&](const Fact* fact) { return fact->what == What::Flushed && hasHadItsTurn(one, *fact); });
    if (flush == nullptr || isKnown)
        return {.is = Answer::No};
    const auto until = one.record.members.at(flush->member).until;
    return because(filled(Words::tr("The log of %1 ends %2 after the flush, before a notification was sent."),
        {flush->member, formatHumanDuration(until - flush->at)}));
}

struct Cause {
    std::string_view name;
    Ruling (*rule)(const Case& one);
};

constexpr std::array causes{
    Cause{"no-answer", unanswered},
    Cause{"refused", refused},
    Cause{"muted", muted},
    Cause{"silenced", silenced},
    Cause{"resolved", resolvedBefore},
    Cause{doubtful, unnamed},
    Cause{"earlier", startedBefore},
    Cause{"ended", endedBefore},
};

} // namespace silent_detail

Explanation explainSilence(
    const Record& record, const Cluster& cluster, const GroupHistory& history, const std::vector<Sending>& sendings)
{
    Explanation out;
    for (const auto& cause : silent_detail::causes) {
        auto ruling = cause.rule({record, cluster, history, sendings});
        if (ruling.is != Answer::Yes)
            continue;
        out.cause = cause.name;
        out.ruling = std::move(ruling);
        return out;
    }
    out.cause = "unknown";
    out.ruling.answer = Words::tr("The logs do not say why nobody was notified.");
    out.ruling.because =
        Words::tr("An inhibition rule, a silence, or a receiver without integrations would look like this. Up to "
                  "version 0.27, logs do not mention silences, so add the file `silences`, too.");
    if (const auto quiet = quietMembers(record); !quiet.empty())
        out.missing.push_back(filled(Words::tr("what %1 sent: its log needs --log.level=debug"), {quiet}));
    return out;
}

} // namespace halab::explain
