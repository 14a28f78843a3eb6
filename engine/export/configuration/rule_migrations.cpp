#include "export/configuration/rule_migrations.h"

#include "base/gotext.h"
#include "base/ranges.h"
#include "base/regex.h"
#include "base/text.h"
#include "deploy/yaml_values.h"
#include "export/configuration/reasons.h"
#include "exposition/page_writer.h"

#include <utility>

namespace halab::exports {

namespace {

void replaceLine(deploy::AnnotatedLine& line, std::string text, const deploy::EditReason& reason)
{
    if (text == line.text)
        return;
    if (line.origin == deploy::AnnotatedLine::Origin::Unchanged) {
        line.originalText = line.text;
        line.origin = deploy::AnnotatedLine::Origin::Changed;
    }
    line.reason = reason;
    line.text = std::move(text);
}

/// Renames holt_winters(), whose successor is experimental.
void migrateHoltWinters(deploy::AnnotatedLine& line, ExportPlan& plan)
{
    const std::string flag = "--enable-feature=promql-experimental-functions";
    std::string text = line.text;
    replaceAll(text, "holt_winters(", "double_exponential_smoothing(");
    if (text != line.text && !containsValue(plan.prometheus.arguments, flag))
        plan.prometheus.arguments.push_back(flag);
    replaceLine(line, std::move(text), reasons::obsoleteSetting);
}

/// Returns `numbers`, such as "1|2.5", and the spellings in which Prometheus 3 stores them, as a regular expression.
/// Returns an empty string if they are the same. It has no backslash, so it needs no escape in PromQL or YAML.
std::string patternWithNormalizedNumbers(const std::string& numbers)
{
    std::vector<std::string> spellings = splitAt(numbers, '|');
    const std::size_t count = spellings.size();
    for (std::size_t i = 0; i < count; ++i)
        if (const auto number = goParseFloat(spellings[i]))
            if (auto normalized = exposition::openMetricsFloat(*number); !containsValue(spellings, normalized))
                spellings.push_back(std::move(normalized));
    std::string out = spellings.size() == count ? "" : joined(spellings, "|");
    replaceAll(out, "+", "[+]");
    return out;
}

/// Makes each matcher for a bucket bound or a quantile accept the number in both spellings: le="1" is stored as
/// le="1.0".
void migrateBucketBounds(deploy::AnnotatedLine& line)
{
    static const Regex lastMatcher =
        *Regex::compile(R"(^((?:.*[{,])?\s*(?:le|quantile)\s*)(=~|!~|!=|=)(\s*\\?["']+)([-0-9.|]+)(\\?["'].*)$)");
    std::string head = line.text, tail;
    for (std::string groups; lastMatcher.expandFirst(head, "${1}\n${2}\n${3}\n${4}\n${5}", groups); groups.clear()) {
        auto parts = splitAt(groups, '\n');
        if (auto pattern = patternWithNormalizedNumbers(parts[3]); !pattern.empty()) {
            parts[1] = parts[1].starts_with('!') ? "!~" : "=~";
            parts[3] = std::move(pattern);
        }
        head = std::exchange(parts[0], {});
        tail.insert(0, joined(parts, ""));
    }
    replaceLine(line, head + tail, reasons::normalizedBound);
}

} // namespace

Status moveGroupLabelsIntoRules(deploy::YamlEditor& file)
{
    for (std::size_t i = 0; i < deploy::itemsOf(file.at({"groups"})).size(); ++i) {
        const deploy::YamlPath group = deploy::YamlPath{"groups"} / i;
        const auto groupLabels = deploy::stringMapOf(file.at(group / "labels"));
        for (std::size_t k = 0; !groupLabels.empty() && k < deploy::itemsOf(file.at(group / "rules")).size(); ++k) {
            const deploy::YamlPath labels = group / "rules" / k / "labels";
            std::string missing;
            for (const auto& [name, value] : groupLabels)
                if (!file.has(labels / name))
                    missing += yaml::quoteScalar(name) + ": " + yaml::quoteScalar(value) + "\n";
            if (!missing.empty())
                HALAB_TRY(file.addMembers(labels, missing, reasons::groupLabel));
        }
        if (!groupLabels.empty())
            (void)file.removeMember(group / "labels"); // otherwise it is removed with the other unknown keys
    }
    return {};
}

void migrateToPrometheus3(deploy::AnnotatedLines& lines, ExportPlan& plan)
{
    for (deploy::AnnotatedLine& line : lines) {
        migrateHoltWinters(line, plan);
        if (!deploy::isComment(line.text))
            migrateBucketBounds(line);
    }
}

} // namespace halab::exports
