#include "export/documents/shipped_tests.h"

#include "base/shell_quote.h"
#include "base/text.h"
#include "export/documents/promtool_features.h"
#include "export/documents/route_examples.h"
#include "export/targets/writers.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <set>

namespace halab::exports {

namespace {

constexpr std::size_t routeTestsMax = 500; ///< Each starts amtool once.

constexpr std::string_view testScriptTemplate = R"sh(#!/bin/sh
# Checks the configuration, and runs the tests in tests/. Needs promtool and amtool of the releases in README.md.
# The variables PROMTOOL and AMTOOL can name them.
# shellcheck source=/dev/null
set -eu
cd "$(dirname "$0")"
promtool() { command "${PROMTOOL:-promtool}"@FEATURES@ "$@"; }
amtool() { command "${AMTOOL:-amtool}" "$@"; }

# check_rules FOLDER: checks each rule file in it.
check_rules() {
  grep -rl '^ *groups:' "$1" | while IFS= read -r file; do promtool check rules "$file" || exit 1; done
}

# expect RECEIVERS LABEL...: fails unless $config sends an alert with these labels to exactly these receivers.
expect() {
  receivers=$1
  shift
  output=$(amtool config routes test --config.file="$config" --verify.receivers="$receivers" "$@" 2>&1) && return
  printf 'The alert %s should go to %s, but amtool says:\n%s\n' "$*" "$receivers" "$output" >&2
  exit 1
}

@EXTRACTION@
@CHECKS@
echo 'All tests passed.'
)sh";

constexpr std::string_view sameFilesFunction =
    R"sh(# same_files FOLDER OTHER FILE...: fails unless both folders have the same FILEs, and the same rule files.
same_files() {
  folder=$1 other=$2
  shift 2
  { printf '%s\n' "$@"; for each in "$folder" "$other"; do (cd "$each" && grep -rl '^ *groups:' . || true); done; } |
    while IFS= read -r file; do
      diff -u "$folder/${file#./}" "$other/${file#./}" >&2 && continue
      echo "The machines' copies of ${file#./} differ. Make each change for all machines." >&2
      exit 1
    done
}

)sh";

constexpr std::string_view extractionTemplate =
    R"sh(# The tools cannot read @FILES@, so they get the rules and routes in a temporary folder.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
[ ! -d tests ] || cp -R tests "$work"
mkdir "$work/rules"
@RULES@
@ROUTES@
cd "$work"

)sh";

constexpr std::string_view operatorRuleExtraction = R"sh(cat ./*.yaml | awk -v folder="$work/rules" '
  /^[^ #]/ { is_spec = 0 }
  /^kind:/ { is_rule = $2 == "PrometheusRule"; name = "" }
  is_spec { print > file }
  /^  name:/ && name == "" { name = $2; gsub(/[^a-z0-9.-]/, "", name) }
  is_rule && /^spec: *$/ { is_spec = 1; close(file); file = folder "/" name (seen[name]++ ? NR : "") ".yml" }'
)sh";

constexpr std::string_view chartRuleExtraction = R"sh(awk -v folder="$work/rules" '
  /^[^ #]/ { is_inside = $1 == "additionalPrometheusRulesMap:"; next }
  is_inside && /^  [^ #]/ { gsub(/[^a-z0-9.-]/, "", $1); close(file); file = folder "/" $1 ".yml"; next }
  is_inside && file != "" { print > file }' values.yaml
)sh";

constexpr std::string_view routeExtractionTemplate = R"sh(awk '
  /^ ? ?[^ #]/ { is_inside = 0 }
  is_inside { sub(/^    /, ""); print }
  /^[a-zA-Z]/ { section = $1 }
  section == "@SECTION@:" && /^  @KEY@:/ { is_inside = 1 }' @FILE@ >"$work/alertmanager.yml"
)sh";

constexpr std::string_view routeTestsHeader =
    R"(# Who gets which alert. Each line has the receivers, and then the labels of an alert. ../test.sh runs them.
# `halab export . --replace` writes this file anew when you have changed a route. Keep your own lines in own-routes.txt.
)";

/// An alert keeps all its labels, so that the tests also notice a new route that reads one of them. The exception is a
/// placeholder, which the user would have to fill in here, too, and a value that may be a secret.
std::string renderRouteTests(const ExportPlan& plan, const ConfigFiles& files, const std::vector<model::Labels>& alerts,
    const ExportResult& exported)
{
    const auto isFinal = [&](std::string_view value) {
        return !value.contains(secretPlaceholder) && !deploy::isTemplate(value) &&
            exported.keptSecrets.replaceDistinctiveIn(value) == value &&
            std::ranges::none_of(exported.missingValues, [&](const MissingValue& missing) {
                return missing.kind == MissingValue::Kind::MachineAddress && value.contains(missing.text);
            });
    };
    auto examples = routeExampleAlerts(readPlannedRoutes(plan, files), alerts, routeTestsMax + 1, isFinal);
    std::string header(routeTestsHeader);
    if (examples.size() > routeTestsMax) {
        examples.pop_back();
        header += "# Your rules and targets make more alerts than these " + std::to_string(routeTestsMax) +
            ". The others are not tested.\n";
    }
    std::set<std::string> lines;
    for (const RouteExample& example : examples)
        if (const std::string receivers = joined(example.receivers, ","); !receivers.empty() &&
            !std::ranges::contains(receivers, '\n') &&
            exported.keptSecrets.replaceDistinctiveIn(example.arguments) == example.arguments)
            lines.insert("expect " + quotedForShell(receivers) + example.arguments + "\n");
    return header + joined(lines, "");
}

std::string renderExtraction(const ExportPlan& plan)
{
    const bool isChart = plan.platform.isForChart();
    const std::string routes = fillPlaceholders(routeExtractionTemplate,
        {{"SECTION", isChart ? "alertmanager" : "stringData"}, {"KEY", isChart ? "config" : "alertmanager.yaml"},
            {"FILE", isChart ? "values.yaml" : "alertmanager.yaml"}});
    return fillPlaceholders(extractionTemplate,
        {{"FILES", isChart ? "values.yaml" : "manifests"},
            {"RULES", std::string(isChart ? chartRuleExtraction : operatorRuleExtraction)},
            {"ROUTES", plan.alertmanager.empty() ? "" : routes}});
}

/// Returns "" for the first of several files, and then "-2".
std::string numberedSuffix(std::size_t index) { return index == 0 ? "" : "-" + std::to_string(index + 1); }

/// Returns the folders that hold a copy of the group's files, each with the index of its set in ServerGroup::files.
std::vector<std::pair<std::string, std::size_t>> listConfigFolders(const ExportPlan& plan, const ServerGroup& group)
{
    std::vector<std::pair<std::string, std::size_t>> out;
    out.reserve(group.size());
    for (std::size_t i = 0; i < group.size(); ++i)
        out.emplace_back(
            plan.platform.hasOperator ? "." : configFolderOf(plan, group, i), group.areFilesShared() ? 0 : i);
    std::ranges::sort(out); // The order of the servers is lost when the export is read.
    out.erase(std::ranges::unique(out).begin(), out.end());
    return out;
}

/// Returns the commands that compare the machines' copies of the files that all replicas share. The folder's other
/// rule files are compared too, because the owner may add some.
std::string renderCopyChecks(const ExportPlan& plan)
{
    std::string out;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const auto folders = listConfigFolders(plan, *group);
        for (std::size_t i = 1; group->areFilesShared() && i < folders.size(); ++i) {
            out += "same_files " + quotedForShell(folders.front().first) + " " + quotedForShell(folders[i].first);
            for (const ExportedFile& file : group->files.front())
                out += " " + quotedForShell(file.path);
            out += "\n";
        }
    }
    return out.empty() ? out : std::string(sameFilesFunction) + out;
}

} // namespace

void addRuleTestFile(ExportResult& out, const std::string& name, const std::string& rulePath, const std::string& tests)
{
    out.files.push_back({.path = "tests/" + name + ".test.yml",
        .lines = deploy::linesOf("# Unit tests of the rules with which the servers watch each other. ../test.sh runs "
                                 "them.\nrule_files:\n- " +
            quotedForYaml("../" + rulePath) + "\n" + tests)});
}

void addShippedTests(const ExportPlan& plan, const std::vector<model::Labels>& alerts, ExportResult& out)
{
    std::string checks = renderCopyChecks(plan);
    const auto prometheusFolders = listConfigFolders(plan, plan.prometheus);
    for (std::size_t i = 0; i < prometheusFolders.size(); ++i) {
        const auto& [folder, index] = prometheusFolders[i];
        if (plan.platform.hasOperator) {
            checks += "check_rules rules\n";
            continue;
        }
        checks += "promtool check config --syntax-only " + quotedForShell(folder + "/prometheus.yml") +
            "\ncheck_rules " + quotedForShell(folder) + "\n";
        if (const AddedRules& rules = plan.addedRules.at(index); !rules.text.empty())
            addRuleTestFile(out, "ha" + numberedSuffix(i), folder + "/" + rules.path, rules.tests);
    }
    if (std::ranges::any_of(out.files, [](const ExportedFile& file) { return file.path.ends_with(".test.yml"); }))
        checks += "promtool test rules tests/*.test.yml\n";
    for (const auto& [folder, index] : listConfigFolders(plan, plan.alertmanager)) {
        const std::string path = "tests/routes" + numberedSuffix(index) + ".txt";
        if (out.file(path) == nullptr)
            out.files.push_back({.path = path,
                .lines = deploy::linesOf(renderRouteTests(plan, plan.alertmanager.files[index], alerts, out))});
        checks += "config=" + quotedForShell(folder + "/alertmanager.yml") + "\namtool check-config \"$config\"\n. ./" +
            path + "\n[ ! -f tests/own-routes.txt ] || . ./tests/own-routes.txt\n";
    }
    addScript(out, "test.sh",
        fillPlaceholders(testScriptTemplate,
            {{"FEATURES", promtoolFeatureFlag(plan)},
                {"EXTRACTION", plan.platform.hasOperator ? renderExtraction(plan) : ""}, {"CHECKS", checks}}));
}

} // namespace halab::exports
