#include "drill/test_files.h"

#include "alertmanager/notify/message_data.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/letters.h"
#include "base/text.h"
#include "base/yaml.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "drill/scenario.h"
#include "drill/texts.h"
#include "explain/weekly_schedule.h"

#include <algorithm>
#include <functional>
#include <set>

namespace halab::drill {

namespace {

constexpr char testRuleFile[] = "/halab-drill/test-alerts.yml";

using YamlKind = yaml::Node::Kind;

yaml::Node makeQuotedScalar(std::string text)
{
    yaml::Node out;
    out.kind = YamlKind::Scalar;
    out.scalar = std::move(text);
    out.quoted = true;
    return out;
}

/// Returns the list under `key`, creating it if it is missing.
std::vector<yaml::Node>& ensureList(yaml::Node& map, const std::string& key)
{
    map.kind = YamlKind::Map;
    if (map.find(key) == nullptr)
        map.members.push_back({.key = makeQuotedScalar(key), .value = {}});
    const yaml::Node* found = map.find(key);
    yaml::Node& list =
        std::ranges::find(map.members, found, [](const yaml::Member& member) { return &member.value; })->value;
    list.kind = YamlKind::Sequence;
    return list.items;
}

/// Returns the PromQL expression that fires a test alert of the failure drill. The expression yields 1 once the alert's
/// target has been scraped at or after `rule.startsAt`. If there is no scrape target, it yields 1 from `rule.startsAt`
/// on. The result has the labels of AlertSource::series.
std::string testRuleExpression(const TestRule& rule)
{
    const AlertSource& source = *rule.source;
    std::string out = "vector(time())";
    if (source.target != nullptr) {
        const auto matcher = [&](const char* name) { return name + ("=" + goQuote(source.target->labels.get(name))); };
        const std::string up = "up{" + matcher("job") + ", " + matcher("instance") + "}";
        out = "max(timestamp(" + up + ")" + (source.needsExporter ? " and " + up + " == 1)" : ")");
    }
    out = "clamp_max(" + out + " >= " + std::to_string(unixMilliseconds(rule.startsAt) / 1000) + ", 1)";
    for (const auto& [name, value] : source.series) {
        std::string literal(value);
        replaceAll(literal, "$", "$$");
        out = "label_replace(" + out + ", " + goQuote(name) + ", " + goQuote(literal) + R"(, "", ""))";
    }
    return out;
}

std::string testRuleYaml(const TestRule& rule)
{
    const prometheus::RuleConfig& original = *rule.source->rule;
    std::string out = "      - alert: " + yaml::quoteScalar(original.alert) +
        "\n        expr: " + yaml::quoteScalar(testRuleExpression(rule)) +
        "\n        for: " + formatDuration(rule.holdDuration) + "\n";
    if (original.keepFiringFor > Duration{})
        out += "        keep_firing_for: " + formatDuration(original.keepFiringFor) + "\n";
    prometheus::Texts labels = original.labelTexts;
    std::erase_if(labels, [](const auto& label) { return label.first == testLabel || label.first == alertIndexLabel; });
    labels.emplace_back(testLabel, "test");
    if (rule.alertIndex)
        labels.emplace_back(alertIndexLabel, std::to_string(*rule.alertIndex));
    out += "        labels:\n";
    for (const auto& [name, text] : labels)
        out += "          " + yaml::quoteScalar(name) + ": " + yaml::quoteScalar(text) + "\n";
    return out;
}

/// Adds the label that numbers the drill's test alerts (alertIndexLabel) to the `group_by` of `route` and its
/// descendants. Each test alert thus gets its own group.
void groupByAlertIndex(yaml::Node& route, const alertmanager::RouteConfig& config, bool isRoot)
{
    const bool hasOwnGroupBy = isRoot || !config.groupBy.empty() || config.groupsAllTogether;
    if (hasOwnGroupBy && !std::ranges::contains(config.groupBy, "...") &&
        !std::ranges::contains(config.groupBy, alertIndexLabel))
        ensureList(route, "group_by").push_back(makeQuotedScalar(alertIndexLabel));
    for (std::size_t i = 0; i < config.routes.size() && i < ensureList(route, "routes").size(); ++i)
        groupByAlertIndex(ensureList(route, "routes")[i], config.routes[i], false);
}

/// Removes the time intervals of each route that is active at some time, because all runs start at the same time.
void activateRoutes(yaml::Node& node, const alertmanager::Route& route, const alertmanager::Config& config)
{
    if (explain::findActiveMinutes(config, route).minutes.any())
        std::erase_if(
            node.members, [](const yaml::Member& member) { return member.key.text().ends_with("_time_intervals"); });
    for (std::size_t i = 0; i < route.children().size() && i < ensureList(node, "routes").size(); ++i)
        activateRoutes(ensureList(node, "routes")[i], *route.children()[i], config);
}

lab::NodeSpec& editableNode(DrillCluster& cluster, const std::string& name)
{
    return *std::ranges::find(cluster.nodes, name, &lab::NodeSpec::name);
}

Status addTestRules(lab::NodeSpec& node, const ServerInventory::Prometheus& server, const std::vector<TestRule>& rules)
{
    std::string text;
    for (std::size_t i = 0; i < server.groups.size(); ++i) {
        const prometheus::RuleGroupConfig& group = server.groups[i];
        std::string groupRules;
        for (const TestRule& rule : rules)
            groupRules += rule.source->group == &group ? testRuleYaml(rule) : std::string();
        if (groupRules.empty())
            continue;
        // Replicas must use the same group name, because the name determines the evaluation offset.
        const auto sameNameCount =
            std::count_if(server.groups.begin(), server.groups.begin() + static_cast<std::ptrdiff_t>(i),
                [&](const prometheus::RuleGroupConfig& earlier) { return earlier.name == group.name; });
        text += "  - name: " + yaml::quoteScalar(group.name + " " + std::to_string(sameNameCount + 1)) + "\n";
        if (group.interval > Duration{})
            text += "    interval: " + formatDuration(group.interval) + "\n";
        if (group.queryOffset)
            text += "    query_offset: " + formatDuration(*group.queryOffset) + "\n";
        text += "    rules:\n" + groupRules;
    }
    if (text.empty())
        return {};
    node.files[testRuleFile] = "groups:\n" + text;
    return editYamlFile(node, server.configFile,
        [](yaml::Node& root) { ensureList(root, "rule_files").push_back(makeQuotedScalar(testRuleFile)); });
}

Status isolateTestAlerts(lab::NodeSpec& node, const ServerInventory::Alertmanager& server)
{
    return editYamlFile(node, server.config.file, [&](yaml::Node& root) {
        for (yaml::Member& member : root.members) {
            if (member.key.text() == "route") {
                groupByAlertIndex(member.value, server.config.route, true);
                activateRoutes(member.value, *server.route, server.config);
            }
            if (member.key.text() == "inhibit_rules")
                for (yaml::Node& rule : member.value.items)
                    ensureList(rule, "source_matchers").push_back(makeQuotedScalar(std::string(testLabel) + R"(="")"));
        }
    });
}

} // namespace

Status installTestRules(DrillCluster& cluster, const ServerInventory& servers, const std::vector<TestRule>& rules)
{
    for (const ServerInventory::Prometheus& server : servers.prometheus)
        HALAB_TRY(addTestRules(editableNode(cluster, server.name), server, rules));
    for (const ServerInventory::Alertmanager& server : servers.alertmanagers)
        HALAB_TRY(isolateTestAlerts(editableNode(cluster, server.name), server));
    return {};
}

void removeRules(DrillCluster& cluster, const ServerInventory::Prometheus& server,
    const std::function<bool(const std::string&)>& shouldRemove)
{
    const auto isRemoved = [&](const yaml::Node& rule) {
        const yaml::Node* name = rule.find(rule.find("alert") != nullptr ? "alert" : "record");
        return name != nullptr && shouldRemove(name->scalar);
    };
    std::set<std::string> files;
    for (const prometheus::RuleGroupConfig& group : server.groups)
        if (std::ranges::any_of(group.rules, shouldRemove, &prometheus::RuleConfig::name))
            files.insert(group.file);
    for (const std::string& file : files) // A file that cannot be edited keeps its rules, which costs only time.
        (void)editYamlFile(editableNode(cluster, server.name), file, [&](yaml::Node& root) {
            auto& groups = ensureList(root, "groups");
            for (yaml::Node& group : groups)
                std::erase_if(ensureList(group, "rules"), isRemoved);
            std::erase_if(groups, [](const yaml::Node& group) { return group.find("rules")->items.empty(); });
        });
}

void dropTargets(DrillCluster& cluster, const ServerInventory::Prometheus& server, const InstancesByJob& targets)
{
    // A file that cannot be edited keeps its targets, which costs only time.
    (void)editYamlFile(editableNode(cluster, server.name), server.configFile, [&](yaml::Node& root) {
        for (yaml::Node& job : ensureList(root, "scrape_configs")) {
            const auto instances = targets.find(job.find("job_name")->scalar);
            if (instances == targets.end())
                continue;
            // Unless the job sets `instance`, it gets the address only after relabelling.
            const std::string pattern = ";?(" + joined(instances->second, "|", alertmanager::quoteMeta) + ")(;.*)?";
            yaml::Node& rule = ensureList(job, "relabel_configs").emplace_back();
            ensureList(rule, "source_labels") = {makeQuotedScalar("instance"), makeQuotedScalar("__address__")};
            rule.members.push_back({.key = makeQuotedScalar("regex"), .value = makeQuotedScalar(pattern)});
            rule.members.push_back({.key = makeQuotedScalar("action"), .value = makeQuotedScalar("drop")});
        }
    });
}

void keepTestRules(lab::NodeSpec& node, const std::optional<std::string>& indexLabel)
{
    const auto isOtherAlert = [&](const yaml::Node& rule) {
        const auto* label = rule.find("labels")->find(alertIndexLabel);
        return (label != nullptr ? label->scalar : std::string()) != indexLabel;
    };
    // This fails only for a node without test rules.
    (void)editYamlFile(node, testRuleFile, [&](yaml::Node& root) {
        for (yaml::Node& group : ensureList(root, "groups"))
            std::erase_if(ensureList(group, "rules"), isOtherAlert);
    });
}

Status editYamlFile(lab::NodeSpec& node, const std::string& file, const std::function<void(yaml::Node&)>& edit)
{
    const auto found = std::ranges::find_if(
        node.files, [&](const auto& entry) { return entry.first == file || entry.first.ends_with("/" + file); });
    if (found == node.files.end())
        return fail(ErrorKind::NotFound, node.name + " has no file “" + file + "”");
    auto root = yaml::load(toUtf8(found->second), file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    edit(*root);
    yaml::removeOverriddenMembers(*root);
    found->second = yaml::formatYaml(*root);
    return {};
}

} // namespace halab::drill
