#include "cluster/design/forms/rule_choice.h"

#include "base/text.h"
#include "settings/severities.h"

#include <algorithm>

namespace halab::lab {

FormValues valuesOfReadyMadeRule(const ClusterDesign& design, const ReadyMadeRule& rule)
{
    return {{nameField, rule.name}, {"expression", rule.expression}, {"for", rule.holdDuration},
        {"severity", rule.isUrgent ? findUrgentSeverity(design).value_or(deploy::defaultUrgentSeverity) : "warning"},
        {"summary", rule.summary}};
}

std::string readRuleChoice(const NodeSpec& server)
{
    auto names = ruleForm.list(server);
    std::erase_if(names, [](const std::string& name) {
        return std::ranges::none_of(readyMadeRules, [&](const ReadyMadeRule& rule) { return name == rule.name; });
    });
    std::ranges::sort(names);
    return joined(names, ",");
}

std::optional<FormField> makeRuleChoiceField(std::string_view exporter)
{
    FormField out{.key = rulesField,
        .label = I18n::tr("Ready-made rules"),
        .input = FormField::Input::Ticks,
        .hint = I18n::tr("A rule applies to all jobs with this exporter.")};
    for (const ReadyMadeRule& rule : readyMadeRules)
        if (rule.exporter == exporter)
            out.choices.push_back({rule.name,
                rule.isUrgent ? formatText(I18n::tr("%1 (urgent)"), {I18n::tr(rule.label)}) : I18n::tr(rule.label)});
    return out.choices.empty() ? std::nullopt : std::optional(std::move(out));
}

Status writeRuleChoice(ClusterDesign& design, NodeSpec& server, std::string_view exporter, const FormChange& change)
{
    if (!change.changes(rulesField))
        return {};
    const auto present = splitAt(readRuleChoice(server), ','), ticked = splitAt(change.after.at(rulesField), ','),
               tickedBefore = splitAt(formValue(change.before, rulesField), ',');
    for (const ReadyMadeRule& rule : readyMadeRules) {
        const bool isTicked = std::ranges::contains(ticked, rule.name);
        if (rule.exporter != exporter || isTicked == std::ranges::contains(present, rule.name))
            continue;
        if (isTicked)
            HALAB_TRY(ruleForm.write(
                design, &server, {.name = {}, .before = {}, .after = valuesOfReadyMadeRule(design, rule)}));
        else if (std::ranges::contains(tickedBefore, rule.name))
            HALAB_TRY(ruleForm.remove(design, server, rule.name));
    }
    return {};
}

} // namespace halab::lab
