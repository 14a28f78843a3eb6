#include "cluster/design/forms/inhibition_form.h"

#include "alertmanager/config/matcher_parser.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/label_fields.h"
#include "cluster/design/forms/target_groups.h"
#include "cluster/design/link_settings.h"
#include "settings/inhibitions.h"
#include "settings/severities.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr char sourceField[] = "source", targetField[] = "target", equalField[] = "equal", customPreset[] = "custom";

std::string formatMatcherList(const std::vector<model::Matcher>& matchers)
{
    return joined(matchers, ", ", &model::Matcher::toString);
}

deploy::InhibitRules readInhibitRulesOf(const NodeSpec& server)
{
    return deploy::readInhibitRules(loadMainConfig(server).value_or(yaml::Node()));
}

alertmanager::InhibitRuleConfig parseInhibition(const FormValues& values)
{
    const auto matchersOf = [&](const char* key) {
        return alertmanager::parseMatchers(formValue(values, key)).value_or(std::vector<model::Matcher>());
    };
    alertmanager::InhibitRuleConfig out;
    out.sourceMatchers = matchersOf(sourceField);
    out.targetMatchers = matchersOf(targetField);
    out.equal = splitAddressList(formValue(values, equalField));
    return out;
}

std::string nameOfInhibitionValues(const FormValues& values) { return nameOfInhibition(parseInhibition(values)); }

std::vector<std::string> listInhibitions(const NodeSpec& server)
{
    std::vector<std::string> out;
    std::ranges::transform(readInhibitRulesOf(server), std::back_inserter(out), nameOfInhibition);
    return out;
}

FormValues readInhibition(const FormContext& context)
{
    for (const alertmanager::InhibitRuleConfig& rule : readInhibitRulesOf(context.server))
        if (nameOfInhibition(rule) == context.name)
            return {{sourceField, formatMatcherList(rule.allSourceMatchers())},
                {targetField, formatMatcherList(rule.allTargetMatchers())}, {equalField, joined(rule.equal)}};
    if (context.preset == customPreset)
        return {{sourceField, ""}, {targetField, ""}, {equalField, "instance"}};
    // Two alerts without an instance count as equal, so the source must have one.
    const std::string severity = findUrgentSeverity(context.design).value_or(deploy::defaultUrgentSeverity);
    return {{sourceField, "severity=\"" + severity + R"(", instance!="")"}, {targetField, R"(severity="warning")"},
        {equalField, "instance"}};
}

std::vector<FormField> listInhibitionFields(const FormContext& context, const FormValues& values)
{
    const auto makeMatchersField = [&](const char* key, std::string label, const char* placeholder) {
        const std::string text = formValue(values, key);
        return FormField{.key = key,
            .label = std::move(label),
            .placeholder = placeholder,
            .problem = text.empty() ? I18n::tr("Enter at least one label. Without one, this matches every alert.")
                                    : findMatchersProblem(text)};
    };
    std::vector<FormField> out{
        makeMatchersField(sourceField, I18n::tr("While an alert with these labels fires"), R"(alertname="SiteDown")"),
        makeMatchersField(targetField, I18n::tr("Mute the alerts with these labels"), R"(severity="warning")"),
        {.key = equalField,
            .label = I18n::tr("If both have the same"),
            .placeholder = "instance, job",
            .hint = I18n::tr("Names of labels. Without one, a single alert mutes all others that match.")}};
    if (!std::ranges::all_of(parseInhibition(values).equal, model::isValidLabelName))
        out.back().problem = I18n::tr("Write names of labels, as in instance, job.");
    if (const std::string name = nameOfInhibitionValues(values);
        name != context.name && std::ranges::contains(listInhibitions(context.server), name))
        out.front().problem = I18n::tr("The design has this inhibition already.");
    if (context.name.empty())
        out.insert(out.begin(),
            {.key = presetField,
                .label = I18n::tr("Inhibition"),
                .input = FormField::Input::Choice,
                .choices = {{"", I18n::tr("Critical mutes its instance's warnings")},
                    {customPreset, I18n::tr("Another one")}}});
    return out;
}

std::string formatMatcherSource(const std::vector<model::Matcher>& matchers)
{
    std::vector<std::string> texts;
    std::ranges::transform(matchers, std::back_inserter(texts), &model::Matcher::toString);
    return yaml::formatFlowList(texts);
}

edit::YamlPath pathOfInhibition(const NodeSpec& server, const std::string& name)
{
    const auto names = listInhibitions(server);
    return edit::YamlPath{"inhibit_rules"} / std::size_t(std::ranges::find(names, name) - names.begin());
}

Status writeInhibition(ClusterDesign& /*design*/, NodeSpec* server, const FormChange& change)
{
    const auto rule = parseInhibition(change.after);
    const std::string sources = formatMatcherSource(rule.sourceMatchers),
                      targets = formatMatcherSource(rule.targetMatchers), equal = yaml::formatFlowList(rule.equal);
    const auto path = pathOfInhibition(*server, change.name);
    return editNodeConfig(*server, [&](edit::YamlEditor& file) -> Status {
        if (change.isNew())
            return appendListItem(file, {"inhibit_rules"},
                "- source_matchers: " + sources + "\n  target_matchers: " + targets + "\n  equal: " + equal + "\n");
        for (const auto& [side, matchers] :
            {std::pair<std::string, std::string>{sourceField, sources}, {targetField, targets}}) {
            if (!change.changes(side))
                continue;
            HALAB_TRY(setYamlSource(file, path, side + "_matchers", matchers));
            HALAB_TRY(removeYamlKey(file, path, side + "_match"));
            HALAB_TRY(removeYamlKey(file, path, side + "_match_re"));
        }
        return change.changes(equalField) ? setYamlSource(file, path, "equal", equal) : Status();
    });
}

Status removeInhibition(ClusterDesign& /*design*/, NodeSpec& server, const std::string& name)
{
    return editNodeConfig(
        server, [path = pathOfInhibition(server, name)](edit::YamlEditor& file) { return removeYamlItem(file, path); });
}

} // namespace

std::string nameOfInhibition(const alertmanager::InhibitRuleConfig& rule)
{
    return formatMatcherList(rule.allSourceMatchers()) + " → " + formatMatcherList(rule.allTargetMatchers()) +
        (rule.equal.empty() ? "" : " (" + joined(rule.equal) + ")");
}

const FormDefinition inhibitionForm{.kind = PartKind::Inhibition,
    .keyword = "inhibition",
    .serverKind = NodeKind::Alertmanager,
    .list = listInhibitions,
    .read = readInhibition,
    .fields = listInhibitionFields,
    .write = writeInhibition,
    .remove = removeInhibition,
    .nameOf = nameOfInhibitionValues};

} // namespace halab::lab
