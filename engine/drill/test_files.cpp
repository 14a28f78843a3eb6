#include "drill/test_files.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/letters.h"
#include "base/ranges.h"
#include "base/text.h"
#include "base/yaml.h"
#include "drill/scenario.h"
#include "drill/words.h"

#include <algorithm>
#include <functional>

namespace halab::lab::drill {

namespace test_files_detail {

constexpr char ruleFile[] = "/halab-drill/test-alerts.yml";

using Kind = yaml::Node::Kind;

yaml::Node textNode(std::string text)
{
    yaml::Node out;
    out.kind = Kind::Scalar;
    out.scalar = std::move(text);
    out.quoted = true;
    return out;
}

/// Returns the list under `key`, creating it if it is missing.
std::vector<yaml::Node>& listAt(yaml::Node& map, const std::string& key)
{
    map.kind = Kind::Map;
    if (map.find(key) == nullptr)
        map.members.push_back({.key = textNode(key), .value = {}});
    const yaml::Node* found = map.find(key);
    yaml::Node& list =
        std::ranges::find(map.members, found, [](const yaml::Member& member) { return &member.value; })->value;
    list.kind = Kind::Sequence;
    return list.items;
}

std::string scalarText(const yaml::Node& node)
{
    if (node.kind != Kind::Scalar)
        return node.kind == Kind::Null ? "null" : node.kind == Kind::Map ? "{}" : "[]";
    const bool isPlain = !node.quoted && node.scalar.find('\n') == std::string::npos;
    return isPlain ? node.scalar : yaml::quoteScalar(node.scalar);
}

/// Appends `node` to `out` as YAML, starting the first line with `prefix`. Anchors are already expanded, so an edit in
/// one location affects no other.
void write(const yaml::Node& node, std::string lead, std::size_t indent, std::string& out)
{
    const std::string blanks(indent, ' ');
    if (node.items.empty() && node.members.empty())
        out += lead + scalarText(node) + "\n";
    for (const yaml::Node& item : node.items)
        write(item, std::exchange(lead, blanks) + "- ", indent + 2, out);
    for (const auto& [key, value] : node.members) {
        if (node.find(key.text()) != &value) // a merged key that is overridden
            continue;
        const bool isBlock = !value.items.empty() || !value.members.empty();
        write(value, std::exchange(lead, blanks) + scalarText(key) + (isBlock ? ":\n  " + blanks : ": "), indent + 2,
            out);
    }
}

Status change(NodeSpec& node, const std::string& file, const std::function<void(yaml::Node&)>& edit)
{
    const auto found = std::ranges::find_if(
        node.files, [&](const auto& one) { return one.first == file || one.first.ends_with("/" + file); });
    if (found == node.files.end())
        return fail(ErrorKind::NotFound, node.name + " has no file “" + file + "”");
    auto root = yaml::load(toUtf8(found->second), file, yaml::Dialect::GoV2);
    HALAB_TRY(root);
    edit(*root);
    found->second.clear();
    write(*root, {}, 0, found->second);
    return {};
}

/// Returns PromQL that yields 1, with the labels of AlertSource::series, from the first scrape at or after
/// `rule.startsAt`.
std::string expressionOf(const TestRule& rule)
{
    const Source& source = *rule.source;
    std::string out = "vector(time())";
    if (source.target != nullptr) {
        const auto matcher = [&](const char* name) { return name + ("=" + goQuote(source.target->labels.get(name))); };
        out = "max(timestamp(up{" + matcher("job") + ", " + matcher("instance") + "}))";
    }
    out = "clamp_max(" + out + " >= " + std::to_string(unixMilliseconds(rule.begins) / 1000) + ", 1)";
    for (const auto& [name, value] : source.series) {
        std::string literal(value);
        replaceAll(literal, "$", "$$");
        out = "label_replace(" + out + ", " + goQuote(name) + ", " + goQuote(literal) + R"(, "", ""))";
    }
    return out;
}

std::string ruleText(const TestRule& rule)
{
    const prometheus::RuleConfig& original = *rule.source->rule;
    std::string out = "      - alert: " + yaml::quoteScalar(original.alert) +
        "\n        expr: " + yaml::quoteScalar(expressionOf(rule)) + "\n        for: " + formatDuration(rule.hold) +
        "\n";
    if (original.keepFiringFor > Duration{})
        out += "        keep_firing_for: " + formatDuration(original.keepFiringFor) + "\n";
    prometheus::Texts labels = original.labelTexts;
    std::erase_if(labels, [](const auto& label) { return label.first == testLabel || label.first == numberLabel; });
    labels.emplace_back(testLabel, "test");
    if (rule.number)
        labels.emplace_back(numberLabel, std::to_string(*rule.number));
    out += "        labels:\n";
    for (const auto& [name, text] : labels)
        out += "          " + yaml::quoteScalar(name) + ": " + yaml::quoteScalar(text) + "\n";
    return out;
}

/// Adds alertIndexLabel to the `group_by` of the route and of its descendants.
void groupApart(yaml::Node& route, const alertmanager::RouteConfig& config, bool isRoot)
{
    const bool hasOwn = isRoot || !config.groupBy.empty() || config.groupsAllTogether;
    if (hasOwn && !containsValue(config.groupBy, "...") && !containsValue(config.groupBy, numberLabel))
        listAt(route, "group_by").push_back(textNode(numberLabel));
    for (std::size_t i = 0; i < config.routes.size() && i < listAt(route, "routes").size(); ++i)
        groupApart(listAt(route, "routes")[i], config.routes[i], false);
}

} // namespace test_files_detail

Status addTestRules(NodeSpec& node, const Servers::Prometheus& server, const std::vector<TestRule>& rules)
{
    using namespace test_files_detail;
    std::string text;
    for (std::size_t i = 0; i < server.groups.size(); ++i) {
        const prometheus::RuleGroupConfig& group = server.groups[i];
        std::string own;
        for (const TestRule& rule : rules)
            own += rule.source->group == &group ? ruleText(rule) : std::string();
        if (own.empty())
            continue;
        // The name decides when a group is evaluated, so it is the same on replicas.
        const auto alike = std::count_if(server.groups.begin(), server.groups.begin() + static_cast<std::ptrdiff_t>(i),
            [&](const prometheus::RuleGroupConfig& one) { return one.name == group.name; });
        text += "  - name: " + yaml::quoteScalar(group.name + " " + std::to_string(alike + 1)) + "\n";
        if (group.interval > Duration{})
            text += "    interval: " + formatDuration(group.interval) + "\n";
        if (group.queryOffset)
            text += "    query_offset: " + formatDuration(*group.queryOffset) + "\n";
        text += "    rules:\n" + own;
    }
    if (text.empty())
        return {};
    node.files[ruleFile] = "groups:\n" + text;
    return change(
        node, server.configFile, [](yaml::Node& root) { listAt(root, "rule_files").push_back(textNode(ruleFile)); });
}

Status setTestAlertsApart(NodeSpec& node, const Servers::Alertmanager& server)
{
    using namespace test_files_detail;
    return change(node, server.config.file, [&](yaml::Node& root) {
        for (yaml::Member& member : root.members) {
            if (member.key.text() == "route")
                groupApart(member.value, server.config.route, true);
            if (member.key.text() == "inhibit_rules")
                for (yaml::Node& rule : member.value.items)
                    listAt(rule, "source_matchers").push_back(textNode(std::string(testLabel) + R"(="")"));
        }
    });
}

} // namespace halab::lab::drill
