#include "drill/scenario.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/wiring.h"
#include "drill/failure_effects.h"
#include "drill/idle_rules.h"
#include "drill/idle_targets.h"
#include "drill/symmetry.h"
#include "drill/test_files.h"
#include "drill/texts.h"
#include "host/world.h"

#include <algorithm>

namespace halab::drill {

namespace {

using std::chrono::minutes;
using Part = DrillTestAlert::Role;

constexpr std::size_t alertPathsMax = 12;
/// Fewer idle rules than this cost little time, so they stay, and recordings show the rule files as they are.
constexpr std::size_t idleRulesMin = 20;
/// The failure drill shortens a test alert's `for` duration to this limit. If the Prometheus servers have different
/// values, the limit applies to the shortest value. The other values are reduced by the same amount.
constexpr Duration holdDurationMax = minutes{2};
constexpr Duration longHoldMax = minutes{15}; ///< The longest `for` that fits into the baseline run.
/// Limit on the time that an alert may need to cause its first notification. The drill does not test slower alerts.
constexpr Duration timeToNotifyMax = minutes{30};
/// The earliest time in a drill run at which a test alert starts. By then, the Alertmanagers have formed a cluster and
/// have received the drill's first silence.
constexpr Duration firstAlertStart = std::chrono::seconds{30};
/// The time between the delivery of the first test alerts and the start of the injected failures.
constexpr Duration notifiedAlertAge = std::chrono::seconds{90};
/// The last test alerts start this long after the failures begin. By then the failures have caused alerts of their own,
/// which may inhibit the test alerts.
constexpr Duration lateAlertOffset = minutes{3};

/// Returns by how much the drill shortens the `for` duration of the alerting rule. This is the excess over
/// holdDurationMax, or zero.
Duration holdReduction(const AlertPath& path) { return std::max(path.holdDuration() - holdDurationMax, Duration{}); }

/// Returns the worst-case time from when the alert's condition becomes true until the first Prometheus fires the alert.
Duration timeToFire(const AlertPath& path)
{
    Duration out = Duration::max();
    for (const AlertSource& source : path.sources)
        out = std::min(out, source.detectionDelayMax() + source.rule->holdDuration - holdReduction(path));
    return out;
}

/// Returns the worst-case time from when an alerting rule's condition becomes true until all receivers are notified.
Duration timeToNotify(const AlertPath& path)
{
    Duration wait{};
    for (const alertmanager::Route* route : path.routes)
        wait = std::max(wait, route->options().groupWait);
    return std::chrono::ceil<std::chrono::seconds>(timeToFire(path) + wait);
}

/// Removes the alert paths for which `shouldExclude` returns true. Adds `sentence` to Scenario::notTested, with %1
/// replaced by the alert names of the removed paths. The note omits a path that relies on guessed series labels and
/// reaches no receiver.
void excludePaths(std::vector<AlertPath>& paths, const std::function<bool(const AlertPath&)>& shouldExclude,
    const std::string& sentence, Scenario& scenario)
{
    std::vector<std::string> names;
    std::vector<AlertPath> kept;
    for (AlertPath& path : paths) {
        if (!shouldExclude(path)) {
            kept.push_back(std::move(path));
        } else if (path.assumedLabels.empty() || !path.routes.empty()) {
            names.push_back(path.alertName);
            names.append_range(path.equivalentRules);
        }
    }
    paths = std::move(kept);
    if (!names.empty())
        scenario.notTested.push_back(formatText(sentence, {formatShortList(names)}));
}

/// Removes the alert paths (from a rule to its receivers) that cannot be tested, and keeps at most alertPathsMax.
/// Reports the removed paths in `scenario.notTested`.
void selectPaths(std::vector<AlertPath>& paths, Scenario& scenario)
{
    excludePaths(paths, &AlertPath::dropsTestLabels,
        I18n::tr("Alerts whose relabelling drops the labels of the drill: %1."), scenario);
    excludePaths(
        paths, [](const AlertPath& path) { return timeToNotify(path) > timeToNotifyMax; },
        I18n::tr("Alerts whose intervals add up to more than 30 minutes: %1."), scenario);
    std::size_t count = 0; // always keep the first path, to show the problem if no path has a receiver
    excludePaths(
        paths, [&](const AlertPath& path) { return ++count > 1 && path.routes.empty(); },
        I18n::tr("Alerts that your configuration sends to nobody: %1."), scenario);
    count = 0;
    excludePaths(
        paths, [&](const AlertPath& /*path*/) { return ++count > alertPathsMax; },
        I18n::tr("Alerts that take further ways, beyond the first 12: %1."), scenario);
}

void addTestAlert(const AlertPath& path, Part role, Duration startsAt, Scenario& scenario, std::vector<TestRule>& rules)
{
    const std::size_t index = scenario.alerts.size();
    DrillTestAlert alert{.name = path.alertName,
        .role = role,
        .startsAt = std::chrono::floor<std::chrono::seconds>(startsAt),
        .equivalentRules = path.equivalentRules};
    alert.groupInterval = path.routes.empty() ? Duration{} : path.routes.front()->options().groupInterval;
    alert.repeatInterval = Duration::max();
    for (const alertmanager::Route* route : path.routes)
        alert.repeatInterval = std::min(alert.repeatInterval, route->options().repeatInterval);
    for (const AlertSource& source : path.sources) {
        alert.servers.push_back(source.server->name);
        if (source.needsExporter)
            alert.exporter = source.target->node;
        if (alert.labels.empty() && !source.sentLabels.empty())
            alert.labels = source.sentLabels.front();
        rules.push_back({.source = &source,
            .alertIndex = role == Part::SharedGroup ? std::nullopt : std::optional(index),
            .startsAt = SimulatedOptions().start + alert.startsAt,
            .holdDuration = role == Part::LongHold ? std::min(source.rule->holdDuration, longHoldMax)
                                                   : source.rule->holdDuration - holdReduction(path)});
    }
    alert.labels.set(alertIndexLabel, role == Part::SharedGroup ? std::string() : std::to_string(index));
    if (const ServerInventory::Target* target = path.sources.front().target) {
        alert.job = target->labels.get("job");
        alert.instance = target->labels.get("instance");
    }
    scenario.alerts.push_back(std::move(alert));
}

/// Schedules the test alerts and returns their rules.
/// Each path from a rule to its receivers gets five alerts. They are at different stages when the failures start:
/// delivered, about to be delivered, pending, just starting and not yet started.
/// A path may also get an alert that shares its group with other alerts. The first path also gets two silenced alerts.
std::vector<TestRule> addTestAlerts(const std::vector<AlertPath>& paths, Scenario& scenario)
{
    for (const AlertPath& path : paths) {
        scenario.failuresAt = std::max(scenario.failuresAt, firstAlertStart + timeToNotify(path) + notifiedAlertAge);
        scenario.refireTime = std::max(scenario.refireTime, timeToFire(path));
    }
    const Duration at = scenario.failuresAt;
    std::vector<TestRule> out;
    std::vector<std::string> usedGroups;
    for (const AlertPath& path : paths) {
        const Duration leadTime = timeToNotify(path);
        addTestAlert(path, Part::Plain, at - leadTime - notifiedAlertAge, scenario, out);
        addTestAlert(path, Part::DueAtFailure, at - leadTime, scenario, out);
        for (const Duration startsAt : {at - leadTime / 2, at, at + lateAlertOffset})
            addTestAlert(path, Part::Plain, startsAt, scenario, out);
        // Two test alerts in one group would wait for each other.
        const auto isTaken = [&](const std::string& group) { return std::ranges::contains(usedGroups, group); };
        if (!path.sharedGroupKeys.empty() && std::ranges::none_of(path.sharedGroupKeys, isTaken)) {
            usedGroups.append_range(path.sharedGroupKeys);
            addTestAlert(path, Part::SharedGroup, at + lateAlertOffset, scenario, out);
        }
    }
    addTestAlert(paths.front(), Part::Silenced, at - timeToNotify(paths.front()) - notifiedAlertAge, scenario, out);
    addTestAlert(paths.front(), Part::SilencedLater, at + lateAlertOffset, scenario, out);
    return out;
}

/// Adds test alerts for the longest `for` that a restart resets, and for the shortest that it can restore.
void addLongHoldAlerts(const std::vector<AlertPath>& rulePaths, const std::vector<AlertPath>& tested,
    Scenario& scenario, std::vector<TestRule>& rules)
{
    const AlertPath *reset = nullptr, *restored = nullptr;
    for (const AlertPath& path : rulePaths) {
        const Duration hold = path.holdDuration();
        if (hold <= holdDurationMax || path.isHeartbeat || !std::ranges::contains(tested, path.key, &AlertPath::key))
            continue;
        scenario.shortensHold = true;
        if (hold < restoredHoldMin && (reset == nullptr || hold > reset->holdDuration()))
            reset = &path;
        if (hold >= restoredHoldMin && (restored == nullptr || hold < restored->holdDuration()))
            restored = &path;
    }
    for (const AlertPath* path : {reset, restored})
        if (path != nullptr)
            addTestAlert(*path, Part::LongHold, firstAlertStart, scenario, rules);
}

/// Returns the Alertmanagers that neither get alerts from `senders` nor gossip with one that does. Returns an empty
/// list if the configurations name no Alertmanager directly.
std::vector<std::string> findUnrelatedAlertmanagers(
    const DrillCluster& cluster, const std::vector<std::string>& senders)
{
    const auto groups = lab::peerGroupsOf(cluster.nodes);
    const DrillNodeNames all = nodesOf(cluster, lab::NodeKind::Alertmanager);
    DrillNodeNames out = all;
    for (const lab::LinkView& link : lab::wiringOf(cluster.nodes))
        if (link.layer == lab::LinkLayer::Alert && std::ranges::contains(senders, link.from))
            std::erase_if(out, [&](const std::string& node) { return groups.at(node) == groups.at(link.to); });
    return out == all ? DrillNodeNames() : out;
}

std::vector<std::string> findJobsWithoutTargets(const ServerInventory& servers)
{
    std::vector<std::string> out, scraped;
    for (const ServerInventory::Prometheus& server : servers.prometheus) {
        for (const ServerInventory::Target& target : server.targets)
            if (!target.server.empty())
                appendUnique(scraped, target.server);
        for (const prometheus::ScrapeConfig& job : server.config.scrapeConfigs)
            if (job.staticConfigs.empty() &&
                !std::ranges::contains(server.targets, job.jobName, &ServerInventory::Target::job))
                appendUnique(out, job.jobName);
    }
    if (scraped.size() == servers.prometheus.size() + servers.alertmanagers.size())
        out.clear();
    return out;
}

/// Removes the rules and targets of `server` that cannot change the drill's result, if there are many.
void removeIdleWork(const ServerInventory::Prometheus& server, const std::vector<TestRule>& rules, Scenario& scenario)
{
    const auto idleRules = findIdleRules(server);
    if (idleRules.size() >= idleRulesMin) {
        removeRules(scenario.cluster, server, [&](const std::string& name) { return idleRules.contains(name); });
        appendUnique(scenario.assumptions, I18n::tr("Rules whose metrics no mock exports are not evaluated."));
    }
    if (dropIdleTargets(scenario, server, idleRules, rules))
        appendUnique(scenario.assumptions,
            I18n::tr("Healthy targets that no failure reaches and no rule counts are not scraped."));
}

void addScenarioAssumptions(const std::vector<AlertPath>& paths, Scenario& scenario)
{
    std::vector<std::string> copied, equivalent, shortened, targetless, labels;
    for (const AlertPath& path : paths) {
        copied.push_back(path.alertName);
        equivalent.append_range(path.equivalentRules);
        if (holdReduction(path) > Duration{})
            shortened.push_back(path.alertName);
        if (path.sources.front().target == nullptr)
            targetless.push_back(path.alertName);
        if (!path.assumedLabels.empty())
            labels.push_back(path.alertName + path.assumedLabels.toString());
    }
    std::erase_if(equivalent, [&](const std::string& name) { return std::ranges::contains(copied, name); });
    const auto addAssumption = [&](const std::vector<std::string>& names, const std::string& sentence) {
        if (!names.empty())
            scenario.assumptions.push_back(formatText(sentence, {formatShortList(names)}));
    };
    addAssumption(copied,
        I18n::tr("Copies of these rules were made to fire, on each server that has the rule and its target: %1. The "
                 "copies inhibit nothing, and do not wait for each other in a group."));
    addAssumption(equivalent, I18n::tr("These alerts take the same ways, so they were not made to fire: %1."));
    addAssumption(shortened,
        I18n::tr("The “for” of these alerts was shortened to 2 minutes: %1. Restarts of Prometheus are also tried with "
                 "a real “for” of up to 15 minutes."));
    addAssumption(
        targetless, I18n::tr("No target is known for these alerts, so all servers with the rule see their cause: %1."));
    addAssumption(labels, I18n::tr("These alerts got labels that your routes ask for: %1."));
    scenario.assumptions.push_back(I18n::tr("Each run begins on Thursday, 1 January 2026, at 00:00 UTC. Each route "
                                            "counts as active, unless it is muted all week."));
}

} // namespace

Scenario withOnlyAlert(Scenario scenario, std::optional<std::size_t> alertIndex)
{
    std::optional<std::string> indexLabel;
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        if (i == alertIndex)
            indexLabel = scenario.alerts[i].labels.get(alertIndexLabel);
        else
            scenario.alerts[i].role = Part::Plain; // gets no silence
    }
    for (lab::NodeSpec& node : scenario.cluster.nodes)
        keepTestRules(node, indexLabel);
    return scenario;
}

Result<Scenario> buildScenario(DrillCluster cluster, std::uint64_t seed)
{
    for (lab::NodeSpec& node : cluster.nodes) // a kill must lose the same state as in the real Alertmanager
        if (node.kind == lab::NodeKind::Alertmanager)
            node.arguments = lab::withFlags(node.arguments, {{"data.snapshots-only", {}}});
    cluster.site = cluster.site.completedBy(cluster.nodes);
    const auto servers = inspectServers(cluster, seed);
    HALAB_TRY(servers);
    if (servers->prometheus.empty() || servers->alertmanagers.empty())
        return fail(ErrorKind::NotFound, I18n::tr("A drill needs a Prometheus and an Alertmanager."));
    for (const ServerInventory::Prometheus& server : servers->prometheus)
        if (server.discoversNoAlertmanager)
            return fail(ErrorKind::Unsupported,
                formatText(I18n::tr("%1 looks for Alertmanagers by service discovery, which finds none here."),
                    {server.name}));
    Scenario out{.cluster = std::move(cluster), .seed = seed, .jobsWithoutTargets = findJobsWithoutTargets(*servers)};
    for (const ServerInventory::Prometheus& server : servers->prometheus)
        for (const prometheus::AlertmanagerConfig& entry : server.config.alertmanagers)
            out.sendTimeout = std::max(out.sendTimeout, entry.timeout);
    auto [paths, heartbeats] = findAlertPaths(*servers);
    out.heartbeats = std::move(heartbeats);
    if (paths.empty())
        return fail(ErrorKind::NotFound, I18n::tr("No Prometheus has an alerting rule that could be made to fire."));
    selectPaths(paths, out);
    if (paths.empty())
        return fail(ErrorKind::Unsupported, I18n::tr("No alert can be tried.") + " " + out.notTested.front());
    std::vector<TestRule> rules = addTestAlerts(paths, out);
    out.unrelatedAlertmanagers = findUnrelatedAlertmanagers(out.cluster, out.alerts.front().servers);
    const auto rulePaths = findRulePaths(*servers);
    addLongHoldAlerts(rulePaths, paths, out, rules);
    out.interchangeableNodes = findInterchangeableNodes(out, *servers);
    out.readMetrics = findReadMetrics(*servers);
    for (const ServerInventory::Prometheus& server : servers->prometheus)
        removeIdleWork(server, rules, out);
    HALAB_TRY(installTestRules(out.cluster, *servers, rules));
    addScenarioAssumptions(paths, out);
    return out;
}

} // namespace halab::drill
