// Root cause detectors for an alert that reached the Alertmanagers, but whose notification was missing, late or
// duplicated.

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "drill/failure_effects.h"
#include "explain/cause_catalog.h"
#include "host/vocabulary.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "tracking/event_fields.h"
#include "verdict/cause_detectors.h"
#include "verdict/repairs.h"

#include <algorithm>

namespace halab::verdict {

namespace {

/// Makes `cause` suggest this --cluster.peer-timeout.
void suggestPeerTimeout(const FindingContext& context, RootCause& cause, Duration timeout)
{
    const std::string flag = "cluster.peer-timeout", value = formatDuration(timeout);
    setFlag(context, cause, deploy::ServerKind::Alertmanager, flag, value);
    trySettings(cause, {{.scope = SettingChange::Scope::AlertmanagerFlag, .key = flag, .value = value}});
}

/// Makes `cause` suggest this group_interval for the routes to the finding's receiver.
void suggestGroupInterval(const FindingContext& context, RootCause& cause, const std::string& node,
    const std::string& receiver, Duration interval)
{
    for (const deploy::DeployedRoute* route : context.matchingRoutes(node))
        addLocation(context, cause, route->groupIntervalLocation);
    cause.advice += " " + formatText(I18n::tr("For example, set group_interval: %1."), {formatDuration(interval)});
    trySettings(cause,
        {{.scope = SettingChange::Scope::Route,
            .key = "group_interval",
            .value = formatDuration(interval),
            .subject = receiver}});
}

RootCause makeRoutesDifferCause(lint::FindingMessage explanation)
{
    return {.keyword = "routes-differ",
        .explanation = std::move(explanation),
        .advice = I18n::tr("Use the same file for all Alertmanagers.")};
}

/// Returns true if the finding is that the alert about a refusing receiver reaches nobody.
bool isAlertAboutOwnReceiver(const FindingContext& context)
{
    const auto& failures = context.finding.run.failures;
    return context.finding.promise == drill::DrillPromise::Noticed &&
        std::ranges::contains(failures, drill::DrillFailure::Kind::FailingReceiver, &drill::DrillFailure::kind);
}

/// Detects that the remaining Alertmanager notifies the receiver at another address than the failed one would.
std::optional<RootCause> detectOtherDestination(const FindingContext& context)
{
    for (const Event* sent : context.receiverEvents(kind::notificationSent, context.windowStart))
        for (const std::string& node : context.nodes(deploy::ServerKind::Alertmanager)) {
            const auto* used = context.integration(*sent);
            const auto* other = context.integration(node, field::receiver(*sent), field::integration(*sent));
            if (used == nullptr || other == nullptr || used->destination == other->destination)
                continue;
            RootCause out = makeRoutesDifferCause(
                lint::formatMessage(I18n::tr("%1 and %2 have different addresses for the receiver %3. %1 notifies "
                                             "only its own."),
                    lint::asSubject(sent->node), lint::asSubject(node), field::receiver(*sent)));
            out.isInConfiguration = true;
            for (const deploy::DeployedIntegration* integration : {used, other})
                addLocation(context, out,
                    integration->url.location.line > 0 ? integration->url.location : integration->location);
            return out;
        }
    return std::nullopt;
}

} // namespace

std::optional<RootCause> detectLostRelay(const FindingContext& context)
{
    const auto failed = context.receiverEvents(kind::notificationFailed, context.windowStart);
    if (failed.empty())
        return std::nullopt;
    const Event& failure = *failed.front();
    const auto* node = drill::nodeNamed(context.scenario.cluster,
        context.finding.receiverNode.empty() ? field::to(failure) : context.finding.receiverNode);
    if (node == nullptr || !context.trace.isUnavailable(node->name, context.windowEnd))
        return std::nullopt;
    const bool isProxy = context.scenario.cluster.proxiedReceivers.contains(node->name);
    RootCause out{.keyword = isProxy ? "proxy-fails-too" : "receiver-fails-too",
        .explanation = lint::formatMessage(isProxy
                ? I18n::tr(
                      "The proxy for the receiver %1 runs on %3. %2 tries to notify through it, and gets no answer.")
                : I18n::tr("The receiver %1 runs on %3. %2 tries to notify it, and gets no answer."),
            field::receiver(failure), lint::asSubject(failure.node), node->machine),
        .advice = I18n::tr("Run this service on each machine, and let each Alertmanager use its own. Or run it away "
                           "from the monitoring.")};
    if (const auto proxy = context.locationOfKey(failure.node, {"global", "http_config", "proxy_url"});
        isProxy && proxy.line > 0)
        addLocation(context, out, proxy);
    if (const deploy::DeployedIntegration* integration = context.integration(failure))
        addLocation(
            context, out, integration->url.location.line > 0 ? integration->url.location : integration->location);
    return out;
}

std::optional<RootCause> detectMissingNotification(const FindingContext& context)
{
    if (auto out = detectReceiverTimeout(context))
        return out;
    if (const auto failed = context.receiverEvents(kind::notificationFailed, context.windowStart); !failed.empty()) {
        const Event& failure = *failed.front();
        const std::string receiver = field::receiver(failure);
        RootCause out{.keyword = "receiver-not-reached",
            .explanation = lint::formatMessage(I18n::tr("%1 cannot notify the receiver %2: %3."),
                lint::asSubject(failure.node), receiver, field::error(failure))};
        if (context.nodes(deploy::ServerKind::Alertmanager).size() == 1 && !context.finding.run.failures.empty()) {
            out.advice =
                I18n::tr("Run a second Alertmanager on another machine. It notifies when the first one cannot.");
            useAdviceOfRule(context, out, lint::singleReplica, failure.node);
        }
        if (isAlertAboutOwnReceiver(context))
            if (const std::string second = addSecondReceiver(context, out, failure.node); !second.empty())
                out.advice = formatText(I18n::tr("The alert about this failure goes only to the receiver that fails. "
                                                 "Route it to a second receiver, too, such as %1."),
                    {second});
        if (const deploy::DeployedIntegration* integration = context.integration(failure))
            addLocation(
                context, out, integration->url.location.line > 0 ? integration->url.location : integration->location);
        return out;
    }
    if (auto out = detectOtherDestination(context))
        return out;
    const auto decisions = context.receiverEvents(kind::decision, context.windowStart);
    for (const Event* decision : decisions) {
        if (decision->reason == reason::noIntegrations &&
            std::ranges::any_of(context.matchingRoutes(decision->node), [&](const deploy::DeployedRoute* route) {
                return route->receiver.value == field::receiver(*decision);
            }))
            return makeEmptyReceiverCause(context, *decision);
        if (decision->reason != reason::inhibited && decision->reason != reason::timeMuted &&
            decision->reason != reason::outsideActiveTime)
            continue;
        RootCause out{.keyword = "muted-by-time",
            .explanation =
                lint::formatMessage(I18n::tr("%1 decided: %2"), lint::asSubject(decision->node), decision->text)};
        if (decision->reason == reason::inhibited) {
            out.keyword = "inhibited";
            out.advice = I18n::tr("Narrow the inhibition, so that it does not match this alert.");
            addLocation(context, out, context.locationOfKey(decision->node, {"inhibit_rules"}));
        }
        for (const deploy::DeployedRoute* route : decision->reason == reason::inhibited
                ? std::vector<const deploy::DeployedRoute*>()
                : context.matchingRoutes(decision->node))
            addLocation(context, out, route->location);
        return out;
    }
    const NodeNameList survivors = context.survivors(deploy::ServerKind::Alertmanager);
    const auto isFromSurvivor = [&](const Event* decision) { return std::ranges::contains(survivors, decision->node); };
    const auto allDecisions = context.trace.eventsOfKind(kind::decision, context.windowStart, context.windowEnd);
    const auto other = std::ranges::find_if(allDecisions, isFromSurvivor);
    if (other == allDecisions.end() || std::ranges::any_of(decisions, isFromSurvivor))
        return std::nullopt;
    RootCause out =
        makeRoutesDifferCause(lint::formatMessage(I18n::tr("%1 has the alert, but routes it to %2 and not to %3."),
            lint::asSubject((*other)->node), field::receiver(**other), context.finding.receiver));
    if (addCheckFinding(context, out, {lint::alertmanagerConfigsDiffer.id}) == nullptr)
        return detectLabelMismatch(context);
    return out;
}

RootCause makeEmptyReceiverCause(const FindingContext& context, const Event& decision)
{
    const Event& alert = *context.trace.eventsOfKind(kind::alertReceived).front();
    const std::string name = field::alertName(alert);
    RootCause out{.keyword = "routed-to-nobody",
        .explanation =
            lint::formatMessage(I18n::tr("%1 fires, but its route leads to the receiver %2, which notifies nobody."),
                name, field::receiver(decision)),
        .advice =
            I18n::tr("Route the alert to a receiver that notifies somebody, or give it the labels of such a route.")};
    for (const deploy::DeployedRoute* route : context.matchingRoutes(decision.node))
        addLocation(context, out, route->location);
    if (context.finding.promise == drill::DrillPromise::Noticed)
        raiseSeverity(context, out, name);
    const auto& setup = context.server(decision.node).alertmanager;
    if (out.repair || !setup || setup->route.receiver.value != field::receiver(decision) ||
        lint::isDiscardReceiverName(setup->route.receiver.value))
        return out;
    if (const std::string receiver = replaceDefaultReceiver(context, out, decision.node); !receiver.empty())
        out.advice = formatText(I18n::tr("Choose a default receiver that notifies somebody, such as %1."), {receiver});
    return out;
}

RootCause makeSharedGroupCause(const FindingContext& context, const std::string& node,
    const deploy::DeployedRoute& route, const std::string& alertName)
{
    RootCause out{.keyword = "shared-group",
        .explanation = lint::formatMessage(
            I18n::tr("%1 joins a group that has just notified, so it waits for group_interval (%2)."), alertName,
            formatHumanDuration(std::chrono::round<std::chrono::seconds>(route.groupInterval))),
        .advice = I18n::tr("Use a shorter group_interval.")};
    addLocation(context, out, route.groupIntervalLocation);
    suggestGroupInterval(context, out, node, route.receiver.value, std::chrono::minutes{1});
    return out;
}

std::optional<RootCause> detectLateNotification(const FindingContext& context)
{
    const auto* alert = context.testAlert();
    const auto sent =
        context.receiverEvents(kind::notificationSent, alert == nullptr ? context.windowStart : alert->startsAt);
    const auto late = std::ranges::find_if(sent, [&](const Event* event) {
        const auto names = field::firingNames(*event);
        return alert != nullptr && std::ranges::contains(names, alert->name);
    });
    if (late == sent.end())
        return std::nullopt;
    const std::string& node = (*late)->node;
    for (const Event* wait : context.receiverEvents(kind::notifyWait)) {
        if (wait->node != node || wait->at > (*late)->at ||
            field::wait(*wait) <= 2 * alertmanager::defaultPeerTimeout ||
            wait->at + field::wait(*wait) + alertmanager::defaultPeerTimeout < (*late)->at)
            continue;
        RootCause out{.keyword = "peer-timeout-long",
            .explanation = lint::formatMessage(I18n::tr("%1 waits %2 for the peers before it to notify first."),
                lint::asSubject(node),
                formatHumanDuration(std::chrono::round<std::chrono::seconds>(field::wait(*wait)))),
            .advice = I18n::tr("Use a shorter --cluster.peer-timeout. The default is 15s.")};
        suggestPeerTimeout(context, out, alertmanager::defaultPeerTimeout);
        return out;
    }
    for (const deploy::DeployedRoute* route : context.matchingRoutes(node)) {
        if (route->receiver.value != context.finding.receiver)
            continue;
        if ((*late)->reason == reason::newAlerts)
            return makeSharedGroupCause(context, node, *route, alert->name);
        for (const std::string& other : context.nodes(deploy::ServerKind::Alertmanager))
            for (const deploy::DeployedRoute* otherRoute : context.matchingRoutes(other))
                if (otherRoute->receiver.value == context.finding.receiver &&
                    otherRoute->groupWait < route->groupWait) {
                    RootCause out = makeRoutesDifferCause(lint::formatMessage(
                        I18n::tr("%1 notifies after its group_wait of %2. That of %3 is %4."), lint::asSubject(node),
                        formatHumanDuration(std::chrono::round<std::chrono::seconds>(route->groupWait)),
                        lint::asSubject(other),
                        formatHumanDuration(std::chrono::round<std::chrono::seconds>(otherRoute->groupWait))));
                    addLocation(context, out, route->groupWaitLocation);
                    return out;
                }
    }
    return std::nullopt;
}

/// Explains why a notification was sent twice, using the same diagnosis as the “Why?” page. Adds the responsible lines
/// of the user's files and a repair, if they are known.
std::optional<RootCause> detectDuplicateNotification(const FindingContext& context)
{
    const auto& diagnosis = context.trace.duplicateCause();
    const explain::CauseInfo* info = diagnosis ? explain::findCause(diagnosis->name) : nullptr;
    if (info == nullptr || info->name == "unknown")
        return std::nullopt;
    const std::string& sender = context.finding.sender;
    RootCause out{.keyword = std::string(info->drillAlias.empty() ? info->name : info->drillAlias),
        .explanation = {diagnosis->summary, {diagnosis->previousSender, sender}},
        .advice = diagnosis->advice};
    if (info->name == "unconfirmed")
        return detectReceiverTimeout(context).value_or(out);
    if (info->name == "replica-label-in-alerts")
        return detectLabelMismatch(context).value_or(out);
    if (info->name == "forgetful")
        return detectDataLoss(context, deploy::ServerKind::Alertmanager).value_or(out);
    if (info->name == "cluster-not-connected" || info->name == "gossip-lost" || info->name == "gossip-half-open")
        return makeGossipCause(context, sender, info->name == "cluster-not-connected");
    if (info->name == "alertmanager-configs-differ") {
        out = makeRoutesDifferCause(
            lint::formatMessage(I18n::tr("%1 and %2 put the alert into different groups, so each notifies."),
                lint::asSubject(diagnosis->previousSender), lint::asSubject(sender)));
        addCheckFinding(context, out, {lint::alertmanagerConfigsDiffer.id});
    }
    const auto timeout =
        lint::durationOfFlag(context.server(sender), "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
    if (info->name == "peer-timeout-too-short" && timeout && *timeout < alertmanager::defaultPeerTimeout) {
        out.explanation =
            lint::formatMessage(I18n::tr("%1 waits only %2. By then it has not heard that %3 has notified."),
                lint::asSubject(sender), formatHumanDuration(std::chrono::round<std::chrono::seconds>(*timeout)),
                lint::asSubject(diagnosis->previousSender));
        out.advice = I18n::tr("Use a longer --cluster.peer-timeout. The default is 15s.");
        suggestPeerTimeout(context, out, alertmanager::defaultPeerTimeout);
    } else if (info->name == "peer-timeout-too-short" && timeout) {
        out.advice =
            formatText(I18n::tr("Use a longer --cluster.peer-timeout, such as %1."), {formatDuration(2 * *timeout)});
        suggestPeerTimeout(context, out, 2 * *timeout);
    } else if (info->name == lint::peerWaitExceedsGroupInterval.id) {
        const auto memberCount = std::ssize(context.nodes(deploy::ServerKind::Alertmanager));
        out.checkRules.push_back(lint::peerWaitExceedsGroupInterval.id);
        suggestGroupInterval(context, out, sender, context.finding.receiver,
            std::chrono::ceil<std::chrono::minutes>(memberCount * timeout.value_or(alertmanager::defaultPeerTimeout)));
    }
    return out;
}

std::optional<RootCause> detectReceiverTimeout(const FindingContext& context)
{
    const auto& failures = context.finding.run.failures;
    if (!std::ranges::contains(failures, drill::DrillFailure::Kind::SlowReceiver, &drill::DrillFailure::kind))
        return std::nullopt;
    for (const Event* failed : context.receiverEvents(kind::notificationFailed, context.finding.run.failureStart)) {
        const deploy::DeployedIntegration* integration = context.integration(*failed);
        Duration waited = Duration::max();
        for (const Event* send : context.receiverEvents(kind::notificationSend))
            waited = send->node == failed->node && send->id < failed->id ? failed->at - send->at : waited;
        if (integration == nullptr || waited == Duration::max() || waited == Duration{})
            continue;
        RootCause out{.keyword = "receiver-timeout",
            .explanation = lint::formatMessage(
                I18n::tr("%1 gives up on the receiver %2 after %3, and sends the notification again. The "
                         "receiver gets each attempt."),
                lint::asSubject(failed->node), field::receiver(*failed),
                formatHumanDuration(std::chrono::round<std::chrono::seconds>(waited))),
            .advice = integration->timeout ? I18n::tr("Give the receiver more time with a longer timeout.")
                                           : I18n::tr("Give the receiver more time with a longer group_interval.")};
        raiseReceiverTimeout(context, out, *failed);
        if (!integration->timeout)
            suggestGroupInterval(
                context, out, failed->node, context.finding.receiver, alertmanager::defaultGroupInterval);
        return out;
    }
    return std::nullopt;
}

std::optional<RootCause> detectLabelMismatch(const FindingContext& context)
{
    const auto received =
        context.testAlert() == nullptr ? TraceEventPointers() : context.trace.eventsOfKind(kind::alertReceived);
    const auto other = std::ranges::find_if(received, [&](const Event* event) {
        return field::from(*event) != field::from(*received.front()) &&
            field::labels(*event) != field::labels(*received.front());
    });
    if (other == received.end())
        return std::nullopt;
    const auto firstLabels = TraceQuery::parseLabels(field::labels(*received.front()));
    const auto otherLabels = TraceQuery::parseLabels(field::labels(**other));
    std::set<std::string> names;
    for (const model::Labels& labels : {firstLabels, otherLabels})
        for (const auto& label : labels)
            if (firstLabels.get(label.first) != otherLabels.get(label.first))
                names.emplace(label.first);
    const std::string node = field::from(**other);
    RootCause out{.keyword = "labels-differ",
        .explanation = lint::formatMessage(
            I18n::tr("%1 and %2 send the alert with different values of %3. For Alertmanager these are two "
                     "alerts, which begin and end separately."),
            lint::asSubject(field::from(*received.front())), lint::asSubject(node), joined(names)),
        .advice = I18n::tr("Let all replicas send the same labels.")};
    addCheckFinding(context, out, {lint::replicaLabelInAlerts.id});
    dropAlertLabels(context, out, names);
    if (!out.repair)
        alignAlertLabels(context, out, *context.testAlert(), names);
    if (const deploy::AlertRule* alertRule = context.rule(node, context.testAlert()->name);
        alertRule != nullptr && out.locations.empty())
        addLocation(context, out, alertRule->location);
    return out;
}

std::optional<RootCause> detectUnreplicatedSilence(const FindingContext& context, const std::string& node)
{
    const Event* position = context.trace.lastEvent(node, {kind::clusterPosition}, context.finding.violationAt);
    const auto members = position == nullptr ? 1 : position->fieldInteger("members");
    const Event* silenceEvent =
        context.trace.lastEvent(node, {kind::silenceMerged, kind::silenceCreated}, context.finding.violationAt);
    const bool isPartitioned = members < std::ssize(context.survivors(deploy::ServerKind::Alertmanager));
    if (node.empty() || (!isPartitioned && silenceEvent != nullptr))
        return detectLabelMismatch(context);
    return makeGossipCause(context, node, isPartitioned);
}

RootCause makeGossipCause(const FindingContext& context, const std::string& node, bool isPartitioned)
{
    const bool hasNoPeers =
        std::ranges::all_of(context.nodes(deploy::ServerKind::Alertmanager), [&](const std::string& name) {
            const deploy::DeployedServer& server = context.server(name);
            return server.areFlagsKnown && server.flag("cluster.peer") == nullptr &&
                server.flag("mesh.peer") == nullptr;
        });
    isPartitioned = isPartitioned || hasNoPeers;
    RootCause out{.keyword = isPartitioned ? "no-cluster" : "gossip-lost",
        .explanation = lint::formatMessage(isPartitioned
                ? I18n::tr("%1 does not see all the other Alertmanagers, so it misses their "
                           "notification log and their silences.")
                : I18n::tr("%1 sees its peers, but their gossip has not reached it in time."),
            lint::asSubject(node)),
        .advice = I18n::tr(
            "Give each Alertmanager its peers with --cluster.peer, and open the gossip port for TCP and UDP.")};
    if (context.server(node).flag("cluster.peer") != nullptr)
        out.advice = I18n::tr("The peers are listed. Publish or open the gossip port for TCP and UDP, and advertise an "
                              "address that the peers can reach.");
    const auto* checkFinding = hasNoPeers
        ? addCheckFinding(context, out, {lint::clusterSwitchedOff.id, lint::clusterNotConnected.id})
        : addCheckFinding(context, out,
              {lint::clusterSwitchedOff.id, lint::gossipHalfOpen.id, lint::advertiseAddressMissing.id,
                  lint::advertisedAddressUnreachable.id, lint::peerNotResolvable.id, lint::clusterLabelsDiffer.id,
                  lint::peerNamesEqual.id, lint::duplicatePeerKeyInHelmValues.id, lint::clusterNotConnected.id});
    if (checkFinding != nullptr)
        out.explanation.append({checkFinding->message, checkFinding->subjects});
    if (checkFinding != nullptr && checkFinding->rule == lint::gossipHalfOpen.id && !out.repair)
        publishUdpPorts(context, out);
    if (!out.repair)
        addPeers(context, out);
    if (out.locations.empty())
        addLocation(context, out, context.server(node).location);
    return out;
}

std::optional<RootCause> detectDataLoss(const FindingContext& context, deploy::ServerKind kind)
{
    NodeNameList lost = context.nodes(kind);
    std::erase_if(lost, [&](const std::string& node) {
        return context.trace.lastEvent(node, {kind::nodeWiped}, context.finding.violationAt) == nullptr;
    });
    const auto canRestoreData = [&](const std::string& peer) {
        const Event* wiped = context.trace.lastEvent(lost.front(), {kind::nodeWiped}, context.finding.violationAt);
        return !std::ranges::contains(lost, peer) &&
            !context.trace.isUnavailable(peer, TraceQuery::timeOf(*wiped) + std::chrono::seconds{1});
    };
    if (lost.empty() ||
        (kind == deploy::ServerKind::Alertmanager && std::ranges::any_of(context.nodes(kind), canRestoreData)))
        return std::nullopt;
    RootCause out{.keyword = "no-volume",
        .explanation = lint::formatMessage(kind == deploy::ServerKind::Alertmanager
                ? I18n::tr("Without a volume, the silences and the notification log of %1 are gone after the restart. "
                           "No peer still has them.")
                : I18n::tr("Without a volume, the samples of %1 are gone after the restart, and its alerts start "
                           "from the beginning."),
            lint::FindingMessage(lint::joinWithAnd(lost), lost)),
        .advice = I18n::tr(
            "Keep the data on a volume that outlives the container. In Kubernetes, use volumeClaimTemplates.")};
    useAdviceOfRule(context, out, lint::storageNotPersistent, lost.front());
    addVolumes(context, out, lost);
    return out;
}

} // namespace halab::verdict
