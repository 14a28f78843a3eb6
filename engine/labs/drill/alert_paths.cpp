#include "drill/alert_paths.h"

#include "base/append_unique.h"
#include "drill/scenario.h"
#include "drill/texts.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace halab::drill {

namespace {

/// Maximum number of label sets that are derived from Alertmanager's route matchers, to find the routes that an alert
/// can take.
constexpr std::size_t labelSetsMax = 16;
constexpr std::size_t combinationsMax = 20'000; ///< Limit on the combinations of rule, target and labels to try.
constexpr Duration lookbackDelta = std::chrono::minutes{5}; ///< Queries do not find samples older than this.

using Sources = std::vector<AlertSource>;

/// Returns one list per alerting rule, with an AlertSource for each Prometheus that has the rule. Rules are matched
/// across servers by name. If a server uses a name twice, the expression and severity must match too.
std::vector<Sources> collectAlertingRules(const ServerInventory& servers)
{
    Sources allSources;
    std::map<std::pair<std::string, std::string>, int> counts;
    std::set<std::string> ambiguous;
    for (const ServerInventory::Prometheus& server : servers.prometheus)
        for (const auto& group : server.groups)
            for (const auto& rule : group.rules) {
                if (rule.alert.empty())
                    continue;
                allSources.push_back({.server = &server, .group = &group, .rule = &rule});
                if (++counts[{server.name, rule.alert}] > 1)
                    ambiguous.insert(rule.alert);
            }
    std::vector<Sources> out;
    std::map<std::string, std::size_t> indexByKey;
    for (const AlertSource& source : allSources) {
        std::string key = source.rule->alert;
        if (ambiguous.contains(key))
            key += "\n" + source.rule->expr + "\n" + std::string(source.rule->labels.get("severity"));
        const std::size_t index = indexByKey.try_emplace(key, out.size()).first->second;
        out.resize(indexByKey.size());
        if (out[index].empty() || out[index].back().server != source.server)
            out[index].push_back(source);
    }
    return out;
}

/// Returns true if the server would ingest the condition's metric from `target`.
bool storesMetric(const ServerInventory::Prometheus& server, const ServerInventory::Target& target,
    const deploy::AlertCondition& condition)
{
    if (condition.metric() == "up")
        return true;
    const auto& jobs = server.config.scrapeConfigs;
    const auto job = std::ranges::find(jobs, target.job, &prometheus::ScrapeConfig::jobName);
    model::Labels series = condition.seriesOf(target.labels, {{model::metricNameLabel, condition.metric()}});
    return !target.isDown && (job == jobs.end() || prometheus::relabel(series, job->metricRelabelConfigs));
}

/// Returns true if the rule reads a metric that only exporters on the machine of `target` supply. Metrics about that
/// machine itself do not count, because their alerts rightly end with it.
bool dependsOnOneExporter(const AlertSource& source, const ServerInventory::Target& target, const std::string& metric)
{
    static constexpr auto localPrefixes =
        std::to_array<std::string_view>({"up", "scrape", "node", "container", "machine", "process", "go", "windows"});
    return !target.machine.empty() && target.server.empty() &&
        !std::ranges::contains(localPrefixes, metric.substr(0, metric.find('_'))) && !metric.contains(':') &&
        !source.rule->expr.contains("absent") &&
        std::ranges::all_of(source.server->targets, [&](const ServerInventory::Target& other) {
            return other.job != target.job || other.machine == target.machine;
        });
}

/// Groups the representative targets that likely have the metric of an alerting rule by their `instance` label. `rule`
/// holds the rule's copies on the Prometheus servers. Each returned group has one AlertSource per Prometheus that
/// scrapes the instance. `wantsServers` selects either the targets that are servers of the cluster, or the others.
std::vector<Sources> groupSourcesByInstance(const Sources& rule, bool wantsServers)
{
    std::map<std::string_view, Sources> found;
    for (const AlertSource& source : rule) {
        const deploy::AlertCondition& condition = *source.condition;
        for (const deploy::MetricSource& match : source.server->evaluator.findTargets(condition)) {
            // NOLINTNEXTLINE(cppcoreguidelines-pro-type-static-cast-downcast): the evaluator has only such targets
            const auto& target = static_cast<const ServerInventory::Target&>(*match.targets);
            if (!match.isLikely || target.server.empty() == wantsServers ||
                !storesMetric(*source.server, target, condition))
                continue;
            Sources& sources = found[target.labels.get("instance")];
            if (sources.empty() || sources.back().server != source.server) {
                sources.push_back(source);
                sources.back().target = &target;
                sources.back().needsExporter = dependsOnOneExporter(source, target, condition.metric());
            }
        }
    }
    std::vector<Sources> out;
    out.reserve(found.size());
    for (auto& [instance, sources] : found)
        out.push_back(std::move(sources));
    return out;
}

/// The scrape targets that an alerting rule monitors. Each target has one AlertSource per Prometheus server.
struct RuleTargets {
    std::vector<Sources> instances;
    bool isSelfMonitoring = false; ///< The rule monitors Prometheus or Alertmanager.
};

/// Returns a copy of `rule` for each operand of its outermost `or`, with that operand as the condition.
std::vector<Sources> splitIntoConditions(const Sources& rule)
{
    std::vector<Sources> out;
    for (const AlertSource& source : rule) {
        auto conditions = deploy::AlertCondition::alternativesOf(promql::parseOfAnyRelease(source.rule->expr).get());
        // An operand such as vector(0) only supplies a default value.
        std::erase_if(conditions, [&](const deploy::AlertCondition& condition) {
            return &condition != conditions.data() && !condition.selectsSeries();
        });
        out.resize(std::max(out.size(), conditions.size()));
        for (std::size_t i = 0; i < conditions.size(); ++i)
            out[i].emplace_back(source).condition = std::make_shared<deploy::AlertCondition>(std::move(conditions[i]));
    }
    return out;
}

/// Selects the scrape targets with which the drill tests a condition. If no target likely has its metric, the rule
/// is tested without a target, because a wrong guess could produce a false finding.
RuleTargets findRuleTargets(Sources rule, const ServerInventory& servers)
{
    const deploy::AlertCondition condition = *rule.front().condition;
    const std::string& metric = condition.metric();
    const auto isRecording = [&](const ServerInventory::Prometheus& server) {
        return server.evaluator.recordedMetrics.contains(metric);
    };
    if (std::ranges::any_of(servers.prometheus, isRecording))
        std::erase_if(rule, [&](const AlertSource& source) { return !isRecording(*source.server); });
    if (rule.empty() || condition.readsServerMetric())
        return {.instances = rule.empty() ? std::vector<Sources>() : std::vector<Sources>(1, rule),
            .isSelfMonitoring = true};
    auto matching = groupSourcesByInstance(rule, false);
    if (!matching.empty())
        return {.instances = std::move(matching)};
    const auto serverInstances = groupSourcesByInstance(rule, true);
    const auto sizeOf = [](const Sources& sources) { return sources.size(); };
    if (!condition.selectsTargets() || serverInstances.empty())
        return {.instances = std::vector<Sources>(1, rule)};
    return {.instances = std::vector<Sources>(1, *std::ranges::max_element(serverInstances, {}, sizeOf)),
        .isSelfMonitoring = true};
}

/// Computes an alert's labels as Prometheus would. Sets `source.series` to the labels that the rule's expression
/// returns, and `source.sentLabels` to the labels sent to the Alertmanagers.
void computeSentLabels(AlertSource& source, const model::Labels& extraLabels)
{
    source.series = source.condition->resultOf(source.target ? source.target->labels : model::Labels(), extraLabels);
    deploy::RuleLabels labels = source.rule->labelTexts;
    labels.insert(labels.end(), {{testLabel, "test"}, {alertIndexLabel, "0"}});
    source.sentLabels = source.server->evaluator.send(source.rule->alert, labels, source.series);
}

/// Routes an alert with `labels` through the Alertmanager `server`. Adds the matching routes to `path`, except routes
/// whose receiver has no integration. Returns a signature string that encodes which routes and inhibit rules match the
/// alert.
std::string matchRoutes(AlertPath& path, const model::Labels& labels, const ServerInventory::Alertmanager& server)
{
    std::string out;
    for (const alertmanager::Route* route : server.route->match(labels)) {
        const alertmanager::RouteOptions& options = route->options();
        out += " " + std::to_string(route->index());
        if (server.config.receiver(options.receiver)->integrations.empty())
            continue;
        path.routes.push_back(route);
        if (!options.groupByAll && !std::ranges::contains(options.groupBy, model::alertNameLabel))
            appendUnique(path.sharedGroupKeys, route->groupKey(route->groupLabels(labels)));
    }
    for (const alertmanager::InhibitRuleConfig& rule : server.config.inhibitRules)
        out += model::matchesAll(rule.allTargetMatchers(), labels) ? '+' : '-';
    return out + ";";
}

/// Computes the labels with which the alert of `path` is sent, and the Alertmanager routes that it matches. Stores both
/// in `path`. Returns a key that is equal for alerts with the same senders, relative timing and routing.
std::string resolveAlertPath(AlertPath& path, const ServerInventory& servers)
{
    std::string out;
    const AlertSource& first = path.sources.front();
    for (AlertSource& source : path.sources) {
        computeSentLabels(source, path.assumedLabels);
        const Duration relativeDelay = source.detectionDelayMax() + source.rule->holdDuration -
            first.detectionDelayMax() - first.rule->holdDuration;
        out += "\n" + source.server->name + " " + std::to_string(relativeDelay.count());
        out += source.target != nullptr && source.target->scrapeInterval >= lookbackDelta ? " stale" : "";
        out += source.target != nullptr && source.needsExporter ? " " + source.target->machine : "";
        for (const model::Labels& labels : source.sentLabels) {
            out += !first.sentLabels.empty() && labels == first.sentLabels.front() ? "=" : "!";
            for (const ServerInventory::Alertmanager& server : servers.alertmanagers)
                out += matchRoutes(path, labels, server);
        }
    }
    return out;
}

/// Adds to `out` the labels that an alert needs to reach `route`, and likewise for each descendant route. Only equality
/// matchers count. Labels in `knownNames` are omitted.
void addRouteLabelSets(const alertmanager::Route& route, model::Labels labels,
    const std::set<std::string_view>& knownNames, std::vector<model::Labels>& out)
{
    for (const model::Matcher& matcher : route.matchers())
        if (matcher.type() == model::Matcher::Type::Equal && !knownNames.contains(matcher.name()))
            labels.set(matcher.name(), matcher.value());
    if (out.size() < labelSetsMax && !std::ranges::contains(out, labels))
        out.push_back(labels);
    for (const auto& child : route.children())
        addRouteLabelSets(*child, labels, knownNames, out);
}

/// Returns extra label sets that let test alerts reach more Alertmanager routes. A route may match on a label that no
/// rule, target or external label supplies. In production, such a label can only come from the time series itself. The
/// first returned set is always empty.
std::vector<model::Labels> routeOnlyLabelSets(const ServerInventory& servers)
{
    std::set<std::string_view> knownNames{model::alertNameLabel, "severity", "job", "instance"};
    const auto add = [&](const model::Labels& labels) {
        for (const auto& [name, value] : labels)
            knownNames.insert(name);
    };
    for (const ServerInventory::Prometheus& server : servers.prometheus) {
        add(server.config.global.externalLabels);
        for (const ServerInventory::Target& target : server.targets)
            add(target.labels);
        for (const auto& group : server.groups)
            for (const auto& rule : group.rules)
                add(rule.labels);
    }
    std::vector<model::Labels> out(1);
    for (const ServerInventory::Alertmanager& server : servers.alertmanagers)
        addRouteLabelSets(*server.route, {}, knownNames, out);
    return out;
}

/// Returns the paths that alerts take from their rule to their receivers, keeping only one of several equivalent paths.
/// Prefers the path that needs the fewest assumed series labels, then a path with a scrape target, then the shortest
/// `for`. Stops assuming labels from `labelSets` after `triesMax` combinations.
std::vector<AlertPath> findDistinctPaths(const std::vector<Sources>& instances, const ServerInventory& servers,
    const std::vector<model::Labels>& labelSets, std::size_t triesMax = combinationsMax)
{
    const auto rankOf = [](const AlertPath& path) {
        return std::tuple(path.assumedLabels.size(), path.sources.front().target == nullptr, path.holdDuration());
    };
    std::vector<AlertPath> out;
    std::map<std::string, std::size_t> indexByKey;
    std::size_t tried = 0;
    for (const model::Labels& extraLabels : labelSets)
        for (const Sources& sources : instances) {
            if (++tried > triesMax && !extraLabels.empty())
                return out;
            AlertPath path{.alertName = sources.front().rule->alert, .sources = sources, .assumedLabels = extraLabels};
            path.key = resolveAlertPath(path, servers);
            const auto [entry, isNew] = indexByKey.try_emplace(path.key, out.size());
            if (isNew) {
                out.push_back(std::move(path));
                continue;
            }
            AlertPath& known = out[entry->second];
            if (rankOf(path) < rankOf(known)) {
                std::swap(path, known);
                known.equivalentRules = std::move(path.equivalentRules);
            }
            appendUnique(known.equivalentRules, path.alertName);
            std::erase(known.equivalentRules, known.alertName);
        }
    return out;
}

bool isHeartbeatRule(const Sources& rule)
{
    return prometheus::isHeartbeat(promql::parseOfAnyRelease(rule.front().rule->expr).get(), [&] {
        std::vector<model::Labels> out;
        for (const ServerInventory::Target& target : rule.front().server->targets)
            out.push_back(target.labels);
        return out;
    });
}

} // namespace

Duration AlertSource::evaluationInterval() const
{
    return group->interval > Duration{} ? group->interval : server->config.global.evaluationInterval;
}

Duration AlertSource::detectionDelayMax() const
{
    return evaluationInterval() + (target != nullptr ? target->scrapeInterval : Duration{}) +
        group->queryOffset.value_or(server->config.global.ruleQueryOffset);
}

Duration AlertPath::holdDuration() const
{
    const auto holdOf = [](const AlertSource& source) { return source.rule->holdDuration; };
    return holdOf(*std::ranges::min_element(sources, {}, holdOf));
}

AlertPaths findAlertPaths(const ServerInventory& servers)
{
    AlertPaths out;
    std::vector<Sources> serviceInstances, serverInstances;
    for (const Sources& rule : collectAlertingRules(servers)) {
        const prometheus::RuleConfig& first = *rule.front().rule;
        if (isHeartbeatRule(rule)) {
            appendUnique(out.heartbeats, first.alert);
            continue;
        }
        for (const Sources& sources : splitIntoConditions(rule)) {
            if (!sources.front().condition->selectsSeries()) // such as a reminder at a fixed hour
                continue;
            RuleTargets targets = findRuleTargets(sources, servers);
            std::ranges::move(
                targets.instances, std::back_inserter(targets.isSelfMonitoring ? serverInstances : serviceInstances));
        }
    }
    const auto hasNoReceiver = [](const AlertPath& path) { return path.routes.empty(); };
    const auto labelSets = routeOnlyLabelSets(servers);
    out.paths = findDistinctPaths(serviceInstances, servers, labelSets);
    if (std::ranges::all_of(out.paths, hasNoReceiver))
        std::ranges::move(findDistinctPaths(serverInstances, servers, labelSets), std::back_inserter(out.paths));
    std::ranges::stable_sort(out.paths, {}, [&](const AlertPath& path) {
        return std::tuple(hasNoReceiver(path), !path.assumedLabels.empty(), -std::ssize(path.sources));
    });
    return out;
}

bool AlertPath::dropsTestLabels() const
{
    return std::ranges::any_of(sources, [](const AlertSource& source) {
        return std::ranges::any_of(source.sentLabels,
            [](const model::Labels& labels) { return !labels.has(testLabel) || !labels.has(alertIndexLabel); });
    });
}

std::vector<AlertPath> findRulePaths(const ServerInventory& servers)
{
    std::vector<AlertPath> out;
    const auto labelSets = routeOnlyLabelSets(servers);
    const auto rules = collectAlertingRules(servers);
    for (const Sources& rule : rules) {
        const bool isHeartbeat = isHeartbeatRule(rule);
        bool hasSeries = false;
        std::vector<Sources> instances;
        for (const Sources& sources : splitIntoConditions(rule)) {
            if (sources.front().condition->selectsSeries()) {
                hasSeries = true;
                std::ranges::move(findRuleTargets(sources, servers).instances, std::back_inserter(instances));
            } else {
                instances.push_back(sources);
            }
        }
        std::set<std::string> receivers;
        for (AlertPath& path :
            findDistinctPaths(instances, servers, labelSets, hasSeries ? combinationsMax / rules.size() : 0)) {
            const std::size_t knownCount = receivers.size();
            for (const alertmanager::Route* route : path.routes)
                receivers.insert(route->options().receiver);
            path.isHeartbeat = isHeartbeat;
            if (path.assumedLabels.empty() || receivers.size() > knownCount)
                out.push_back(std::move(path));
        }
    }
    return out;
}

} // namespace halab::drill
