// The entry point of the root cause analysis of drill findings.

#include "base/i18n.h"
#include "host/vocabulary.h"
#include "verdict/cause_detectors.h"

#include <algorithm>

namespace halab::verdict {

namespace {

/// Builds the fallback root cause for a drill finding that no known cause explains. It reports how far the alert got,
/// according to the run's event trace.
RootCause unknownCause(const FindingContext& context)
{
    const auto decisions = context.receiverEvents(kind::decision);
    const auto isAfterViolation = [&](const Event* event) {
        return TraceQuery::timeOf(*event) >= context.finding.violationAt;
    };
    const auto next = std::ranges::find_if(decisions, isAfterViolation);
    lint::FindingMessage observation;
    if (!decisions.empty()) {
        const Event& decision = next == decisions.end() ? *decisions.back() : **next;
        observation = lint::formatMessage(I18n::tr("%1 decided: %2"), lint::asSubject(decision.node), decision.text);
    } else if (!context.trace.eventsOfKind(kind::alertReceived).empty()) {
        observation = I18n::tr("An Alertmanager received the alert, and decided nothing about it.");
    } else {
        observation = context.trace.eventsOfKind(kind::alertFiring).empty()
            ? I18n::tr("No Prometheus fired the alert.")
            : I18n::tr("The alert fired, and no Alertmanager received it.");
    }
    RootCause out{.keyword = "unknown", .explanation = I18n::tr("The cause is not known.")};
    out.explanation.append(observation);
    return out;
}

/// Explains a duplicate. If the alert expired during the failure and fired again afterwards, the cause is why it
/// expired.
std::optional<RootCause> explainDuplicate(const FindingContext& context)
{
    if (context.finding.isAfterRecovery) {
        const NodeNameList senders = context.nodes(deploy::ServerKind::Prometheus);
        const auto cutsOffOnlySender = [&](const drill::DrillFailure& failure) {
            return senders.size() == 1 && std::ranges::contains(failure.names, senders.front());
        };
        if (context.survivors(deploy::ServerKind::Prometheus).empty() ||
            std::ranges::any_of(context.finding.run.failures, cutsOffOnlySender))
            return detectNoSurvivor(context, deploy::ServerKind::Prometheus);
        if (auto out = detectLostExporter(context))
            return out;
    }
    return detectDuplicateNotification(context);
}

} // namespace

RootCause findRootCause(const FindingContext& context)
{
    using enum drill::DrillPromise;
    std::optional<RootCause> out;
    if (context.finding.promise == Noticed)
        out = context.finding.alerts.empty() ? detectUnnoticedFailure(context) : detectAlertPathCause(context);
    else if (context.finding.promise == Once)
        out = explainDuplicate(context);
    else if (context.finding.promise != Silenced)
        out = detectAlertPathCause(context);
    else if (out = detectDataLoss(context, deploy::ServerKind::Alertmanager); !out)
        out = detectUnreplicatedSilence(context, context.finding.sender);
    if (!out && context.finding.promise == Noticed)
        out = detectLateFailureAlert(context);
    if (!out)
        return unknownCause(context);
    if (context.finding.promise == Noticed && out->keyword != "heartbeat-goes-on" &&
        context.trace.lastHeartbeat() > (context.windowStart + context.windowEnd) / 2)
        out->explanation.append(I18n::tr("The heartbeat goes on meanwhile, so it hides the failure."));
    return *out;
}

} // namespace halab::verdict
