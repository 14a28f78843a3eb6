// Root cause detectors for a failure that makes no alert fire in time.

#include "analysis/causes/cause_detectors.h"
#include "analysis/causes/repairs.h"
#include "base/gotext.h"
#include "base/human_duration.h"
#include "base/words.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

std::optional<Cause> nothingFires(const FindingContext& context)
{
    const NodeNames staying = context.left(Kind::Prometheus);
    if (staying.empty() && context.trace.lastHeartbeat() > context.from) {
        Cause out{.keyword = "heartbeat-goes-on",
            .why = Words::tr(
                "No Prometheus is left, but the heartbeat goes on: an Alertmanager repeats an alert until it expires."),
            .helps =
                Words::tr("An alert expires after four times the interval of its group, or of "
                          "--rules.alert.resend-delay if that is longer. Keep both at a minute for the heartbeat.")};
        for (const std::string& name : context.scenario.heartbeats)
            for (const std::string& node : context.nodes(Kind::Prometheus))
                if (const AlertRule* its = context.rule(node, name))
                    addLocation(context, out, its->place);
        return out;
    }
    if (staying.empty() || context.left(Kind::Alertmanager).empty()) {
        if (context.trace.lastHeartbeat() > context.from)
            return std::nullopt;
        Cause out{.keyword = "no-heartbeat",
            .why = Words::tr("No server is left that could report the failure. No regular heartbeat arrived before, so "
                             "nobody misses one."),
            .helps = Words::tr(
                "Send an alert that always fires, every minute or so, to an outside service that expects it.")};
        addLinted(context, out, {"no-dead-mans-switch", "dead-mans-switch-muted"});
        return out;
    }
    if (auto out = firesTooLate(context))
        return out;
    std::set<std::string> named; // Everything that the failure names or takes down.
    for (const lab::drill::Failure& failure : context.finding.run.failures)
        named.insert(failure.names.begin(), failure.names.end());
    NodeNames lost;
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
        std::ranges::copy_if(context.nodes(kind), std::back_inserter(lost),
            [&](const std::string& node) { return context.trace.isAway(node, context.to); });
    named.insert(lost.begin(), lost.end());
    for (const char* sign : {kind::targetDown, kind::alertPostFailed, kind::notificationFailed})
        for (const Event* one : context.trace.all(sign, context.finding.run.at, context.to))
            if ((lost.empty() || one->kind == kind::targetDown) && !context.trace.isAway(one->node, context.to) &&
                (lost.empty() || named.contains(one->fieldText("to"))))
                return noRule(context, *one);
    if (lost.empty())
        return std::nullopt;
    Cause out{.keyword = "not-scraped",
        .why =
            filled(Words::tr("No running Prometheus scrapes %1, so no rule can see that it is gone."), {lost.front()}),
        .helps = Words::tr("Let each Prometheus scrape all servers by their own addresses, and alert on up == 0.")};
    addLocation(context, out, context.placeOfKey(staying.front(), {"scrape_configs"}));
    return out;
}

std::optional<Cause> firesTooLate(const FindingContext& context)
{
    constexpr Duration notifyingTakes = std::chrono::minutes{2};
    for (const Event* pending : context.trace.all(kind::alertPending, context.from, context.to)) {
        const AlertRule* its = context.rule(pending->node, pending->fieldText("alertname"));
        if (its == nullptr || !its->holds ||
            Witness::timeOf(*pending) + *its->holds < context.finding.harmAt - notifyingTakes)
            continue;
        Cause out{.keyword = "for-too-long",
            .why = filled(Words::tr("%1 is pending after %2, and then waits for its “for” of %3."),
                {its->name.value,
                    formatHumanDuration(
                        std::chrono::round<std::chrono::seconds>(Witness::timeOf(*pending) - context.finding.run.at)),
                    formatHumanDuration(std::chrono::round<std::chrono::seconds>(*its->holds))}),
            .helps = Words::tr("Use a shorter “for”, or accept that you learn of the failure later.")};
        addLocation(context, out, its->holdsPlace);
        return out;
    }
    return std::nullopt;
}

Cause noRule(const FindingContext& context, const Event& sign)
{
    const std::string to = sign.fieldText("to");
    const bool isDown = sign.kind == kind::targetDown, isPost = sign.kind == kind::alertPostFailed;
    const std::string expression = isDown ? "up{job=" + goQuote(sign.fieldText("job")) + "} == 0"
        : isPost                          ? "rate(prometheus_notifications_errors_total[5m]) > 0"
                                          : "rate(alertmanager_notification_requests_failed_total[10m]) > 0";
    Cause out{.keyword = isDown ? "no-rule-for-up"
            : isPost            ? "no-rule-for-alerts"
                                : "no-rule-for-notifications",
        .why = filled(Words::tr("%1 sees that its requests to %2 fail, but no rule fires for that."), {sign.node, to}),
        .helps = filled(Words::tr("Scrape the servers, and add an alert with the expression %1."), {expression})};
    addAlertRule(context, out,
        isDown       ? "MonitoringTargetDown"
            : isPost ? "AlertsNotDelivered"
                     : "NotificationsFailing",
        expression);
    return out;
}

} // namespace halab::deploy
