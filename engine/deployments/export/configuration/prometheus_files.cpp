// Builds the exported prometheus.yml and rule files: the user's text, plus the settings for high availability.

#include "base/append_unique.h"
#include "base/durations.h"
#include "base/edit/yaml_merge.h"
#include "deploy/yaml_editor.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/prometheus_edits.h"
#include "export/configuration/reasons.h"
#include "export/configuration/rule_migrations.h"
#include "export/documents/markdown.h"
#include "export/plan.h"
#include "export/review/missing_values.h"
#include "export/targets/writers.h"
#include "prometheus/traits.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

/// Adapts a YAML file referenced by prometheus.yml, such as a rule file, for export. If the source is a lab, raises
/// short `for` durations to `minForDuration`, unless the lab's timings are to be kept. Records in `plan` whether the
/// file defines the heartbeat alert. Moves the secrets of scrape jobs to separate files.
Result<deploy::AnnotatedLines> adaptReferencedYamlFile(
    const deploy::ServerFile& file, Duration minForDuration, ExportPlan& plan, const std::string& ownFolder)
{
    auto editor = deploy::YamlEditor::open(file.document.text, file.path);
    if (!editor)
        editor.error().message += "; Prometheus 2 and 3 need this file in YAML";
    HALAB_TRY(editor);
    if (plan.prometheus.release.number() < prometheus::v3_0)
        HALAB_TRY(moveGroupLabelsIntoRules(*editor));
    for (std::size_t i = 0; i < yaml::itemsOf(editor->at({"groups"})).size(); ++i) {
        const deploy::YamlPath path = deploy::YamlPath{"groups"} / i / "rules";
        const yaml::Node* list = editor->at(path);
        for (std::size_t k = 0; list != nullptr && k < list->items.size(); ++k, list = editor->at(path)) {
            const yaml::Node* name = yaml::memberOf(&list->items[k], "alert");
            plan.hasOwnHeartbeat = plan.hasOwnHeartbeat || (name != nullptr && name->scalar == plan.heartbeatAlert);
            const auto forDuration = deploy::durationOf(yaml::memberOf(&list->items[k], "for"));
            if (forDuration && *forDuration > Duration{} && *forDuration < minForDuration && plan.isLab &&
                !plan.options->keepLabTimings)
                HALAB_TRY(editor->replace(path / k / "for", formatDuration(minForDuration), reasons::forDuration));
        }
    }
    if (editor->at({"scrape_configs"}) != nullptr) // it is one of scrape_config_files
        HALAB_TRY(moveSecretsToFiles(*editor, plan, deploy::ServerKind::Prometheus, ownFolder));
    return editor->lines();
}

/// Returns the number of exported Alertmanagers. If none is exported, counts the external Alertmanagers listed in
/// `file`. An entry without static targets counts as one.
std::size_t countConfiguredAlertmanagers(const deploy::YamlEditor& file, const ExportPlan& plan)
{
    std::size_t out = plan.alertmanager.size();
    const yaml::Node* entries = out > 0 ? nullptr : file.at({"alerting", "alertmanagers"});
    for (const yaml::Node& entry : yaml::itemsOf(entries)) {
        std::size_t staticTargetCount = 0;
        for (const yaml::Node& group : yaml::itemsOf(yaml::memberOf(&entry, "static_configs")))
            staticTargetCount += yaml::itemsOf(yaml::memberOf(&group, "targets")).size();
        out += std::max<std::size_t>(staticTargetCount, 1);
    }
    return out;
}

/// One server's files before the export adds its rules, which depend on the scrape jobs of all servers.
struct PrometheusDraft {
    PrometheusConfigEditor editor;
    ConfigFiles referencedFiles;
    std::string ownFolder; ///< Empty if the servers share their files.
    std::string haRulesFile;
    HaRuleOptions ruleOptions;
};

/// Makes the replicas send equal alerts to every Alertmanager.
Status connectReplicas(PrometheusConfigEditor& editor, bool isShared)
{
    const ExportPlan& plan = editor.plan;
    if (plan.prometheus.size() > 1)
        HALAB_TRY(editor.ensureReplicaLabel(isShared));
    // the operator drops the pod name label even for a single server
    if (plan.prometheus.size() > 1 || editor.server.isOperatorManaged)
        HALAB_TRY(dropLabelsFromAlerts(editor.file, editor.replicaLabelNames));
    return plan.alertmanager.empty() ? Status() : editor.addMissingAlertmanagers();
}

Result<PrometheusDraft> draftPrometheusFiles(const deploy::Deployment& deployment, ExportPlan& plan,
    const deploy::DeployedServer& server, const DistinguishingLabels& labels, bool hasUniqueSiteLabels,
    const std::string& ownFolder)
{
    const deploy::ServerFile* main = mainConfigFile(server);
    auto opened = deploy::YamlEditor::open(replaceDnsDiscovery(plan, main->document.text), main->path);
    HALAB_TRY(opened);
    if (plan.isLab && !plan.options->keepLabTimings)
        HALAB_TRY(applyProductionScrapeTimings(*opened, server, plan));
    const auto scrapeInterval = deploy::durationOf(opened->at({"global", "scrape_interval"}));
    const Duration minForDuration = 2 * scrapeInterval.value_or(std::chrono::minutes{1});
    ConfigFiles out;
    std::string haRulesFile = "ha.yml";
    std::set<std::string> regeneratedFiles; // their rules all go into `haRulesFile`
    for (const deploy::ServerFile* file : filesReferencedBy(server, *main)) {
        const std::string path = exportedRelativePath(plan.platform, *main, file->path);
        const bool isGenerated = file->document.text.starts_with(deploy::generatedRulesHeader);
        if (isGenerated) {
            regeneratedFiles.insert(path);
            continue;
        }
        haRulesFile = path == haRulesFile ? "high-availability.yml" : haRulesFile;
        const bool isRules = path.ends_with(".yml") || path.ends_with(".yaml") || path.ends_with(".rules");
        auto lines = isRules ? adaptReferencedYamlFile(*file, minForDuration, plan, ownFolder)
                             : Result<deploy::AnnotatedLines>(deploy::linesOf(file->document.text));
        HALAB_TRY(lines);
        redactRemainingSecrets(*lines, plan, path);
        if (yaml::memberOf(file->document.root.get(), "groups") != nullptr) {
            migrateExpressions(*lines, server, plan);
            commentOutUnknownSettings(*lines, plan, plan.prometheus.release, path);
        }
        out.push_back({.path = path, .lines = std::move(*lines), .isGenerated = false});
    }
    PrometheusConfigEditor editor{.deployment = deployment,
        .plan = plan,
        .server = server,
        .file = std::move(*opened),
        .replicaLabelNames = labels.replicas,
        .hasUniqueSiteLabels = hasUniqueSiteLabels};
    HALAB_TRY(editor.removeEmptySections());
    HALAB_TRY(editor.rewriteAddresses());
    HALAB_TRY(editor.migrateObsoleteSettings());
    const bool corrects = plan.options->correctsConfigurations;
    if (corrects || plan.options->releases.prometheus)
        HALAB_TRY(editor.addFallbackProtocols());
    HALAB_TRY(editor.rewriteFilePaths());
    regeneratedFiles.erase(haRulesFile);
    for (std::size_t i = yaml::itemsOf(editor.file.at({"rule_files"})).size(); i-- > 0;)
        if (const auto item = deploy::YamlPath{"rule_files"} / i;
            regeneratedFiles.contains(editor.file.at(item)->scalar))
            HALAB_TRY(editor.file.removeItem(item, reasons::haRules));
    for (const std::string& pattern : editor.missingFiles)
        addMissingValue(plan.missingValues,
            {.kind = MissingValue::Kind::File,
                .name = pattern,
                .text = exportedRelativePath(plan.platform, *main, pattern),
                .instruction = markdownCode(pattern) +
                    " is not among your files, but prometheus.yml takes rules or targets from it. Add it."});
    if (corrects)
        HALAB_TRY(editor.addEvaluationInterval());
    HALAB_TRY(editor.resolveLabelVariables());
    if (corrects)
        HALAB_TRY(connectReplicas(editor, ownFolder.empty()));
    HaRuleOptions ruleOptions{.alertmanagerCount = countConfiguredAlertmanagers(editor.file, plan),
        .forDuration = std::max<Duration>(minForDuration, std::chrono::minutes{2})};
    if (corrects && ruleOptions.alertmanagerCount > 0)
        HALAB_TRY(editor.addRuleFile(haRulesFile));
    HALAB_TRY(keepLabelsOfServerMonitors(editor));
    if (corrects)
        HALAB_TRY(editor.addSelfMonitoringTargets());
    HALAB_TRY(editor.keepInstanceLabels());
    ruleOptions.prometheus = findServerSeries(plan, plan.prometheus, editor.file.root());
    ruleOptions.alertmanager = findServerSeries(plan, plan.alertmanager, editor.file.root());
    ruleOptions.hasRemoteWrite = !yaml::itemsOf(editor.file.at({"remote_write"})).empty();
    return PrometheusDraft{std::move(editor), std::move(out), ownFolder, haRulesFile, std::move(ruleOptions)};
}

/// Gives all drafts one selector for the servers in `series`, so that their added rules are equal. The selectors differ
/// if the user's jobs label a server differently on each Prometheus. Returns whether they do.
bool unifySelectors(std::vector<PrometheusDraft>& drafts, ServerSeries HaRuleOptions::*series)
{
    const auto seriesOf = [&](PrometheusDraft& draft) -> ServerSeries& { return draft.ruleOptions.*series; };
    if (std::ranges::all_of(
            drafts, [&](PrometheusDraft& draft) { return seriesOf(draft).labels == seriesOf(drafts.front()).labels; }))
        return false;
    std::vector<model::Labels> targets;
    for (PrometheusDraft& draft : drafts)
        std::ranges::copy(seriesOf(draft).labels, std::back_inserter(targets));
    for (PrometheusDraft& draft : drafts)
        seriesOf(draft).matchers = matchersForTargets(targets);
    return true;
}

/// Returns `rendered`, the rules that the export adds, with the edits that the server's own copy of them has. Where
/// both have changed one value, the edit wins.
std::string withEditsOfAddedRules(
    const std::string& rendered, const ExportPlan& plan, const deploy::DeployedServer& server)
{
    const auto files = filesReferencedBy(server, *mainConfigFile(server));
    const auto edited = std::ranges::find_if(files, [](const deploy::ServerFile* file) {
        return file->document.text.starts_with(deploy::generatedRulesHeader) &&
            !std::ranges::any_of(yaml::itemsOf(file->document.root.get(), "groups"), isChartDownGroup);
    });
    const std::optional<std::string>& baseText = plan.options->addedRulesBase;
    if (!baseText || edited == files.end())
        return rendered;
    const std::string& text = (*edited)->document.text;
    const auto base = edit::checksumYaml(baseText->empty() ? rendered : *baseText, edit::ChecksumDepth::Values);
    const auto own = edit::checksumYaml(text, edit::ChecksumDepth::Entries);
    if (!base || !own || base->checksum == own->checksum)
        return rendered;
    const auto merged = edit::mergeYaml(*base, text, rendered, edit::MergeSide::Ours);
    return merged ? merged->text : text;
}

/// Returns all exported files of one server, with prometheus.yml last. Moves them out of `draft`.
Result<ConfigFiles> finishPrometheusFiles(ExportPlan& plan, PrometheusDraft& draft)
{
    auto& [editor, out, ownFolder, haRulesFile, ruleOptions] = draft;
    if (plan.platform.isForChart()) { // helm.cpp writes a rule that suits the chart's service discovery
        plan.prometheusDownAlert =
            ruleOptions.alertmanagerCount > 0 && plan.prometheus.size() > 1 ? "PrometheusDown" : "";
    } else if (ruleOptions.alertmanagerCount > 0 && plan.prometheus.size() > 1) {
        plan.prometheusDownAlert = findPrometheusDownAlert(plan, editor.file.root(), out);
        ruleOptions.needsDownAlert = plan.prometheusDownAlert.empty();
        if (ruleOptions.needsDownAlert)
            plan.prometheusDownAlert = chooseAlertName("PrometheusDown", listOwnAlertNames(firstPrometheusSetup(plan)));
    } else if (plan.prometheus.size() > 1 && findPrometheusDownAlert(plan, editor.file.root(), out).empty()) {
        // visible only on the servers' /alerts pages
        ruleOptions.needsDownAlert = true;
        HALAB_TRY(editor.addRuleFile(haRulesFile));
    }
    AddedRules& added = plan.addedRules.emplace_back();
    if (ruleOptions.alertmanagerCount > 0 || ruleOptions.needsDownAlert) {
        added = renderHaRules(plan, ruleOptions);
        added.path = haRulesFile;
        const std::string text = withEditsOfAddedRules(added.text, plan, editor.server);
        out.push_back({.path = haRulesFile, .lines = annotateGeneratedText(text)});
        if (text != added.text)
            redactRemainingSecrets(out.back().lines, plan, haRulesFile);
    }
    HALAB_TRY(addSecurityFiles(plan, editor.server, ownFolder, out));
    HALAB_TRY(moveSecretsToFiles(editor.file, plan, editor.server.kind, ownFolder));
    if (ownFolder.empty() && plan.prometheus.size() > 1)
        editor.file.addHeaderComment("Use the same file on " + bothOrAll(plan.prometheus.size()) +
                " Prometheus servers. Only the variable REPLICA differs.",
            reasons::sharedFile);
    out.push_back({.path = "prometheus.yml", .lines = editor.file.lines(), .isGenerated = false});
    redactRemainingSecrets(out.back().lines, plan, "prometheus.yml");
    commentOutUnknownSettings(out.back().lines, plan, plan.prometheus.release, "prometheus.yml");
    return std::move(out);
}

/// Serializes a prometheus.yml without its external labels, for comparison.
std::string settingsWithoutLabels(const yaml::Node& root)
{
    const yaml::Node* global = yaml::memberOf(&root, "global");
    return yaml::canonicalYaml(root, {"global"}) +
        (global != nullptr ? yaml::canonicalYaml(*global, {"external_labels"}) : "");
}

/// Returns whether there are several servers and no two have the same values for `labels`.
bool haveUniqueSiteLabels(
    const std::vector<const deploy::DeployedServer*>& servers, const std::set<std::string>& labels)
{
    std::set<std::string> siteKeys;
    for (const deploy::DeployedServer* server : servers) {
        auto values =
            yaml::stringMapOf(yaml::memberAt(mainConfigFile(*server)->document.root.get(), "global.external_labels"));
        std::string siteKey;
        for (const std::string& label : labels)
            siteKey += values[label] + "\n";
        siteKeys.insert(siteKey);
    }
    return servers.size() > 1 && siteKeys.size() == servers.size();
}

/// Returns whether the files of two servers are equal apart from external labels.
bool haveEquivalentConfigs(const deploy::DeployedServer& a, const deploy::DeployedServer& b)
{
    const auto contentsByPath = [](const deploy::DeployedServer& server) {
        const deploy::ServerFile& main = *mainConfigFile(server);
        return std::pair(main.document.root ? settingsWithoutLabels(*main.document.root) : main.document.text,
            auxiliaryFileTexts(server));
    };
    return contentsByPath(a) == contentsByPath(b);
}

} // namespace

Status planPrometheusFiles(const deploy::Deployment& deployment, ExportPlan& plan)
{
    std::vector<const deploy::DeployedServer*> servers;
    for (const PlannedServer& member : plan.prometheus.members)
        if (member.server != nullptr)
            servers.push_back(member.server);
    if (servers.empty())
        return {};
    const DistinguishingLabels labels = findDistinguishingLabels(deployment, servers);
    const bool hasUniqueSiteLabels = haveUniqueSiteLabels(servers, labels.sites);
    const bool areEquivalent = labels.replicas.size() < 2 && labels.sites.empty() &&
        std::ranges::all_of(servers,
            [&](const deploy::DeployedServer* server) { return haveEquivalentConfigs(*server, *servers.front()); });
    if (!areEquivalent && plan.platform.isKubernetes)
        plan.omissionNotes.push_back("The files of the other Prometheus servers: they differ from those of " +
            servers.front()->name + ", but all pods of a kind use the same files.");
    const bool isShared = areEquivalent || plan.platform.isKubernetes;
    if (isShared)
        servers = {servers.front()};
    std::vector<PrometheusDraft> drafts;
    for (const deploy::DeployedServer* server : servers) {
        const std::string ownFolder = isShared ? "" : plan.prometheus.members[drafts.size()].name;
        auto draft = draftPrometheusFiles(deployment, plan, *server, labels, hasUniqueSiteLabels, ownFolder);
        HALAB_TRY(draft);
        drafts.push_back(std::move(*draft));
    }
    for (const auto series : {&HaRuleOptions::prometheus, &HaRuleOptions::alertmanager})
        if (unifySelectors(drafts, series))
            appendUnique(plan.omissionNotes,
                "Equal labels for the servers: your scrape jobs label a server differently on each Prometheus, so an "
                "alert about it can notify twice. Scrape the servers with the same job on each.");
    for (PrometheusDraft& draft : drafts) {
        auto files = finishPrometheusFiles(plan, draft);
        HALAB_TRY(files);
        plan.prometheus.files.push_back(std::move(*files));
    }
    if (plan.prometheus.size() > 1 && plan.prometheusDownAlert.empty())
        plan.omissionNotes.emplace_back(
            "Notifications: there is no Alertmanager. If a Prometheus stops, only the page `/alerts` "
            "of the others shows it.");
    if (!plan.platform.isKubernetes && usesInClusterDiscovery(plan))
        plan.omissionNotes.emplace_back(
            "`kubernetes_sd_configs` in prometheus.yml: outside a cluster, it finds no targets "
            "without `api_server` or `kubeconfig_file`. Add one of them.");
    return {};
}

} // namespace halab::exports
