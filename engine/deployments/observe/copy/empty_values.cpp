// Restores empty relabelling values. Before 3.14, /api/v1/status/config omits an empty `replacement` or `separator`,
// and always shows the defaults (prometheus#18653). Loaded as a file, the missing keys would mean "$1" and ";".

#include "base/edit/annotated_line.h"
#include "base/yaml.h"
#include "observe/facts_reading.h"

namespace halab::observe {

namespace {

/// Adds an empty `separator` or `replacement` back to a relabel rule, because Prometheus' API omits empty values. The
/// new text is appended to the rule's `action` line in `lines`. No element is inserted, so the line numbers of other
/// rules remain valid indices.
void restoreEmptyValuesInRule(const yaml::Node& rule, std::vector<std::string>& lines)
{
    const yaml::Node* action = rule.find("action");
    if (action == nullptr || action->line < 1 || action->line > std::ssize(lines))
        return;
    std::string& line = lines[static_cast<std::size_t>(action->line) - 1];
    const std::string actionText = "action: " + action->scalar;
    if (!line.ends_with(actionText))
        return;
    const std::string linePrefix = "\n" + std::string(line.size() - actionText.size(), ' ');
    const yaml::Node* sources = rule.find("source_labels");
    if (sources != nullptr && sources->items.size() > 1 && rule.find("separator") == nullptr)
        line += linePrefix + "separator: \"\"";
    if (action->scalar == "replace" && rule.find("replacement") == nullptr)
        line += linePrefix + "replacement: \"\"";
}

void restoreEmptyValuesInTree(const yaml::Node& node, std::vector<std::string>& lines)
{
    for (const yaml::Node& item : node.items)
        restoreEmptyValuesInTree(item, lines);
    for (const auto& [key, value] : node.members) {
        if (!key.text().ends_with("relabel_configs")) {
            restoreEmptyValuesInTree(value, lines);
            continue;
        }
        for (const yaml::Node& rule : value.items)
            restoreEmptyValuesInRule(rule, lines);
    }
}

} // namespace

std::string restoreEmptyRelabelValues(const std::string& configuration)
{
    const auto root = yaml::load(configuration, "prometheus.yml", yaml::Dialect::GoV2);
    if (!root)
        return configuration;
    auto lines = edit::splitLines(configuration);
    restoreEmptyValuesInTree(*root, lines);
    std::string out;
    for (const std::string& line : lines)
        out += line + "\n";
    return out;
}

} // namespace halab::observe
