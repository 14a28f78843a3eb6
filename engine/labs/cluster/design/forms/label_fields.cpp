#include "cluster/design/forms/label_fields.h"

#include "alertmanager/config/matcher_parser.h"
#include "base/i18n.h"
#include "base/text.h"

namespace halab::lab {

namespace {

std::vector<model::Matcher> parseFieldMatchers(const std::string& text)
{
    return text.empty() ? std::vector<model::Matcher>()
                        : alertmanager::parseMatchers(text).value_or(std::vector<model::Matcher>());
}

std::map<std::string, std::string> parseLabelsValue(const FormValues& values)
{
    std::map<std::string, std::string> out;
    for (const model::Matcher& matcher : parseFieldMatchers(formValue(values, labelsField)))
        out[matcher.name()] = matcher.value();
    return out;
}

std::string quoteLabelValue(std::string value)
{
    replaceAll(value, "\\", "\\\\");
    replaceAll(value, "\"", "\\\"");
    replaceAll(value, "\n", "\\n");
    return '"' + value + '"';
}

} // namespace

std::string findMatchersProblem(const std::string& text)
{
    const auto matchers = parseFieldMatchers(text);
    bool isValid = text.empty() || !matchers.empty();
    std::set<std::string> fixedNames;
    for (const model::Matcher& matcher : matchers) {
        const std::string& value = matcher.value();
        // Alertmanager takes everything up to the next comma as the value, also `critical and team=db` or `'db'`.
        const bool isQuoted = text.contains('"' + value + '"') || text.contains(quoteLabelValue(value));
        isValid =
            isValid && (isQuoted || (value.find_first_of(" =;'\"`") == std::string::npos && !value.contains("“")));
        if (matcher.type() == model::Matcher::Type::Equal && !fixedNames.insert(matcher.name()).second)
            return formatText(
                I18n::tr("An alert has only one value of %1. To match several, write %1=~\"a|b\"."), {matcher.name()});
    }
    return isValid ? "" : I18n::tr(R"(Write labels like this: team="db", env="prod")");
}

FormField makeLabelsField(const FormValues& values, const std::set<std::string>& reservedNames)
{
    const std::string text = formValue(values, labelsField);
    FormField out{.key = labelsField,
        .label = I18n::tr("Labels"),
        .placeholder = R"(team="db")",
        .hint = I18n::tr("Optional. A receiver can choose its alerts by them."),
        .problem = findMatchersProblem(text)};
    for (const model::Matcher& matcher : parseFieldMatchers(text)) {
        if (matcher.type() != model::Matcher::Type::Equal || matcher.value().empty())
            out.problem = I18n::tr(R"(Write labels like this: team="db", env="prod")");
        else if (reservedNames.contains(matcher.name()))
            out.problem = formatText(I18n::tr("The label %1 comes from another field of this form."), {matcher.name()});
    }
    return out;
}

std::string formatLabelsValue(const std::map<std::string, std::string>& labels)
{
    return joined(labels, ", ", [](const auto& label) { return label.first + "=" + quoteLabelValue(label.second); });
}

std::string formatLabelMembers(const FormValues& values, const std::string& indent)
{
    std::string out;
    for (const auto& [name, value] : parseLabelsValue(values))
        out += indent + yaml::quoteScalar(name) + ": " + yaml::quoteScalar(value) + "\n";
    return out;
}

Status writeLabelChanges(edit::YamlEditor& file, const edit::YamlPath& owner, const FormChange& change)
{
    if (!change.changes(labelsField))
        return {};
    auto before = parseLabelsValue(change.before);
    const auto after = parseLabelsValue(change.after);
    for (const auto& [name, value] : after)
        if (before[name] != value)
            HALAB_TRY(setYamlText(file, owner / "labels", name, value));
    for (const auto& label : before)
        if (!after.contains(label.first))
            HALAB_TRY(removeYamlKey(file, owner / "labels", label.first));
    const auto* left = file.at(owner / "labels");
    return left && !left->members.empty() ? Status() : removeYamlKey(file, owner, "labels");
}

} // namespace halab::lab
