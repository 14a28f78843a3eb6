#include "export/targets/operator_translator.h"

#include "base/edit/yaml_nodes.h"
#include "base/letters.h"
#include "export/documents/markdown.h"
#include "export/targets/embedded_yaml.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::exports {

namespace {

/// Splits the lines of a list into its items. Each item includes the comments above it.
std::vector<deploy::AnnotatedLines> splitListItems(deploy::AnnotatedLines items)
{
    std::vector<deploy::AnnotatedLines> out;
    deploy::AnnotatedLines pendingLines;
    for (deploy::AnnotatedLine& line : items) {
        const bool startsItem = line.text.starts_with("- ") || line.text == "-";
        const bool isBlankOrComment = line.text.empty() || line.text.starts_with('#');
        if (startsItem)
            out.emplace_back();
        if (startsItem || (!isBlankOrComment && !out.empty())) {
            std::ranges::move(pendingLines, std::back_inserter(out.back()));
            pendingLines.clear();
        }
        (isBlankOrComment || out.empty() ? pendingLines : out.back()).push_back(std::move(line));
    }
    for (deploy::AnnotatedLines& item : out)
        while (!item.empty() && item.front().text.empty())
            item.erase(item.begin());
    return out;
}

/// Returns the lines of the block list under the top-level `key`, without their common indentation.
deploy::AnnotatedLines topLevelListItems(const deploy::AnnotatedLines& file, std::string_view key)
{
    const std::string head = std::string(key) + ":";
    const auto isHead = [&](const deploy::AnnotatedLine& line) {
        const auto rest = line.text.starts_with(head) ? line.text.find_first_not_of(' ', head.size()) : 0;
        return rest == std::string::npos || (rest != 0 && line.text[rest] == '#');
    };
    auto at = std::ranges::find_if(file, isHead);
    deploy::AnnotatedLines out;
    for (at = at == file.end() ? at : at + 1; at != file.end(); ++at) {
        const bool isNextKey = !at->text.empty() && !std::string_view(" -#").contains(at->text.front());
        if (isNextKey || at->text.starts_with("---"))
            break;
        out.push_back(*at);
    }
    while (!out.empty() && (out.back().text.empty() || out.back().text.starts_with('#')))
        out.pop_back();
    const auto first = std::ranges::find_if(
        out, [](const deploy::AnnotatedLine& line) { return !line.text.empty() && !deploy::isComment(line.text); });
    const std::size_t indent = first == out.end() ? 0 : deploy::indentOf(first->text);
    for (deploy::AnnotatedLine& line : out)
        line.text.erase(0, std::min(indent, deploy::indentOf(line.text)));
    return out;
}

/// Distributes rule groups over resources. Fills only half of each, because the operator measures its own notation.
std::vector<deploy::AnnotatedLines> splitLargeRuleFile(deploy::AnnotatedLines groups)
{
    constexpr std::size_t sizeMax = ruleResourceSizeMax / 2;
    const std::string text = deploy::textOf(groups);
    if (text.size() <= sizeMax)
        return groups.empty() ? std::vector<deploy::AnnotatedLines>() : std::vector<deploy::AnnotatedLines>(1, groups);
    const yaml::Node list = yaml::parseResolvedYaml(text);
    auto items = splitListItems(std::move(groups));
    items.resize(list.items.size());
    std::vector<deploy::AnnotatedLines> out;
    std::size_t size = 0;
    for (std::size_t i = 0; i < items.size(); ++i) {
        deploy::AnnotatedLines group =
            embeddableLines(std::move(items[i]), yaml::makeListNode({list.items[i]})); // resolves aliases
        const std::size_t groupSize = deploy::textOf(group).size();
        if (out.empty() || size + groupSize > sizeMax) {
            out.emplace_back();
            size = 0;
        }
        size += groupSize;
        appendLines(out.back(), std::move(group));
    }
    return out;
}

} // namespace

void appendLines(deploy::AnnotatedLines& to, deploy::AnnotatedLines more)
{
    std::ranges::move(more, std::back_inserter(to));
}

std::vector<EmbeddedJob> collectScrapeJobs(const ExportPlan& plan)
{
    std::vector<EmbeddedJob> out;
    for (const ExportedFile& file : plan.prometheus.files.front()) {
        const yaml::Node root = yaml::parseResolvedYaml(deploy::textOf(file.lines));
        const auto& jobs = yaml::itemsOf(yaml::memberOf(&root, "scrape_configs"));
        auto texts = splitListItems(topLevelListItems(file.lines, "scrape_configs"));
        texts.resize(jobs.size());
        for (std::size_t i = 0; i < jobs.size(); ++i)
            out.push_back({.name = memberText(&jobs[i], "job_name"),
                .node = jobs[i],
                .lines = embeddableLines(texts[i], yaml::makeListNode({jobs[i]}))});
    }
    std::erase_if(out, [&](const EmbeddedJob& job) { return plan.selection.jobs.contains(job.name); });
    return out;
}

deploy::AnnotatedLines embeddableRuleGroups(const ExportedFile& file)
{
    yaml::Node root = yaml::parseResolvedYaml(deploy::textOf(file.lines));
    yaml::Node groups = takeMember(root, "groups");
    return groups.items.empty() ? deploy::AnnotatedLines()
                                : embeddableLines(topLevelListItems(file.lines, "groups"), std::move(groups));
}

std::vector<EmbeddedRuleFile> collectRuleFiles(const ExportPlan& plan)
{
    std::vector<EmbeddedRuleFile> out;
    std::set<std::string> names;
    for (const ExportedFile& file : plan.prometheus.files.front())
        if (!plan.selection.ruleFiles.contains(file.path))
            for (deploy::AnnotatedLines& groups : splitLargeRuleFile(embeddableRuleGroups(file)))
                out.push_back({.name = claimResourceName(file.path.substr(0, file.path.rfind('.')), names),
                    .groups = std::move(groups),
                    .isGenerated = file.isGenerated});
    std::ranges::sort(out, {}, &EmbeddedRuleFile::name);
    return out;
}

void reportOversizedRuleGroups(const ExportPlan& plan, ExportResult& out)
{
    for (const ExportedFile& file : plan.prometheus.files.front()) {
        const yaml::Node root = yaml::parseResolvedYaml(deploy::textOf(file.lines));
        for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(&root, "groups")))
            if (formatYaml(group).size() > ruleResourceSizeMax)
                out.newErrors.push_back("The operator skips the rule group " +
                    markdownCode(memberText(&group, "name")) +
                    ", because it is larger than 512 KiB. Split it in your input.");
    }
}

deploy::AnnotatedLines fileEntry(const std::string& key, deploy::AnnotatedLines content)
{
    const auto first =
        std::ranges::find_if(content, [](const deploy::AnnotatedLine& line) { return !line.text.empty(); });
    const bool startsIndented = first != content.end() && first->text.find_first_of(" \t") == 0;
    deploy::AnnotatedLines out = deploy::linesOf("  " + yaml::quoteScalar(key) + (startsIndented ? ": |2" : ": |"));
    appendLines(out, deploy::indented(std::move(content), 4));
    return out;
}

deploy::AnnotatedLines targetFileEntries(const ServerGroup& prometheus)
{
    deploy::AnnotatedLines out;
    for (const ExportedFile& file : prometheus.files.front())
        if (!file.isGenerated && yaml::parseResolvedYaml(deploy::textOf(file.lines)).kind == yaml::Node::Kind::Sequence)
            appendLines(out, fileEntry(file.path, file.lines));
    return out;
}

std::string claimResourceName(std::string_view text, std::set<std::string>& taken)
{
    constexpr std::size_t lengthMax = 30; // the chart cuts names after 63 characters
    std::string stem;
    for (const char c : lowerCase(text.substr(0, lengthMax)))
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
            stem += c;
        else if (!stem.empty() && stem.back() != '-')
            stem += '-';
    stem = stem.empty() ? "unnamed" : stem.substr(0, stem.find_last_not_of('-') + 1);
    std::string name = stem;
    for (int n = 2; !taken.insert(name).second; ++n)
        name = stem + "-" + std::to_string(n);
    return name;
}

bool isAddressOfGroup(const ServerGroup& group, const std::string& address)
{
    return std::ranges::any_of(
        group.members, [&](const PlannedServer& member) { return address == group.addressOf(member); });
}

bool usesServiceDiscovery(const yaml::Node& job)
{
    return std::ranges::any_of(
        job.members, [](const yaml::Member& member) { return member.key.text().ends_with("_sd_configs"); });
}

bool isSelfMonitoringJob(const ExportPlan& plan, const yaml::Node& job)
{
    for (const yaml::Node& config : yaml::itemsOf(yaml::memberOf(&job, "static_configs")))
        for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&config, "targets")))
            if (!isAddressOfGroup(plan.prometheus, target.scalar) &&
                !isAddressOfGroup(plan.alertmanager, target.scalar))
                return false;
    return !usesServiceDiscovery(job);
}

std::string shardsYaml(const ServerGroup& group, std::size_t indent)
{
    return group.shardCount > 1 ? yaml::indentedText("shards: " + std::to_string(group.shardCount) + "\n", indent) : "";
}

std::string threeReplicasComment(const ServerGroup& alertmanagers)
{
    return alertmanagers.size() == 3 ? "# With three Alertmanagers, two are still running while a node is drained.\n"
                                     : "";
}

} // namespace halab::exports
