#include "export/operator_translator.h"

#include "base/ranges.h"
#include "deploy/yaml_serializer.h"
#include "deploy/yaml_values.h"
#include "export/writers.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy {

namespace {

/// The scrape job keys that the export can convert to the operator's ScrapeConfig resource. A job is convertible if it
/// has no other keys.
constexpr std::array<std::string_view, 6> simpleJobKeys{
    "job_name", "static_configs", "scrape_interval", "scrape_timeout", "metrics_path", "scheme"};
/// Keys of prometheus.yml that are translated, or that the operator generates itself.
constexpr std::array<std::string_view, 4> translatedTopLevelKeys{"global", "alerting", "rule_files", "scrape_configs"};
constexpr std::array<std::string_view, 4> translatedGlobalKeys{
    "scrape_interval", "scrape_timeout", "evaluation_interval", "external_labels"};

bool isSelfMonitoringJob(const yaml::Node& job, const ExportPlan& plan)
{
    const yaml::Node* configs = job.find("static_configs");
    if (std::ranges::any_of(
            job.members, [](const yaml::Member& member) { return member.key.text().ends_with("_sd_configs"); }))
        return false;
    std::vector<std::string> serverAddresses;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members)
            serverAddresses.push_back(member.host + ":" + std::to_string(defaultWebPort(group->kind)));
    for (std::size_t i = 0; configs != nullptr && i < configs->items.size(); ++i) {
        const yaml::Node* targets = configs->items[i].find("targets");
        for (std::size_t k = 0; targets != nullptr && k < targets->items.size(); ++k)
            if (!containsValue(serverAddresses, targets->items[k].scalar))
                return false;
    }
    return configs != nullptr;
}

/// Returns the names of the external labels whose value uses ${REPLICA}, in file order.
std::vector<std::string> replicaLabels(const yaml::Node& root)
{
    std::vector<std::string> out;
    if (const yaml::Node* labels = memberOf(memberOf(&root, "global"), "external_labels"))
        for (const auto& [key, value] : labels->members)
            if (value.scalar.find("${REPLICA}") != std::string::npos)
                out.push_back(key.scalar);
    return out;
}

/// Serializes the list under `key` in block style. Used for a flow-style list, whose items cannot be copied line by
/// line.
AnnotatedLines serializeListItems(const AnnotatedLines& file, std::string_view key)
{
    const auto root = yaml::load(textOf(file), {}, yaml::Dialect::GoV2);
    const yaml::Node* list = root ? memberOf(&*root, key) : nullptr;
    std::string out;
    for (const yaml::Node& item : deploy::itemsOf(list)) {
        yaml::Node singleItemList;
        singleItemList.kind = yaml::Node::Kind::Sequence;
        singleItemList.items.push_back(item);
        std::string text = toBlockYaml(singleItemList);
        if (constexpr std::string_view open = "-\n  "; text.starts_with(open))
            text.replace(0, open.size(), "- ");
        out += text;
    }
    return linesOf(out);
}

/// Splits the lines of a list into its items. Each item includes the comments above it.
std::vector<AnnotatedLines> splitListItems(AnnotatedLines items)
{
    std::vector<AnnotatedLines> out;
    AnnotatedLines pendingLines;
    for (AnnotatedLine& line : items) {
        const bool startsItem = line.text.starts_with("- ") || line.text == "-";
        const bool isBlankOrComment = line.text.empty() || line.text.starts_with('#');
        if (startsItem)
            out.emplace_back();
        if (startsItem || (!isBlankOrComment && !pendingLines.empty())) {
            std::ranges::move(pendingLines, std::back_inserter(out.back()));
            pendingLines.clear();
        }
        (isBlankOrComment || out.empty() ? pendingLines : out.back()).push_back(std::move(line));
    }
    for (AnnotatedLines& item : out)
        while (!item.empty() && item.front().text.empty())
            item.erase(item.begin());
    return out;
}

} // namespace

AnnotatedLines topLevelListItems(const AnnotatedLines& file, std::string_view key)
{
    const std::string head = std::string(key) + ":";
    const auto isHead = [&](const AnnotatedLine& line) {
        const auto rest = line.text.starts_with(head) ? line.text.find_first_not_of(' ', head.size()) : 0;
        return rest == std::string::npos || (rest != 0 && line.text[rest] == '#');
    };
    auto at = std::ranges::find_if(file, isHead);
    AnnotatedLines out;
    for (at = at == file.end() ? at : at + 1; at != file.end(); ++at) {
        const bool isNextKey =
            !at->text.empty() && std::string_view(" -#").find(at->text.front()) == std::string_view::npos;
        if (isNextKey || at->text.starts_with("---"))
            break;
        out.push_back(*at);
    }
    while (!out.empty() && (out.back().text.empty() || out.back().text.starts_with('#')))
        out.pop_back();
    if (out.empty()) // the list is in flow style
        return serializeListItems(file, key);
    const auto first =
        std::ranges::find_if(out, [](const AnnotatedLine& line) { return line.text.find("- ") != std::string::npos; });
    const std::size_t indent = first == out.end() ? 0 : indentOf(first->text);
    for (AnnotatedLine& line : out)
        line.text.erase(0, std::min(indent, indentOf(line.text)));
    return out;
}

OperatorTranslator::OperatorTranslator(const ExportPlan& plan, ExportResult& out)
{
    const AnnotatedLines& lines = plan.prometheus.files.front().back().lines;
    m_root = yaml::load(textOf(lines), "prometheus.yml", yaml::Dialect::GoV2).value_or(yaml::Node{});
    const auto reportUntranslated = [&out](const std::string& key) {
        out.omissionNotes.push_back(
            "`" + key + "` in prometheus.yml: the operator has its own settings for this. Set them if you need them.");
    };
    for (const yaml::Member& member : m_root.members)
        if (!containsValue(translatedTopLevelKeys, member.key.scalar))
            reportUntranslated(member.key.scalar);
    if (const yaml::Node* global = m_root.find("global"))
        for (const yaml::Member& member : global->members)
            if (!containsValue(translatedGlobalKeys, member.key.scalar))
                reportUntranslated(member.key.scalar);
    const yaml::Node* alerting = m_root.find("alerting");
    const yaml::Node* relabelling = alerting != nullptr ? alerting->find("alert_relabel_configs") : nullptr;
    const auto replicas = replicaLabels(m_root);
    const auto isSetByOperator = [&](const yaml::Node& rule) { // the operator drops the replica label itself
        return replicas.size() == 1 && scalarOf(memberOf(&rule, "action"), {}).value == "labeldrop" &&
            scalarOf(memberOf(&rule, "regex"), {}).value == replicas.front();
    };
    if (!std::ranges::all_of(deploy::itemsOf(relabelling), isSetByOperator))
        reportUntranslated("alert_relabel_configs");
    for (std::size_t i = 0; i + 1 < replicas.size(); ++i)
        out.omissionNotes.push_back("The external label `" + replicas[i] +
            "`: the operator has only one label that tells "
            "the servers apart, here `" +
            replicas.back() + "`.");
    const yaml::Node* jobs = m_root.find("scrape_configs");
    const auto texts = splitListItems(topLevelListItems(lines, "scrape_configs"));
    for (std::size_t i = 0; jobs != nullptr && i < jobs->items.size(); ++i) {
        const yaml::Node& job = jobs->items[i];
        const yaml::Node* name = job.find("job_name");
        const bool isSimple = std::ranges::all_of(
            job.members, [](const yaml::Member& member) { return containsValue(simpleJobKeys, member.key.scalar); });
        m_jobs.push_back({.name = name != nullptr ? name->scalar : "",
            .node = &job,
            .text = i < texts.size() ? texts[i] : AnnotatedLines{},
            .isSimple = isSimple,
            .isSelfMonitoring = isSelfMonitoringJob(job, plan)});
    }
}

std::string OperatorTranslator::externalLabelsYaml() const
{
    const yaml::Node* global = m_root.find("global");
    const yaml::Node* labels = global != nullptr ? global->find("external_labels") : nullptr;
    std::string others, replica;
    for (std::size_t i = 0; labels != nullptr && i < labels->members.size(); ++i) {
        const auto& [key, value] = labels->members[i];
        if (value.scalar.find("${REPLICA}") != std::string::npos)
            replica = key.scalar;
        else
            others += "  " + quotedForYaml(key.scalar) + ": " + quotedForYaml(value.scalar) + "\n";
    }
    if (!others.empty())
        others.insert(0, "externalLabels:\n");
    if (replica.empty())
        return others;
    return others +
        "# The operator sets this label to the pod's name, and removes it from alerts to avoid duplicates.\n"
        "replicaExternalLabelName: " +
        replica + "\n";
}

std::string OperatorTranslator::intervalsYaml(bool includeDefaultTimeout) const
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 3> keyMapping{
        {{"scrape_interval", "scrapeInterval"}, {"scrape_timeout", "scrapeTimeout"},
            {"evaluation_interval", "evaluationInterval"}}};
    const yaml::Node* global = m_root.find("global");
    std::string out;
    for (const auto& [prometheusKey, operatorKey] : keyMapping) {
        const yaml::Node* value = global != nullptr ? global->find(prometheusKey) : nullptr;
        // 10s is the operator's default.
        const bool isDefault =
            prometheusKey == "scrape_timeout" && value != nullptr && value->scalar == "10s" && !includeDefaultTimeout;
        if (value != nullptr && !isDefault)
            out += std::string(operatorKey) + ": " + value->scalar + "\n";
    }
    return out;
}

AnnotatedLines targetFileEntries(const ServerGroup& prometheus)
{
    AnnotatedLines out;
    for (const ExportedFile& file : prometheus.files.front()) {
        const auto root = yaml::load(textOf(file.lines), file.path, yaml::Dialect::GoV2);
        if (file.isGenerated || !root || root->kind != yaml::Node::Kind::Sequence)
            continue;
        out.push_back({.text = "  " + file.path + ": |"});
        std::ranges::move(indented(file.lines, 4), std::back_inserter(out));
    }
    return out;
}

AnnotatedLines collectRuleGroups(const ServerGroup& prometheus, bool includeGeneratedRules)
{
    AnnotatedLines out;
    for (const ExportedFile& file : prometheus.files.front()) {
        AnnotatedLines groups = file.path == "prometheus.yml" || (file.isGenerated && !includeGeneratedRules)
            ? AnnotatedLines{}
            : topLevelListItems(file.lines, "groups");
        if (!out.empty() && !groups.empty())
            out.emplace_back();
        std::ranges::move(groups, std::back_inserter(out));
    }
    return out;
}

std::string indentedText(std::string_view text, std::size_t spaces) { return textOf(indented(linesOf(text), spaces)); }

std::string operatorFlagsYaml(const ServerGroup& group)
{
    std::string out;
    const std::string prefix = routePrefixOf(group);
    std::string url = sharedExternalUrl(group);
    if (url.empty() && !prefix.empty())
        url = (group.kind == ServerKind::Prometheus ? "http://prometheus-operated.monitoring:9090"
                                                    : "http://alertmanager-operated.monitoring:9093") +
            prefix;
    const std::string urlFields = (url.empty() ? "" : "externalUrl: " + quotedForYaml(url) + "\n") +
        (prefix.empty() ? "" : "routePrefix: " + quotedForYaml(prefix) + "\n");
    for (const std::string& argument : group.arguments) {
        const auto equals = argument.find('=');
        const std::string name = argument.substr(2, equals == std::string::npos ? equals : equals - 2);
        const bool isSetByOperator = name == "web.enable-lifecycle" || name == "web.route-prefix";
        if (isSetByOperator || name.find("retention") != std::string::npos)
            continue;
        out += "- name: " + name + "\n";
        if (equals != std::string::npos)
            out += "  value: " + quotedForYaml(argument.substr(equals + 1)) + "\n";
    }
    return urlFields + (out.empty() ? out : "additionalArgs:\n" + out);
}

std::string operatorSecretsYaml(const std::vector<std::string>& names)
{
    return names.empty() ? "" : "secrets: [ha-secrets]\n";
}

std::string threeReplicasComment(const ServerGroup& alertmanagers)
{
    return alertmanagers.size() == 3 ? "# With three Alertmanagers, two are still running while a node is drained.\n"
                                     : "";
}

} // namespace halab::deploy
