#include "export/configuration/prometheus_edits.h"

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "base/url.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/reasons.h"
#include "export/file_index.h"
#include "export/targets/operator_translator.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"
#include "prometheus/traits.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::exports {

namespace {

const std::string* findScalarMember(const yaml::Node& node, std::string_view key)
{
    const yaml::Node* value = node.find(key);
    return value != nullptr && value->kind == yaml::Node::Kind::Scalar ? &value->scalar : nullptr;
}

/// Returns the YAML path of every `targets` list under static_configs. Searches the entries of the YAML list at the
/// path `list`, such as scrape_configs.
std::vector<deploy::YamlPath> staticTargetPaths(const deploy::YamlEditor& file, const deploy::YamlPath& list)
{
    std::vector<deploy::YamlPath> out;
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(list)).size(); ++i) {
        const deploy::YamlPath configs = list / i / "static_configs";
        for (std::size_t k = 0; k < yaml::itemsOf(file.at(configs)).size(); ++k)
            if (file.at(configs / k / "targets") != nullptr)
                out.push_back(configs / k / "targets");
    }
    return out;
}

std::set<std::string> listValuesAt(const deploy::YamlEditor& file, const deploy::YamlPath& list)
{
    std::set<std::string> out;
    for (const yaml::Node& item : yaml::itemsOf(file.at(list)))
        out.insert(item.scalar);
    return out;
}

/// Returns whether the job rewrites __address__, so that its targets are probed through an exporter.
bool isProbeJob(const yaml::Node& job)
{
    return std::ranges::any_of(yaml::itemsOf(&job, "relabel_configs"),
        [](const yaml::Node& rule) { return yaml::memberText(&rule, "target_label") == "__address__"; });
}

/// Returns true if the exported servers can be added to this target list. The list must have no extra labels. Its job
/// must have only basic settings: no relabelling, TLS or authentication.
bool isPlainTargetList(const deploy::YamlEditor& file, const deploy::YamlPath& list)
{
    static const std::set<std::string> plainKeys{
        "job_name", "static_configs", "scrape_interval", "scrape_timeout", "metrics_path", "honor_timestamps"};
    const auto isPlain = [](const yaml::Member& member) {
        return plainKeys.contains(member.key.scalar) ||
            (member.key.scalar == "scheme" && member.value.scalar == "http");
    };
    return std::ranges::all_of(file.at({list[0], list[1]})->members, isPlain) &&
        file.at(deploy::YamlPath(list.begin(), list.end() - 1) / "labels") == nullptr;
}

/// Returns true if no Prometheus of the input lacks this job. Adding targets to any other job would make them differ.
bool isJobOfAllServers(const ExportPlan& plan, const std::string& name)
{
    return std::ranges::all_of(plan.prometheus.members, [&](const PlannedServer& member) {
        return member.server == nullptr || !member.server->prometheus ||
            std::ranges::any_of(
                member.server->prometheus->jobs, [&](const deploy::ScrapeJob& job) { return job.name.value == name; });
    });
}

/// Returns the items of `static_configs` for these exported servers. On Debian the addresses are numeric, so each
/// server gets its name as a label.
std::string serverTargetGroups(const ExportPlan& plan, const std::vector<std::string>& addresses)
{
    std::string out;
    for (const std::string& address : addresses) {
        if (out.empty() || plan.platform.isForDebian)
            out += "  - targets:\n";
        out += "    " + addressItem(address);
        if (plan.platform.isForDebian)
            out += "    labels:\n      instance: " + quotedForYaml(serverInstanceAt(plan, address)) + "\n";
    }
    return out;
}

const deploy::YamlPath alertmanagersPath{"alerting", "alertmanagers"};
const deploy::YamlPath scrapeConfigsPath{"scrape_configs"};
const deploy::YamlPath externalLabelsPath{"global", "external_labels"};

} // namespace

std::string addressItem(const std::string& address)
{
    return "- " + (address.starts_with('[') ? "'" + address + "'" : address) + "\n";
}

/// Converts an address from the original configuration to its equivalent in the export. Loopback addresses are
/// converted too. In a container they reach no other server, and on a machine the exported servers listen only on the
/// machine's own address.
std::string PrometheusConfigEditor::translateAddress(const std::string& address) const
{
    const auto [host, port] = lint::parseHostAndPort(address);
    if (!lint::isLoopback(host)) {
        std::string out = exportedAddress(plan, address);
        // An earlier Debian export had the servers' names in /etc/hosts, so they also led to other ports.
        for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
            for (const PlannedServer& member : group->members)
                if (out.empty() && plan.platform.hasMachines && host == member.name && host != member.host)
                    out = member.host + address.substr(host.size());
        return out;
    }
    if (port == lint::webPortOf(server) && !plan.platform.isForDebian)
        return host + ":" + std::to_string(defaultWebPort(deploy::ServerKind::Prometheus));
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members)
            if (member.server != nullptr && port == lint::webPortOf(*member.server) &&
                (member.server == &server || port != lint::webPortOf(server)))
                return group->addressOf(member);
    return exportedAddress(plan, address);
}

Status PrometheusConfigEditor::rewriteAddresses()
{
    for (const deploy::YamlPath& list : {alertmanagersPath, scrapeConfigsPath}) {
        for (const deploy::YamlPath& targets : staticTargetPaths(file, list)) {
            const std::size_t count = file.at(targets)->items.size();
            const std::string job = memberText(file.at({targets[0], targets[1]}), "job_name");
            for (std::size_t i = 0; i < count; ++i) {
                const std::string address = file.at(targets)->items[i].scalar, newAddress = translateAddress(address);
                originalTargets.try_emplace({job, newAddress.empty() ? address : newAddress}, address);
                if (!newAddress.empty())
                    HALAB_TRY(file.replace(targets / i, newAddress, reasons::exportedName));
            }
        }
    }
    for (const std::string key : {"remote_write", "remote_read"}) {
        for (std::size_t i = 0; i < yaml::itemsOf(file.at({key})).size(); ++i) {
            const std::string* text = findScalarMember(file.at({key})->items[i], "url");
            auto url = text != nullptr ? parseUrl(*text) : fail(ErrorKind::NotFound, {});
            const auto newAddress =
                url ? splitHostPort(exportedAddress(plan, url->authority())) : fail(ErrorKind::NotFound, {});
            if (!newAddress || newAddress->first.empty())
                continue;
            url->host = newAddress->first;
            HALAB_TRY(file.replace(deploy::YamlPath{key} / i / "url", url->toString(), reasons::exportedName));
        }
    }
    return {};
}

Status PrometheusConfigEditor::migrateObsoleteSettings()
{
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(alertmanagersPath)).size(); ++i)
        if (const deploy::YamlPath version = alertmanagersPath / i / "api_version"; file.at(version) != nullptr)
            HALAB_TRY(file.replace(version, "v2", reasons::obsoleteSetting));
    std::string from = "scrape_classic_histograms", to = "always_scrape_classic_histograms";
    if (plan.prometheus.release.number() < prometheus::v3_0)
        std::swap(from, to);
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(scrapeConfigsPath)).size(); ++i)
        if (const deploy::YamlPath old = scrapeConfigsPath / i / from; file.at(old) != nullptr)
            HALAB_TRY(file.replaceMember(old, to, std::string(file.at(old)->scalar), reasons::renamedSetting));
    return {};
}

Status PrometheusConfigEditor::addFallbackProtocols()
{
    if (plan.isLab || runsPrometheus3(server) || plan.prometheus.release.number() < prometheus::v3_0)
        return {};
    const auto addTo = [&](deploy::YamlEditor& editor, const deploy::YamlPath& path) {
        const yaml::Node* job = editor.at(path);
        return job == nullptr || job->members.empty() || job->anchorLine != 0 || isSelfMonitoringJob(plan, *job) ||
                job->find("fallback_scrape_protocol") != nullptr
            ? Status()
            : editor.addMembers(path, "fallback_scrape_protocol: PrometheusText0.0.4\n", reasons::fallbackProtocol);
    };
    // The first pass takes linear time. The second edits what that one skips: jobs in flow style or with aliases.
    (void)file.editItems(scrapeConfigsPath, [&](deploy::YamlEditor& job) { return addTo(job, {}); });
    for (std::size_t i = 0; i < yaml::itemsOf(file.at(scrapeConfigsPath)).size(); ++i)
        HALAB_TRY(addTo(file, scrapeConfigsPath / i));
    return {};
}

Status PrometheusConfigEditor::addEvaluationInterval()
{
    const yaml::Node* global = file.at({"global"});
    const std::string* scrape = global != nullptr ? findScalarMember(*global, "scrape_interval") : nullptr;
    if (scrape == nullptr || global->find("evaluation_interval") != nullptr)
        return {};
    return file.addMembers({"global"},
        "# As often as new samples arrive. The default is 1m.\nevaluation_interval: " + *scrape + "\n",
        reasons::evaluationInterval);
}

bool PrometheusConfigEditor::isReplicaLabel(const std::string& label, const std::string& value) const
{
    const auto variables = lint::variablesIn(value);
    const auto differs = [&](const std::string& name) {
        std::set<std::string> values;
        for (const PlannedServer& member : plan.prometheus.members)
            if (member.server != nullptr && member.server->environment.contains(name))
                values.insert(member.server->environment.at(name).value);
        return values.size() > 1 || name == "REPLICA" || name == "HOSTNAME" || name == "POD_NAME";
    };
    model::Labels alert{{"alertname", "Any"}, {label, "any"}};
    const bool isDropped =
        server.prometheus && prometheus::relabel(alert, server.prometheus->alertRelabelling) && !alert.has(label);
    return !variables.empty() && (isDropped || label.contains("replica") || std::ranges::any_of(variables, differs));
}

Status PrometheusConfigEditor::resolveLabelVariables()
{
    const auto expandedLabels = lint::externalLabelsOf(server);
    const auto pod = server.environment.find("POD_NAME");
    for (const auto& [name, value] : yaml::stringMapOf(file.at(externalLabelsPath))) {
        const deploy::YamlPath path = externalLabelsPath / name;
        const bool expandsVariables = lint::expandsExternalLabels(server) == deploy::Tristate::Yes;
        const bool isPod = server.isOperatorManaged && pod != server.environment.end() &&
            (value == pod->second.value || value.contains("$(POD_NAME)"));
        const auto names = lint::variablesIn(value);
        const auto isSet = [&](const std::string& variable) {
            return lint::hasVariable(server, variable) == deploy::Tristate::Yes;
        };
        if (isPod || (expandsVariables && isReplicaLabel(name, value))) {
            replicaLabelNames.insert(name);
            if (names != std::vector<std::string>{"REPLICA"})
                HALAB_TRY(file.replace(path, "${REPLICA}", reasons::replicaLabel));
        } else if (!expandsVariables && !replicaLabelNames.contains(name)) {
            if (plan.platform.hasOperator && plan.prometheus.release.number() < prometheus::v3_0)
                continue; // neither does the exported server
            std::string escaped = value;
            replaceAll(escaped, "$", "$$");
            HALAB_TRY(file.replace(path, escaped, reasons::escapedDollar));
        } else if (!names.empty() && expandedLabels && expandedLabels->contains(name) &&
            std::ranges::all_of(names, isSet)) {
            HALAB_TRY(file.replace(path, expandedLabels->at(name), reasons::expandedVariable));
        }
    }
    return {};
}

Status PrometheusConfigEditor::removeEmptySections()
{
    for (const deploy::YamlPath& path : {deploy::YamlPath{"rule_files"}, scrapeConfigsPath, alertmanagersPath,
             deploy::YamlPath{"alerting", "alert_relabel_configs"}})
        if (file.at(path) == nullptr)
            HALAB_TRY(file.removeMember(path));
    return {};
}

/// A glob for another folder is replaced with the names of its files. They end up next to prometheus.yml, which the
/// glob would match, too.
Status PrometheusConfigEditor::rewritePathList(const deploy::YamlPath& list, const std::string& folder)
{
    const deploy::ServerFile& main = *mainConfigFile(server);
    const ServerFileIndex index(server, &main);
    const std::size_t count = yaml::itemsOf(file.at(list)).size();
    for (std::size_t i = 0; i < count; ++i) {
        const std::string pattern = file.at(list)->items[i].scalar;
        const auto matches = index.findMatches(pattern);
        if (matches.empty())
            missingFiles.push_back(pattern);
        const auto pathOf = [&](const std::string& path) {
            return folder + exportedRelativePath(plan.platform, main, path);
        };
        const std::string relative = exportedRelativePath(plan.platform, main, pattern);
        if (!relative.starts_with('*') || relative == pattern) {
            HALAB_TRY(file.replace(list / i, folder + relative, reasons::exportedPath));
            continue;
        }
        for (const deploy::ServerFile* match : matches)
            HALAB_TRY(match == matches.front()
                    ? file.replace(list / i, pathOf(match->path), reasons::exportedPath)
                    : file.addItem(list, "- " + quotedForYaml(pathOf(match->path)) + "\n", reasons::exportedPath));
    }
    return {};
}

Status PrometheusConfigEditor::rewriteFilePaths()
{
    HALAB_TRY(rewritePathList({"rule_files"}, {}));
    HALAB_TRY(rewritePathList({"scrape_config_files"}, {}));
    for (const deploy::YamlPath& entries : {alertmanagersPath, scrapeConfigsPath})
        for (std::size_t i = 0; i < yaml::itemsOf(file.at(entries)).size(); ++i)
            for (std::size_t k = 0; k < yaml::itemsOf(file.at(entries / i / "file_sd_configs")).size(); ++k) {
                const deploy::YamlPath list = entries / i / "file_sd_configs" / k / "files";
                HALAB_TRY(rewritePathList(list, plan.platform.targetsFolder));
            }
    return {};
}

Status PrometheusConfigEditor::ensureReplicaLabel(bool isShared)
{
    const yaml::Node* labels = file.at(externalLabelsPath);
    std::vector<std::pair<std::string, std::string>> existingLabels;
    for (std::size_t i = 0; labels != nullptr && i < labels->members.size(); ++i)
        existingLabels.emplace_back(labels->members[i].key.scalar, labels->members[i].value.scalar);
    for (const auto& [name, value] : existingLabels)
        if (replicaLabelNames.contains(name) && isShared && !value.contains("${REPLICA}"))
            HALAB_TRY(file.replace(externalLabelsPath / name, "${REPLICA}", reasons::replicaLabel));
    if (hasUniqueSiteLabels ||
        std::ranges::any_of(existingLabels, [&](const auto& label) { return replicaLabelNames.contains(label.first); }))
        return {};
    replicaLabelNames.insert("replica");
    if (file.at(externalLabelsPath / "replica") != nullptr) // it has the same value on all servers
        return file.replace(externalLabelsPath / "replica", "${REPLICA}", reasons::replicaLabel);
    return file.addMembers(externalLabelsPath,
        (existingLabels.empty() ? "cluster: " + yaml::quoteScalar(plan.clusterName) + "\n" : "") +
            "# Tells the servers apart in remote write, Thanos and federation. It also makes them scrape at different\n"
            "# times.\nreplica: ${REPLICA}\n",
        reasons::replicaLabel);
}

std::vector<std::string> PrometheusConfigEditor::missingAddresses(
    const ServerGroup& group, const std::set<std::string>& listedAddresses) const
{
    std::vector<std::string> out;
    for (const PlannedServer& member : group.members)
        if (const auto address = group.addressOf(member); !listedAddresses.contains(address))
            out.push_back(address);
    return out;
}

Status PrometheusConfigEditor::addMissingAlertmanagers()
{
    const std::string commentText =
        "List every Alertmanager here. Do not use a load balancer: Alertmanagers do not share alerts with each other.";
    const auto lists = staticTargetPaths(file, alertmanagersPath);
    std::set<std::string> configured;
    for (const deploy::YamlPath& list : lists)
        configured.merge(listValuesAt(file, list));
    auto missing = missingAddresses(plan.alertmanager, configured);
    if (lists.empty()) {
        const std::string path = routePrefixOf(plan.alertmanager);
        std::string block = (path.empty() ? "- " : "- path_prefix: " + path + "\n  ") + "static_configs:\n  # " +
            commentText + "\n  - targets:\n";
        for (const std::string& address : missing)
            block += "    " + addressItem(address);
        block += yaml::indentedText(plan.alertmanager.web.clientYaml, 2);
        return file.at(alertmanagersPath) != nullptr
            ? file.addItem(alertmanagersPath, block, reasons::everyAlertmanager)
            : file.addMembers({"alerting"}, "alertmanagers:\n" + block, reasons::everyAlertmanager);
    }
    // Replace load balancers and other proxies with the Alertmanagers' own addresses.
    for (std::size_t i = 0; i < file.at(lists.front())->items.size() && !missing.empty(); ++i) {
        const std::string address = file.at(lists.front())->items[i].scalar;
        const auto resolve = [&](const std::string& text) {
            return plan.originalAddresses->resolve(
                originalSender(plan), {.value = text, .location = {}}, deploy::ServerKind::Alertmanager);
        };
        auto resolved = resolve(address);
        if (!resolved.isKnown) // A Service without a namespace is known only by its short name.
            if (auto service = resolve(address.substr(0, address.find('.')));
                service.frontend != nullptr && service.frontend->names.size() == 1)
                resolved = std::move(service);
        const bool isProxy = !resolved.servers.empty() && resolved.servers.front()->kind == deploy::ServerKind::Other;
        const bool isService = resolved.frontend != nullptr &&
            (resolved.frontend->isProxy || resolved.includes(*plan.alertmanager.members.front().server));
        if (!isProxy && !isService)
            continue;
        HALAB_TRY(file.replace(lists.front() / i, missing.front(), reasons::everyAlertmanager));
        missing.erase(missing.begin());
    }
    for (const std::string& address : missing)
        HALAB_TRY(file.addItem(lists.front(), addressItem(address), reasons::everyAlertmanager));
    if (plan.alertmanager.size() > 1)
        file.addCommentAbove(
            deploy::YamlPath(lists.front().begin(), lists.front().end() - 1), commentText, reasons::everyAlertmanager);
    return {};
}

Status PrometheusConfigEditor::addSelfMonitoringTargets()
{
    const bool isPair = plan.prometheus.size() == 2;
    std::string commentText = "Each Prometheus watches the other one";
    if (plan.prometheus.size() > 2)
        commentText = "Each Prometheus watches the others";
    if (!plan.alertmanager.empty())
        commentText += std::string(isPair ? ", and both" : ", and all") + " watch the Alertmanagers";
    if (plan.prometheus.size() == 1)
        commentText = "Prometheus watches itself and the Alertmanagers";
    auto lists = staticTargetPaths(file, scrapeConfigsPath);
    std::erase_if(lists, [&](const deploy::YamlPath& list) { return isProbeJob(*file.at({list[0], list[1]})); });
    std::set<std::string> scraped;
    for (const deploy::YamlPath& list : lists)
        scraped.merge(listValuesAt(file, list));
    // Both programs can share a job if they have the same route prefix, TLS settings and credentials.
    struct MissingTargets {
        std::string path, clientYaml;
        std::vector<std::string> addresses = {};
    };
    std::vector<MissingTargets> missing;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const std::string path = routePrefixOf(*group) + "/metrics";
        if (missing.empty() || missing.back().path != path || missing.back().clientYaml != group->web.clientYaml)
            missing.push_back({.path = path, .clientYaml = group->web.clientYaml});
        std::ranges::move(missingAddresses(*group, scraped), std::back_inserter(missing.back().addresses));
    }
    for (const auto& [path, clientYaml, addresses] : missing) {
        const bool isFirst = &path == &missing.front().path;
        if (const deploy::YamlPath* bestList = clientYaml.empty() ? findListWithMostServers(lists, path) : nullptr) {
            for (const std::string& address : addresses)
                HALAB_TRY(file.addItem(*bestList, addressItem(address), reasons::selfMonitoring));
            if (isFirst)
                file.addCommentAbove(deploy::YamlPath(bestList->begin(), bestList->end() - 1), commentText + ".",
                    reasons::selfMonitoring);
        } else if (!addresses.empty()) {
            std::string name = selfMonitoringName + std::string(isFirst ? "" : "-alertmanagers");
            const auto hasName = [&](const yaml::Node& job) { return yaml::memberText(&job, "job_name") == name; };
            while (std::ranges::any_of(yaml::itemsOf(file.at(scrapeConfigsPath)), hasName))
                name += "-2";
            const std::string block = "- job_name: " + name + "\n" +
                (path == "/metrics" ? "" : "  metrics_path: " + path + "\n") + yaml::indentedText(clientYaml, 2) +
                "  static_configs:\n" + (isFirst ? "  # " + commentText + ".\n" : "") +
                serverTargetGroups(plan, addresses);
            HALAB_TRY(file.at(scrapeConfigsPath) != nullptr
                    ? file.addItem(scrapeConfigsPath, "\n" + block, reasons::selfMonitoring)
                    : file.addMembers({}, "\nscrape_configs:\n" + block, reasons::selfMonitoring));
        }
    }
    return {};
}

const deploy::YamlPath* PrometheusConfigEditor::findListWithMostServers(
    const std::vector<deploy::YamlPath>& lists, const std::string& metricsPath) const
{
    const deploy::YamlPath* bestList = nullptr;
    std::size_t fewestMissing = plan.prometheus.size() + plan.alertmanager.size();
    for (const deploy::YamlPath& list : lists) {
        const std::string job = memberText(file.at({list[0], list[1]}), "job_name");
        if (!isPlainTargetList(file, list) || (!plan.platform.isKubernetes && !isJobOfAllServers(plan, job)))
            continue;
        const yaml::Node* jobMetricsPath = file.at({list[0], list[1], "metrics_path"});
        const auto texts = listValuesAt(file, list);
        const auto missing =
            missingAddresses(plan.prometheus, texts).size() + missingAddresses(plan.alertmanager, texts).size();
        if (missing < fewestMissing &&
            (jobMetricsPath == nullptr ? "/metrics" : jobMetricsPath->scalar) == metricsPath) {
            fewestMissing = missing;
            bestList = &list;
        }
    }
    return bestList;
}

Status PrometheusConfigEditor::addRuleFile(const std::string& fileName)
{
    const deploy::YamlPath path{"rule_files"};
    const auto patterns = listValuesAt(file, path);
    if (patterns.contains(fileName) || patterns.contains("*.yml") || patterns.contains("*"))
        return {};
    return file.at(path) != nullptr ? file.addItem(path, "- " + fileName + "\n", reasons::haRules)
                                    : file.addMembers({}, "\nrule_files:\n- " + fileName + "\n", reasons::haRules);
}

} // namespace halab::exports
