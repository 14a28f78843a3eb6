#include "explain/troubles.h"

#include "base/gotext.h"
#include "base/words.h"
#include "explain/attempts.h"
#include "explain/words.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <tuple>

namespace halab::explain {

namespace troubles_detail {

using Lines = std::vector<const Fact*>; ///< The events that report one problem, sorted by time.

struct JoinError {
    std::string_view part; ///< The text to look for in the error.
    const char* advice;
};

constexpr std::array joinErrors{
    JoinError{"invalid msgType",
        Words::marked("Another kind of server answers at %1, such as the web port of an Alertmanager. Put the cluster "
                      "port into --cluster.peer: 9094 by default.")},
    JoinError{
        "lookup ", Words::marked("The name in %1 does not resolve. Check its spelling in --cluster.peer, and DNS.")},
    JoinError{"connection refused",
        Words::marked(
            "Nothing listens at %1. Check that this Alertmanager is running, and its --cluster.listen-address.")},
    JoinError{"tls:", Words::marked("TLS with %1 fails. Compare the files of --cluster.tls-config on both sides.")},
    JoinError{"x509:", Words::marked("TLS with %1 fails. Compare the files of --cluster.tls-config on both sides.")},
    JoinError{"EOF",
        Words::marked("%1 closes the connection. Compare --cluster.label and --cluster.tls-config on both sides.")},
    JoinError{"connection reset",
        Words::marked("%1 closes the connection. Compare --cluster.label and --cluster.tls-config on both sides.")},
    JoinError{
        "", Words::marked("Check the address %1, and that no firewall or NetworkPolicy blocks it for TCP or UDP.")},
};

/// Returns true if the failures stopped quickly, as when a peer starts slightly later. Alertmanager retries every 15
/// seconds and logs each failure.
bool isPassing(const Lines& failures, const Record& record)
{
    constexpr Duration moment = std::chrono::seconds{10}, nextAttempt = std::chrono::seconds{20};
    const Fact& last = *failures.back();
    if (last.at - failures.front()->at >= moment)
        return false;
    const auto hasCompany = [&](const Fact& fact) {
        return fact.member == last.member &&
            (fact.what == What::PeerSeen || (fact.what == What::MembersCounted && fact.number > 1));
    };
    return record.members.at(last.member).until > last.at + nextAttempt ||
        std::any_of(record.facts.begin() + (&last - record.facts.data()), record.facts.end(), hasCompany);
}

std::string alertsIn(const Lines& lines)
{
    std::size_t sum = 0;
    for (const Fact* line : lines)
        sum += static_cast<std::size_t>(std::max(line->number, 0));
    return countWords(sum, "alert");
}

Trouble notNotified(const Lines& lines)
{
    const Fact& last = *lines.back();
    const auto& [group, receiver, integration] = last.target;
    const bool hasGivenUp = std::ranges::any_of(lines, [](const Fact* line) { return line->what == What::GaveUp; });
    return {.cause = "not-notified",
        .answer =
            filled(hasGivenUp ? Words::tr("%1 gave up notifying %2: %3") : Words::tr("%1 failed to notify %2: %3"),
                {last.member, receiver.empty() ? Words::tr("the receiver") : receiver + " (" + integration + ")",
                    errorOf(last)}),
        .because = Words::tr("The log does not say about which group of alerts, nor whether a later attempt "
                             "succeeded."),
        .advice = Words::tr("Correct what the error names. From version 0.33 on, the log names the group of each "
                            "failure.")};
}

Trouble dropped(const Lines& lines)
{
    const Fact& last = *lines.back();
    const bool isAtStop = last.source.words.find("shutdown") != std::string::npos;
    const auto* because = last.peer.empty()
        ? Words::marked(
              "All Alertmanagers share this queue. One that hangs holds it up, so the healthy ones miss these "
              "alerts, too.")
        : Words::marked("This queue is only for %1. The other Alertmanagers have their own.");
    return {.cause = "alerts-dropped",
        .answer = filled(isAtStop ? Words::tr("The Prometheus %1 dropped %2 that were still waiting in its queue.")
                                  : Words::tr("The Prometheus %1 dropped %2, because its queue was full."),
            {last.member, alertsIn(lines)}),
        .because = isAtStop ? std::string() : filled(Words::tr(because), {last.peer}),
        .advice = isAtStop
            ? Words::tr("Remove --no-alertmanager.drain-notification-queue-on-shutdown.")
            : Words::tr("Repair a slow Alertmanager, or shorten its timeout below `alerting`. If all are "
                        "fast, raise --alertmanager.notification-queue-capacity.")};
}

Trouble troubleOf(const Lines& lines)
{
    const Fact& last = *lines.back();
    switch (last.what) {
    case What::JoinFailed:
        return {.cause = "join-failed",
            .answer = filled(Words::tr("%1 could not join the peer %2: %3"), {last.member, last.peer, last.text}),
            .because = Words::tr("Alertmanagers that are not in one cluster each send every notification."),
            .advice = joinAdvice(last)};
    case What::LabelRefused:
        return {.cause = "label-refused",
            .answer = filled(Words::tr("%1 refused gossip with the cluster label %2, which is not its own."),
                {last.member, goQuote(last.text)}),
            .because = Words::tr("If it came from an Alertmanager of another cluster, that is what the label is for."),
            .advice = joinAdvice(last)};
    case What::SaveFailed:
        return {.cause = "save-failed",
            .answer = filled(
                Words::tr("%1 could not save its silences or its notification log: %2"), {last.member, last.text}),
            .because = Words::tr(
                "A restart loses what no peer still has. Silenced alerts then notify, and notifications are repeated."),
            .advice = saveAdvice()};
    case What::AlertsNotSent:
        return {.cause = "alerts-not-sent",
            .answer = filled(Words::tr("The Prometheus %1 could not send %2 to %3: %4"),
                {last.member, alertsIn(lines), last.peer, last.text}),
            .because = Words::tr("Prometheus does not repeat a request. It sends firing alerts again at their next "
                                 "resend, after a minute by default."),
            .advice = Words::tr("Check that this Alertmanager is running, and that Prometheus can reach it.")};
    case What::AlertsDropped:
        return dropped(lines);
    default:
        return notNotified(lines);
    }
}

bool isTrouble(const Fact& fact)
{
    const bool isFailure = fact.what == What::GaveUp || fact.what == What::AttemptFailed;
    return fact.what == What::JoinFailed || fact.what == What::LabelRefused || fact.what == What::SaveFailed ||
        (isFailure && fact.target.group.empty() && fact.perhaps.empty() && !fact.text.ends_with("context canceled"));
}

} // namespace troubles_detail

std::string saveAdvice()
{
    return Words::tr("Make --storage.path writable for Alertmanager, and keep free space there.");
}

std::string joinAdvice(const Fact& failure)
{
    if (failure.what == What::LabelRefused)
        return Words::tr("Give all Alertmanagers of one cluster the same --cluster.label.");
    const auto* known = std::ranges::find_if(troubles_detail::joinErrors,
        [&](const auto& error) { return failure.text.find(error.part) != std::string::npos; });
    return filled(Words::tr(known->advice), {failure.peer});
}

std::vector<Trouble> troublesOf(const Record& record)
{
    using namespace troubles_detail;
    std::map<std::tuple<What, std::string, std::string, Target>, Lines> alike;
    const auto add = [&alike](const Fact& fact) {
        const bool isOwnKind = fact.what == What::LabelRefused || fact.what == What::AlertsDropped;
        const auto about = fact.peer + (isOwnKind ? fact.text + fact.source.words : std::string());
        alike[{fact.what == What::AttemptFailed ? What::GaveUp : fact.what, fact.member, about, fact.target}].push_back(
            &fact);
    };
    for (const auto& fact : record.facts)
        if (isTrouble(fact))
            add(fact);
    for (const auto& [name, facts] : record.senders)
        for (const auto& fact : facts)
            if (fact.number > 0)
                add(fact);
    std::vector<Trouble> out;
    for (auto& [key, lines] : alike) {
        std::ranges::stable_sort(lines, {}, &Fact::at);
        if (lines.back()->what == What::JoinFailed && isPassing(lines, record))
            continue;
        auto& trouble = out.emplace_back(troubleOf(lines));
        trouble.member = lines.back()->member;
        trouble.lines = lines.size();
        trouble.from = lines.front()->at;
        trouble.until = lines.back()->at;
        trouble.source = lines.back()->source;
    }
    std::ranges::stable_sort(out, {}, &Trouble::from);
    return out;
}

} // namespace halab::explain
