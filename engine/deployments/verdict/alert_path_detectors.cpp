// Root cause detectors for alerts that did not fire in time or did not reach the Alertmanagers.

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "drill/failure_effects.h"
#include "host/vocabulary.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "settings/recommended_settings.h"
#include "settings/yaml_values.h"
#include "tracking/event_fields.h"
#include "verdict/cause_detectors.h"
#include "verdict/repairs.h"

#include <algorithm>

namespace halab::verdict {

std::optional<RootCause> detectAlertPathCause(const FindingContext& context)
{
    using enum drill::DrillPromise;
    const auto promise = context.finding.promise;
    for (const deploy::ServerKind kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
        if (context.survivors(kind).empty())
            return detectNoSurvivor(context, kind);
    if (auto out = detectLostExporter(context))
        return out;
    if (auto out = detectLostRelay(context))
        return out;
    if (auto out = detectBlockedSending(context))
        return out;
    NodeNameList firing = context.survivors(deploy::ServerKind::Prometheus);
    std::erase_if(firing, [&](const std::string& node) {
        const Event* state = context.trace.lastEvent(
            node, {kind::alertFiring, kind::alertResolved, kind::nodeStarted}, context.windowEnd);
        return state == nullptr || state->kind != kind::alertFiring;
    });
    const auto alertmanagers = promise == Truthful ? NodeNameList{context.finding.sender}
                                                   : context.survivors(deploy::ServerKind::Alertmanager);
    const bool isReceived =
        std::ranges::any_of(context.trace.eventsOfKind(kind::alertReceived, context.windowStart, context.windowEnd),
            [&](const Event* event) {
                return std::ranges::contains(alertmanagers, event->node) && field::isFiring(*event);
            });
    if (!isReceived)
        return firing.empty() ? detectNotFiring(context) : detectUndeliveredAlert(context, firing, alertmanagers);
    if (promise == Truthful) { // The alert has arrived again since it was wrongly resolved.
        const auto labelCause = detectLabelMismatch(context);
        return labelCause ? labelCause : detectNotFiring(context);
    }
    // Looks for Alertmanagers that could have notified by `until`, had they received the alert.
    const auto detectUnsuppliedAlertmanager = [&](Duration until) {
        NodeNameList withoutAlert = alertmanagers;
        for (const Event* event : context.trace.eventsOfKind(kind::alertReceived, context.windowStart, until))
            std::erase(withoutAlert, event->node);
        return withoutAlert.empty() || firing.empty() ? std::nullopt
                                                      : detectUndeliveredAlert(context, firing, withoutAlert);
    };
    if (promise != InTime) {
        // If one Alertmanager is cut off from its receiver, the question is why no other one notified.
        const bool isSenderCutOff = std::ranges::any_of(context.finding.run.failures, [&](const auto& failure) {
            return failure.kind == drill::DrillFailure::Kind::Cut &&
                std::ranges::contains(alertmanagers, failure.names.front()) &&
                !std::ranges::contains(alertmanagers, failure.names.back());
        });
        const auto undelivered = isSenderCutOff ? detectUnsuppliedAlertmanager(context.windowEnd) : std::nullopt;
        return undelivered ? undelivered : detectMissingNotification(context);
    }
    for (const auto detector :
        {detectLateNotification, detectPrometheusRestart, detectSlowReplica, detectMissingNotification})
        if (auto out = detector(context))
            return out;
    const Event* start =
        context.trace.lastEvent(alertmanagers.front(), {kind::nodeStarted}, context.finding.violationAt);
    if (context.nodes(deploy::ServerKind::Alertmanager).size() == 1 && start != nullptr &&
        TraceQuery::timeOf(*start) >= context.finding.run.failureStart)
        return detectNoSurvivor(context, deploy::ServerKind::Alertmanager);
    const auto undelivered = detectUnsuppliedAlertmanager(context.finding.violationAt);
    return undelivered ? undelivered : detectLongIntervals(context);
}

std::optional<RootCause> detectNoSurvivor(const FindingContext& context, deploy::ServerKind kind)
{
    const NodeNameList nodes = context.nodes(kind);
    if (nodes.empty())
        return std::nullopt;
    const std::string program = lint::kindName(kind, 1);
    if (const auto* resource = context.view.resourceOf(context.server(nodes.front()));
        resource != nullptr && resource->pendingPods > 0) {
        RootCause pending{.keyword = "single",
            .explanation = formatText(
                I18n::tr("A pod of %1 stays Pending, because no node fits it. So it cannot take over."), {program})};
        addCheckFinding(context, pending, {lint::podUnschedulable.id});
        return pending;
    }
    RootCause out = nodes.size() == 1
        ? RootCause{.keyword = "single",
              .explanation = lint::formatMessage(
                  I18n::tr("%1 is the only %2, so none is left without it."), lint::asSubject(nodes.front()), program),
              .advice = formatText(I18n::tr("Run a second %1 on another machine."), {program})}
        : RootCause{.keyword = "fail-together",
              .explanation = lint::formatMessage(I18n::tr("%1 fail together, so no %2 is left."),
                  lint::FindingMessage(lint::joinWithAnd(nodes), nodes), program),
              .advice = I18n::tr("Run them on different machines, and in different zones if you have some."),
              .checkRules = {lint::replicasOnSameNode.id, lint::replicasOnOneMachine.id, lint::replicasInOneZone.id}};
    for (const std::string& node : nodes)
        addLocation(context, out, context.server(node).location);
    if (nodes.size() == 1 || context.server(nodes.front()).placement.mayShareMachine)
        useAdviceOfRule(
            context, out, nodes.size() == 1 ? lint::singleReplica : lint::replicasOnSameNode, nodes.front());
    return out;
}

std::optional<RootCause> detectLostExporter(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    if (alert == nullptr || alert->exporter.empty() ||
        std::ranges::none_of(context.trace.eventsOfKind(kind::targetDown, context.finding.run.failureStart),
            [&](const Event* event) { return event->fieldText("job") == alert->job; }))
        return std::nullopt;
    RootCause out{.keyword = "exporter-fails-too",
        .explanation =
            lint::formatMessage(I18n::tr("%1 needs the metrics of the job %2, whose only exporter runs on %3."),
                alert->name, alert->job, drill::nodeNamed(context.scenario.cluster, alert->exporter)->machine),
        .advice = I18n::tr("Run the exporter on each machine, and let each Prometheus scrape its own.")};
    if (const deploy::ScrapeJob* job = findScrapeJob(context.server(alert->servers.front()), alert->job))
        addLocation(context, out, job->location);
    return out;
}

std::optional<RootCause> detectNotFiring(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const NodeNameList survivors = context.survivors(deploy::ServerKind::Prometheus);
    if (alert == nullptr || alert->servers.empty())
        return std::nullopt;
    if (std::ranges::none_of(
            survivors, [&](const std::string& node) { return std::ranges::contains(alert->servers, node); }))
        return detectMissingRuleOrTarget(context, survivors.front(), *alert);
    for (const auto detector : {detectPrometheusRestart, detectSlowReplica, detectLongIntervals})
        if (auto out = detector(context))
            return out;
    return std::nullopt;
}

std::optional<RootCause> detectPrometheusRestart(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const auto isRestarted = [&](const std::string& node) {
        const Event* start = context.trace.lastEvent(
            node, {kind::nodeStarted}, std::min(context.windowEnd, context.finding.violationAt));
        return context.trace.isUnavailable(node, context.windowEnd) ||
            (start != nullptr && TraceQuery::timeOf(*start) >= context.finding.run.failureStart);
    };
    if (alert == nullptr || alert->servers.empty() || !std::ranges::all_of(alert->servers, isRestarted))
        return std::nullopt;
    const NodeNameList survivors = context.survivors(deploy::ServerKind::Prometheus);
    for (const std::string& node : survivors)
        if (!std::ranges::contains(alert->servers, node) && alert->servers.size() == 1)
            return detectMissingRuleOrTarget(context, node, *alert);
    if (context.nodes(deploy::ServerKind::Prometheus).size() == 1)
        return detectNoSurvivor(context, deploy::ServerKind::Prometheus);
    const deploy::AlertRule* rule = context.rule(alert->servers.front(), alert->name);
    if (alert->role == drill::DrillTestAlert::Role::LongHold && rule != nullptr && rule->forDuration &&
        *rule->forDuration < drill::restoredHoldMin) {
        RootCause out{.keyword = "for-not-restored",
            .explanation =
                lint::formatMessage(I18n::tr("After a restart, %1 is pending for its whole “for” of %2. The next "
                                             "server restarts before that, so the alert expires."),
                    alert->name, formatDuration(*rule->forDuration)),
            .advice = formatText(I18n::tr("Wait %1 between the restarts. Or keep the data on a volume and lower "
                                          "--rules.alert.for-grace-period to %1 or less."),
                {formatDuration(*rule->forDuration)})};
        addLocation(context, out, rule->forLocation);
        if (drill::nodeNamed(context.input.cluster, alert->servers.front())->hasVolume)
            trySettings(out,
                {{.scope = SettingChange::Scope::PrometheusFlag,
                    .key = "rules.alert.for-grace-period",
                    .value = formatDuration(*rule->forDuration)}});
        return out;
    }
    if (auto lost = detectDataLoss(context, deploy::ServerKind::Prometheus))
        return lost;
    RootCause out{.keyword = "starts-again",
        .explanation = lint::formatMessage(
            I18n::tr("After its restart, %1 does not fire %2 again in time. No other Prometheus sends "
                     "the alert meanwhile."),
            lint::asSubject(alert->servers.front()), alert->name),
        .advice = I18n::tr("Keep a second Prometheus running until the restarted one fires its alerts again.")};
    addLocation(context, out,
        rule == nullptr         ? SourceLocation{}
            : rule->forDuration ? rule->forLocation
                                : rule->location);
    return out;
}

std::optional<RootCause> detectMissingRuleOrTarget(
    const FindingContext& context, const std::string& node, const drill::DrillTestAlert& alert)
{
    const deploy::DeployedServer& server = context.server(node);
    const deploy::AlertRule* referenceRule = context.rule(alert.servers.front(), alert.name);
    if (!server.prometheus || referenceRule == nullptr)
        return std::nullopt;
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const lint::FindingMessage owners(lint::joinWithAnd(alert.servers), alert.servers);
    const deploy::DeployedServer& owner = context.server(alert.servers.front());
    const auto isSharedJob = [&](const deploy::ScrapeJob& job) {
        return findScrapeJob(owner, job.name.value) != nullptr;
    };
    if (!std::ranges::contains(context.view.groupOf(owner).servers, &server) &&
        !std::ranges::all_of(setup.jobs, isSharedJob)) {
        RootCause out{.keyword = "single",
            .explanation = lint::formatMessage(I18n::tr("Only %1 can fire %2. %3 has other jobs, so it is no replica."),
                owners, alert.name, lint::asSubject(node)),
            .advice = formatText(I18n::tr("Run a replica of %1 on another machine."), {alert.servers.front()})};
        addLocation(context, out, owner.location);
        useAdviceOfRule(context, out, lint::singleReplica, alert.servers.front());
        return out;
    }
    const auto isSameRule = [&](const deploy::AlertRule& rule) {
        return rule.name.value == alert.name && rule.labels == referenceRule->labels;
    };
    if (std::ranges::any_of(setup.alerts, isSameRule)) {
        RootCause out{.keyword = "target-on-one-server",
            .explanation =
                lint::formatMessage(I18n::tr("%1 has the rule %2, but does not scrape %3. Only %4 can fire the alert."),
                    lint::asSubject(node), alert.name, alert.instance, owners),
            .advice = I18n::tr("Give all replicas the same jobs and targets.")};
        copyScrapeTarget(context, out, node, alert);
        return out;
    }
    RootCause out{.keyword = "rule-on-one-server",
        .explanation = lint::formatMessage(I18n::tr("%1 does not have the rule %2. Only %3 can fire the alert."),
            lint::asSubject(node), alert.name, owners),
        .advice = I18n::tr("Give all replicas the same rules.")};
    copyRule(context, out, node, alert);
    return out;
}

std::optional<RootCause> detectSlowReplica(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const NodeNameList survivors = context.survivors(deploy::ServerKind::Prometheus);
    if (alert == nullptr)
        return std::nullopt;
    struct Setting {
        SourceLocation map;
        std::string_view key;
        Duration duration;
    };
    const auto settingsOfNode = [&](const std::string& node) {
        const deploy::AlertRule* rule = context.rule(node, alert->name);
        if (rule == nullptr)
            return std::vector<Setting>();
        const deploy::PrometheusSetup& setup = *context.server(node).prometheus;
        const deploy::ScrapeJob* job = findScrapeJob(context.server(node), alert->job);
        const SourceLocation global = context.locationOfKey(node, {"global"});
        return std::vector<Setting>{{rule->location, "for", rule->forDuration.value_or(Duration{})},
            {global, "evaluation_interval", setup.evaluationInterval},
            job != nullptr && job->interval ? Setting{job->location, "scrape_interval", *job->interval}
                                            : Setting{global, "scrape_interval", setup.scrapeInterval}};
    };
    const auto fired = context.trace.eventsOfKind(kind::alertFiring, alert->startsAt, context.windowEnd);
    const std::string slowNode = fired.empty() ? survivors.front() : fired.front()->node;
    const Duration timeToFire =
        (fired.empty() ? context.windowEnd : TraceQuery::timeOf(*fired.front())) - alert->startsAt;
    const auto slowSettings = settingsOfNode(slowNode);
    for (const std::string& node : alert->servers) {
        const auto otherSettings = settingsOfNode(node);
        if (slowSettings.empty() || otherSettings.empty() ||
            timeToFire <= otherSettings[0].duration + otherSettings[1].duration + otherSettings[2].duration)
            continue;
        RootCause out{.keyword = "replica-slower",
            .explanation = lint::formatMessage(
                I18n::tr("%1 needs at least %2 to fire %3. Its intervals are longer than those of %4."),
                lint::asSubject(slowNode), formatHumanDuration(std::chrono::round<std::chrono::seconds>(timeToFire)),
                alert->name, lint::asSubject(node)),
            .advice = I18n::tr("Give all replicas the same intervals, and their rules the same “for”.")};
        for (std::size_t i = 0; i < slowSettings.size(); ++i)
            if (slowSettings[i].duration > otherSettings[i].duration)
                setDuration(
                    context, out, slowNode, slowSettings[i].map, slowSettings[i].key, otherSettings[i].duration);
        if (!out.locations.empty())
            return out;
    }
    return std::nullopt;
}

std::optional<RootCause> detectLongIntervals(const FindingContext& context)
{
    // The peer wait and the timeout for a dead Alertmanager explain less than this much of a delay.
    constexpr Duration lagMin = std::chrono::seconds{30};
    const auto* alert = context.testAlert();
    const auto fired =
        alert == nullptr ? TraceEventPointers() : context.trace.eventsOfKind(kind::alertFiring, alert->startsAt);
    if (fired.empty() || alert->servers.size() < 2 || context.finding.run.failures.empty())
        return std::nullopt;
    const std::string& node = fired.front()->node;
    const Event* pending = context.trace.lastEvent(node, {kind::alertPending}, TraceQuery::timeOf(*fired.front()));
    const Duration lag = TraceQuery::timeOf(pending != nullptr ? *pending : *fired.front()) - alert->startsAt;
    const auto intervals = findAlertIntervals(context, node, *alert);
    if (!intervals || lag <= lagMin || lag > intervals->scrape + intervals->evaluation + std::chrono::seconds{1})
        return std::nullopt;
    const bool isRecommended = intervals->scrape <= deploy::recommended::scrapeInterval &&
        intervals->evaluation <= deploy::recommended::evaluationInterval;
    const int divisor = isRecommended ? 2 : 1;
    const AlertIntervals shorter{.scrape = std::min(intervals->scrape, deploy::recommended::scrapeInterval / divisor),
        .evaluation = std::min(intervals->evaluation, deploy::recommended::evaluationInterval / divisor)};
    std::vector<std::string> settings;
    if (shorter.evaluation < intervals->evaluation)
        settings.push_back((context.rule(node, alert->name)->groupInterval ? "interval: " : "evaluation_interval: ") +
            formatDuration(shorter.evaluation));
    if (shorter.scrape < intervals->scrape)
        settings.push_back("scrape_interval: " + formatDuration(shorter.scrape));
    RootCause out{
        .keyword = intervals->scrape > intervals->evaluation ? "scrape-interval-long" : "evaluation-interval-long",
        .explanation = lint::formatMessage(
            I18n::tr("%1 has an evaluation interval of %2 and a scrape interval of %3. Replicas scrape at different "
                     "moments, so this one can notice a problem a whole interval later than another."),
            lint::asSubject(node), formatHumanDuration(intervals->evaluation), formatHumanDuration(intervals->scrape)),
        .advice = formatText(I18n::tr("Set %1 on each Prometheus."), {lint::joinWithAnd(settings)})};
    shortenIntervals(context, out, *alert, shorter);
    return out;
}

std::optional<RootCause> detectBlockedSending(const FindingContext& context)
{
    constexpr Duration waitMin = std::chrono::seconds{20}; // Twice the default timeout.
    const auto posts = context.trace.eventsOfKind(kind::alertPost, context.finding.run.failureStart, context.windowEnd);
    std::map<EventId, Duration> completedAt;
    for (const char* endKind : {kind::alertPostOk, kind::alertPostFailed})
        for (const Event* event : context.trace.eventsOfKind(endKind, context.finding.run.failureStart))
            completedAt[event->cause] = TraceQuery::timeOf(*event);
    for (const Event* post : posts) {
        const Duration begin = TraceQuery::timeOf(*post),
                       end = completedAt.contains(post->id) ? completedAt[post->id] : context.windowEnd;
        const auto isToOtherAlertmanager = [&](const Event* event) {
            return event->node == post->node && field::to(*event) != field::to(*post);
        };
        const auto isMeanwhile = [&](const Event* event) {
            return isToOtherAlertmanager(event) && event->at > post->at && TraceQuery::timeOf(*event) < end;
        };
        if (end - begin < waitMin || context.trace.isUnavailable(post->node, end) ||
            std::ranges::none_of(posts, isToOtherAlertmanager) || std::ranges::any_of(posts, isMeanwhile))
            continue;
        RootCause out{.keyword = "send-timeout",
            .explanation = lint::formatMessage(
                I18n::tr("%1 waits %2 for an answer from %3. Meanwhile it sends no alerts to the other "
                         "Alertmanagers."),
                lint::asSubject(post->node), formatHumanDuration(std::chrono::round<std::chrono::seconds>(end - begin)),
                lint::asSubject(field::to(*post))),
            .advice = I18n::tr("Keep the timeout below alertmanagers at 10s.")};
        resetSendTimeouts(context, out);
        return out;
    }
    return std::nullopt;
}

std::optional<RootCause> detectUndeliveredAlert(
    const FindingContext& context, const NodeNameList& firing, const NodeNameList& alertmanagers)
{
    const auto firstPost = [&](std::string_view kind, const NodeNameList& to) -> const Event* {
        for (const Event* event : context.trace.eventsOfKind(kind, context.windowStart, context.windowEnd))
            if (std::ranges::contains(firing, event->node) && std::ranges::contains(to, field::to(*event)))
                return event;
        return nullptr;
    };
    const std::string& node = firing.front();
    const lint::FindingMessage unreached(lint::joinWithAnd(alertmanagers), alertmanagers);
    for (const lint::CheckFinding& finding : context.checkFindings)
        if (finding.rule == lint::alertsNotAccepted.id) {
            RootCause refused{.keyword = "alerts-not-taken", .explanation = {finding.message, finding.subjects}};
            addCheckFinding(context, refused, {finding.rule});
            return refused;
        }
    const auto isFromNode = [&](const Event* event) { return field::from(*event) == node; };
    const bool wasReceived = std::ranges::any_of(context.trace.eventsOfKind(kind::alertReceived), isFromNode);
    NodeNameList balancers;
    for (const lab::NodeSpec& spec : context.input.cluster.nodes)
        if (spec.kind == lab::NodeKind::Balancer)
            balancers.push_back(spec.name);
    const Event* failedPost = firstPost(kind::alertPostFailed, alertmanagers);
    const Event* acceptedPost = firstPost(kind::alertPostOk, alertmanagers);
    if (failedPost == nullptr && (acceptedPost != nullptr || !wasReceived))
        if (auto drop = detectRelabelDrop(context, acceptedPost == nullptr ? node : acceptedPost->node);
            drop || acceptedPost != nullptr)
            return drop;
    const bool usesLoadBalancer =
        std::ranges::contains(context.checkFindings, lint::alertsThroughLoadBalancer.id, &lint::CheckFinding::rule);
    RootCause out;
    if (firstPost(kind::alertPost, balancers) != nullptr ||
        (usesLoadBalancer && firstPost(kind::alertPost, alertmanagers) == nullptr)) {
        out = {.keyword = "load-balancer",
            .explanation = lint::formatMessage(
                I18n::tr("%1 sends its alerts to one address for all Alertmanagers. The alert does not "
                         "reach %2."),
                lint::asSubject(node), unreached),
            .advice = I18n::tr("List each Alertmanager in prometheus.yml.")};
        addCheckFinding(context, out, {lint::alertsThroughLoadBalancer.id});
    } else if (failedPost != nullptr) {
        out = {.keyword = "alerts-not-taken",
            .explanation = lint::formatMessage(I18n::tr("%1 cannot deliver alerts to %2: %3."),
                lint::asSubject(failedPost->node), lint::asSubject(field::to(*failedPost)), field::error(*failedPost)),
            .advice = I18n::tr("Let each Prometheus reach at least two Alertmanagers.")};
        addCheckFinding(context, out,
            {lint::gossipPortAsTarget.id, lint::pathPrefixMissing.id, lint::alertApiVersionRejected.id,
                lint::alertmanagerUnknown.id, lint::alertmanagerNotTargeted.id});
    } else {
        out = {.keyword = "alertmanager-not-told",
            .explanation = lint::formatMessage(
                I18n::tr("%1 fires the alert, but sends no alerts to %2."), lint::asSubject(node), unreached),
            .advice = I18n::tr("List each Alertmanager in prometheus.yml.")};
        addCheckFinding(context, out,
            {lint::alertmanagerNotTargeted.id, lint::gossipPortAsTarget.id, lint::alertmanagerUnknown.id});
    }
    if (out.locations.empty())
        addLocation(context, out, context.locationOfKey(node, {"alerting", "alertmanagers"}));
    return out;
}

std::optional<RootCause> detectRelabelDrop(const FindingContext& context, const std::string& node)
{
    const deploy::DeployedServer& server = context.server(node);
    const Event* fired = context.trace.lastEvent(node, {kind::alertFiring}, context.windowEnd);
    if (fired == nullptr || !server.prometheus)
        return std::nullopt;
    model::Labels labels = TraceQuery::parseLabels(field::labels(*fired));
    for (const auto& [name, value] : lint::externalLabelsOf(server).value_or(std::map<std::string, std::string>()))
        if (!labels.has(name))
            labels.set(name, value);
    std::vector<SourceLocation> maps{context.locationOfKey(node, {"alerting"})};
    for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
        maps.push_back(entry.location);
    for (const SourceLocation& map : maps) {
        const auto* list = valueAt(server, map, "alert_relabel_configs");
        const auto rules = deploy::readRelabelling(list).value_or(prometheus::RelabelConfigs{});
        model::Labels relabelled = labels;
        for (std::size_t i = 0; i < rules.size(); ++i) {
            if (prometheus::relabel(relabelled, {rules[i]}))
                continue;
            RootCause out{.keyword = "alert-dropped",
                .explanation = lint::formatMessage(I18n::tr("%1 fires %2, but its alert relabelling drops the alert."),
                    lint::asSubject(node), field::alertName(*fired)),
                .advice = I18n::tr("Let every replica send all its alerts. Alertmanager merges equal ones.")};
            const SourceLocation item = deploy::locationOf(list->items[i], map.file);
            addLocation(context, out, item);
            addEdit(out, context.view.files().removeItem(item));
            return out;
        }
        labels = &map == &maps.front() ? relabelled : labels;
    }
    return std::nullopt;
}

} // namespace halab::verdict
