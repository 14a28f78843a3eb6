#include "drill/scenario.h"

#include "base/ranges.h"
#include "base/words.h"
#include "cluster/nodes/kinds.h"
#include "drill/test_files.h"
#include "drill/words.h"
#include "host/world.h"

#include <algorithm>

namespace halab::lab::drill {

namespace scenario_detail {

using std::chrono::minutes, std::chrono::seconds;
using Part = TestAlert::Part;

constexpr std::size_t waysMax = 12;
constexpr Duration holdMax = minutes{2}; ///< A longer `for` is shortened, by the same amount on all servers.
constexpr Duration leadMax = minutes{30}; ///< Alerts that take longer until their first notification are not tested.
/// By this time the Alertmanagers have formed a cluster and have the first silence.
constexpr Duration firstBegin = seconds{30};
constexpr Duration standing = seconds{90}; ///< The first alerts are delivered this long before the failures start.
/// The last test alerts start this long after the failures, which by then have raised their own, possibly inhibiting,
/// alerts.
constexpr Duration later = minutes{3};

/// Returns by how much the rule's `for` exceeds holdDurationMax, or zero.
Duration shortening(const Way& way) { return std::max(way.hold() - holdMax, Duration{}); }

/// Returns the worst-case time from the start of the condition until the fastest server fires.
Duration firingOf(const Way& way)
{
    Duration out = Duration::max();
    for (const Source& source : way.sources)
        out = std::min(out, source.seen() + source.rule->holdDuration - shortening(way));
    return out;
}

/// Returns the worst-case time from the start of the condition until all receivers are notified.
Duration leadOf(const Way& way)
{
    Duration wait{};
    for (const alertmanager::Route* route : way.routes)
        wait = std::max(wait, route->options().groupWait);
    return std::chrono::ceil<seconds>(firingOf(way) + wait);
}

bool losesLabels(const Way& way)
{
    return std::ranges::any_of(way.sources, [](const Source& source) {
        return std::ranges::any_of(source.sent,
            [](const model::Labels& labels) { return !labels.has(testLabel) || !labels.has(numberLabel); });
    });
}

/// Removes the matching paths and lists their alerts in Scenario::notTested. `sentence` takes the names as %1.
void leaveOut(std::vector<Way>& ways, const std::function<bool(const Way&)>& isLeft, const std::string& sentence,
    Scenario& scenario)
{
    std::vector<std::string> names;
    std::vector<Way> kept;
    for (Way& way : ways) {
        if (!isLeft(way)) {
            kept.push_back(std::move(way));
        } else if (way.assumedLabels.empty() || !way.routes.empty()) {
            names.push_back(way.name);
            names.insert(names.end(), way.alike.begin(), way.alike.end());
        }
    }
    ways = std::move(kept);
    if (!names.empty())
        scenario.notTried.push_back(filled(sentence, {fewOf(names)}));
}

/// Removes the paths that cannot be tested, and those beyond alertPathsMax.
void choose(std::vector<Way>& ways, Scenario& scenario)
{
    leaveOut(ways, losesLabels, Words::tr("Alerts whose relabelling drops the labels of the drill: %1."), scenario);
    leaveOut(
        ways, [](const Way& way) { return leadOf(way) > leadMax; },
        Words::tr("Alerts whose intervals add up to more than 30 minutes: %1."), scenario);
    std::size_t count = 0; // always keep the first path, to show the problem if no path has a receiver
    leaveOut(
        ways, [&](const Way& way) { return ++count > 1 && way.routes.empty(); },
        Words::tr("Alerts that your configuration sends to nobody: %1."), scenario);
    count = 0;
    leaveOut(
        ways, [&](const Way& /*way*/) { return ++count > waysMax; },
        Words::tr("Alerts that take further ways, beyond the first 12: %1."), scenario);
}

void addAlert(const Way& way, Part part, Duration begins, Scenario& scenario, std::vector<TestRule>& rules)
{
    const std::size_t number = scenario.alerts.size();
    TestAlert alert{.name = way.name, .part = part, .begins = std::chrono::floor<seconds>(begins), .alike = way.alike};
    alert.repeatInterval = Duration::max();
    for (const alertmanager::Route* route : way.routes)
        alert.repeatInterval = std::min(alert.repeatInterval, route->options().repeatInterval);
    for (const Source& source : way.sources) {
        alert.servers.push_back(source.server->name);
        if (alert.labels.empty() && !source.sent.empty())
            alert.labels = source.sent.front();
        rules.push_back({.source = &source,
            .number = part == Part::Mixed ? std::nullopt : std::optional(number),
            .begins = SimulatedOptions().start + alert.begins,
            .hold = source.rule->holdDuration - shortening(way)});
    }
    alert.labels.set(numberLabel, part == Part::Mixed ? std::string() : std::to_string(number));
    if (const Servers::Target* target = way.sources.front().target) {
        alert.job = target->labels.get("job");
        alert.instance = target->labels.get("instance");
    }
    scenario.alerts.push_back(std::move(alert));
}

/// Schedules the test alerts and returns their rules. When the failures start, each path has one alert that is already
/// delivered, one about to be delivered, one pending, one just starting and one still to come.
std::vector<TestRule> addAlerts(const std::vector<Way>& ways, Scenario& scenario)
{
    for (const Way& way : ways) {
        scenario.failuresAt = std::max(scenario.failuresAt, firstBegin + leadOf(way) + standing);
        scenario.refiring = std::max(scenario.refiring, firingOf(way));
    }
    const Duration at = scenario.failuresAt;
    std::vector<TestRule> out;
    std::vector<std::string> mixed;
    for (const Way& way : ways) {
        const Duration lead = leadOf(way);
        addAlert(way, Part::Plain, at - lead - standing, scenario, out);
        addAlert(way, Part::Edge, at - lead, scenario, out);
        for (const Duration begins : {at - lead / 2, at, at + later})
            addAlert(way, Part::Plain, begins, scenario, out);
        // Two test alerts in one group would wait for each other.
        const auto isTaken = [&](const std::string& group) { return containsValue(mixed, group); };
        if (!way.mixedGroups.empty() && std::ranges::none_of(way.mixedGroups, isTaken)) {
            mixed.insert(mixed.end(), way.mixedGroups.begin(), way.mixedGroups.end());
            addAlert(way, Part::Mixed, at + later, scenario, out);
        }
    }
    addAlert(ways.front(), Part::Silenced, at - leadOf(ways.front()) - standing, scenario, out);
    addAlert(ways.front(), Part::SilencedLater, at + later, scenario, out);
    return out;
}

std::vector<std::string> blindJobsOf(const Servers& servers)
{
    std::vector<std::string> out, scraped;
    for (const Servers::Prometheus& server : servers.prometheus) {
        for (const Servers::Target& target : server.targets)
            if (!target.server.empty())
                addOnce(scraped, target.server);
        for (const prometheus::ScrapeConfig& job : server.config.scrapeConfigs)
            if (job.staticConfigs.empty() &&
                std::ranges::count(server.targets, job.jobName, &Servers::Target::pool) == 0)
                addOnce(out, job.jobName);
    }
    if (scraped.size() == servers.prometheus.size() + servers.alertmanagers.size())
        out.clear();
    return out;
}

void tellOf(const std::vector<Way>& ways, Scenario& scenario)
{
    std::vector<std::string> copied, alike, shortened, targetless, labels;
    for (const Way& way : ways) {
        copied.push_back(way.name);
        alike.insert(alike.end(), way.alike.begin(), way.alike.end());
        if (shortening(way) > Duration{})
            shortened.push_back(way.name);
        if (way.sources.front().target == nullptr)
            targetless.push_back(way.name);
        if (!way.assumedLabels.empty())
            labels.push_back(way.name + way.assumedLabels.toString());
    }
    std::erase_if(alike, [&](const std::string& name) { return containsValue(copied, name); });
    const auto tell = [&](const std::vector<std::string>& names, const std::string& sentence) {
        if (!names.empty())
            scenario.assumed.push_back(filled(sentence, {fewOf(names)}));
    };
    tell(copied,
        Words::tr("Copies of these rules were made to fire, on each server that has the rule and its target: %1. The "
                  "copies inhibit nothing, and do not wait for each other in a group."));
    tell(alike, Words::tr("These alerts take the same ways, so they were not made to fire: %1."));
    tell(shortened, Words::tr("The “for” of these alerts was shortened to 2 minutes: %1."));
    tell(targetless,
        Words::tr("No target is known for these alerts, so all servers with the rule see their cause: %1."));
    tell(labels, Words::tr("These alerts got labels that your routes ask for: %1."));
    scenario.assumed.push_back(Words::tr("Each run begins on Thursday, 1 January 2026, at 00:00 UTC."));
}

} // namespace scenario_detail

Result<Scenario> scenarioOf(Cluster cluster, std::uint64_t seed)
{
    using namespace scenario_detail;
    for (NodeSpec& node : cluster.nodes) // a kill must lose the same state as in the real Alertmanager
        if (node.kind == NodeKind::Alertmanager)
            node.arguments = withFlags(node.arguments, {{"data.snapshots-only", {}}});
    cluster.site = cluster.site.completedBy(cluster.nodes);
    const auto servers = serversOf(cluster, seed);
    HALAB_TRY(servers);
    if (servers->prometheus.empty() || servers->alertmanagers.empty())
        return fail(ErrorKind::NotFound, Words::tr("A drill needs a Prometheus and an Alertmanager."));
    for (const Servers::Prometheus& server : servers->prometheus)
        if (server.isAstray)
            return fail(ErrorKind::Unsupported,
                filled(Words::tr("%1 looks for Alertmanagers by service discovery, which finds none here."),
                    {server.name}));
    Scenario out{.cluster = std::move(cluster), .seed = seed, .blindJobs = blindJobsOf(*servers)};
    auto [ways, heartbeats] = waysOf(*servers);
    out.heartbeats = std::move(heartbeats);
    if (ways.empty())
        return fail(ErrorKind::NotFound, Words::tr("No Prometheus has an alerting rule that could be made to fire."));
    choose(ways, out);
    if (ways.empty())
        return fail(ErrorKind::Unsupported, Words::tr("No alert can be tried.") + " " + out.notTried.front());
    const std::vector<TestRule> rules = addAlerts(ways, out);
    const auto nodeOf = [&](const std::string& name) -> NodeSpec& {
        return *std::ranges::find(out.cluster.nodes, name, &NodeSpec::name);
    };
    for (const Servers::Prometheus& server : servers->prometheus)
        HALAB_TRY(addTestRules(nodeOf(server.name), server, rules));
    for (const Servers::Alertmanager& server : servers->alertmanagers)
        HALAB_TRY(setTestAlertsApart(nodeOf(server.name), server));
    tellOf(ways, out);
    return out;
}

} // namespace halab::lab::drill
