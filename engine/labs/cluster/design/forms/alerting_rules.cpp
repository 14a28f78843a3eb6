#include "cluster/design/forms/alerting_rules.h"

#include "base/yaml_access.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/services.h"
#include "prometheus/rules/heartbeat.h"
#include "promql/engine.h"

#include <algorithm>

namespace halab::lab {

std::string DesignedRule::alert() const { return memberText(&node, "alert"); }

bool DesignedRule::isHeartbeat() const
{
    return prometheus::isHeartbeat(promql::parseOfAnyRelease(memberText(&node, "expr")).get());
}

std::vector<DesignedRule> listAlertingRules(const NodeSpec& prometheus)
{
    std::vector<DesignedRule> out;
    std::map<std::string, int> counts;
    const auto main = mainConfigPathOf(prometheus);
    for (const auto& [file, text] : prometheus.files) {
        const auto root =
            file == main ? yaml::Node() : yaml::load(text, file, yaml::Dialect::GoV3).value_or(yaml::Node());
        const auto& groups = itemsOf(&root, "groups");
        for (std::size_t i = 0; i < groups.size(); ++i) {
            const auto& rules = itemsOf(&groups[i], "rules");
            for (std::size_t k = 0; k < rules.size(); ++k) {
                const std::string alert = memberText(&rules[k], "alert");
                if (const int count = ++counts[alert]; !alert.empty())
                    out.push_back({.name = count == 1 ? alert : alert + " (" + std::to_string(count) + ")",
                        .file = file,
                        .path = edit::YamlPath{"groups"} / i / "rules" / k,
                        .node = rules[k]});
            }
        }
    }
    return out;
}

std::vector<DesignedRule> listAlertingRules(const std::vector<NodeSpec>& nodes)
{
    std::vector<DesignedRule> out;
    const NodeSpec* previous = nullptr;
    for (const NodeSpec& node : nodes) {
        if (node.kind != NodeKind::Prometheus || (previous && previous->files == node.files))
            continue;
        previous = &node;
        for (DesignedRule& rule : listAlertingRules(node))
            if (!std::ranges::contains(out, rule.name, &DesignedRule::name))
                out.push_back(std::move(rule));
    }
    return out;
}

std::optional<DesignedRule> findAlertingRule(const NodeSpec& prometheus, const std::string& name)
{
    auto rules = listAlertingRules(prometheus);
    const auto found = std::ranges::find(rules, name, &DesignedRule::name);
    return found == rules.end() ? std::nullopt : std::optional(std::move(*found));
}

Status appendAlertingRule(NodeSpec& prometheus, const std::string& block)
{
    const auto appendTo = [&](const std::string& path) {
        return editNodeFile(prometheus, path, [&](edit::YamlEditor& file) -> Status {
            if (itemsOf(&file.root(), "groups").empty())
                HALAB_TRY(appendListItem(file, {"groups"}, "- name: alerts\n"));
            const auto group = edit::YamlPath{"groups"} / (itemsOf(&file.root(), "groups").size() - 1);
            return appendListItem(file, group / "rules", block);
        });
    };
    const std::string main = mainConfigPathOf(prometheus);
    const auto pathOf = [&](const std::string& name) { return resolveNodePath(main, name); };
    const auto load = [&](const std::string& path) {
        const auto file = prometheus.files.find(path);
        return file == prometheus.files.end()
            ? yaml::Node()
            : yaml::load(file->second, path, yaml::Dialect::GoV3).value_or(yaml::Node());
    };
    // The order of rule_files comes first, because an export lists the owner's rules before its own.
    const yaml::Node config = load(main);
    for (const yaml::Node& entry : itemsOf(&config, "rule_files"))
        if (load(pathOf(entry.scalar)).find("groups"))
            return appendTo(pathOf(entry.scalar));
    for (const auto& [path, text] : prometheus.files)
        if (load(path).find("groups"))
            return appendTo(path);
    std::string name = "alerts.yml";
    HALAB_TRY(editNodeConfig(prometheus, [&](edit::YamlEditor& file) -> Status {
        for (const yaml::Node& entry : itemsOf(&file.root(), "rule_files"))
            if (prometheus.files.contains(pathOf(entry.scalar)) || pathOf(entry.scalar) == pathOf(name)) {
                name = entry.scalar; // a rule file that is still empty
                return {};
            }
        return appendListItem(file, {"rule_files"}, "- " + name + "\n");
    }));
    const std::string path = pathOf(name);
    std::string& text = prometheus.files[path];
    text += (text.empty() || text.ends_with('\n') ? "" : "\n") + std::string("groups:\n- name: alerts\n");
    prometheus.sources.try_emplace(path, "conf/alerts.yml");
    return appendTo(path);
}

Status removeAlertingRule(NodeSpec& prometheus, const DesignedRule& rule)
{
    return editNodeFile(prometheus, rule.file, [&](edit::YamlEditor& file) { return removeYamlItem(file, rule.path); });
}

} // namespace halab::lab
