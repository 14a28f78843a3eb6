// The form of an alerting rule: its name, expression, waiting time, severity and summary.
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/alerting_rules.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/release.h"
#include "promql/engine.h"

#include <algorithm>

namespace halab::lab {

namespace {

std::vector<std::string> listRuleNames(const NodeSpec& server)
{
    std::vector<std::string> out;
    std::ranges::transform(listAlertingRules(server), std::back_inserter(out), &DesignedRule::name);
    return out;
}

FormValues readRule(const FormContext& context)
{
    const auto rule = findAlertingRule(context.server, context.name);
    if (!rule)
        return {{nameField, ""}, {"expression", ""}, {"for", "5m"}, {"severity", "warning"}, {"summary", ""}};
    const auto entryOf = [&](const char* map, const char* key) {
        const auto* found = rule->node.find(map);
        return found ? memberText(found, key) : std::string();
    };
    return {{nameField, rule->alert()}, {"expression", trimSpace(memberText(&rule->node, "expr"))},
        {"for", memberText(&rule->node, "for")}, {"severity", entryOf("labels", "severity")},
        {"summary", trimSpace(entryOf("annotations", "summary"))}};
}

std::string findAlertNameProblem(const FormContext& context, const std::string& name)
{
    const auto isLetter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; };
    const auto isAllowed = [&](char c) { return isLetter(c) || (c >= '0' && c <= '9'); };
    if (name.empty() || !isLetter(name.front()) || !std::ranges::all_of(name, isAllowed))
        return I18n::tr("Use letters, digits and underscores, as in DiskAlmostFull.");
    return findNameProblem(name, context, listRuleNames(context.server));
}

std::string findExpressionProblem(const FormContext& context, const std::string& expression)
{
    if (expression.empty())
        return I18n::tr("Enter a PromQL expression.");
    const auto& release =
        context.server.name.empty() ? prometheus::newestRelease() : prometheusReleaseOf(context.server);
    const auto parsed = promql::parseExpr(expression, *release.semantics);
    return parsed ? std::string() : parsed.error().message;
}

std::vector<FormField> listRuleFields(const FormContext& context, const FormValues& values)
{
    return {{.key = nameField,
                .label = I18n::tr("Name of the alert"),
                .placeholder = "DiskAlmostFull",
                .problem = findAlertNameProblem(context, formValue(values, nameField))},
        {.key = "expression",
            .label = I18n::tr("Expression"),
            .input = FormField::Input::Lines,
            .placeholder = "node_load5 > 4",
            .hint = I18n::tr("PromQL. Each series of its result becomes an alert."),
            .problem = findExpressionProblem(context, formValue(values, "expression"))},
        {.key = "for",
            .label = I18n::tr("Fires after (for)"),
            .placeholder = "0s",
            .problem = findDurationProblem(formValue(values, "for"))},
        {.key = "severity", .label = I18n::tr("Severity"), .placeholder = "critical"},
        {.key = "summary", .label = I18n::tr("Summary"), .placeholder = I18n::tr("optional")}};
}

std::string formatRuleBlock(const FormValues& values)
{
    const auto line = [&](const char* prefix, const char* key) {
        return values.at(key).empty() ? std::string() : prefix + yaml::quoteScalar(values.at(key)) + "\n";
    };
    return line("- alert: ", nameField) + line("  expr: ", "expression") + line("  for: ", "for") +
        line("  labels:\n    severity: ", "severity") + line("  annotations:\n    summary: ", "summary");
}

Status writeRule(ClusterDesign& /*design*/, NodeSpec* server, const FormChange& change)
{
    const auto rule = findAlertingRule(*server, change.name);
    if (!rule)
        return appendAlertingRule(*server, formatRuleBlock(change.after));
    return editNodeFile(*server, rule->file, [&](edit::YamlEditor& file) -> Status {
        for (const auto& [field, key] :
            {std::pair<const char*, const char*>{nameField, "alert"}, {"expression", "expr"}, {"for", "for"}})
            if (change.changes(field))
                HALAB_TRY(setYamlText(file, rule->path, key, change.after.at(field)));
        for (const auto& [key, map] : {std::pair{"severity", "labels"}, {"summary", "annotations"}})
            if (change.changes(key))
                HALAB_TRY(setYamlText(file, rule->path / map, key, change.after.at(key)));
        return {};
    });
}

Status removeRule(ClusterDesign& /*design*/, NodeSpec& server, const std::string& name)
{
    const auto rule = findAlertingRule(server, name);
    return rule ? removeAlertingRule(server, *rule) : Status();
}

} // namespace

const FormDefinition ruleForm{.kind = PartKind::Rule,
    .keyword = "rule",
    .serverKind = NodeKind::Prometheus,
    .list = listRuleNames,
    .read = readRule,
    .fields = listRuleFields,
    .write = writeRule,
    .remove = removeRule};

} // namespace halab::lab
