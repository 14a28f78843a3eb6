// The form of an alerting rule: its name, expression, waiting time, severity and summary.
#include "base/ascii.h"
#include "base/i18n.h"
#include "base/spelling.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "cluster/design/forms/alerting_rules.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/label_fields.h"
#include "cluster/design/forms/rule_choice.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/release.h"
#include "promql/engine.h"
#include "settings/exporters.h"
#include "settings/severities.h"

#include <algorithm>

namespace halab::lab {

namespace {

std::vector<std::string> listRuleNames(const NodeSpec& server)
{
    std::vector<std::string> out;
    std::ranges::transform(listAlertingRules(server), std::back_inserter(out), &DesignedRule::name);
    return out;
}

FormValues defaultsOfNewRule(const FormContext& context)
{
    for (const ReadyMadeRule& rule : readyMadeRules)
        if (context.preset == rule.name)
            return valuesOfReadyMadeRule(context.design, rule);
    return {{nameField, ""}, {"expression", ""}, {"for", "5m"}, {"severity", "warning"}, {"summary", ""}};
}

FormValues readRule(const FormContext& context)
{
    const auto rule = findAlertingRule(context.server, context.name);
    if (!rule)
        return defaultsOfNewRule(context);
    auto labels = stringMapOf(memberOf(&rule->node, "labels"));
    labels.erase("severity");
    return {{nameField, rule->alert()}, {"expression", trimSpace(memberText(&rule->node, "expr"))},
        {"for", memberText(&rule->node, "for")}, {"severity", memberText(memberOf(&rule->node, "labels"), "severity")},
        {labelsField, formatLabelsValue(labels)},
        {"summary", trimSpace(memberText(memberOf(&rule->node, "annotations"), "summary"))}};
}

std::string findAlertNameProblem(const FormContext& context, const std::string& name)
{
    if (name.empty() || isAsciiDigit(name.front()) || !std::ranges::all_of(name, isAsciiWordCharacter))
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

/// Objects to a near miss of the usual severities, because no route would match it.
std::string findSeverityProblem(const std::string& severity)
{
    for (const char* usual : {deploy::defaultUrgentSeverity, "warning"})
        if (severity != usual && differsByOneTypo(severity, usual))
            return formatText(I18n::tr("Do you mean %1? If not, type this severity into the file."), {usual});
    return {};
}

std::vector<FormField> listRuleFields(const FormContext& context, const FormValues& values)
{
    std::vector<FormField> out{{.key = nameField,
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
        {.key = "severity",
            .label = I18n::tr("Severity"),
            .placeholder = "critical",
            .problem = findSeverityProblem(formValue(values, "severity"))},
        makeLabelsField(values, {"alertname", "severity"}),
        {.key = "summary", .label = I18n::tr("Summary"), .placeholder = I18n::tr("optional")}};
    if (!context.name.empty())
        return out;
    FormField preset{.key = presetField,
        .label = I18n::tr("Or start from a ready-made rule"),
        .input = FormField::Input::Choice,
        .choices = {{"", I18n::tr("none")}}};
    for (const ReadyMadeRule& rule : readyMadeRules) {
        preset.choices.push_back({rule.name, I18n::tr(rule.label)});
        if (context.preset == rule.name)
            preset.hint =
                formatText(I18n::tr("It needs targets that run %1."), {deploy::findExporter(rule.exporter)->program});
    }
    out.insert(out.begin() + 1, std::move(preset));
    return out;
}

std::string formatRuleBlock(const FormValues& values)
{
    const auto line = [&](const char* prefix, const char* key) {
        return values.at(key).empty() ? std::string() : prefix + yaml::quoteScalar(values.at(key)) + "\n";
    };
    const std::string labels = line("    severity: ", "severity") + formatLabelMembers(values, "    ");
    return line("- alert: ", nameField) + line("  expr: ", "expression") + line("  for: ", "for") +
        (labels.empty() ? "" : "  labels:\n" + labels) + line("  annotations:\n    summary: ", "summary");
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
        return writeLabelChanges(file, rule->path, change);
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
