#include "analysis/causes/root_cause.h"

#include "analysis/causes/cause_detectors.h"
#include "base/words.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

namespace {

/// Builds the fallback cause, which reports how far the alert got according to the trace.
Cause unknownCause(const FindingContext& context)
{
    const auto decisions = context.forReceiver(kind::decision);
    const auto isLater = [&](const Event* one) { return Witness::timeOf(*one) >= context.finding.harmAt; };
    const auto next = std::ranges::find_if(decisions, isLater);
    std::string seen;
    if (!decisions.empty()) {
        const Event& one = next == decisions.end() ? *decisions.back() : **next;
        seen = filled(Words::tr("%1 decided: %2"), {one.node, one.text});
    } else if (!context.trace.all(kind::alertReceived).empty()) {
        seen = Words::tr("An Alertmanager received the alert, and decided nothing about it.");
    } else {
        seen = context.trace.all(kind::alertFiring).empty()
            ? Words::tr("No Prometheus fired the alert.")
            : Words::tr("The alert fired, and no Alertmanager received it.");
    }
    return {.keyword = "unknown", .why = Words::tr("The cause is not known.") + " " + seen};
}

} // namespace

Cause findRootCause(const FindingContext& context)
{
    using enum lab::drill::Promise;
    std::optional<Cause> out;
    if (context.finding.promise == Noticed)
        out = context.finding.alerts.empty() ? nothingFires(context) : onTheWay(context);
    else if (context.finding.promise == Once)
        out = sentAgain(context);
    else if (context.finding.promise != Silenced)
        out = onTheWay(context);
    else if (out = dataLost(context, Kind::Alertmanager); !out)
        out = notShared(context, context.finding.sender);
    if (!out && context.finding.promise == Noticed)
        out = firesTooLate(context);
    if (!out)
        return unknownCause(context);
    if (context.finding.promise == Noticed && context.trace.lastHeartbeat() > (context.from + context.to) / 2)
        out->why += " " + Words::tr("The heartbeat goes on meanwhile, so it hides the failure.");
    return *out;
}

} // namespace halab::deploy
