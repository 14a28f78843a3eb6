// Builds the exported prometheus.yml and rule files: the user's text, plus the settings for high availability.

#include "base/durations.h"
#include "deploy/edited_yaml.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"
#include "export/prometheus_edits.h"
#include "export/reasons.h"
#include "export/writers.h"

#include <algorithm>
#include <fnmatch.h>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy {

/// A glob that moves from another folder into that of prometheus.yml would match prometheus.yml too, so its files are
/// listed individually.
Status PrometheusEdits::ruleFiles(const File& main)
{
    const YamlPath all{"rule_files"};
    const auto files = filesNamedBy(server, main);
    std::vector<std::string> more;
    for (std::size_t i = 0; file.at(all / std::to_string(i)) != nullptr; ++i) {
        const auto path = all / std::to_string(i);
        const std::string pattern = file.at(path)->scalar;
        std::string beside = pathBeside(plan.manner, main, pattern);
        if (pattern.starts_with('/') && beside.starts_with('*')) {
            const auto folder = pattern.substr(0, pattern.rfind('/'));
            beside = folder.substr(folder.rfind('/') + 1) + "/" + beside; // fallback if no file matches: loads nothing
            bool isFirst = true;
            for (const File* one : files) {
                if (::fnmatch(pattern.c_str(), one->path.c_str(), FNM_PATHNAME) != 0)
                    continue;
                const auto name = pathBeside(plan.manner, main, one->path);
                if (std::exchange(isFirst, false))
                    beside = name;
                else
                    more.push_back(name);
            }
        }
        HALAB_TRY(file.replace(path, beside, reasons::name));
    }
    for (const std::string& name : more)
        HALAB_TRY(file.addItem(all, "- " + name + "\n", reasons::name));
    return {};
}

namespace prometheus_files_detail {

constexpr std::string_view haComment = "# The pair watches itself. Written by the export";

/// Adapts a file that prometheus.yml refers to. Raises a lab's short `for` durations to `minForDuration`, records
/// whether the file defines the heartbeat, and moves the secrets of scrape jobs to files.
Result<Lines> rules(const File& file, Duration holdLeast, Plan& plan, const std::string& ownFolder)
{
    auto text = EditedYaml::open(file.document.text, file.path);
    HALAB_TRY(text);
    const yaml::Node* groups = text->at({"groups"});
    for (std::size_t i = 0; groups != nullptr && i < groups->items.size(); ++i, groups = text->at({"groups"})) {
        const YamlPath path = YamlPath{"groups"} / i / "rules";
        const yaml::Node* list = text->at(path);
        for (std::size_t k = 0; list != nullptr && k < list->items.size(); ++k, list = text->at(path)) {
            const yaml::Node* name = memberOf(&list->items[k], "alert");
            plan.hasOwnHeartbeat = plan.hasOwnHeartbeat || (name != nullptr && name->scalar == plan.heartbeatAlert);
            const auto span = spanOf(memberOf(&list->items[k], "for"));
            if (span && *span > Duration{} && *span < holdLeast && plan.isLab && !plan.answers->isAsInLab)
                HALAB_TRY(text->replace(path / k / "for", formatDuration(holdLeast), reasons::hold));
        }
    }
    if (text->at({"scrape_configs"}) == nullptr)
        return text->lines();
    const std::string name = file.path.substr(file.path.rfind('/') + 1); // one of scrape_config_files
    HALAB_TRY(moveSecretsToFiles(*text, plan, Kind::Prometheus, ownFolder, name));
    return text->lines();
}

Duration scrapeInterval(const EditedYaml& file)
{
    const yaml::Node* value = file.at({"global", "scrape_interval"});
    return value != nullptr ? parseDuration(value->scalar).value_or(std::chrono::minutes{1}) : std::chrono::minutes{1};
}

/// Renames holt_winters() to its Prometheus 3.0 name, and enables the experimental feature that it needs there.
void renameFunctions(Lines& lines, Plan& plan)
{
    constexpr std::string_view before = "holt_winters(", now = "double_exponential_smoothing(";
    const std::string flag = "--enable-feature=promql-experimental-functions";
    for (Line& line : lines)
        for (auto at = line.text.find(before); at != std::string::npos; at = line.text.find(before, at + now.size())) {
            if (line.origin == Line::Origin::Kept)
                line.before = line.text;
            line.origin = Line::Origin::Changed;
            line.reason = reasons::oldKey;
            line.text.replace(at, before.size(), now);
            if (auto& arguments = plan.prometheus.arguments; std::ranges::find(arguments, flag) == arguments.end())
                arguments.push_back(flag);
        }
}

/// Returns the number of exported Alertmanagers or, if there are none, of the external ones that `file` lists.
std::size_t toldBy(const EditedYaml& file, const Plan& plan)
{
    std::size_t out = plan.alertmanager.size();
    const yaml::Node* entries = out > 0 ? nullptr : file.at({"alerting", "alertmanagers"});
    for (const yaml::Node& entry : itemsOf(entries)) {
        std::size_t fixed = 0;
        for (const yaml::Node& group : itemsOf(memberOf(&entry, "static_configs")))
            fixed += itemsOf(memberOf(&group, "targets")).size();
        out += std::max<std::size_t>(fixed, 1);
    }
    return out;
}

void sayOnce(std::vector<std::string>& sentences, const std::string& sentence)
{
    if (std::ranges::find(sentences, sentence) == sentences.end())
        sentences.push_back(sentence);
}

/// Reports the alert labels and relabelling rules that the operator added and the exported files lack.
void tellOperatorsParts(const Server& server, Plan& plan)
{
    if (!server.isOperated || !server.prometheus)
        return;
    const PrometheusSetup& setup = *server.prometheus;
    if (setup.externalLabels.contains("prometheus") && !plan.manner.hasOperator)
        sayOnce(plan.changed, "Alerts no longer have the label `prometheus`, which the operator added.");
    if (setup.alertRelabelling.size() > 1 || !setup.isAlertRelabellingKnown)
        sayOnce(plan.leftOut, "`additionalAlertRelabelConfigs`: add these rules by hand.");
}

/// Returns all exported files of one server, with prometheus.yml last.
Result<ConfigFiles> filesFor(const Deployment& deployment, Plan& plan, const Server& server, const LabelsApart& apart,
    bool isToldApart, bool isShared)
{
    const File* main = mainFile(server);
    auto opened = EditedYaml::open(withoutLookups(deployment, plan, main->document.text), main->path);
    HALAB_TRY(opened);
    const Duration holdLeast = 2 * scrapeInterval(*opened);
    ConfigFiles out;
    std::string ha = "ha.yml";
    for (const File* file : filesNamedBy(server, *main)) {
        const std::string path = pathBeside(plan.manner, *main, file->path);
        const bool isOurs = file->document.text.starts_with(haComment);
        if (isOurs)
            continue; // regenerated below
        ha = path == ha ? "high-availability.yml" : ha;
        const bool isRules = path.ends_with(".yml") || path.ends_with(".yaml") || path.ends_with(".rules");
        auto lines = isRules ? rules(*file, holdLeast, plan, isShared ? "" : server.name)
                             : Result<Lines>(linesOf(file->document.text));
        HALAB_TRY(lines);
        redactRemainingSecrets(*lines, plan, path);
        if (isRules && plan.manner.isForDebian && memberOf(file->document.root.get(), "groups") != nullptr)
            leaveOutLaterKeys(*lines, plan, Kind::Prometheus, path);
        else if (isRules && !plan.manner.isForDebian)
            renameFunctions(*lines, plan);
        out.push_back({.path = path, .lines = std::move(*lines), .isNew = false});
    }
    PrometheusEdits work{.deployment = deployment,
        .plan = plan,
        .server = server,
        .file = std::move(*opened),
        .ownLabels = apart.replicas,
        .isToldApart = isToldApart};
    HALAB_TRY(work.addresses());
    HALAB_TRY(work.oldKeys());
    HALAB_TRY(work.ruleFiles(*main));
    HALAB_TRY(work.targetFiles(*main));
    for (const std::string& name : work.missingTargets)
        sayOnce(plan.leftOut, "`" + name + "`: this list of targets is missing. Add it by hand.");
    HALAB_TRY(work.intervals());
    HALAB_TRY(work.variables());
    for (const std::string& name : work.unsetLabels)
        sayOnce(plan.leftOut,
            "The value of the external label `" + name +
                "`: it has a variable that the export does not set. Set the variable, or write the value.");
    if (plan.prometheus.size() > 1)
        HALAB_TRY(work.labels(isShared));
    // the operator drops the pod name label even for a single server
    if (plan.prometheus.size() > 1 || server.isOperated)
        HALAB_TRY(work.labelDrop());
    tellOperatorsParts(server, plan);
    if (!plan.alertmanager.empty())
        HALAB_TRY(work.alertmanagers());
    Watch watch{.told = toldBy(work.file, plan), .holds = std::max<Duration>(holdLeast, std::chrono::minutes{2})};
    if (watch.told > 0)
        HALAB_TRY(work.ruleFile(ha));
    HALAB_TRY(work.scrapes());
    if (watch.told > 0 && plan.prometheus.size() > 1) {
        plan.stopAlert = alertOfStops(plan, work.file.root(), out);
        watch.servers = plan.stopAlert.empty() ? selectorOfServers(plan, work.file.root()) : "";
        plan.stopAlert = plan.stopAlert.empty() ? "PrometheusDown" : plan.stopAlert;
    } else if (plan.prometheus.size() > 1 && alertOfStops(plan, work.file.root(), out).empty()) {
        watch.servers = selectorOfServers(plan, work.file.root()); // visible only on the servers' /alerts pages
        HALAB_TRY(work.ruleFile(ha));
    }
    if (watch.told > 0 || !watch.servers.empty())
        out.push_back({.path = ha, .lines = explained(haRules(plan, watch))});
    HALAB_TRY(moveSecretsToFiles(work.file, plan, Kind::Prometheus, isShared ? "" : server.name, "prometheus.yml"));
    if (isShared && plan.prometheus.size() > 1)
        work.file.head("Use the same file on " + bothOrAll(plan.prometheus.size()) +
                " Prometheus servers. Only the variable REPLICA differs.",
            reasons::oneFile);
    out.push_back({.path = "prometheus.yml", .lines = work.file.lines(), .isNew = false});
    redactRemainingSecrets(out.back().lines, plan, "prometheus.yml");
    if (plan.manner.isForDebian)
        leaveOutLaterKeys(out.back().lines, plan, Kind::Prometheus, "prometheus.yml");
    return out;
}

/// Serializes a prometheus.yml without its external labels, for comparison.
std::string settingsWithoutLabels(const yaml::Node& root)
{
    const yaml::Node* global = memberOf(&root, "global");
    return settingsOf(root, {"global"}) + (global != nullptr ? settingsOf(*global, {"external_labels"}) : "");
}

/// Returns whether there are several servers and no two have the same values for `labels`.
bool areOfOwnSites(const std::vector<const Server*>& servers, const std::set<std::string>& labels)
{
    std::set<std::string> all;
    for (const Server* server : servers) {
        const auto values =
            textsOf(memberOf(memberOf(mainFile(*server)->document.root.get(), "global"), "external_labels"));
        std::string own;
        for (const std::string& label : labels)
            own.append(values.contains(label) ? values.at(label) : "").append("\n");
        all.insert(own);
    }
    return servers.size() > 1 && all.size() == servers.size();
}

/// Returns whether the files of two servers are equal apart from external labels.
bool areAlike(const Server& a, const Server& b)
{
    const auto all = [](const Server& server) {
        const File& main = *mainFile(server);
        std::map<std::string, std::string> out{
            {"", main.document.root ? settingsWithoutLabels(*main.document.root) : main.document.text}};
        for (const File* file : filesNamedBy(server, main))
            out[file->path] = file->document.text;
        return out;
    };
    return all(a) == all(b);
}

} // namespace prometheus_files_detail

Status planPrometheusFiles(const Deployment& deployment, Plan& plan)
{
    namespace detail = prometheus_files_detail;
    std::vector<const Server*> servers;
    for (const Member& member : plan.prometheus.members)
        if (member.server != nullptr)
            servers.push_back(member.server);
    if (servers.empty())
        return {};
    for (const Server* server : servers)
        if (mainFile(*server) == nullptr)
            return fail(
                ErrorKind::NotFound, "the configuration file of " + server->name + " is missing; add it to the folder");
    const LabelsApart apart = labelsApart(deployment, servers);
    const bool isToldApart = detail::areOfOwnSites(servers, apart.sites);
    const bool isAlike = apart.replicas.size() < 2 && apart.sites.empty() &&
        std::ranges::all_of(servers, [&](const Server* one) { return detail::areAlike(*one, *servers.front()); });
    if (!isAlike && plan.manner.isCluster)
        plan.leftOut.push_back("The files of the other Prometheus servers: they differ from those of " +
            servers.front()->name + ", but all pods of a kind use the same files.");
    const bool isShared = isAlike || plan.manner.isCluster;
    if (isShared)
        servers.resize(1);
    for (const Server* server : servers) {
        auto files = detail::filesFor(deployment, plan, *server, apart, isToldApart, isShared);
        HALAB_TRY(files);
        plan.prometheus.files.push_back(std::move(*files));
    }
    if (plan.prometheus.size() > 1 && plan.stopAlert.empty())
        plan.leftOut.emplace_back(
            "Notifications: there is no Alertmanager. If a Prometheus stops, only the page `/alerts` "
            "of the others shows it.");
    if (!plan.manner.isCluster && discoversInCluster(plan))
        plan.leftOut.emplace_back("`kubernetes_sd_configs` in prometheus.yml: outside a cluster, it finds no targets "
                                  "without `api_server` or `kubeconfig_file`. Add one of them.");
    return {};
}

} // namespace halab::deploy
