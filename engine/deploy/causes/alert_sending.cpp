// The Alertmanagers have the alert: why did they notify never, late, or again?

#include "alertmanager/defaults.h"
#include "base/edit/text_edit.h"
#include "base/human_duration.h"
#include "base/regex.h"
#include "base/text.h"
#include "base/words.h"
#include "deploy/causes/inquiry.h"
#include "deploy/rules/server_facts.h"
#include "deploy/targets/plan.h"
#include "deploy/yaml_values.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

namespace alert_sending_detail {

Duration waitOf(const Event& event)
{
    return std::chrono::round<Duration>(std::chrono::duration<double>(event.fieldNumber("wait")));
}

Place firstRelabelling(const Server& server)
{
    const File* file = mainFile(server);
    const auto* alerting = file == nullptr ? nullptr : memberOf(file->document.root.get(), "alerting");
    const auto& rules = itemsOf(memberOf(alerting, "alert_relabel_configs"));
    return rules.empty() ? Place{} : placeOf(rules.front(), file->document.place.file);
}

/// Of a port that compose publishes for TCP; nothing for other items.
std::vector<std::string> forUdp(const std::vector<std::string>& lines)
{
    static const Regex port = *Regex::compile(R"(^(\S*\d:\d+)(?:/tcp)?(["']?)$)");
    return lines.size() == 1 && port.matches(lines.front())
        ? std::vector{port.replaceAll(lines.front(), "${1}/udp${2}")}
        : std::vector<std::string>();
}

Cause routesDiffer(std::string why)
{
    return {.keyword = "routes-differ",
        .why = std::move(why),
        .helps = Words::tr("Use the same file for all Alertmanagers.")};
}

} // namespace alert_sending_detail

Inquiry::Found Inquiry::notSent() const
{
    if (auto out = receiverTimesOut())
        return out;
    if (const auto failed = forReceiver(kind::notificationFailed, m_from); !failed.empty()) {
        const Event& one = *failed.front();
        const std::string receiver = one.fieldText("receiver");
        Cause out = m_seen.isAway(one.fieldText("to"), m_to)
            ? Cause{.keyword = "receiver-fails-too",
                  .why = filled(Words::tr("The receiver %1 runs on a machine that fails. %2 tries to notify it, and "
                                          "gets no answer."),
                      {receiver, one.node}),
                  .helps = Words::tr("Run this service on each machine, and let each Alertmanager use its own. Or run "
                                     "it away from the monitoring.")}
            : Cause{.keyword = "receiver-not-reached",
                  .why = filled(Words::tr("%1 cannot notify the receiver %2: %3."),
                      {one.node, receiver, one.fieldText("error")})};
        if (const Integration* its = integration(one))
            show(out, its->url.place.line > 0 ? its->url.place : its->place);
        return out;
    }
    const auto decisions = forReceiver(kind::decision, m_from);
    for (const Event* one : decisions) {
        if (one->reason == reason::noIntegrations && std::ranges::any_of(routes(one->node), [&](const Route* route) {
                return route->receiver.value == one->fieldText("receiver");
            }))
            return toNobody(*one);
        if (one->reason != reason::inhibited && one->reason != reason::timeMuted &&
            one->reason != reason::outsideActiveTime)
            continue;
        Cause out{.keyword = "muted-by-time", .why = filled(Words::tr("%1 decided: %2"), {one->node, one->text})};
        if (one->reason == reason::inhibited) {
            out.keyword = "inhibited";
            out.helps = Words::tr("Narrow the inhibition, so that it does not match this alert.");
            show(out, placeOfKey(one->node, {"inhibit_rules"}));
        }
        for (const Route* route : one->reason == reason::inhibited ? std::vector<const Route*>() : routes(one->node))
            show(out, route->place);
        return out;
    }
    const Nodes staying = left(Kind::Alertmanager);
    const auto isLeft = [&](const Event* one) { return std::ranges::find(staying, one->node) != staying.end(); };
    const auto others = m_seen.all(kind::decision, m_from, m_to);
    const auto other = std::ranges::find_if(others, isLeft);
    if (other == others.end() || std::ranges::any_of(decisions, isLeft))
        return std::nullopt;
    Cause out =
        alert_sending_detail::routesDiffer(filled(Words::tr("%1 has the alert, but routes it to %2 and not to %3."),
            {(*other)->node, (*other)->fieldText("receiver"), m_finding.receiver}));
    if (addLinted(out, {"alertmanager-configs-differ"}) == nullptr)
        return labelsDiffer();
    return out;
}

/// An alert about the monitoring gets the severity of those that are most urgent here.
Cause Inquiry::toNobody(const Event& decision) const
{
    const Event& alert = *m_seen.all(kind::alertReceived).front();
    const std::string name = alert.fieldText("alertname"), urgent = severityIn(m_view.deployment());
    Cause out{.keyword = "routed-to-nobody",
        .why = filled(Words::tr("%1 fires, but its route leads to the receiver %2, which notifies nobody."),
            {name, decision.fieldText("receiver")}),
        .helps =
            Words::tr("Route the alert to a receiver that notifies somebody, or give it the labels of such a route.")};
    for (const Route* route : routes(decision.node))
        show(out, route->place);
    for (const std::string& node :
        m_finding.promise == lab::drill::Promise::Noticed ? nodes(Kind::Prometheus) : Nodes()) {
        const AlertRule* its = rule(node, name);
        const auto* labels = its == nullptr ? nullptr : memberOf(mapAt(server(node), its->place), "labels");
        if (const auto* severity = memberOf(labels, "severity"); severity != nullptr && severity->scalar != urgent) {
            show(out, placeOf(*severity, its->place.file));
            mend(out, edit::newValue(*severity, its->place.file, urgent));
        }
    }
    return out;
}

Inquiry::Found Inquiry::sentLate() const
{
    using namespace alert_sending_detail;
    const auto* alert = testAlert();
    const auto sent = forReceiver(kind::notificationSent, alert == nullptr ? m_from : alert->begins);
    const auto late = std::ranges::find_if(sent, [&](const Event* one) {
        const auto names = splitAt(one->fieldText("firing_names"), ',');
        return alert != nullptr && std::ranges::find(names, alert->name) != names.end();
    });
    if (late == sent.end())
        return std::nullopt;
    const std::string& node = (*late)->node;
    for (const Event* wait : forReceiver(kind::notifyWait)) {
        if (wait->node != node || wait->at > (*late)->at || waitOf(*wait) <= 2 * alertmanager::defaultPeerTimeout ||
            wait->at + waitOf(*wait) + alertmanager::defaultPeerTimeout < (*late)->at)
            continue;
        Cause out{.keyword = "peer-timeout-long",
            .why = filled(Words::tr("%1 waits %2 for the peers before it to notify first."),
                {node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(waitOf(*wait)))}),
            .helps = Words::tr("Use a shorter --cluster.peer-timeout. The default is 15s.")};
        setFlag(out, Kind::Alertmanager, "cluster.peer-timeout", "15s");
        return out;
    }
    for (const Route* route : routes(node)) {
        if (route->receiver.value != m_finding.receiver)
            continue;
        if ((*late)->reason == reason::newAlerts) {
            Cause out{.keyword = "shared-group",
                .why = filled(
                    Words::tr("%1 joins a group that has just notified, so it waits for group_interval (%2)."),
                    {alert->name, formatHumanDuration(std::chrono::round<std::chrono::seconds>(route->groupInterval))}),
                .helps = Words::tr("Add alertname to group_by, or use a shorter group_interval.")};
            show(out, route->groupIntervalPlace);
            return out;
        }
        for (const std::string& other : nodes(Kind::Alertmanager))
            for (const Route* its : routes(other))
                if (its->receiver.value == m_finding.receiver && its->groupWait < route->groupWait) {
                    Cause out =
                        routesDiffer(filled(Words::tr("%1 notifies after its group_wait of %2. That of %3 is %4."),
                            {node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(route->groupWait)),
                                other, formatHumanDuration(std::chrono::round<std::chrono::seconds>(its->groupWait))}));
                    show(out, route->groupWaitPlace);
                    return out;
                }
    }
    return std::nullopt;
}

Inquiry::Found Inquiry::sentAgain() const
{
    using namespace alert_sending_detail;
    for (const auto look : {&Inquiry::receiverTimesOut, &Inquiry::labelsDiffer})
        if (auto out = (this->*look)())
            return out;
    if (auto out = dataLost(Kind::Alertmanager))
        return out;
    auto sends = forReceiver(kind::notificationSend);
    std::erase_if(
        sends, [&](const Event* one) { return Witness::timeOf(*one) > m_finding.harmAt + std::chrono::seconds{1}; });
    const auto second =
        std::find_if(sends.rbegin(), sends.rend(), [&](const Event* one) { return one->node == m_finding.sender; });
    const auto first =
        std::find_if(second, sends.rend(), [&](const Event* one) { return one->node != m_finding.sender; });
    if (first == sends.rend())
        return std::nullopt;
    const Event &one = **first, &again = **second;
    if (one.fieldText("group") != again.fieldText("group")) {
        Cause out = routesDiffer(filled(
            Words::tr("%1 and %2 put the alert into different groups, so each notifies."), {one.node, again.node}));
        addLinted(out, {"alertmanager-configs-differ"});
        return out;
    }
    const Event* answer =
        m_seen.last(one.node, {kind::notificationSent, kind::notificationSend}, Witness::timeOf(again));
    const auto timeout = lint::spanOfFlag(server(again.node), "cluster.peer-timeout", alertmanager::defaultPeerTimeout);
    const Event* position = m_seen.last(again.node, {kind::clusterPosition}, Witness::timeOf(again));
    const bool isTogether = position != nullptr && position->fieldInteger("members") > 1;
    if (isTogether && answer != nullptr && timeout && *timeout < alertmanager::defaultPeerTimeout &&
        (answer->kind == kind::notificationSend || again.at - one.at < std::chrono::seconds{1})) {
        Cause out{.keyword = "peer-timeout-short",
            .why = filled(Words::tr("%1 waits only %2. By then it has not heard that %3 has notified."),
                {again.node, formatHumanDuration(std::chrono::round<std::chrono::seconds>(*timeout)), one.node}),
            .helps = Words::tr("Use a longer --cluster.peer-timeout. The default is 15s.")};
        setFlag(out, Kind::Alertmanager, "cluster.peer-timeout", "15s");
        return out;
    }
    return notShared(again.node);
}

/// The request has arrived, and the Alertmanager gives up before the answer does.
Inquiry::Found Inquiry::receiverTimesOut() const
{
    const auto isSlow = [](const lab::drill::Failure& one) {
        return one.kind == lab::drill::Failure::Kind::SlowReceiver;
    };
    if (std::ranges::none_of(m_finding.run.failures, isSlow))
        return std::nullopt;
    for (const Event* failed : forReceiver(kind::notificationFailed, m_finding.run.at)) {
        const Integration* its = integration(*failed);
        Duration waited = Duration::max();
        for (const Event* send : forReceiver(kind::notificationSend))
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
        for (const std::string& node : nodes(Kind::Alertmanager)) {
            Event there = *failed;
            there.node = node;
            const Integration* one = integration(there);
            if (const auto* value = one == nullptr ? nullptr : memberOf(mapAt(server(node), one->place), "timeout")) {
                show(out, placeOf(*value, one->place.file));
                mend(out, edit::newValue(*value, one->place.file, "15s"));
            }
        }
        for (const Route* route : its->timeout ? std::vector<const Route*>() : routes(failed->node))
            show(out, route->groupIntervalPlace);
        return out;
    }
    return std::nullopt;
}

/// Two Prometheus servers send the one alert with different labels.
Inquiry::Found Inquiry::labelsDiffer() const
{
    const auto received = testAlert() == nullptr ? SeenEvents() : m_seen.all(kind::alertReceived);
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
    addLinted(out, {"replica-label-in-alerts"});
    out.repair.reset(); // that of `check` is for one server
    for (const std::string& one : nodes(Kind::Prometheus))
        for (const std::string& name : names)
            if (const auto& setup = server(one).prometheus; setup && setup->externalLabels.contains(name)) {
                const std::string drop = "{regex: " + joined(names, "|") + ", action: labeldrop}";
                show(out, setup->externalLabels.at(name).place);
                mend(out,
                    setup->alerting.line > 0
                        ? m_view.files().addMember(setup->alerting, "alert_relabel_configs: [" + drop + "]")
                        : m_view.files().insertItem(alert_sending_detail::firstRelabelling(server(one)), {drop}));
            }
    if (const AlertRule* written = rule(node, testAlert()->name); written != nullptr && out.places.empty())
        show(out, written->place);
    return out;
}

/// It has not heard by gossip of the notification, or of the silence.
Inquiry::Found Inquiry::notShared(const std::string& node) const
{
    const bool isSilence = m_finding.promise == lab::drill::Promise::Silenced;
    const Event* position = m_seen.last(node, {kind::clusterPosition}, m_finding.harmAt);
    const auto members = position == nullptr ? 1 : position->fieldInteger("members");
    const Event* heard = isSilence ? m_seen.last(node, {kind::silenceMerged, kind::silenceCreated}, m_finding.harmAt)
                                   : m_seen.last(node, {kind::nflogMerged}, m_finding.harmAt);
    const bool isApart = members < std::ssize(left(Kind::Alertmanager));
    if (node.empty() || (!isApart && heard != nullptr))
        return labelsDiffer();
    Cause out{.keyword = isApart ? "no-cluster" : "gossip-lost",
        .why = filled(isApart ? Words::tr("%1 does not see all the other Alertmanagers, so it misses their "
                                          "notification log and their silences.")
                              : Words::tr("%1 sees its peers, but their gossip has not reached it in time."),
            {node}),
        .helps = Words::tr(
            "Give each Alertmanager its peers with --cluster.peer, and open the gossip port for TCP and UDP.")};
    const auto* linted = addLinted(out,
        {"cluster-switched-off", "gossip-half-open", "advertise-address-missing", "advertised-address-unreachable",
            "peer-not-resolvable", "cluster-labels-differ", "peer-names-equal", "cluster-peer-once",
            "cluster-not-connected"});
    if (linted != nullptr)
        out.why += " " + linted->message;
    if (linted != nullptr && linted->rule == "gossip-half-open" && !out.repair)
        for (const ShownPlace& port : std::vector(out.places))
            mend(out,
                m_view.files().insertItem(
                    port.place, alert_sending_detail::forUdp(m_view.files().linesOfItem(port.place))));
    if (!out.repair)
        addPeers(out);
    if (out.places.empty())
        show(out, server(node).place);
    return out;
}

/// Where none has any, each gets all, by the names that Prometheus calls them.
void Inquiry::addPeers(Cause& cause) const
{
    std::set<std::string> peers;
    for (const std::string& node : nodes(Kind::Prometheus))
        for (const auto& entry : server(node).prometheus.value_or(PrometheusSetup{}).alertmanagers)
            for (const Text& target : entry.targets.fixed)
                if (const auto told = m_view.reach(server(node), target, Kind::Alertmanager).servers; told.size() == 1)
                    peers.insert(
                        lint::hostAndPort(target.value).host + ":" + std::to_string(lint::gossipPortOf(*told.front())));
    const Nodes all = nodes(Kind::Alertmanager);
    const auto hasSome = [&](const std::string& node) {
        return server(node).flags.empty() || server(node).flag("cluster.peer") != nullptr;
    };
    if (peers.size() < 2 || std::ranges::any_of(all, hasSome))
        return;
    for (const std::string& node : all) {
        const auto& flags = server(node).flags;
        const Flag& last = *std::ranges::max_element(flags, {}, [&](const Flag& one) {
            return std::pair(one.value.place.line >= server(node).place.line, -one.value.place.line); // no timing's
        });
        if (m_subject.lab)
            mend(cause,
                m_view.files().replace(last.value.place, last.name + ":",
                    "cluster.peer: [" + joined(peers, ", ", yaml::quoteScalar) + "]" +
                        (m_view.files().lineAt(last.value.place).find('{') == std::string_view::npos ? "\n" +
                                    std::string(static_cast<std::size_t>(std::max(last.value.place.column, 1) - 1), ' ')
                                                                                                     : ", ") +
                        last.name + ":"));
        for (const std::string& peer : m_subject.lab ? std::set<std::string>() : peers)
            mend(cause, m_view.files().addElement(last.value.place, "--" + last.name, "--cluster.peer=" + peer));
    }
}

/// One of this kind came back without its data, before the harm.
Inquiry::Found Inquiry::dataLost(Kind kind) const
{
    Nodes lost = nodes(kind);
    std::erase_if(lost,
        [&](const std::string& node) { return m_seen.last(node, {kind::nodeWiped}, m_finding.harmAt) == nullptr; });
    const auto couldGiveBack = [&](const std::string& peer) {
        const Event* wiped = m_seen.last(lost.front(), {kind::nodeWiped}, m_finding.harmAt);
        return std::ranges::find(lost, peer) == lost.end() &&
            !m_seen.isAway(peer, Witness::timeOf(*wiped) + std::chrono::seconds{1});
    };
    if (lost.empty() || (kind == Kind::Alertmanager && std::ranges::any_of(nodes(kind), couldGiveBack)))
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
    for (const std::string& node : lost) {
        const Place& place = server(node).data.place;
        show(out, place.line > 0 ? place : server(node).place);
        if (m_subject.lab)
            mend(out, m_view.files().replace(place, "volume: false", "volume: true"));
    }
    return out;
}

} // namespace halab::deploy
