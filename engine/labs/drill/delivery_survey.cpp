#include "drill/delivery_survey.h"

#include "base/append_unique.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "drill/idle_targets.h"
#include "drill/run_simulator.h"
#include "drill/test_files.h"
#include "drill/texts.h"
#include "explain/weekly_schedule.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>

namespace halab::drill {

namespace {

using DeliveryState = DeliveryOutcome::State;

constexpr std::size_t probesMax = 300;
constexpr Duration probeStart = std::chrono::seconds{30}, surveyDurationMax = std::chrono::minutes{35};

/// One test alert, the rules that it represents, and what the trace showed of it.
struct DeliveryProbe {
    std::string title;
    std::vector<const AlertPath*> paths = {};
    bool hasFired = false;
    std::set<std::string> alertmanagers = {}; ///< The nodes that received the alert.
    bool isInhibited = false;
    std::map<std::pair<std::string, std::string>, std::string> errors = {}; ///< By receiver and integration.
    std::map<std::pair<std::string, std::string>, Duration> arrivals = {}; ///< Likewise.
};

std::vector<DeliveryProbe> groupIntoProbes(const std::vector<AlertPath>& paths)
{
    std::vector<DeliveryProbe> out;
    std::map<std::string, std::size_t> indexByKey;
    for (const AlertPath& path : paths) {
        std::string title =
            path.isHeartbeat ? path.alertName : std::string(path.sources.front().rule->labels.get("severity"));
        if (title.empty() || title.contains("{{"))
            title = title.empty() ? I18n::tr("no severity") : I18n::tr("any severity");
        title += path.assumedLabels.empty() ? "" : path.assumedLabels.toString();
        const auto [index, isNew] = indexByKey.try_emplace(title + path.key, out.size());
        if (isNew)
            out.push_back({.title = title});
        out[index->second].paths.push_back(&path);
    }
    return out;
}

void recordProbeEvent(std::vector<DeliveryProbe>& probes, const Event& event)
{
    const bool isAboutAlert = event.kind == kind::alertFiring || event.kind == kind::alertReceived;
    if (!isAboutAlert && event.kind != kind::notificationFailed && event.reason != reason::inhibited)
        return;
    const auto index = findTestAlertIndex(isAboutAlert ? field::labels(event) : field::group(event));
    if (!index || *index >= probes.size())
        return;
    DeliveryProbe& probe = probes[*index];
    probe.hasFired = true;
    if (event.kind == kind::alertReceived)
        probe.alertmanagers.insert(event.node);
    else if (event.kind == kind::notificationFailed)
        probe.errors.try_emplace({field::receiver(event), field::integration(event)}, field::error(event));
    else if (!isAboutAlert)
        probe.isInhibited = true;
}

Status runProbes(Scenario scenario, const ServerInventory& servers, std::vector<DeliveryProbe>& probes,
    const std::function<bool()>& isCancelled)
{
    std::vector<TestRule> rules;
    Duration detection{}, groupWait{};
    for (std::size_t i = 0; i < std::min(probes.size(), probesMax); ++i) {
        const AlertPath& path = *probes[i].paths.front();
        if (path.isHeartbeat)
            appendUnique(scenario.heartbeats, path.alertName);
        if (path.dropsTestLabels())
            continue;
        for (const AlertSource& source : path.sources) {
            rules.push_back({.source = &source, .alertIndex = i, .startsAt = SimulatedOptions().start + probeStart});
            detection = std::max(detection, source.detectionDelayMax());
        }
        for (const alertmanager::Route* route : path.routes)
            groupWait = std::max(groupWait, route->options().groupWait);
    }
    for (const ServerInventory::Prometheus& server : servers.prometheus) {
        std::set<std::string> removed;
        for (const prometheus::RuleGroupConfig& group : server.groups)
            for (const prometheus::RuleConfig& rule : group.rules)
                if (!std::ranges::contains(scenario.heartbeats, rule.name()))
                    removed.insert(rule.name());
        removeRules(scenario.cluster, server, [&](const std::string& name) { return removed.contains(name); });
        dropIdleTargets(scenario, server, removed, rules);
    }
    HALAB_TRY(installTestRules(scenario.cluster, servers, rules));
    RunSimulator simulator(scenario, [&](const Event& event) { recordProbeEvent(probes, event); });
    HALAB_TRY(simulator.startStatus());
    HALAB_TRY(simulator.runUnlessCancelled({},
        std::min<Duration>(probeStart + detection + groupWait + std::chrono::minutes{2}, surveyDurationMax),
        isCancelled));
    for (const DrillNotification& sent : simulator.result().notifications)
        if (sent.alertIndex && *sent.alertIndex < probes.size() && !sent.receiverNode.empty())
            probes[*sent.alertIndex].arrivals.try_emplace({sent.receiver, sent.integration}, sent.at - probeStart);
    return {};
}

/// Returns the outcome of a route: that of the first integration which does not deliver, if there is one.
DeliveryOutcome judgeRoute(
    const DeliveryProbe& probe, const ServerInventory::Alertmanager& server, const alertmanager::Route& route)
{
    const std::string& name = route.options().receiver;
    const auto& integrations = server.config.receiver(name)->integrations;
    if (integrations.empty())
        return {DeliveryState::Discarded, name};
    const auto schedule = explain::findActiveMinutes(server.config, route);
    if (schedule.minutes.none())
        return {DeliveryState::Muted, name, I18n::tr("muted all week")};
    if (probe.isInhibited)
        return {DeliveryState::Inhibited, name, I18n::tr("inhibited by an alert that always fires")};
    Duration delay{};
    for (const alertmanager::IntegrationConfig& integration : integrations) {
        const std::pair key(name, integration.label());
        if (probe.arrivals.contains(key))
            delay = std::max(delay, probe.arrivals.at(key));
        else if (probe.errors.contains(key))
            return {DeliveryState::SendFails, name, probe.errors.at(key), server.name, key.second};
        else if (const Duration wait = route.options().groupWait; probeStart + wait >= surveyDurationMax)
            return {DeliveryState::NotJudged, name,
                formatText(I18n::tr("group_wait delays it by %1"), {formatDuration(wait)})};
        else
            return {DeliveryState::NotJudged, name, I18n::tr("nothing arrived during the test")};
    }
    const auto [shortest, longest] = std::ranges::minmax(probe.paths, {}, &AlertPath::holdDuration);
    return {.receiver = name,
        .detail = schedule.minutes.all() ? "" : explain::formatSchedule(schedule),
        .delayMin = delay + shortest->holdDuration(),
        .delayMax = delay + longest->holdDuration()};
}

bool isSameOutcome(const DeliveryOutcome& a, const DeliveryOutcome& b)
{
    return a.state == b.state && a.receiver == b.receiver && a.detail == b.detail;
}

std::vector<DeliveryOutcome> judgeProbe(const DeliveryProbe& probe, const ServerInventory& servers)
{
    std::set<model::Labels> sent;
    for (const AlertSource& source : probe.paths.front()->sources)
        sent.insert(source.sentLabels.begin(), source.sentLabels.end());
    if (sent.empty())
        return {{DeliveryState::NotSent, {},
            probe.paths.front()->sources.front().server->config.alertmanagers.empty()
                ? I18n::tr("Prometheus has no Alertmanager")
                : I18n::tr("dropped by alert relabelling")}};
    if (!probe.hasFired)
        return {{DeliveryState::NotJudged, {}, I18n::tr("no test alert could be fired")}};
    if (probe.alertmanagers.empty())
        return {{DeliveryState::NotReceived, {}, I18n::tr("no Alertmanager receives the alert")}};
    std::vector<DeliveryOutcome> out;
    for (const ServerInventory::Alertmanager& server : servers.alertmanagers) {
        if (!probe.alertmanagers.contains(server.name))
            continue;
        for (const model::Labels& labels : sent)
            for (const alertmanager::Route* route : server.route->match(labels)) {
                DeliveryOutcome outcome = judgeRoute(probe, server, *route);
                outcome.sender = server.name;
                if (std::ranges::none_of(out, [&](const auto& known) { return isSameOutcome(known, outcome); }))
                    out.push_back(std::move(outcome));
            }
    }
    return out;
}

/// Returns the matchers that lead to the routes of `path`, without those of the root route.
std::string describeRoutes(const AlertPath& path)
{
    constexpr std::string_view rootKey = "{}/";
    std::set<std::string> keys;
    for (const alertmanager::Route* route : path.routes)
        if (route->key().starts_with(rootKey))
            keys.insert(route->key().substr(rootKey.size()));
    return joined(keys);
}

} // namespace

Result<std::vector<DeliveryRow>> surveyDeliveries(
    DrillCluster cluster, std::uint64_t seed, const std::function<bool()>& isCancelled)
{
    cluster.site = cluster.site.completedBy(cluster.nodes);
    const auto servers = inspectServers(cluster, seed);
    HALAB_TRY(servers);
    const auto paths = findRulePaths(*servers);
    auto probes = groupIntoProbes(paths);
    HALAB_TRY(runProbes({.cluster = std::move(cluster), .seed = seed}, *servers, probes, isCancelled));
    std::vector<DeliveryRow> out;
    for (const DeliveryProbe& probe : probes) {
        const auto outcomes = judgeProbe(probe, *servers);
        auto row = std::ranges::find_if(out, [&](const DeliveryRow& known) {
            return known.title == probe.title && std::ranges::equal(known.outcomes, outcomes, isSameOutcome);
        });
        if (row == out.end())
            row = out.insert(
                row, {.title = probe.title, .outcomes = outcomes, .routes = describeRoutes(*probe.paths.front())});
        for (std::size_t i = 0; i < outcomes.size(); ++i) {
            row->outcomes[i].delayMin = std::min(row->outcomes[i].delayMin, outcomes[i].delayMin);
            row->outcomes[i].delayMax = std::max(row->outcomes[i].delayMax, outcomes[i].delayMax);
        }
        for (const AlertPath* path : probe.paths)
            appendUnique(row->rules, path->alertName);
    }
    std::ranges::stable_sort(out, {}, [](const DeliveryRow& row) {
        static constexpr auto severities =
            std::to_array<std::string_view>({"critical", "page", "error", "warning", "info"});
        return std::tuple(std::ranges::none_of(row.outcomes, &DeliveryOutcome::isLost),
            std::ranges::find(severities, row.title), row.title.ends_with('}'));
    });
    return out;
}

} // namespace halab::drill
