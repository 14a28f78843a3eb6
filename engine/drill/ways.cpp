#include "drill/ways.h"

#include "base/ranges.h"
#include "drill/condition.h"
#include "drill/scenario.h"
#include "drill/words.h"
#include "prometheus/rules/heartbeat.h"
#include "prometheus/template/expander.h"
#include "promql/engine.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::lab::drill {

namespace ways_detail {

constexpr std::size_t labelSetsMax = 16; ///< Limit on the label sets derived from route matchers.
constexpr std::size_t triedMax = 20'000; ///< Limit on the combinations of rule, target and labels to try.
constexpr Duration lookBack = std::chrono::minutes{5}; ///< Queries do not find samples older than this.

using Sources = std::vector<Source>;

/// Returns one list per alerting rule, with a source for each server that has it. Rules are matched by name, and also
/// by expression and severity if a server uses the name twice.
std::vector<Sources> rulesOf(const Servers& servers)
{
    Sources all;
    std::map<std::pair<std::string, std::string>, int> counts;
    std::set<std::string> ambiguous;
    for (const Servers::Prometheus& server : servers.prometheus)
        for (const auto& group : server.groups)
            for (const auto& rule : group.rules) {
                if (rule.alert.empty())
                    continue;
                all.push_back({.server = &server, .group = &group, .rule = &rule});
                if (++counts[{server.name, rule.alert}] > 1)
                    ambiguous.insert(rule.alert);
            }
    std::vector<Sources> out;
    std::map<std::string, std::size_t> places;
    for (const Source& one : all) {
        std::string key = one.rule->alert;
        if (ambiguous.contains(key))
            key += "\n" + one.rule->expr + "\n" + std::string(one.rule->labels.get("severity"));
        const std::size_t place = places.try_emplace(key, out.size()).first->second;
        out.resize(places.size());
        if (out[place].empty() || out[place].back().server != one.server)
            out[place].push_back(one);
    }
    return out;
}

bool records(const Servers::Prometheus& server, const std::string& metric)
{
    return std::ranges::any_of(server.groups, [&](const prometheus::RuleGroupConfig& group) {
        return std::ranges::find(group.rules, metric, &prometheus::RuleConfig::record) != group.rules.end();
    });
}

/// Returns true if the server would ingest the condition's metric from `target`.
bool stores(const Servers::Prometheus& server, const Servers::Target& target, const Condition& condition)
{
    if (condition.metric() == "up")
        return true;
    const auto& jobs = server.config.scrapeConfigs;
    const auto job = std::ranges::find(jobs, target.pool, &prometheus::ScrapeConfig::jobName);
    model::Labels series = condition.seriesOf(target.labels, {{model::metricNameLabel, condition.metric()}});
    return !target.isDown && (job == jobs.end() || prometheus::relabel(series, job->metricRelabelConfigs));
}

/// Returns one list per instance that the rule may apply to, with a source for each server that scrapes it.
std::vector<Sources> instancesOf(const Sources& rule, const std::function<bool(const Servers::Target&)>& isMeant)
{
    std::map<std::string_view, Sources> found;
    for (const Source& one : rule) {
        const Condition condition(one.rule->expr);
        for (const Servers::Target& target : one.server->targets) {
            if (!isMeant(target) || !condition.mayMean(target.labels) || !stores(*one.server, target, condition))
                continue;
            Sources& sources = found[target.labels.get("instance")];
            if (sources.empty() || sources.back().server != one.server) {
                sources.push_back(one);
                sources.back().target = &target;
            }
        }
    }
    std::vector<Sources> out;
    out.reserve(found.size());
    for (auto& [instance, sources] : found)
        out.push_back(std::move(sources));
    return out;
}

/// The instances that a rule monitors, each with one source per server.
struct Subjects {
    std::vector<Sources> instances;
    bool areServers = false; ///< The rule monitors Prometheus or Alertmanager.
};

/// Selects the instances to test a rule with. If the rule does not identify its targets, avoids guesses that could
/// produce a false finding.
Subjects subjectsOf(Sources rule, const Servers& servers)
{
    const Condition condition(rule.front().rule->expr);
    const std::string& metric = condition.metric();
    const auto isRecording = [&](const Servers::Prometheus& one) { return !metric.empty() && records(one, metric); };
    if (std::ranges::any_of(servers.prometheus, isRecording))
        std::erase_if(rule, [&](const Source& one) { return !isRecording(*one.server); });
    const std::string exporter = metric.substr(0, metric.find('_'));
    if (rule.empty() || exporter == "prometheus" || exporter == "alertmanager")
        return {.instances = rule.empty() ? std::vector<Sources>() : std::vector<Sources>(1, rule), .areServers = true};
    auto meant = instancesOf(rule, [&](const Servers::Target& target) {
        return target.server.empty() && (condition.namesTargets() || target.pool.find(exporter) != std::string::npos);
    });
    if (!meant.empty())
        return {.instances = std::move(meant)};
    const auto own = instancesOf(rule, [&](const Servers::Target& one) { return !one.server.empty(); });
    const auto sizeOf = [](const Sources& sources) { return sources.size(); };
    if (!condition.namesTargets() || own.empty())
        return {.instances = std::vector<Sources>(1, rule)};
    return {.instances = std::vector<Sources>(1, *std::ranges::max_element(own, {}, sizeOf)), .areServers = true};
}

/// Sets `source.series` and `source.sentLabels` as the server's rule evaluation and notifier would.
void send(Source& source, const Condition& condition, const model::Labels& more)
{
    const prometheus::Config& config = source.server->config;
    source.series = condition.kept(condition.seriesOf(source.target ? source.target->labels : model::Labels(), more));
    prometheus::TemplateData data;
    data.labels = source.series;
    data.externalLabels = config.global.externalLabels;
    data.value = 1;
    data.release = source.server->release;
    data.query = [](std::string_view /*text*/, std::int64_t /*at*/) -> Result<promql::Vector> { return {}; };
    model::Labels labels = source.series;
    Error failure;
    for (const auto& [name, text] : source.rule->labelTexts)
        labels.set(name, text.find("{{") == std::string::npos ? text : expandOrError(name, text, data, &failure));
    labels.set(model::alertNameLabel, source.rule->alert);
    labels.set(testLabel, "test");
    labels.set(numberLabel, "0");
    for (const auto& [name, value] : config.global.externalLabels)
        if (!labels.has(name))
            labels.set(name, value);
    if (!prometheus::relabel(labels, config.alertRelabelConfigs))
        return;
    for (const prometheus::AlertmanagerConfig& entry : config.alertmanagers)
        if (model::Labels own = labels; prometheus::relabel(own, entry.alertRelabelConfigs))
            source.sent.push_back(std::move(own));
}

/// Adds the matching routes of `server` to `path`. Returns a key that encodes which routes and inhibit rules match.
std::string route(Way& way, const model::Labels& labels, const Servers::Alertmanager& server)
{
    std::string out;
    for (const alertmanager::Route* route : server.route->match(labels)) {
        const alertmanager::RouteOptions& options = route->options();
        out += " " + std::to_string(route->index());
        if (server.config.receiver(options.receiver)->integrations.empty())
            continue;
        way.routes.push_back(route);
        if (!options.groupByAll && !containsValue(options.groupBy, model::alertNameLabel))
            addOnce(way.mixedGroups, route->groupKey(route->groupLabels(labels)));
    }
    for (const alertmanager::InhibitRuleConfig& rule : server.config.inhibitRules)
        out += model::matchesAll(rule.allTargetMatchers(), labels) ? '+' : '-';
    return out + ";";
}

/// Fills in the labels and routes of `path`. Returns a key that is equal for equivalent paths.
std::string follow(Way& way, const Servers& servers)
{
    std::string out;
    const Source& first = way.sources.front();
    for (Source& source : way.sources) {
        send(source, Condition(source.rule->expr), way.assumedLabels);
        const Duration later = source.seen() + source.rule->holdDuration - first.seen() - first.rule->holdDuration;
        out += "\n" + source.server->name + " " + std::to_string(later.count());
        out += source.target != nullptr && source.target->interval >= lookBack ? " stale" : "";
        for (const model::Labels& labels : source.sent) {
            out += !first.sent.empty() && labels == first.sent.front() ? "=" : "!";
            for (const Servers::Alertmanager& server : servers.alertmanagers)
                out += route(way, labels, server);
        }
    }
    return out;
}

/// Adds the label sets that the equality matchers of the route and its descendants require, omitting `knownNames`.
void addAskedLabels(const alertmanager::Route& route, model::Labels labels, const std::set<std::string_view>& given,
    std::vector<model::Labels>& out)
{
    for (const model::Matcher& matcher : route.matchers())
        if (matcher.type() == model::Matcher::Type::Equal && !given.contains(matcher.name()))
            labels.set(matcher.name(), matcher.value());
    if (out.size() < labelSetsMax && std::ranges::find(out, labels) == out.end())
        out.push_back(labels);
    for (const auto& child : route.children())
        addAskedLabels(*child, labels, given, out);
}

/// Returns the label sets that routes match on but only real series could supply. The first set is empty.
std::vector<model::Labels> askedLabelsOf(const Servers& servers)
{
    std::set<std::string_view> given{model::alertNameLabel, "severity", "job", "instance"};
    const auto add = [&](const model::Labels& labels) {
        for (const auto& [name, value] : labels)
            given.insert(name);
    };
    for (const Servers::Prometheus& server : servers.prometheus) {
        add(server.config.global.externalLabels);
        for (const Servers::Target& target : server.targets)
            add(target.labels);
        for (const auto& group : server.groups)
            for (const auto& rule : group.rules)
                add(rule.labels);
    }
    std::vector<model::Labels> out(1);
    for (const Servers::Alertmanager& server : servers.alertmanagers)
        addAskedLabels(*server.route, {}, given, out);
    return out;
}

/// Returns one representative of each set of equivalent paths, preferring one that has a target and fires early.
std::vector<Way> distinct(const std::vector<Sources>& instances, const Servers& servers)
{
    const auto rankOf = [](const Way& way) {
        return std::tuple(way.assumedLabels.size(), way.sources.front().target == nullptr, way.hold());
    };
    std::vector<Way> out;
    std::map<std::string, std::size_t> places;
    std::size_t tried = 0;
    for (const model::Labels& more : askedLabelsOf(servers))
        for (const Sources& sources : instances) {
            if (++tried > triedMax && !more.empty())
                return out;
            Way way{.name = sources.front().rule->alert, .sources = sources, .assumedLabels = more};
            const auto [place, isNew] = places.try_emplace(follow(way, servers), out.size());
            if (isNew) {
                out.push_back(std::move(way));
                continue;
            }
            Way& known = out[place->second];
            if (rankOf(way) < rankOf(known)) {
                std::swap(way, known);
                known.alike = std::move(way.alike);
            }
            addOnce(known.alike, way.name);
            std::erase(known.alike, known.name);
        }
    return out;
}

} // namespace ways_detail

Duration Source::evaluation() const
{
    return group->interval > Duration{} ? group->interval : server->config.global.evaluationInterval;
}

Duration Source::seen() const
{
    return evaluation() + (target != nullptr ? target->interval : Duration{}) +
        group->queryOffset.value_or(server->config.global.ruleQueryOffset);
}

Duration Way::hold() const
{
    const auto holdOf = [](const Source& source) { return source.rule->holdDuration; };
    return holdOf(*std::ranges::min_element(sources, {}, holdOf));
}

Ways waysOf(const Servers& servers)
{
    using namespace ways_detail;
    Ways out;
    std::vector<Sources> ofServices, ofServers;
    for (const Sources& rule : rulesOf(servers)) {
        const prometheus::RuleConfig& first = *rule.front().rule;
        if (prometheus::isHeartbeatRule(first.alert, promql::parseOfAnyRelease(first.expr).get())) {
            addOnce(out.heartbeats, first.alert);
            continue;
        }
        if (!Condition(first.expr).selectsSeries()) // such as a reminder at a fixed hour
            continue;
        Subjects subjects = subjectsOf(rule, servers);
        std::ranges::move(subjects.instances, std::back_inserter(subjects.areServers ? ofServers : ofServices));
    }
    const auto isMute = [](const Way& way) { return way.routes.empty(); };
    out.ways = distinct(ofServices, servers);
    if (std::ranges::all_of(out.ways, isMute))
        std::ranges::move(distinct(ofServers, servers), std::back_inserter(out.ways));
    std::ranges::stable_sort(out.ways, {},
        [&](const Way& way) { return std::tuple(isMute(way), !way.assumedLabels.empty(), -std::ssize(way.sources)); });
    return out;
}

} // namespace halab::lab::drill
