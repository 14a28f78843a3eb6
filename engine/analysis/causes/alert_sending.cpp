// Root cause detectors for an alert that reached the Alertmanagers but was notified never, late or twice.

#include "alertmanager/defaults.h"
#include "analysis/causes/cause_detectors.h"
#include "analysis/causes/repairs.h"
#include "base/human_duration.h"
#include "base/text.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "explain/cause_catalog.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

namespace alert_sending_detail {

Duration waitOf(const Event& event)
{
    return std::chrono::round<Duration>(std::chrono::duration<double>(event.fieldNumber("wait")));
}

Cause routesDiffer(std::string why)
{
    return {.keyword = "routes-differ",
        .why = std::move(why),
        .helps = Words::tr("Use the same file for all Alertmanagers.")};
}

} // namespace alert_sending_detail

std::optional<Cause> notSent(const FindingContext& context)
{
    if (auto out = receiverTimesOut(context))
        return out;
    if (const auto failed = context.forReceiver(kind::notificationFailed, context.from); !failed.empty()) {
        const Event& one = *failed.front();
        const std::string receiver = one.fieldText("receiver");
        Cause out = context.trace.isAway(one.fieldText("to"), context.to)
            ? Cause{.keyword = "receiver-fails-too",
                  .why = filled(Words::tr("The receiver %1 runs on a machine that fails. %2 tries to notify it, and "
                                          "gets no answer."),
                      {receiver, one.node}),
                  .helps = Words::tr("Run this service on each machine, and let each Alertmanager use its own. Or run "
                                     "it away from the monitoring.")}
            : Cause{.keyword = "receiver-not-reached",
                  .why = filled(Words::tr("%1 cannot notify the receiver %2: %3."),
                      {one.node, receiver, one.fieldText("error")})};
        if (const Integration* its = context.integration(one))
            addLocation(context, out, its->url.place.line > 0 ? its->url.place : its->place);
        return out;
    }
    const auto decisions = context.forReceiver(kind::decision, context.from);
    for (const Event* one : decisions) {
        if (one->reason == reason::noIntegrations &&
            std::ranges::any_of(context.routes(one->node),
                [&](const Route* route) { return route->receiver.value == one->fieldText("receiver"); }))
            return toNobody(context, *one);
        if (one->reason != reason::inhibited && one->reason != reason::timeMuted &&
            one->reason != reason::outsideActiveTime)
            continue;
        Cause out{.keyword = "muted-by-time", .why = filled(Words::tr("%1 decided: %2"), {one->node, one->text})};
        if (one->reason == reason::inhibited) {
            out.keyword = "inhibited";
            out.helps = Words::tr("Narrow the inhibition, so that it does not match this alert.");
            addLocation(context, out, context.placeOfKey(one->node, {"inhibit_rules"}));
        }
        for (const Route* route :
            one->reason == reason::inhibited ? std::vector<const Route*>() : context.routes(one->node))
            addLocation(context, out, route->place);
        return out;
    }
    const NodeNames staying = context.left(Kind::Alertmanager);
    const auto isLeft = [&](const Event* one) { return std::ranges::find(staying, one->node) != staying.end(); };
    const auto others = context.trace.all(kind::decision, context.from, context.to);
    const auto other = std::ranges::find_if(others, isLeft);
    if (other == others.end() || std::ranges::any_of(decisions, isLeft))
        return std::nullopt;
    Cause out =
        alert_sending_detail::routesDiffer(filled(Words::tr("%1 has the alert, but routes it to %2 and not to %3."),
            {(*other)->node, (*other)->fieldText("receiver"), context.finding.receiver}));
    if (addLinted(context, out, {"alertmanager-configs-differ"}) == nullptr)
        return labelsDiffer(context);
    return out;
}

Cause toNobody(const FindingContext& context, const Event& decision)
{
    const Event& alert = *context.trace.all(kind::alertReceived).front();
    const std::string name = alert.fieldText("alertname");
    Cause out{.keyword = "routed-to-nobody",
        .why = filled(Words::tr("%1 fires, but its route leads to the receiver %2, which notifies nobody."),
            {name, decision.fieldText("receiver")}),
        .helps =
            Words::tr("Route the alert to a receiver that notifies somebody, or give it the labels of such a route.")};
    for (const Route* route : context.routes(decision.node))
        addLocation(context, out, route->place);
    if (context.finding.promise == lab::drill::Promise::Noticed)
        raiseSeverity(context, out, name);
    return out;
}

std::optional<Cause> sentLate(const FindingContext& context)
{
    using namespace alert_sending_detail;
    const auto* alert = context.testAlert();
    const auto sent = context.forReceiver(kind::notificationSent, alert == nullptr ? context.from : alert->begins);
    const auto late = std::ranges::find_if(sent, [&](const Event* one) {
        const auto names = splitAt(one->fieldText("firing_names"), ',');
        return alert != nullptr && std::ranges::find(names, alert->name) != names.end();
    });
    if (late == sent.end())
        return std::nullopt;
    const std::string& node = (*late)->node;
    for (const Event* wait : context.forReceiver(kind::notifyWait)) {
        if (wait->node != node || wait->at > (*late)->at || waitOf(*wait) <= 2 * alertmanager::defaultPeerTimeout ||
            wait->at + waitOf(*wait) + alertmanager::defaultPeerTimeout < (*late)->at)
            continue;
        Cause out{.keyword = "peer-timeout-long",
            .why = filled(Words::tr("%1 waits %2 for the peers before it to notify first."),
                {node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(waitOf(*wait)))}),
            .helps = Words::tr("Use a shorter --cluster.peer-timeout. The default is 15s.")};
        setFlag(context, out, Kind::Alertmanager, "cluster.peer-timeout", "15s");
        return out;
    }
    for (const Route* route : context.routes(node)) {
        if (route->receiver.value != context.finding.receiver)
            continue;
        if ((*late)->reason == reason::newAlerts) {
            Cause out{.keyword = "shared-group",
                .why = filled(
                    Words::tr("%1 joins a group that has just notified, so it waits for group_interval (%2)."),
                    {alert->name, formatHumanDuration(std::chrono::round<std::chrono::seconds>(route->groupInterval))}),
                .helps = Words::tr("Add alertname to group_by, or use a shorter group_interval.")};
            addLocation(context, out, route->groupIntervalPlace);
            return out;
        }
        for (const std::string& other : context.nodes(Kind::Alertmanager))
            for (const Route* its : context.routes(other))
                if (its->receiver.value == context.finding.receiver && its->groupWait < route->groupWait) {
                    Cause out =
                        routesDiffer(filled(Words::tr("%1 notifies after its group_wait of %2. That of %3 is %4."),
                            {node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(route->groupWait)),
                                other, formatHumanDuration(std::chrono::round<std::chrono::seconds>(its->groupWait))}));
                    addLocation(context, out, route->groupWaitPlace);
                    return out;
                }
    }
    return std::nullopt;
}

/// Uses the same diagnosis of a duplicate as *Why?*, and adds the user's lines and a repair if they are known.
std::optional<Cause> sentAgain(const FindingContext& context)
{
    const auto& diagnosis = context.trace.duplicateCause();
    const explain::CauseInfo* info = diagnosis ? explain::findCause(diagnosis->name) : nullptr;
    if (info == nullptr || info->name == "unknown")
        return std::nullopt;
    const std::string& sender = context.finding.sender;
    Cause out{.keyword = std::string(info->drillAlias.empty() ? info->name : info->drillAlias),
        .why = diagnosis->answer,
        .helps = diagnosis->advice};
    if (info->name == "unconfirmed")
        return receiverTimesOut(context).value_or(out);
    if (info->name == "replica-label-in-alerts")
        return labelsDiffer(context).value_or(out);
    if (info->name == "forgetful")
        return dataLost(context, Kind::Alertmanager).value_or(out);
    if (info->name == "cluster-not-connected" || info->name == "gossip-lost")
        return gossipCause(context, sender, info->name == "cluster-not-connected");
    if (info->name == "alertmanager-configs-differ") {
        out = alert_sending_detail::routesDiffer(
            filled(Words::tr("%1 and %2 put the alert into different groups, so each notifies."),
                {diagnosis->previousSender, sender}));
        addLinted(context, out, {"alertmanager-configs-differ"});
    }
    const auto timeout =
        lint::spanOfFlag(context.server(sender), "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
    if (info->name == "peer-timeout-too-short" && timeout && *timeout < alertmanager::defaultPeerTimeout) {
        out.why = filled(Words::tr("%1 waits only %2. By then it has not heard that %3 has notified."),
            {sender, formatHumanDuration(std::chrono::round<std::chrono::seconds>(*timeout)),
                diagnosis->previousSender});
        out.helps = Words::tr("Use a longer --cluster.peer-timeout. The default is 15s.");
        setFlag(context, out, Kind::Alertmanager, "cluster.peer-timeout", "15s");
    }
    return out;
}

std::optional<Cause> receiverTimesOut(const FindingContext& context)
{
    const auto isSlow = [](const lab::drill::Failure& one) {
        return one.kind == lab::drill::Failure::Kind::SlowReceiver;
    };
    if (std::ranges::none_of(context.finding.run.failures, isSlow))
        return std::nullopt;
    for (const Event* failed : context.forReceiver(kind::notificationFailed, context.finding.run.at)) {
        const Integration* its = context.integration(*failed);
        Duration waited = Duration::max();
        for (const Event* send : context.forReceiver(kind::notificationSend))
            waited = send->node == failed->node && send->id < failed->id ? failed->at - send->at : waited;
        if (its == nullptr || waited == Duration::max() || waited == Duration{})
            continue;
        Cause out{.keyword = "receiver-timeout",
            .why = filled(Words::tr("%1 gives up on the receiver %2 after %3, and sends the notification again. The "
                                    "receiver gets each attempt."),
                {failed->node, failed->fieldText("receiver"),
                    formatHumanDuration(std::chrono::round<std::chrono::seconds>(waited))}),
            .helps = its->timeout ? Words::tr("Give the receiver more time with a longer timeout.")
                                  : Words::tr("Give the receiver more time with a longer group_interval.")};
        raiseReceiverTimeout(context, out, *failed);
        for (const Route* route : its->timeout ? std::vector<const Route*>() : context.routes(failed->node))
            addLocation(context, out, route->groupIntervalPlace);
        return out;
    }
    return std::nullopt;
}

std::optional<Cause> labelsDiffer(const FindingContext& context)
{
    const auto received = context.testAlert() == nullptr ? SeenEvents() : context.trace.all(kind::alertReceived);
    const auto other = std::ranges::find_if(received, [&](const Event* one) {
        return one->fieldText("from") != received.front()->fieldText("from") &&
            one->fieldText("labels") != received.front()->fieldText("labels");
    });
    if (other == received.end())
        return std::nullopt;
    const auto its = Witness::labelsIn(received.front()->fieldText("labels"));
    const auto others = Witness::labelsIn((*other)->fieldText("labels"));
    std::set<std::string> names;
    for (const model::Labels& labels : {its, others})
        for (const auto& label : labels)
            if (its.get(label.first) != others.get(label.first))
                names.emplace(label.first);
    const std::string node = (*other)->fieldText("from");
    Cause out{.keyword = "labels-differ",
        .why = filled(Words::tr("%1 and %2 send the alert with different values of %3. For Alertmanager these are two "
                                "alerts, which begin and end separately."),
            {received.front()->fieldText("from"), node, joined(names)}),
        .helps = Words::tr("Let all replicas send the same labels.")};
    addLinted(context, out, {"replica-label-in-alerts"});
    dropAlertLabels(context, out, names);
    if (const AlertRule* written = context.rule(node, context.testAlert()->name);
        written != nullptr && out.places.empty())
        addLocation(context, out, written->place);
    return out;
}

std::optional<Cause> notShared(const FindingContext& context, const std::string& node)
{
    const Event* position = context.trace.last(node, {kind::clusterPosition}, context.finding.harmAt);
    const auto members = position == nullptr ? 1 : position->fieldInteger("members");
    const Event* heard = context.trace.last(node, {kind::silenceMerged, kind::silenceCreated}, context.finding.harmAt);
    const bool isApart = members < std::ssize(context.left(Kind::Alertmanager));
    if (node.empty() || (!isApart && heard != nullptr))
        return labelsDiffer(context);
    return gossipCause(context, node, isApart);
}

Cause gossipCause(const FindingContext& context, const std::string& node, bool isApart)
{
    Cause out{.keyword = isApart ? "no-cluster" : "gossip-lost",
        .why = filled(isApart ? Words::tr("%1 does not see all the other Alertmanagers, so it misses their "
                                          "notification log and their silences.")
                              : Words::tr("%1 sees its peers, but their gossip has not reached it in time."),
            {node}),
        .helps = Words::tr(
            "Give each Alertmanager its peers with --cluster.peer, and open the gossip port for TCP and UDP.")};
    const auto* linted = addLinted(context, out,
        {"cluster-switched-off", "gossip-half-open", "advertise-address-missing", "advertised-address-unreachable",
            "peer-not-resolvable", "cluster-labels-differ", "peer-names-equal", "cluster-peer-once",
            "cluster-not-connected"});
    if (linted != nullptr)
        out.why += " " + linted->message;
    if (linted != nullptr && linted->rule == "gossip-half-open" && !out.repair)
        publishUdpPorts(context, out);
    if (!out.repair)
        addPeers(context, out);
    if (out.places.empty())
        addLocation(context, out, context.server(node).place);
    return out;
}

std::optional<Cause> dataLost(const FindingContext& context, Kind kind)
{
    NodeNames lost = context.nodes(kind);
    std::erase_if(lost, [&](const std::string& node) {
        return context.trace.last(node, {kind::nodeWiped}, context.finding.harmAt) == nullptr;
    });
    const auto couldGiveBack = [&](const std::string& peer) {
        const Event* wiped = context.trace.last(lost.front(), {kind::nodeWiped}, context.finding.harmAt);
        return std::ranges::find(lost, peer) == lost.end() &&
            !context.trace.isAway(peer, Witness::timeOf(*wiped) + std::chrono::seconds{1});
    };
    if (lost.empty() || (kind == Kind::Alertmanager && std::ranges::any_of(context.nodes(kind), couldGiveBack)))
        return std::nullopt;
    Cause out{.keyword = "no-volume",
        .why = filled(kind == Kind::Alertmanager
                ? Words::tr("Without a volume, the silences and the notification log of %1 are gone after the restart. "
                            "No peer still has them.")
                : Words::tr("Without a volume, the samples of %1 are gone after the restart, and its alerts start "
                            "from the beginning."),
            {lint::spokenList(lost)}),
        .helps = Words::tr(
            "Keep the data on a volume that outlives the container. In Kubernetes, use volumeClaimTemplates.")};
    addVolumes(context, out, lost);
    return out;
}

} // namespace halab::deploy
