#include "analysis/cluster/operated_nodes.h"

#include "analysis/cluster/server_node.h"
#include "base/durations.h"
#include "base/text.h"
#include "base/words.h"
#include "check/loaders.h"
#include "check/server_facts.h"
#include "deploy/edited_yaml.h"
#include "deploy/sources/source.h"
#include "deploy/written_yaml.h"
#include "deploy/yaml_values.h"
#include "export/plan.h"
#include "prometheus/traits.h"

#include <algorithm>

namespace halab::deploy {

namespace operated_nodes {

constexpr char folder[] = "/etc/prometheus/config_out/";

std::string scalar(const std::string& text) { return yaml::quoteScalar(text); }

std::string addressOf(const Server& server)
{
    return (server.names.empty() ? server.name : server.names.front()) + ":" + std::to_string(lint::webPortOf(server));
}

std::string globalPart(const PrometheusSetup& setup)
{
    std::string out = "global:\n";
    if (setup.scrapeInterval > Duration{})
        out += "  scrape_interval: " + formatDuration(setup.scrapeInterval) + "\n";
    if (setup.evaluationInterval > Duration{})
        out += "  evaluation_interval: " + formatDuration(setup.evaluationInterval) + "\n";
    std::string labels;
    for (const auto& [name, value] : setup.externalLabels)
        labels += "    " + scalar(name) + ": " + scalar(value.value) + "\n";
    return out + (labels.empty() ? "" : "  external_labels:\n" + labels);
}

std::string relabelItem(const prometheus::RelabelConfig& rule)
{
    const prometheus::RelabelConfig usual;
    std::string out = "  - action: " + std::string(prometheus::relabelActionName(rule.action)) + "\n";
    const auto add = [&](const std::string& key, const std::string& value, const std::string& otherwise) {
        if (value != otherwise)
            out += "    " + key + ": " + scalar(value) + "\n";
    };
    if (!rule.sourceLabels.empty())
        out += "    source_labels:\n    - " + joined(rule.sourceLabels, "\n    - ", scalar) + "\n";
    if (rule.modulus != 0)
        out += "    modulus: " + std::to_string(rule.modulus) + "\n";
    add("separator", rule.separator, usual.separator);
    add("regex", rule.pattern(), usual.pattern());
    add("target_label", rule.targetLabel, {});
    add("replacement", rule.replacement, usual.replacement);
    return out;
}

std::string guessedTargets(const AlertmanagerTargets& entry, const std::vector<std::string>& targets)
{
    return targets.empty()
        ? filled(Words::tr("%1: HA Lab cannot tell which Alertmanagers this entry finds. Here it sends no alerts."),
              {placeText(entry.place)})
        : filled(Words::tr("%1: HA Lab cannot tell exactly where this entry sends which alerts. Here they go to: %2."),
              {placeText(entry.place), joined(targets)});
}

/// Gives a Prometheus that finds its Alertmanagers only through a platform's service discovery a static list of those
/// in its site. A lab has no platform to query.
void listAlertmanagers(const Deployment& deployment, Server& server, std::vector<std::string>& notes)
{
    const auto& entries = server.prometheus->alertmanagers;
    const auto isAsked = [](const Text& one) {
        return one.value != "file_sd_configs" && one.value != "dns_sd_configs";
    };
    const auto asksOnly = [&](const AlertmanagerTargets& entry) {
        return entry.targets.fixed.empty() && !entry.targets.discovered.empty() &&
            std::ranges::all_of(entry.targets.discovered, isAsked);
    };
    std::vector<std::string> targets;
    for (const Server* one : deployment.ofKind(Kind::Alertmanager))
        if (one->site == server.site)
            targets.push_back(addressOf(*one));
    if (targets.empty() || entries.size() != 1 || !asksOnly(entries.front()))
        return;
    Document& document = server.files[static_cast<std::size_t>(mainFile(server) - server.files.data())].document;
    auto file = EditedYaml::open(document.text, document.place.file);
    if (!file)
        return;
    const YamlPath path{"alerting", "alertmanagers", "0"};
    yaml::Node entry = *file->at(path);
    std::erase_if(entry.members, [](const yaml::Member& one) { // The other keys configure discovery and authentication.
        return one.key.text() != "path_prefix" && one.key.text() != "timeout" &&
            one.key.text() != "alert_relabel_configs";
    });
    const std::string kept = entry.members.empty() ? "" : writtenYaml(entry);
    if (!file->set(path, "{static_configs: [{targets: [" + joined(targets, ", ", scalar) + "]}]}", {}) ||
        (!kept.empty() && !file->addMembers(path, kept, {})))
        return;
    notes.push_back(guessedTargets(entries.front(), targets));
    document = makeDocument(edit::textOf(file->lines()), document.place);
    server.prometheus.reset();
}

std::string alertingPart(const Deployment& deployment, const Server& server, std::vector<std::string>& notes)
{
    const PrometheusSetup& setup = *server.prometheus;
    const bool isAnyWritten =
        std::ranges::any_of(setup.alertmanagers, [](const auto& one) { return !one.targets.fixed.empty(); });
    std::string items;
    for (const AlertmanagerTargets& entry : setup.alertmanagers) {
        std::vector<std::string> targets;
        targets.reserve(entry.targets.fixed.size());
        for (const Text& target : entry.targets.fixed)
            targets.push_back(target.value);
        if (!isAnyWritten && items.empty())
            for (const Server* one : deployment.ofKind(Kind::Alertmanager))
                targets.push_back(addressOf(*one));
        if (!entry.targets.discovered.empty() || entry.relabels || !entry.isAlertRelabellingKnown)
            notes.push_back(guessedTargets(entry, targets));
        if (!targets.empty())
            items += "  - path_prefix: " + scalar(entry.pathPrefix.empty() ? "/" : entry.pathPrefix) +
                "\n    static_configs:\n    - targets:\n      - " + joined(targets, "\n      - ", scalar) + "\n";
    }
    const std::string rules = joined(setup.alertRelabelling, "", relabelItem);
    return "alerting:\n" + (rules.empty() ? "" : "  alert_relabel_configs:\n" + rules) +
        (items.empty() ? "" : "  alertmanagers:\n" + items);
}

/// Returns the scrape configs for a monitor with which kube-prometheus-stack scrapes its own servers, or an empty
/// string for another job. Such a monitor is named after the servers' resource, and scrapes two ports of each pod under
/// one job.
std::string chartsJobs(const Deployment& deployment, const ScrapeJob& job)
{
    std::string servers, reloaders, path;
    for (const Server& one : deployment.servers) {
        // With cleanPrometheusOperatorObjectNames, only the monitor's name ends with the program's name.
        const bool isIts = one.resource.ends_with("/" + job.name.value) ||
            (one.resource + "-" + one.resource.substr(0, one.resource.find('/'))).ends_with("/" + job.name.value);
        if (!one.isOperated || !isIts || !job.targets.fixed.empty())
            continue;
        const auto item = [&](const std::string& more) {
            return "  - targets: [" + scalar(addressOf(one)) + "]\n    labels: {job: " + scalar(job.name.value) +
                ", pod: " + scalar(one.name) + ", " + more + "}\n";
        };
        servers += item("endpoint: http-web");
        reloaders += item("endpoint: reloader-web, instance: '" + one.name + ":8080'");
        path = "\n  metrics_path: " + scalar(lint::webPathOf(one) + "/metrics") + "\n";
    }
    if (servers.empty())
        return {};
    return "- job_name: " + scalar(job.name.value) + path + "  static_configs:\n" + servers +
        "- job_name: " + scalar(job.name.value + "-reloader") + path +
        "  metric_relabel_configs: [{action: drop}]\n  static_configs:\n" + reloaders;
}

std::string jobsPart(const Deployment& deployment, const Server& server, std::vector<std::string>& notes)
{
    std::string out;
    std::set<std::string> lost;
    for (const ScrapeJob& job : server.prometheus->jobs) {
        const std::string text = chartsJobs(deployment, job);
        out += text;
        if (text.empty())
            lost.insert(job.name.value);
    }
    if (!out.empty())
        notes.push_back(Words::tr("Kubernetes removes a deleted pod from the targets. A stopped node stays a target "
                                  "here, with up equal to 0."));
    const auto made = std::ranges::find(server.made, folder + std::string("prometheus.yml"), &File::path);
    const yaml::Node* root = made == server.made.end() ? nullptr : made->document.root.get();
    yaml::Node jobs;
    for (const yaml::Node& job : itemsOf(memberOf(root, "scrape_configs"))) {
        const std::string name = textOf(memberOf(&job, "job_name"), {}).value;
        lost.erase(name);
        if (out.empty() || name != "monitoring") // That job would scrape the servers a second time.
            jobs.items.push_back(job);
    }
    if (!lost.empty())
        notes.push_back(
            filled(Words::tr("These jobs and monitors find their targets in Kubernetes, so they are left out: %1."),
                {someOf(lost)}));
    std::string written = "\n" + writtenYaml(jobs);
    replaceAll(written, "\n-\n  ", "\n- ");
    out += written.substr(1);
    return out.empty() ? "scrape_configs: []\n" : "scrape_configs:\n" + out;
}

/// Returns a rule file with the alerts of `setup` that `loaded` lacks: a chart's own, or those of a rejected file.
/// Returns an empty string if there are none.
std::string furtherRules(const PrometheusSetup& setup, const PrometheusSetup& written)
{
    std::string rules;
    for (const AlertRule& alert : setup.alerts) {
        const auto isIt = [&](const AlertRule& one) { return one.name.value == alert.name.value; };
        if (!alert.name.known || !alert.expression.known || std::ranges::any_of(written.alerts, isIt))
            continue;
        rules += "  - alert: " + scalar(alert.name.value) + "\n    expr: " + scalar(alert.expression.value) + "\n";
        if (alert.holds && *alert.holds > Duration{})
            rules += "    for: " + formatDuration(*alert.holds) + "\n";
        if (!alert.labels.empty())
            rules += "    labels:\n";
        for (const auto& [name, value] : alert.labels)
            rules += "      " + scalar(name) + ": " + scalar(value) + "\n";
    }
    return rules.empty() ? rules : "groups:\n- name: alerts\n  rules:\n" + rules;
}

/// Generates prometheus.yml and the rule files for a Prometheus without a configuration file, and points --config.file
/// at it.
void giveFiles(const Deployment& deployment, Server& server, std::vector<std::string>& notes)
{
    const auto add = [&](const std::string& name, const std::string& text) {
        server.files.push_back(
            {.path = folder + name, .document = makeDocument(text, {.file = name, .line = 1}), .mount = server.place});
    };
    Server asNode = server; // A lab node has a specific release, and only the features that are explicitly enabled.
    asNode.isOperated = false;
    asNode.image.clear();
    asNode.version = server.version.value_or(Version{.major = 3, .minor = prometheus::newestRelease().number % 100});
    const std::string none;
    const lint::Loader loader(asNode, none);
    PrometheusSetup written;
    for (const File& file : server.made) {
        const bool isRules = memberOf(file.document.root.get(), "groups") != nullptr;
        if (isRules && !loader.complaintsAbout(file.document.text, lint::Loads::Rules).empty()) {
            notes.push_back(Words::tr("The rules cannot be loaded as they are written. Here the alerts have no "
                                      "annotations, and recording rules and rules with placeholders are left out."));
        } else if (!file.path.ends_with("/prometheus.yml")) {
            server.files.push_back(file);
            if (isRules)
                addRules(*file.document.root, file.path, written);
        }
    }
    if (const std::string rules = furtherRules(*server.prometheus, written); !rules.empty())
        add("further-rules.yml", rules);
    std::string names;
    for (const File& file : server.files)
        if (file.path.starts_with(folder))
            names += "- " + std::string(fileNameOf(file.path)) + "\n";
    add("prometheus.yml",
        "# Generated from the resources of prometheus-operator.\n" + globalPart(*server.prometheus) + "\n" +
            alertingPart(deployment, server, notes) + (names.empty() ? "" : "\nrule_files:\n" + names) + "\n" +
            jobsPart(deployment, server, notes));
    if (!server.prometheus->sendsTo.empty())
        notes.push_back(Words::tr("Remote write and the Thanos sidecar are left out."));
    std::erase_if(server.flags, [](const Flag& flag) { return flag.name == "config.file"; });
    server.flags.push_back(
        {.name = "config.file", .value = {.value = server.files.back().path, .place = server.place}});
    server.prometheus.reset();
}

} // namespace operated_nodes

Deployment withOperatorsFiles(const Deployment& deployment, std::vector<std::string>& notes)
{
    Deployment out = deployment;
    for (Server& server : out.servers) {
        if (server.prometheus && mainFile(server) == nullptr)
            operated_nodes::giveFiles(deployment, server, notes);
        else if (!server.made.empty())
            server.files = server.made;
        else if (server.prometheus && !deployment.isRunning)
            operated_nodes::listAlertmanagers(deployment, server, notes);
    }
    readSetups(out);
    return out;
}

} // namespace halab::deploy
