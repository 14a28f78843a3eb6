#include "drill/plan.h"

#include "base/ranges.h"
#include "base/words.h"
#include "cluster/nodes/wiring.h"
#include "drill/cues.h"
#include "drill/damage.h"
#include "drill/words.h"

#include <algorithm>

namespace halab::lab::drill {

namespace plan_detail {

using std::chrono::milliseconds, std::chrono::minutes, std::chrono::seconds;
using Kind = Failure::Kind;

/// Long enough for an alert to expire (4 minutes) and for its group to flush (5 minutes by default).
constexpr Duration lasting = minutes{11};
/// How long a run continues after the failures end, so that all alerts are resent and their new groups flush.
constexpr Duration afterwards = seconds{150};
/// Long enough for a restarted Alertmanager to receive its alerts again.
constexpr Duration turnDistance = seconds{90};
constexpr Duration shortDelay = seconds{5}, longDelay = seconds{20}; ///< Below and above the default peer timeout.

bool isServer(const Cluster& cluster, const std::string& name)
{
    const NodeKind kind = nodeNamed(cluster, name)->kind;
    return kind == NodeKind::Prometheus || kind == NodeKind::Alertmanager;
}

void addPrograms(const Scenario& scenario, std::vector<Failure>& out)
{
    for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager}) {
        const Names nodes = nodesOf(scenario.cluster, kind);
        for (const std::string& node : nodes)
            for (const Kind what : {Kind::Kill, Kind::Stop, Kind::Pause, Kind::Restart})
                out.push_back({.kind = what, .names = {node}});
        // A restart resets the `for` timer, so the next restart waits until the alerts fire again.
        const Duration refiring = std::chrono::ceil<minutes>(scenario.refiring + restartTakes);
        if (nodes.size() > 1)
            out.push_back({.kind = Kind::RestartInTurn,
                .names = nodes,
                .span = kind == NodeKind::Prometheus ? std::max(refiring, turnDistance) : turnDistance});
    }
}

/// Adds outages and partitions of the machines, or zones, that host servers. Skips zone failures that are equivalent to
/// machine failures.
void addPlaces(const Cluster& cluster, bool isZone, std::vector<Failure>& offs, std::vector<Failure>& cuts)
{
    Names places = isZone ? cluster.site.zones : Names();
    for (const MachineSpec& machine : isZone ? std::vector<MachineSpec>() : cluster.site.machines)
        places.push_back(machine.name);
    std::erase_if(places, [&](const std::string& place) {
        return std::ranges::none_of(
            nodesAt(cluster, isZone, place), [&](const std::string& node) { return isServer(cluster, node); });
    });
    const auto isMachine = [&](const std::string& zone) {
        const Names nodes = nodesAt(cluster, true, zone);
        return nodes == nodesAt(cluster, false, nodeNamed(cluster, nodes.front())->machine);
    };
    for (auto one = places.begin(); one != places.end(); ++one) {
        if (!isZone || (!isMachine(*one) && places.size() > 1))
            offs.push_back({.kind = isZone ? Kind::ZoneOff : Kind::MachineOff, .names = {*one}});
        for (auto other = one + 1; other != places.end(); ++other)
            if (!isZone || !isMachine(*one) || !isMachine(*other))
                cuts.push_back({.kind = isZone ? Kind::ZonesApart : Kind::MachinesApart, .names = {*one, *other}});
    }
}

void addLinks(const Cluster& cluster, const Names& receivers, std::vector<Failure>& out)
{
    Exercise exercise;
    exercise.nodes = cluster.nodes;
    const auto links = wiringOf(exercise);
    const Names alertmanagers = nodesOf(cluster, NodeKind::Alertmanager);
    const auto addCuts = [&](const Names& senders, const Names& others) {
        for (const std::string& from : senders)
            for (const std::string& to : others)
                if (std::ranges::any_of(
                        links, [&](const LinkView& link) { return link.from == from && link.to == to; }))
                    out.push_back({.kind = Kind::Cut, .names = {from, to}});
    };
    addCuts(nodesOf(cluster, NodeKind::Prometheus), alertmanagers);
    for (auto one = alertmanagers.begin(); one != alertmanagers.end(); ++one)
        for (auto other = one + 1; other != alertmanagers.end(); ++other)
            out.push_back({.kind = Kind::Cut, .names = {*one, *other}});
    if (alertmanagers.size() > 1)
        out.push_back({.kind = Kind::BlockUdp, .names = alertmanagers});
    addCuts(alertmanagers, receivers);
}

/// Returns when the baseline run first delivers the DueAtFailure test alert. Falls back to Scenario::failuresAt.
Duration edgeOf(const Scenario& scenario, const Judges& judges)
{
    for (const Notification& due : judges.due()) {
        const bool isNear = due.at > scenario.failuresAt / 2 && due.at < scenario.failuresAt + minutes{1};
        if (scenario.alerts[*due.alert].part == TestAlert::Part::Edge && isNear)
            return due.at;
    }
    return scenario.failuresAt;
}

/// Returns true if the failure can make requests from Prometheus hang. Its effect then depends on the phase of the
/// alert resend cycle.
bool makesWait(const Cluster& cluster, const Failure& failure)
{
    const auto is = [&](NodeKind kind) { return containsValue(nodesOf(cluster, kind), failure.names.front()); };
    return sectionOf({failure}) == Row::Section::Machines || failure.kind == Kind::MachinesApart ||
        failure.kind == Kind::ZonesApart || (failure.kind == Kind::Pause && is(NodeKind::Alertmanager)) ||
        (failure.kind == Kind::Cut && is(NodeKind::Prometheus));
}

} // namespace plan_detail

Run usualRun(const Scenario& scenario)
{
    // The last test alert starts 3 minutes after the failures, and takes less than `failuresAt` to be delivered.
    const Duration end = scenario.failuresAt + std::max(patience, scenario.failuresAt + std::chrono::minutes{3}) +
        std::chrono::minutes{2};
    return {.failures = {}, .at = scenario.failuresAt, .until = end, .end = end};
}

std::vector<Failure> singleFailures(const Scenario& scenario, const Judges& judges)
{
    using namespace plan_detail;
    std::vector<Failure> out, network;
    addPrograms(scenario, out);
    for (const bool isZone : {false, true})
        addPlaces(scenario.cluster, isZone, out, network);
    const Names receivers = judges.usedReceivers();
    addLinks(scenario.cluster, receivers, network);
    out.insert(out.end(), network.begin(), network.end());
    for (const std::string& node : receivers) {
        for (const Duration delay : {shortDelay, longDelay})
            out.push_back({.kind = Kind::SlowReceiver, .names = {node}, .span = delay});
        out.push_back({.kind = Kind::FailingReceiver, .names = {node}});
    }
    for (Failure& failure : out) {
        Names called;
        for (const Notification& one : judges.usual().notifications)
            if (one.node == failure.names.back() && one.receiver != one.node)
                addOnce(called, one.receiver);
        failure.receivers = fewOf(called);
    }
    return out;
}

bool joinsPairs(const Failure& failure)
{
    using namespace plan_detail;
    return failure.kind != Kind::Stop && failure.kind != Kind::RestartInTurn &&
        !(failure.kind == Kind::SlowReceiver && failure.span == shortDelay);
}

bool areDistinct(const Cluster& cluster, const Failure& one, const Failure& other)
{
    const auto isWithin = [&](const Failure& small, const Failure& large) {
        const Damage its(cluster, {small}), all(cluster, {large});
        const auto isCovered = [&](const auto& ends) { return all.cut.contains(ends); };
        if (!its.away.empty())
            return std::ranges::includes(all.away, its.away);
        return !its.cut.empty() && std::ranges::all_of(its.cut, isCovered);
    };
    const auto isOfReceiver = [](const Failure& failure) {
        return failure.kind == Failure::Kind::SlowReceiver || failure.kind == Failure::Kind::FailingReceiver;
    };
    return !isWithin(one, other) && !isWithin(other, one) &&
        !(isOfReceiver(one) && isOfReceiver(other) && one.names == other.names);
}

Row::Section sectionOf(const std::vector<Failure>& failures)
{
    if (failures.size() != 1)
        return failures.empty() ? Row::Section::Nothing : Row::Section::Pairs;
    const Failure::Kind kind = failures.front().kind;
    if (kind <= Failure::Kind::RestartInTurn)
        return Row::Section::Programs;
    return kind <= Failure::Kind::ZoneOff ? Row::Section::Machines : Row::Section::Network;
}

std::vector<Run> runsOf(
    const Scenario& scenario, const Judges& judges, const std::vector<Failure>& failures, bool isBrief)
{
    using namespace plan_detail;
    const Failure& failure = failures.front();
    const Duration edge = edgeOf(scenario, judges), before = std::chrono::floor<seconds>(edge) - seconds{2};
    const bool isThorough = !isBrief && failures.size() == 1;
    const Damage damage(scenario.cluster, failures);
    std::vector<Duration> moments{before};
    const auto isKilled = [&](const std::string& node) { return damage.killed.contains(node); };
    if (isThorough && std::ranges::any_of(nodesOf(scenario.cluster, NodeKind::Alertmanager), isKilled))
        moments.push_back(edge + milliseconds{10}); // before the notification log entry is gossiped
    if (isThorough && (makesWait(scenario.cluster, failure) || failure.kind == Kind::Restart))
        moments.push_back(before + seconds{30});
    if (isThorough && makesWait(scenario.cluster, failure))
        moments.push_back(before + seconds{60});
    const bool isRestart = failure.kind == Kind::Restart || failure.kind == Kind::RestartInTurn;
    const Duration turns = failure.kind == Kind::RestartInTurn ? std::ssize(failure.names) * failure.span : Duration{};
    std::vector<Run> out;
    for (const Duration at : moments) {
        Duration until = at + std::max(lasting, turns + minutes{3});
        for (const Notification& due : judges.due())
            until = std::max(until, due.at + minutes{1});
        const bool ends = isThorough && out.empty() && !isRestart;
        out.push_back(
            {.failures = failures, .at = at, .until = until, .end = until + (ends ? afterwards : Duration{})});
    }
    return out;
}

void tellOfPlan(const Scenario& scenario, const Judges& judges, Report& report)
{
    report.assumed.push_back(
        Words::tr("A failure lasts at least 11 minutes, and a restart takes 10 s. An alert that is "
                  "15 minutes late counts as lost, and so does the news of a failure."));
    report.assumed.push_back(Words::tr(
        "Only your rules can tell of a failure. Other monitoring and the metrics of real targets are missing."));
    if (judges.hasHeartbeat())
        report.assumed.push_back(Words::tr("Somebody is notified when a heartbeat is 2 minutes overdue."));
    Names silent, unused = nodesOf(scenario.cluster, NodeKind::Receiver), unplaced;
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        const auto isIts = [&](const Notification& due) { return due.alert == i; };
        if (scenario.alerts[i].part == TestAlert::Part::Edge && std::ranges::none_of(judges.due(), isIts))
            silent.push_back(scenario.alerts[i].name);
    }
    std::erase_if(
        unused, [used = judges.usedReceivers()](const std::string& node) { return containsValue(used, node); });
    for (const NodeSpec& node : scenario.cluster.nodes)
        if (node.start && node.machine.empty() && plan_detail::isServer(scenario.cluster, node.name))
            unplaced.push_back(node.name);
    const auto tell = [&](const Names& names, const std::string& sentence) {
        if (!names.empty())
            report.notTried.push_back(filled(sentence, {fewOf(names)}));
    };
    tell(scenario.blindJobs,
        Words::tr("Whether the targets of these jobs tell of a failure. Service discovery finds none here: %1."));
    tell(silent, Words::tr("Alerts that reach nobody even without a failure: %1."));
    tell(unused, Words::tr("Failures of receivers that got no notification: %1."));
    tell(unplaced, Words::tr("The loss of the machines of these servers, which are not known: %1."));
    report.notTried.push_back(Words::tr("Failures of DNS, disks, clocks, targets, load balancers and stores. Restarts "
                                        "with a new address. Alerts that end."));
}

} // namespace halab::lab::drill
