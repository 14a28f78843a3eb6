#include "drill/plan.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/wiring.h"
#include "drill/failure_effects.h"
#include "drill/scheduled_actions.h"
#include "drill/texts.h"

#include <algorithm>
#include <set>

namespace halab::drill {

namespace {

using std::chrono::milliseconds, std::chrono::minutes;
using FailureKind = DrillFailure::Kind;

/// The minimum duration of an injected failure. It is long enough for an alert to expire (4 minutes) and for the
/// alert's group to flush (5 minutes by default).
constexpr Duration failureDurationMin = minutes{11};
/// How long a drill run continues after the injected failures end. This gives Prometheus time to resend all alerts, and
/// Alertmanager time to flush the resulting new alert groups.
constexpr Duration recoveryTime = std::chrono::seconds{150};
/// The time between two restarts in a rolling restart. It is long enough for a restarted Alertmanager to receive its
/// alerts again.
constexpr Duration rollingRestartInterval = std::chrono::seconds{90};
/// Response times of a slow receiver: one shorter and one longer than the default peer timeout.
constexpr Duration shortReceiverDelay = std::chrono::seconds{5}, longReceiverDelay = std::chrono::seconds{20};

bool isServer(const DrillCluster& cluster, const std::string& name)
{
    const lab::NodeKind kind = nodeNamed(cluster, name)->kind;
    return kind == lab::NodeKind::Prometheus || kind == lab::NodeKind::Alertmanager;
}

/// Returns the drawn load balancers that get alerts. A mock for a Service or proxy is not one process that could
/// fail.
DrillNodeNames findUsedBalancers(const DrillCluster& cluster)
{
    DrillNodeNames out = nodesOf(cluster, lab::NodeKind::Balancer);
    const auto links = out.empty() ? std::vector<lab::LinkView>() : lab::wiringOf(cluster.nodes);
    std::erase_if(out, [&](const std::string& node) {
        return !nodeNamed(cluster, node)->plays.empty() || !std::ranges::contains(links, node, &lab::LinkView::to);
    });
    return out;
}

void addProcessFailures(const Scenario& scenario, std::vector<DrillFailure>& out)
{
    for (const lab::NodeKind kind : {lab::NodeKind::Prometheus, lab::NodeKind::Alertmanager}) {
        const DrillNodeNames nodes = nodesOf(scenario.cluster, kind);
        for (const std::string& node : nodes)
            for (const FailureKind failureKind :
                {FailureKind::Kill, FailureKind::Stop, FailureKind::Pause, FailureKind::Restart})
                out.push_back({.kind = failureKind, .names = {node}});
        // A restart resets the `for` timer, so the next restart waits until the alerts fire again.
        const Duration refireTime = std::chrono::ceil<minutes>(scenario.refireTime + restartDuration);
        if (nodes.size() > 1)
            out.push_back({.kind = FailureKind::RollingRestart,
                .names = nodes,
                .delay = kind == lab::NodeKind::Prometheus ? std::max(refireTime, rollingRestartInterval)
                                                           : rollingRestartInterval});
    }
    for (const std::string& node : findUsedBalancers(scenario.cluster))
        out.push_back({.kind = FailureKind::Kill, .names = {node}});
}

/// Adds outages and partitions for the machines that host servers or load balancers. With `isZone`, does the same for
/// zones, but skips an only zone, and zone failures that are equivalent to machine failures.
void addMachineOrZoneFailures(
    const DrillCluster& cluster, bool isZone, std::vector<DrillFailure>& outages, std::vector<DrillFailure>& partitions)
{
    DrillNodeNames domains = isZone ? cluster.site.zones : DrillNodeNames();
    for (const lab::MachineSpec& machine : isZone ? std::vector<lab::MachineSpec>() : cluster.site.machines)
        domains.push_back(machine.name);
    const DrillNodeNames balancers = findUsedBalancers(cluster);
    std::erase_if(domains, [&](const std::string& domain) {
        return std::ranges::none_of(nodesAt(cluster, isZone, domain),
            [&](const std::string& node) { return isServer(cluster, node) || std::ranges::contains(balancers, node); });
    });
    const auto isSingleMachine = [&](const std::string& zone) {
        const DrillNodeNames nodes = nodesAt(cluster, true, zone);
        return nodes == nodesAt(cluster, false, nodeNamed(cluster, nodes.front())->machine);
    };
    for (auto first = domains.begin(); first != domains.end(); ++first) {
        if (!isZone || (!isSingleMachine(*first) && cluster.site.zones.size() > 1))
            outages.push_back({.kind = isZone ? FailureKind::ZoneOff : FailureKind::MachineOff, .names = {*first}});
        for (auto second = first + 1; second != domains.end(); ++second)
            if (!isZone || !isSingleMachine(*first) || !isSingleMachine(*second))
                partitions.push_back({.kind = isZone ? FailureKind::ZonePartition : FailureKind::MachinePartition,
                    .names = {*first, *second}});
    }
}

void addLinkFailures(const DrillCluster& cluster, const DrillNodeNames& receivers, std::vector<DrillFailure>& out)
{
    const auto links = lab::wiringOf(cluster.nodes);
    const DrillNodeNames alertmanagers = nodesOf(cluster, lab::NodeKind::Alertmanager);
    const auto addCuts = [&](const DrillNodeNames& senders, const DrillNodeNames& destinations) {
        for (const std::string& from : senders)
            for (const std::string& to : destinations)
                if (std::ranges::any_of(
                        links, [&](const lab::LinkView& link) { return link.from == from && link.to == to; }))
                    out.push_back({.kind = FailureKind::Cut, .names = {from, to}});
    };
    addCuts(nodesOf(cluster, lab::NodeKind::Prometheus), alertmanagers);
    for (auto first = alertmanagers.begin(); first != alertmanagers.end(); ++first)
        for (auto second = first + 1; second != alertmanagers.end(); ++second)
            out.push_back({.kind = FailureKind::Cut, .names = {*first, *second}});
    if (alertmanagers.size() > 1)
        out.push_back({.kind = FailureKind::BlockUdp, .names = alertmanagers});
    addCuts(alertmanagers, receivers);
}

/// Looks for the test alert that is timed to notify just as the failures start. Returns when the baseline
/// (failure-free) run first delivered that alert. Falls back to Scenario::failuresAt.
Duration boundaryNotificationTime(const Scenario& scenario, const PromiseEvaluator& evaluator)
{
    for (const DrillNotification& expected : evaluator.expectedNotifications()) {
        const bool isNear = expected.at > scenario.failuresAt / 2 && expected.at < scenario.failuresAt + minutes{1};
        if (scenario.alerts[*expected.alertIndex].role == DrillTestAlert::Role::DueAtFailure && isNear)
            return expected.at;
    }
    return scenario.failuresAt;
}

/// Returns true if the failure can make requests from Prometheus hang. Its effect then depends on the phase of the
/// alert resend cycle. A single Alertmanager that hangs matters only with more than the default timeout.
bool makesRequestsHang(const Scenario& scenario, const DrillFailure& failure)
{
    const bool waitsLong = scenario.sendTimeout > std::chrono::seconds{10};
    const auto affects = [&](lab::NodeKind kind) {
        return std::ranges::contains(nodesOf(scenario.cluster, kind), failure.names.front());
    };
    return sectionOf({failure}) == DrillRow::Section::Machines || failure.kind == FailureKind::MachinePartition ||
        failure.kind == FailureKind::ZonePartition ||
        (failure.kind == FailureKind::Pause && waitsLong && affects(lab::NodeKind::Alertmanager)) ||
        (failure.kind == FailureKind::Cut && waitsLong && affects(lab::NodeKind::Prometheus));
}

/// Adds a caveat that names the drawn nodes, machines and zones which no single failure takes down or disturbs.
void nameUntriedParts(const Scenario& scenario, const PromiseEvaluator& evaluator, DrillReport& report)
{
    const DrillCluster& cluster = scenario.cluster;
    std::set<std::string> failedNodes, failedPlaces;
    for (const DrillFailure& failure : listSingleFailures(scenario, evaluator)) {
        if (sectionOf({failure}) == DrillRow::Section::Machines)
            failedPlaces.insert(failure.names.front());
        else if (failure.kind == FailureKind::Kill || failure.kind == FailureKind::FailingReceiver)
            failedNodes.insert(failure.names.front());
    }
    DrillNodeNames untried, unscraped;
    const auto links = lab::wiringOf(cluster.nodes);
    for (const lab::NodeSpec& node : cluster.nodes) {
        if (!node.start || !node.plays.empty() || node.isInvented || failedNodes.contains(node.name))
            continue;
        untried.push_back(node.name);
        if (node.kind == lab::NodeKind::Target && !std::ranges::contains(links, node.name, &lab::LinkView::to))
            unscraped.push_back(node.name);
    }
    for (const lab::MachineSpec& machine : cluster.site.machines)
        if (!failedPlaces.contains(machine.name) && !nodesAt(cluster, false, machine.name).empty())
            untried.push_back(machine.name);
    for (const std::string& zone : cluster.site.zones) {
        const DrillNodeNames nodes = nodesAt(cluster, true, zone);
        const auto failsAsMachine = [&](const std::string& machine) {
            return nodes == nodesAt(cluster, false, machine);
        };
        if (!nodes.empty() && !failedPlaces.contains(zone) && std::ranges::none_of(failedPlaces, failsAsMachine))
            untried.push_back(zone);
    }
    if (!untried.empty())
        report.caveats.push_back(formatText(I18n::tr("Not tried: the failure of %1."), {joined(untried)}));
    if (!unscraped.empty())
        report.caveats.push_back(
            formatText(I18n::tr("No Prometheus scrapes %1, so no alert can be about it."), {joined(unscraped)}));
}

} // namespace

DrillRun planBaselineRun(const Scenario& scenario)
{
    // The last test alert starts 3 minutes after the failures, and takes less than `failuresAt` to be delivered.
    const Duration end = scenario.failuresAt +
        std::max(deliveryDeadline, scenario.failuresAt + std::chrono::minutes{3}) + std::chrono::minutes{2};
    return {.failures = {}, .failureStart = scenario.failuresAt, .failureEnd = end, .end = end};
}

std::vector<DrillFailure> listSingleFailures(const Scenario& scenario, const PromiseEvaluator& evaluator)
{
    std::vector<DrillFailure> out, network;
    addProcessFailures(scenario, out);
    for (const bool isZone : {false, true})
        addMachineOrZoneFailures(scenario.cluster, isZone, out, network);
    const DrillNodeNames receivers = evaluator.usedReceivers();
    addLinkFailures(scenario.cluster, receivers, network);
    out.append_range(network);
    for (const std::string& node : receivers) {
        for (const Duration delay : {shortReceiverDelay, longReceiverDelay})
            out.push_back({.kind = FailureKind::SlowReceiver, .names = {node}, .delay = delay});
        out.push_back({.kind = FailureKind::FailingReceiver, .names = {node}});
    }
    for (DrillFailure& failure : out) {
        DrillNodeNames receiverNames;
        for (const DrillNotification& notification : evaluator.baseline().notifications)
            if (notification.receiverNode == failure.names.back() && notification.receiver != notification.receiverNode)
                appendUnique(receiverNames, notification.receiver);
        if (receiverNames.empty())
            continue;
        const lab::NodeSpec& node = *nodeNamed(scenario.cluster, failure.names.back());
        failure.displayName = node.hasGenericName ? formatShortList(receiverNames)
                                                  : node.name + " (" + formatShortList(receiverNames) + ")";
    }
    return out;
}

bool isTestedInPairs(const DrillFailure& failure)
{
    return failure.kind != FailureKind::Stop && failure.kind != FailureKind::RollingRestart &&
        !(failure.kind == FailureKind::SlowReceiver && failure.delay == shortReceiverDelay);
}

bool haveDistinctEffects(const DrillCluster& cluster, const DrillFailure& first, const DrillFailure& second)
{
    const auto isWithin = [&](const DrillFailure& small, const DrillFailure& large) {
        const FailureEffects smallEffects(cluster, {small}), largeEffects(cluster, {large});
        const auto isCovered = [&](const auto& ends) { return largeEffects.cutLinks.contains(ends); };
        if (!smallEffects.interrupted.empty())
            return std::ranges::includes(largeEffects.interrupted, smallEffects.interrupted);
        return !smallEffects.cutLinks.empty() && std::ranges::all_of(smallEffects.cutLinks, isCovered);
    };
    const auto isReceiverFailure = [](const DrillFailure& failure) {
        return failure.kind == DrillFailure::Kind::SlowReceiver || failure.kind == DrillFailure::Kind::FailingReceiver;
    };
    return !isWithin(first, second) && !isWithin(second, first) &&
        !(isReceiverFailure(first) && isReceiverFailure(second) && first.names == second.names);
}

DrillRow::Section sectionOf(const std::vector<DrillFailure>& failures)
{
    if (failures.size() != 1)
        return failures.empty() ? DrillRow::Section::Baseline : DrillRow::Section::Pairs;
    const DrillFailure::Kind kind = failures.front().kind;
    if (kind <= DrillFailure::Kind::RollingRestart)
        return DrillRow::Section::Programs;
    return kind <= DrillFailure::Kind::ZoneOff ? DrillRow::Section::Machines : DrillRow::Section::Network;
}

FailedPart failedPartOf(const DrillCluster& cluster, const std::vector<DrillFailure>& failures)
{
    if (failures.size() != 1)
        return failures.empty() ? FailedPart::Nothing : FailedPart::TwoParts;
    const DrillFailure& failure = failures.front();
    const auto affectsOnly = [&](lab::NodeKind kind) {
        return std::ranges::all_of(failure.names,
            [&](const std::string& name) { return std::ranges::contains(nodesOf(cluster, kind), name); });
    };
    switch (failure.kind) {
    case FailureKind::MachineOff:
        return FailedPart::Machine;
    case FailureKind::ZoneOff:
        return FailedPart::Zone;
    case FailureKind::MachinePartition:
    case FailureKind::ZonePartition:
    case FailureKind::Cut:
        return FailureEffects(cluster, failures).cutsGossip(cluster) ? FailedPart::GossipLink : FailedPart::OtherLink;
    case FailureKind::BlockUdp:
        return FailedPart::GossipLink;
    case FailureKind::SlowReceiver:
    case FailureKind::FailingReceiver:
        return FailedPart::Receiver;
    default:
        if (affectsOnly(lab::NodeKind::Prometheus))
            return FailedPart::Prometheus;
        return affectsOnly(lab::NodeKind::Alertmanager) ? FailedPart::Alertmanager : FailedPart::Balancer;
    }
}

bool isTypicalFailure(const DrillCluster& cluster, const DrillFailure& failure)
{
    const FailedPart part = failedPartOf(cluster, {failure});
    return failure.kind == FailureKind::Kill || failure.kind == FailureKind::FailingReceiver ||
        part == FailedPart::Machine || part == FailedPart::Zone ||
        (part == FailedPart::GossipLink && failure.kind != FailureKind::BlockUdp);
}

std::vector<DrillRun> planRuns(const Scenario& scenario, const PromiseEvaluator& evaluator,
    const std::vector<DrillFailure>& failures, bool isBrief)
{
    const DrillFailure& failure = failures.front();
    const Duration boundary = boundaryNotificationTime(scenario, evaluator),
                   before = std::chrono::floor<std::chrono::seconds>(boundary) - std::chrono::seconds{2};
    const bool isThorough = !isBrief && failures.size() == 1;
    const FailureEffects effects(scenario.cluster, failures);
    std::vector<Duration> startTimes{before};
    const auto isKilled = [&](const std::string& node) { return effects.killed.contains(node); };
    if (isThorough && std::ranges::any_of(nodesOf(scenario.cluster, lab::NodeKind::Alertmanager), isKilled))
        startTimes.push_back(boundary + milliseconds{10}); // before the notification log entry is gossiped
    if (isThorough && (makesRequestsHang(scenario, failure) || failure.kind == FailureKind::Restart))
        startTimes.push_back(before + std::chrono::seconds{30});
    if (isThorough && makesRequestsHang(scenario, failure))
        startTimes.push_back(before + std::chrono::seconds{60});
    const bool isRestart = failure.kind == FailureKind::Restart || failure.kind == FailureKind::RollingRestart;
    const Duration rolloutDuration =
        failure.kind == FailureKind::RollingRestart ? std::ssize(failure.names) * failure.delay : Duration{};
    std::vector<DrillRun> out;
    for (const Duration at : startTimes) {
        Duration until = at + std::max(failureDurationMin, rolloutDuration + minutes{3});
        for (const DrillNotification& expected : evaluator.expectedNotifications())
            until = std::max(until, expected.at + minutes{1});
        const bool includesRecovery = isThorough && out.empty() && !isRestart;
        out.push_back({.failures = failures,
            .failureStart = at,
            .failureEnd = until,
            .end = until + (includesRecovery ? recoveryTime : Duration{})});
    }
    return out;
}

std::vector<DrillRun> planLongHoldRuns(
    const Scenario& scenario, const PromiseEvaluator& evaluator, const std::vector<DrillFailure>& failures)
{
    constexpr Duration alertExpiry = std::chrono::seconds{4 * 60 + 5};
    std::vector<DrillRun> out;
    if (!restartsEveryPrometheus(scenario.cluster, failures))
        return out;
    const auto& notifications = evaluator.baseline().notifications;
    const Duration untilExpiry = (std::ssize(failures.front().names) - 1) * failures.front().delay + alertExpiry;
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        const DrillTestAlert& alert = scenario.alerts[i];
        const auto first = std::ranges::find(notifications, std::optional(i), &DrillNotification::alertIndex);
        if (alert.role != DrillTestAlert::Role::LongHold || first == notifications.end())
            continue;
        // In the worst case, the group flushes just after the alert of the last server has expired.
        const Duration interval = std::clamp<Duration>(alert.groupInterval, std::chrono::seconds{1}, deliveryDeadline);
        const Duration flush = first->at + ((untilExpiry + minutes{1}) / interval + 1) * interval,
                       end = flush + minutes{2};
        out.push_back({.failures = failures, .failureStart = flush - untilExpiry, .failureEnd = end, .end = end});
    }
    return out;
}

void addPlanNotes(const Scenario& scenario, const PromiseEvaluator& evaluator, DrillReport& report)
{
    report.assumptions.push_back(
        I18n::tr("A failure normally lasts 11 minutes, and a restart takes 10 s. An alert that is "
                 "15 minutes late counts as lost, and so does the news of a failure."));
    report.assumptions.push_back(I18n::tr(
        "Only your rules can tell of a failure. Other monitoring and the metrics of real targets are missing."));
    if (evaluator.hasHeartbeat())
        report.assumptions.push_back(I18n::tr("Somebody is notified when a heartbeat is 2 minutes overdue."));
    DrillNodeNames undelivered, unused = nodesOf(scenario.cluster, lab::NodeKind::Receiver), unplaced;
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        const auto isForAlert = [&](const DrillNotification& expected) { return expected.alertIndex == i; };
        if (scenario.alerts[i].role == DrillTestAlert::Role::DueAtFailure &&
            std::ranges::none_of(evaluator.expectedNotifications(), isForAlert))
            undelivered.push_back(scenario.alerts[i].name);
    }
    std::erase_if(unused,
        [used = evaluator.usedReceivers()](const std::string& node) { return std::ranges::contains(used, node); });
    for (const lab::NodeSpec& node : scenario.cluster.nodes)
        if (node.start && node.machine.empty() && isServer(scenario.cluster, node.name))
            unplaced.push_back(node.name);
    const auto addNote = [&](const DrillNodeNames& names, const std::string& sentence) {
        if (!names.empty())
            report.notTested.push_back(formatText(sentence, {formatShortList(names)}));
    };
    addNote(scenario.jobsWithoutTargets,
        I18n::tr("Whether the targets of these jobs tell of a failure. Service discovery finds none here: %1."));
    addNote(undelivered, I18n::tr("Alerts that reach nobody even without a failure: %1."));
    addNote(unused, I18n::tr("Failures of receivers that got no notification: %1."));
    addNote(unplaced, I18n::tr("The loss of the machines of these servers, which are not known: %1."));
    report.notTested.push_back(
        I18n::tr("Failures of DNS, disks, clocks, targets, Services, proxies and stores. Restarts "
                 "with a new address. Alerts that end."));
    nameUntriedParts(scenario, evaluator, report);
}

} // namespace halab::drill
