// Generates the files that prometheus-operator would write for a Prometheus (prometheus.yml, rules and target lists),
// for running it elsewhere. Rules retain their original formatting.

#include "deploy/edited_yaml.h"
#include "deploy/sources/kubernetes/operator.h"
#include "deploy/written_block.h"
#include "deploy/written_yaml.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy::kubernetes {

namespace operated_files {

using yaml::Node;

constexpr std::string_view folder = "/etc/prometheus/config_out/";

/// Returns the original source lines of `node`, or serializes it if they are not available.
std::string textOfPart(const Site& site, const Manifest& manifest, const Node& part)
{
    const auto file = site.reading.files.find(manifest.place.file);
    auto block = file == site.reading.files.end() ? std::nullopt : blockOf(file->second, part);
    return block ? *block : writtenYaml(part);
}

/// Returns true for the self-monitoring rule group that every HA Lab export generates anew.
bool isOfExport(const Node& group)
{
    return memberText(&group, "name") == "high-availability" &&
        std::ranges::any_of(itemsOf(memberOf(&group, "rules")),
            [](const Node& rule) { return memberText(&rule, "alert") == "AlertmanagerConfigsDiffer"; });
}

/// Returns the lines of the first `count` items of an unindented YAML list.
std::string firstItems(const std::string& text, std::size_t count)
{
    std::size_t at = 0, seen = 0;
    while (at < text.size()) {
        if (text[at] == '-' && seen++ == count)
            break;
        at = std::min(text.find('\n', at), text.size() - 1) + 1;
    }
    return text.substr(0, at);
}

/// Removes empty and comment lines from the end of `text`.
std::string withoutEnd(const std::string& text)
{
    auto lines = linesOf(text);
    while (!lines.empty() && (lines.back().text.empty() || lines.back().text.starts_with('#')))
        lines.pop_back();
    return edit::textOf(lines);
}

/// Returns a rule file with the groups of all selected PrometheusRules, or an empty string.
std::string rulesOf(const Site& site, const Manifest& prometheus)
{
    std::string out;
    for (const Manifest& one : site.cluster.objects) {
        const auto* groups = memberAt(one.root.get(), "spec.groups");
        // The chart's built-in rules have no source file.
        const bool isChartsOwn = one.name == "general.rules" && one.document == nullptr;
        if (one.kind != "PrometheusRule" || itemsOf(groups).empty() || isChartsOwn ||
            picks(site.cluster, prometheus, "rule", one) == Answer::No)
            continue;
        auto text = textOfPart(site, one, *groups);
        const auto& all = itemsOf(groups);
        const auto ours = std::ranges::find_if(all, isOfExport);
        if (ours != all.end()) {
            const auto index = static_cast<std::size_t>(ours - all.begin());
            const auto behind = text.substr(firstItems(text, index + 1).size());
            text = withoutEnd(firstItems(text, index)) + behind;
        }
        if (!text.empty())
            out += (out.empty() ? "groups:\n" : "\n") + text;
    }
    return out;
}

/// Converts a ScrapeConfig to a scrape job in YAML. Returns an empty string if it uses unsupported fields.
std::string jobOf(const Manifest& manifest)
{
    static constexpr std::array<std::pair<std::string_view, std::string_view>, 4> words{
        {{"scrapeInterval", "scrape_interval"}, {"scrapeTimeout", "scrape_timeout"}, {"metricsPath", "metrics_path"},
            {"scheme", "scheme"}}};
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto isKnown = [](const yaml::Member& one) {
        return one.key.scalar == "jobName" || one.key.scalar == "staticConfigs" ||
            std::ranges::any_of(words, [&](const auto& word) { return word.first == one.key.scalar; });
    };
    if (spec == nullptr || !std::ranges::all_of(spec->members, isKnown))
        return {};
    const std::string name = memberText(spec, "jobName").empty() ? manifest.name : memberText(spec, "jobName");
    std::string out = "- job_name: " + yaml::quoteScalar(name) + "\n";
    for (const auto& [theirs, its] : words)
        if (const auto value = memberText(spec, theirs); !value.empty())
            out += "  " + std::string(its) + ": " + yaml::quoteScalar(value) + "\n";
    out += "  static_configs:\n";
    for (const Node& group : itemsOf(memberOf(spec, "staticConfigs"))) {
        out += "  - targets:\n";
        for (const Node& target : itemsOf(memberOf(&group, "targets")))
            out += "    - " + yaml::quoteScalar(target.scalar) + "\n";
        const auto labels = textsOf(memberOf(&group, "labels"));
        out += labels.empty() ? "" : "    labels:\n";
        for (const auto& [label, value] : labels)
            out += "      " + yaml::quoteScalar(label) + ": " + yaml::quoteScalar(value) + "\n";
    }
    return out;
}

/// Returns true if a ServiceMonitor selects the deployment's own servers. Those of the emulated chart have no selector
/// and always do.
bool isOfServers(const Site& site, const Manifest& monitor)
{
    const auto* selector = memberAt(monitor.root.get(), "spec.selector");
    return selector == nullptr || std::ranges::any_of(site.cluster.objects, [&](const Manifest& one) {
        const auto isIts = [&](const Front& front) {
            return front.names.front() == one.name && !front.servers.empty();
        };
        return one.kind == "Service" && selects(selector, one.labels) == Answer::Yes &&
            std::ranges::any_of(site.deployment.fronts, isIts);
    });
}

std::string jobOfServers(const Site& site)
{
    std::string out = "- job_name: monitoring\n  static_configs:\n  - targets:\n";
    for (const Server& server : site.deployment.servers)
        if (server.site == site.cluster.site && server.kind != Kind::Other && !server.names.empty())
            out += "    - " + server.names.front() + (server.kind == Kind::Prometheus ? ":9090\n" : ":9093\n");
    return out;
}

std::string jobsOf(const Site& site, const Manifest& prometheus)
{
    std::string jobs, untold;
    bool findsServers = false;
    for (const Manifest& one : site.cluster.objects) {
        if (one.group != operatorGroup)
            continue;
        const bool isJob = one.kind == "ScrapeConfig";
        const std::string what = isJob     ? "scrapeConfig"
            : one.kind == "ServiceMonitor" ? "serviceMonitor"
            : one.kind == "PodMonitor"     ? "podMonitor"
            : one.kind == "Probe"          ? "probe"
                                           : "";
        if (what.empty() || picks(site.cluster, prometheus, what, one) == Answer::No)
            continue;
        const auto job = isJob ? jobOf(one) : std::string();
        if (one.kind == "ServiceMonitor" && isOfServers(site, one))
            findsServers = true;
        else if (job.empty())
            untold += "# " + one.kind + " " + one.name + ": add its targets here.\n";
        jobs += job;
    }
    const auto* more = memberAt(prometheus.root.get(), "spec.additionalScrapeConfigs");
    const auto* secret = site.cluster.find("Secret", prometheus.nameSpace, memberText(more, "name"));
    if (more != nullptr) {
        const auto files = secret != nullptr ? filesOf(*secret) : std::map<std::string, Document>();
        const auto file = files.find(memberText(more, "key"));
        if (file != files.end() && file->second.known)
            jobs += file->second.source.empty() ? file->second.text : file->second.source;
        else
            untold += "# Secret " + memberText(more, "name") + ": add its scrape jobs here.\n";
    }
    if (findsServers)
        jobs = jobOfServers(site) + jobs;
    return untold + (jobs.empty() ? "scrape_configs: []\n" : "scrape_configs:\n" + jobs);
}

std::string labelsOf(const Node* spec, const std::string& pod)
{
    std::string out;
    for (const auto& [name, value] : memberOf(spec, "externalLabels") != nullptr
            ? memberOf(spec, "externalLabels")->members
            : std::vector<yaml::Member>())
        out += "    " + yaml::quoteScalar(name.scalar) + ": " + yaml::quoteScalar(value.scalar) + "\n";
    const auto* replica = spec == nullptr ? nullptr : spec->find("replicaExternalLabelName");
    const std::string name = replica == nullptr ? "prometheus_replica" : replica->scalar;
    if (!name.empty())
        out += "    " + name + ": " + pod + "\n";
    return out.empty() ? out : "  external_labels:\n" + out;
}

std::string globalsOf(const Node* spec)
{
    const auto line = [&](std::string_view theirs, const std::string& its, const std::string& usual) {
        const auto given = memberText(spec, theirs);
        const auto value = given.empty() ? usual : given;
        return value.empty() ? std::string() : "  " + its + ": " + value + "\n";
    };
    return "global:\n" + line("scrapeInterval", "scrape_interval", "30s") +
        line("scrapeTimeout", "scrape_timeout", {}) + line("evaluationInterval", "evaluation_interval", "30s");
}

File made(const Manifest& manifest, std::string path, const std::string& text)
{
    return {.path = std::move(path),
        .document = makeDocument(text, {.file = manifest.place.file, .line = 1}),
        .isMountedAlone = false,
        .mount = manifest.place};
}

/// Adds the files of `spec.configMaps`, from which scrape jobs may read their targets.
void addLists(const Site& site, const Manifest& prometheus, std::vector<File>& files)
{
    for (const Node& name : itemsOf(memberAt(prometheus.root.get(), "spec.configMaps")))
        if (const auto* map = site.cluster.find("ConfigMap", prometheus.nameSpace, name.scalar))
            for (const auto& [key, document] : filesOf(*map))
                files.push_back({.path = "/etc/prometheus/configmaps/" + name.scalar + "/" + key,
                    .document = document,
                    .isMountedAlone = false,
                    .mount = prometheus.place});
}

} // namespace operated_files

void addOperatedFiles(Site& site)
{
    using namespace operated_files;
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup || manifest.kind != "Prometheus")
            continue;
        const auto* spec = memberOf(manifest.root.get(), "spec");
        std::vector<File> others;
        if (const auto rules = rulesOf(site, manifest); !rules.empty())
            others.push_back(made(manifest, std::string(folder) + "rules.yml", rules));
        addLists(site, manifest, others);
        const std::string rest =
            (others.empty() || !others.front().path.ends_with("/rules.yml") ? "" : "\nrule_files:\n- rules.yml\n") +
            ("\n" + jobsOf(site, manifest));
        for (Server& server : site.deployment.servers) {
            if (server.site != site.cluster.site || server.kind != Kind::Prometheus ||
                server.place != placeOfName(manifest))
                continue;
            const auto pod = server.environment["POD_NAME"].value;
            server.made = others;
            server.made.push_back(
                made(manifest, std::string(folder) + "prometheus.yml", globalsOf(spec) + labelsOf(spec, pod) + rest));
        }
    }
}

} // namespace halab::deploy::kubernetes
