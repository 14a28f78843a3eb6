// Root cause detectors for unnoticed failures, for which no alert fires in time.

#include "base/gotext.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "drill/failure_effects.h"
#include "host/vocabulary.h"
#include "lint/rule_table.h"
#include "tracking/event_fields.h"
#include "verdict/cause_detectors.h"
#include "verdict/repairs.h"

#include <algorithm>

namespace halab::verdict {

namespace {

/// Detects a heartbeat that arrives, but is repeated too rarely to be missed within the drill's deadline.
std::optional<RootCause> detectRareHeartbeat(const FindingContext& context)
{
    const auto& setup = context.server(context.nodes(deploy::ServerKind::Alertmanager).front()).alertmanager;
    if (!setup || context.trace.lastHeartbeat() == Duration{})
        return std::nullopt;
    for (const std::string& name : context.scenario.heartbeats) {
        const deploy::AlertRule* rule = context.rule(context.nodes(deploy::ServerKind::Prometheus).front(), name);
        if (rule == nullptr)
            continue;
        auto labels = rule->labels;
        labels["alertname"] = name;
        for (const deploy::DeployedRoute* route : setup->matchingRoutes(labels)) {
            const Duration period = std::max(route->repeatInterval, route->groupInterval);
            if (period < std::chrono::minutes{10})
                continue;
            RootCause out{.keyword = "heartbeat-rare",
                .explanation = lint::formatMessage(
                    I18n::tr("The heartbeat %1 is sent only every %2, so nobody misses it in time."), name,
                    formatHumanDuration(period)),
                .advice = I18n::tr("Give the heartbeat a route with group_interval: 1m and repeat_interval: 1m.")};
            addLocation(context, out, route->repeatIntervalLocation);
            constexpr auto scope = SettingChange::Scope::NewRoute;
            trySettings(out,
                {{scope, "group_interval", "1m", route->receiver.value, name},
                    {scope, "repeat_interval", "1m", route->receiver.value, name}});
            return out;
        }
    }
    return std::nullopt;
}

/// Detects that an Alertmanager loses a peer, and no rule reports it.
std::optional<RootCause> detectUnreportedSplit(const FindingContext& context)
{
    const auto size = std::ssize(context.nodes(deploy::ServerKind::Alertmanager));
    for (const Event* event :
        context.trace.eventsOfKind(kind::clusterPosition, context.windowStart, context.windowEnd)) {
        if (event->fieldInteger("members") >= size)
            continue;
        const std::string expression = "alertmanager_cluster_members < " + std::to_string(size);
        RootCause out{.keyword = "no-rule-for-peers",
            .explanation = lint::formatMessage(
                I18n::tr("%1 loses a peer, but no rule fires for that."), lint::asSubject(event->node)),
            .advice =
                formatText(I18n::tr("Scrape the servers, and add an alert with the expression %1."), {expression})};
        addAlertRule(context, out, "AlertmanagerPeerMissing", expression);
        return out;
    }
    for (const std::string& node :
        context.nodes(deploy::ServerKind::Alertmanager)) { // the cluster may never have formed
        const Event* position = context.trace.lastEvent(node, {kind::clusterPosition}, context.windowStart);
        if ((position == nullptr ? 1 : position->fieldInteger("members")) < size)
            return makeGossipCause(context, node, true);
    }
    return std::nullopt;
}

/// Detects that the scrapes of a `lost` server failed even before it did.
std::optional<RootCause> detectEarlierScrapeFailure(const FindingContext& context, const NodeNameList& lost)
{
    for (const Event* event : context.trace.eventsOfKind(kind::targetDown, {}, context.finding.run.failureStart)) {
        if (!std::ranges::contains(lost, field::to(*event)) ||
            context.trace.isUnavailable(event->node, context.windowEnd))
            continue;
        RootCause out{.keyword = "not-scraped",
            .explanation = lint::formatMessage(
                I18n::tr("%1 cannot scrape %2 even while it runs, so its failure changes nothing: %3."),
                lint::asSubject(event->node), lint::asSubject(field::to(*event)), field::error(*event)),
            .advice = I18n::tr("Correct the address, the scheme or the path of this target.")};
        addCheckFinding(context, out, {lint::scrapePathWrong.id, lint::scrapeAddressWrong.id});
        if (const deploy::ScrapeJob* job = findScrapeJob(context.server(event->node), event->fieldText("job")))
            addLocation(context, out, job->location);
        return out;
    }
    return std::nullopt;
}

/// Returns the finding of `halab check` about a rule that reads `metric` of a job that does not exist, or nullptr.
const lint::CheckFinding* findNearlyMatchingRule(const FindingContext& context, const std::string& metric)
{
    const auto found = std::ranges::find_if(context.checkFindings, [&](const lint::CheckFinding& finding) {
        return finding.rule == lint::seriesNotScraped.id &&
            context.view.files().lineAt(finding.location).contains(metric);
    });
    return found == context.checkFindings.end() ? nullptr : &*found;
}

} // namespace

std::optional<RootCause> detectUnnoticedFailure(const FindingContext& context)
{
    const NodeNameList survivors = context.survivors(deploy::ServerKind::Prometheus);
    if (survivors.empty() || context.survivors(deploy::ServerKind::Alertmanager).empty())
        if (auto out = detectRareHeartbeat(context))
            return out;
    if (survivors.empty() && context.trace.lastHeartbeat() > context.windowStart) {
        RootCause out{.keyword = "heartbeat-goes-on",
            .explanation = I18n::tr(
                "No Prometheus is left, but the heartbeat goes on: an Alertmanager repeats an alert until it expires."),
            .advice =
                I18n::tr("An alert expires after four times the interval of its group, or of "
                         "--rules.alert.resend-delay if that is longer. Keep both at a minute for the heartbeat.")};
        for (const std::string& name : context.scenario.heartbeats)
            for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus))
                if (const deploy::AlertRule* rule = context.rule(node, name))
                    addLocation(context, out, rule->location);
        std::vector<SettingChange> settings{{SettingChange::Scope::PrometheusFlag, "rules.alert.resend-delay", "1m"}};
        for (const std::string& name : context.scenario.heartbeats)
            settings.push_back({SettingChange::Scope::RuleGroup, "interval", "1m", name});
        trySettings(out, std::move(settings));
        return out;
    }
    if (survivors.empty() || context.survivors(deploy::ServerKind::Alertmanager).empty()) {
        if (context.trace.lastHeartbeat() > context.windowStart)
            return std::nullopt;
        RootCause out{.keyword = "no-heartbeat",
            .explanation = I18n::tr("No server is left that could report the failure, and no service outside expects a "
                                    "regular heartbeat."),
            .advice = I18n::tr(
                "Send an alert that always fires, every minute or so, to an outside service that expects it.")};
        addCheckFinding(context, out, {lint::noDeadMansSwitch.id, lint::deadMansSwitchMuted.id});
        return out;
    }
    if (auto out = detectLateFailureAlert(context))
        return out;
    std::set<std::string> affected; // Everything that the failure names or takes down.
    for (const drill::DrillFailure& failure : context.finding.run.failures)
        affected.insert(failure.names.begin(), failure.names.end());
    NodeNameList lost;
    for (const deploy::ServerKind kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
        std::ranges::copy_if(context.nodes(kind), std::back_inserter(lost),
            [&](const std::string& node) { return context.trace.isUnavailable(node, context.windowEnd); });
    affected.insert(lost.begin(), lost.end());
    const auto isNew = [&](const Event& symptom) {
        return std::ranges::none_of(
            context.trace.eventsOfKind(symptom.kind, {}, context.finding.run.failureStart), [&](const Event* earlier) {
                return earlier->id != symptom.id && field::to(*earlier) == field::to(symptom);
            });
    };
    for (const char* symptomKind : {kind::targetDown, kind::alertPostFailed, kind::notificationFailed})
        for (const Event* event :
            context.trace.eventsOfKind(symptomKind, context.finding.run.failureStart, context.windowEnd))
            if ((lost.empty() || event->kind == kind::targetDown) &&
                !context.trace.isUnavailable(event->node, context.windowEnd) &&
                (lost.empty() ? isNew(*event) : affected.contains(field::to(*event))))
                return makeMissingRuleCause(context, *event);
    if (lost.empty()) // A refusing receiver without a failed request gets nothing but the heartbeat.
        return !drill::FailureEffects(context.scenario.cluster, context.finding.run.failures).failingReceivers.empty()
            ? detectRareHeartbeat(context)
            : detectUnreportedSplit(context);
    if (auto out = detectEarlierScrapeFailure(context, lost))
        return out;
    RootCause out{.keyword = "not-scraped",
        .explanation =
            lint::formatMessage(I18n::tr("No running Prometheus scrapes %1, so no rule can see that it is gone."),
                lint::asSubject(lost.front())),
        .advice = I18n::tr("Let each Prometheus scrape all servers by their own addresses, and alert on up == 0."),
        .checkRules = {lint::serverNotMonitored.id}};
    addLocation(context, out, context.locationOfKey(survivors.front(), {"scrape_configs"}));
    addSelfMonitoring(context, out);
    return out;
}

std::optional<RootCause> detectLateFailureAlert(const FindingContext& context)
{
    constexpr Duration notificationDelay = std::chrono::minutes{2};
    for (const Event* pending :
        context.trace.eventsOfKind(kind::alertPending, context.windowStart, context.windowEnd)) {
        const deploy::AlertRule* rule = context.rule(pending->node, field::alertName(*pending));
        if (rule == nullptr || !rule->forDuration ||
            TraceQuery::timeOf(*pending) + *rule->forDuration < context.finding.violationAt - notificationDelay)
            continue;
        RootCause out{.keyword = "for-too-long",
            .explanation = lint::formatMessage(I18n::tr("%1 is pending after %2, and then waits for its “for” of %3."),
                rule->name.value,
                formatHumanDuration(std::chrono::round<std::chrono::seconds>(
                    TraceQuery::timeOf(*pending) - context.finding.run.failureStart)),
                formatHumanDuration(std::chrono::round<std::chrono::seconds>(*rule->forDuration))),
            .advice = I18n::tr("Use a shorter “for”, such as 2m, or accept that you learn of the failure later.")};
        addLocation(context, out, rule->forLocation);
        trySettings(out, {{SettingChange::Scope::Rule, "for", "2m", rule->name.value}});
        return out;
    }
    const Duration deadline = context.finding.violationAt;
    const auto received = context.trace.eventsOfKind(kind::alertReceived, context.windowStart, deadline);
    for (const std::string& node : context.nodes(deploy::ServerKind::Alertmanager)) {
        const auto arrival = std::ranges::find(received, node, &Event::node);
        if (arrival == received.end())
            continue;
        const Duration arrivedAt = TraceQuery::timeOf(**arrival);
        for (const deploy::DeployedRoute* route : context.matchingRoutes(node)) {
            const auto isFlushOfRoute = [&](const Event* decision) {
                return decision->node == node && field::receiver(*decision) == route->receiver.value;
            };
            // A new group would have been flushed after its group_wait.
            if (arrivedAt + route->groupWait < deadline && arrivedAt + route->groupInterval >= deadline &&
                std::ranges::none_of(context.trace.eventsOfKind(kind::decision, arrivedAt, deadline), isFlushOfRoute))
                return makeSharedGroupCause(context, node, *route, field::alertName(**arrival));
        }
    }
    return std::nullopt;
}

RootCause makeMissingRuleCause(const FindingContext& context, const Event& symptom)
{
    const std::string to = symptom.kind == kind::notificationFailed ? field::receiver(symptom) : field::to(symptom);
    const bool isDown = symptom.kind == kind::targetDown, isPost = symptom.kind == kind::alertPostFailed;
    const std::string expression = isDown ? "up{job=" + goQuote(symptom.fieldText("job")) + "} == 0"
        : isPost                          ? "rate(prometheus_notifications_errors_total[5m]) > 0"
                                          : "rate(alertmanager_notification_requests_failed_total[10m]) > 0";
    RootCause out{.keyword = isDown ? "no-rule-for-up"
            : isPost                ? "no-rule-for-alerts"
                                    : "no-rule-for-notifications",
        .explanation =
            lint::formatMessage(I18n::tr("%1 sees that its requests to %2 fail, but no rule fires for that."),
                lint::asSubject(symptom.node), lint::asSubject(to)),
        .advice = formatText(I18n::tr("Scrape the servers, and add an alert with the expression %1."), {expression})};
    if (isDown)
        out.checkRules.push_back(lint::downWithoutAlert.id);
    if (const auto* near = findNearlyMatchingRule(context,
            isDown       ? "up{"
                : isPost ? "prometheus_notifications"
                         : "alertmanager_notification")) {
        out.explanation.append({near->message, near->subjects});
        addLocation(context, out, near->location);
    }
    addAlertRule(context, out,
        isDown       ? "MonitoringTargetDown"
            : isPost ? "AlertsNotDelivered"
                     : "NotificationsFailing",
        expression);
    return out;
}

} // namespace halab::verdict
