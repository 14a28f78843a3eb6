#include "export/configuration/rule_migrations.h"

#include "base/gotext.h"
#include "base/regex.h"
#include "base/text.h"
#include "export/configuration/disabled_settings.h"
#include "export/configuration/reasons.h"
#include "exposition/page_writer.h"
#include "lint/releases.h"
#include "prometheus/traits.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::exports {

namespace {

/// Renames holt_winters() of Prometheus 2 to its experimental successor in Prometheus 3, or back.
void migrateHoltWinters(deploy::AnnotatedLine& line, bool isUpgrade, ExportPlan& plan)
{
    constexpr std::string_view oldName = "holt_winters(", newName = "double_exponential_smoothing(";
    const std::string flag = "--enable-feature=promql-experimental-functions";
    std::string text = line.text;
    replaceAll(text, isUpgrade ? oldName : newName, isUpgrade ? newName : oldName);
    if (isUpgrade && text != line.text && !std::ranges::contains(plan.prometheus.arguments, flag))
        plan.prometheus.arguments.push_back(flag);
    changeLine(line, std::move(text), reasons::renamedSetting);
}

/// Returns `numbers`, such as "1|2.5", and the spellings in which the other release stores them, as a pattern.
/// Returns an empty string if they are the same. It has no backslash, so it needs no escape in PromQL or YAML.
std::string patternWithNormalizedNumbers(const std::string& numbers, bool isUpgrade)
{
    std::vector<std::string> spellings = splitAt(numbers, '|');
    const std::size_t count = spellings.size();
    for (std::size_t i = 0; i < count; ++i)
        if (const auto number = goParseFloat(spellings[i]))
            if (auto normalized = isUpgrade ? exposition::openMetricsFloat(*number) : goFormatG(*number);
                !std::ranges::contains(spellings, normalized))
                spellings.push_back(std::move(normalized));
    std::string out = spellings.size() == count ? "" : joined(spellings, "|");
    replaceAll(out, "+", "[+]");
    return out;
}

/// Makes each matcher for a bucket bound or a quantile accept the number in both spellings: le="1" is stored as
/// le="1.0".
void migrateBucketBounds(deploy::AnnotatedLine& line, bool isUpgrade)
{
    static const Regex lastMatcher =
        *Regex::compile(R"(^((?:.*[{,])?\s*(?:le|quantile)\s*)(=~|!~|!=|=)(\s*\\?["']+)([-0-9.|]+)(\\?["'].*)$)");
    std::string head = line.text, tail;
    for (std::string groups; lastMatcher.expandFirst(head, "${1}\n${2}\n${3}\n${4}\n${5}", groups); groups.clear()) {
        auto parts = splitAt(groups, '\n');
        if (auto pattern = patternWithNormalizedNumbers(parts[3], isUpgrade); !pattern.empty()) {
            parts[1] = parts[1].starts_with('!') ? "!~" : "=~";
            parts[3] = std::move(pattern);
        }
        head = std::exchange(parts[0], {});
        tail.insert(0, joined(parts, ""));
    }
    changeLine(line, head + tail, reasons::normalizedBound);
}

Status addMissingLabels(
    deploy::YamlEditor& file, const deploy::YamlPath& rule, const std::map<std::string, std::string>& labels)
{
    std::string missing;
    for (const auto& [name, value] : labels)
        if (!file.has(rule / "labels" / name))
            missing += yaml::quoteScalar(name) + ": " + yaml::quoteScalar(value) + "\n";
    return missing.empty() ? Status() : file.addMembers(rule / "labels", missing, reasons::groupLabel);
}

Status moveLabelsOfGroup(deploy::YamlEditor& file, const deploy::YamlPath& group)
{
    const auto labels = yaml::stringMapOf(file.at(group / "labels"));
    if (labels.empty())
        return {};
    // The first pass takes linear time. The second edits what that one skips: rules in flow style or with aliases.
    (void)file.editItems(group / "rules", [&](deploy::YamlEditor& rule) { return addMissingLabels(rule, {}, labels); });
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(group / "rules")).size(); ++i)
        HALAB_TRY(addMissingLabels(file, group / "rules" / i, labels));
    (void)file.removeMember(group / "labels"); // otherwise it is removed with the other unknown keys
    return {};
}

} // namespace

Status moveGroupLabelsIntoRules(deploy::YamlEditor& file)
{
    const auto hasLabels = [](const yaml::Node& group) { return yaml::memberOf(&group, "labels") != nullptr; };
    if (std::ranges::any_of(yaml::itemsOf(file.at({"groups"})), hasLabels))
        (void)file.editItems({"groups"}, [](deploy::YamlEditor& group) { return moveLabelsOfGroup(group, {}); });
    for (std::size_t i = 0; i < yaml::itemsOf(file.at({"groups"})).size(); ++i)
        HALAB_TRY(moveLabelsOfGroup(file, deploy::YamlPath{"groups"} / i));
    return {};
}

void migrateExpressions(deploy::AnnotatedLines& lines, const deploy::DeployedServer& server, ExportPlan& plan)
{
    const bool isUpgrade = plan.prometheus.release.number() >= prometheus::v3_0;
    const bool isReleaseKnown = server.version && !lint::isReleaseAssumed(server);
    if (isUpgrade ? isReleaseKnown && runsPrometheus3(server) : !runsPrometheus3(server))
        return;
    for (deploy::AnnotatedLine& line : lines) {
        migrateHoltWinters(line, isUpgrade, plan);
        if (!deploy::isComment(line.text))
            migrateBucketBounds(line, isUpgrade);
    }
}

} // namespace halab::exports
