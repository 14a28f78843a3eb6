#include "settings/prometheus_setup.h"

#include "prometheus/config/reading.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy {

namespace {

/// Adds the A and AAAA names of a dns_sd_configs list, with the configured port. Skips other record types, which supply
/// their own ports.
void addDnsTargets(const yaml::Node& list, const std::string& file, TargetSources& targets)
{
    for (const auto& entry : itemsOf(&list)) {
        const std::string type = scalarOf(memberOf(&entry, "type"), file).value;
        const std::string port = scalarOf(memberOf(&entry, "port"), file).value;
        if (type != "A" && type != "AAAA")
            continue;
        for (const auto& name : itemsOf(memberOf(&entry, "names"))) {
            targets.dnsTargets.push_back(scalarOf(&name, file));
            targets.dnsTargets.back().value += ":" + port;
        }
    }
}

/// Reads `static_configs` and all `*_sd_configs` of `node`.
TargetSources readTargetSources(const yaml::Node& node, const std::string& file)
{
    TargetSources targets;
    for (const auto& [key, value] : node.members) {
        if (!key.text().ends_with("_configs") || value.isNull())
            continue;
        if (key.text() == "static_configs") {
            for (const auto& group : itemsOf(&value))
                for (const auto& target : itemsOf(memberOf(&group, "targets")))
                    targets.staticTargets.push_back(scalarOf(&target, file));
        } else if (key.text().ends_with("_sd_configs")) {
            targets.discoveryKeys.push_back({.value = key.scalar, .location = locationOf(key, file)});
            if (key.text() == "dns_sd_configs")
                addDnsTargets(value, file, targets);
            if (key.text() == "file_sd_configs")
                for (const auto& entry : itemsOf(&value))
                    for (const auto& pattern : itemsOf(memberOf(&entry, "files")))
                        targets.fileSdPatterns.push_back(pattern.scalar);
        }
    }
    return targets;
}

bool usesHashMod(const yaml::Node& job)
{
    return std::ranges::any_of(itemsOf(memberOf(&job, "relabel_configs")), [](const yaml::Node& entry) {
        const auto* action = memberOf(&entry, "action");
        return action != nullptr && prometheus::relabelActionFrom(action->scalar) == prometheus::RelabelAction::HashMod;
    });
}

/// Returns a scrape job's settings as canonical text, for comparing jobs. The text includes the labels of static
/// targets. It omits the job name. It also omits the static targets themselves, which are compared separately by name.
std::string canonicalJobSettings(const yaml::Node& job)
{
    std::vector<std::string> labels;
    for (const auto& group : itemsOf(memberOf(&job, "static_configs")))
        if (const auto* groupLabels = memberOf(&group, "labels"))
            labels.push_back(canonicalYaml(*groupLabels));
    std::ranges::sort(labels);
    std::string out = canonicalYaml(job, {"job_name", "static_configs"});
    for (const auto& labelText : labels)
        out += labelText;
    return out;
}

std::optional<std::string> relabelledExporterAddress(const yaml::Node& job)
{
    for (const yaml::Node& rule : itemsOf(&job, "relabel_configs")) {
        const auto* address = rule.find("replacement");
        const bool isForSomeTargets = rule.find("source_labels") != nullptr && rule.find("regex") != nullptr &&
            memberText(&rule, "regex").find_first_of("*+") == std::string::npos;
        if (address && !isForSomeTargets && memberText(&rule, "target_label") == "__address__" &&
            !address->scalar.contains('$'))
            return address->scalar;
    }
    return std::nullopt;
}

/// Reads the settings that decide the addresses and labels of a job's static targets.
void readTargetSettings(const yaml::Node& node, ScrapeJob& job)
{
    if (const std::string scheme = memberText(&node, "scheme"); !scheme.empty())
        job.scheme = scheme;
    job.exporterAddress = relabelledExporterAddress(node);
    yaml::Complaints ignored{std::string()};
    const yaml::Node* honors = memberOf(&node, "honor_labels");
    job.honorsLabels = honors != nullptr && yaml::toBool(*honors, ignored).value_or(true);
    for (const yaml::Node& entry : itemsOf(&node, "static_configs")) {
        StaticGroup& group = job.staticGroups.emplace_back();
        group.labels = stringMapOf(memberOf(&entry, "labels"));
        std::ranges::transform(itemsOf(&entry, "targets"), std::back_inserter(group.addresses), &yaml::Node::scalar);
    }
    if (job.staticGroups.empty()) // compiling the expressions of discovered jobs would only cost time
        return;
    job.relabelling = readRelabelling(memberOf(&node, "relabel_configs"));
    job.metricRelabelling = readRelabelling(memberOf(&node, "metric_relabel_configs"));
}

AlertmanagerTargets readAlertmanagerTargets(const yaml::Node& node, const std::string& file)
{
    AlertmanagerTargets out;
    out.location = locationOf(node, file);
    out.targets = readTargetSources(node, file);
    const auto readString = [&](std::string_view key, std::string& value) {
        if (const auto* valueNode = memberOf(&node, key))
            value = valueNode->scalar;
    };
    readString("scheme", out.scheme);
    readString("path_prefix", out.pathPrefix);
    out.apiVersion = scalarOf(memberOf(&node, "api_version"), file);
    out.relabelsTargets = !itemsOf(memberOf(&node, "relabel_configs")).empty();
    const auto relabelling = readRelabelling(memberOf(&node, "alert_relabel_configs"));
    out.isAlertRelabellingKnown = relabelling.has_value();
    out.alertRelabelling = relabelling.value_or(prometheus::RelabelConfigs{});
    return out;
}

void readGlobal(const yaml::Node* global, const std::string& file, PrometheusSetup& setup)
{
    const auto readDuration = [&](std::string_view key, Duration& out) {
        if (const auto* value = memberOf(global, key))
            out = durationOf(value).value_or(Duration{});
    };
    readDuration("scrape_interval", setup.scrapeInterval);
    readDuration("evaluation_interval", setup.evaluationInterval);
    const auto* labels = memberOf(global, "external_labels");
    if (labels == nullptr || labels->kind != yaml::Node::Kind::Map)
        return;
    for (const auto& [key, value] : labels->members) {
        // Prometheus expands ${NAME} itself, so it is not an external template.
        const bool isKnown = !value.scalar.contains("{{");
        setup.externalLabels[key.scalar] = {
            .value = value.scalar, .location = locationOf(value, file), .known = isKnown};
    }
}

void addRule(const yaml::Node& node, const std::string& file, const std::string& group, PrometheusSetup& setup)
{
    const auto* alert = memberOf(&node, "alert");
    const auto* expression = memberOf(&node, "expr");
    const auto* labels = memberOf(&node, "labels");
    if (expression == nullptr)
        return;
    if (alert == nullptr) {
        if (const auto* record = memberOf(&node, "record"))
            setup.recordingRules.insert(
                record->scalar + " = " + expression->scalar + (labels != nullptr ? " " + canonicalYaml(*labels) : ""));
        return;
    }
    AlertRule rule;
    rule.name = scalarOf(alert, file);
    rule.expression = scalarOf(expression, file);
    if (const auto* forNode = memberOf(&node, "for")) {
        rule.forDuration = durationOf(forNode);
        rule.forLocation = locationOf(*forNode, file);
    }
    rule.labels = stringMapOf(labels);
    rule.group = group;
    rule.location = locationOf(node, file);
    setup.alerts.push_back(std::move(rule));
}

} // namespace

std::optional<prometheus::RelabelConfigs> readRelabelling(const yaml::Node* list)
{
    prometheus::RelabelConfigs out;
    prometheus::Reading reading({}, prometheus::newestRelease());
    if (list != nullptr)
        reading.relabelConfigs(*list, "empty or null relabeling rule", out);
    return reading.isClean() ? std::optional(std::move(out)) : std::nullopt;
}

void addRules(const yaml::Node& root, const std::string& file, PrometheusSetup& setup)
{
    for (const auto& group : itemsOf(memberOf(&root, "groups"))) {
        const std::string name = scalarOf(memberOf(&group, "name"), file).value;
        const auto first = setup.alerts.size();
        for (const auto& rule : itemsOf(memberOf(&group, "rules")))
            addRule(rule, file, name, setup);
        for (auto i = first; i < setup.alerts.size(); ++i) {
            setup.alerts[i].labels.merge(stringMapOf(memberOf(&group, "labels")));
            setup.alerts[i].groupInterval = durationOf(memberOf(&group, "interval"));
        }
    }
}

void addJobs(const yaml::Node& root, const std::string& file, PrometheusSetup& setup)
{
    std::size_t index = 0;
    for (const auto& node : itemsOf(memberOf(&root, "scrape_configs"))) {
        ScrapeJob job;
        job.path = {"scrape_configs", std::to_string(index++)};
        readTargetSettings(node, job);
        job.name = scalarOf(memberOf(&node, "job_name"), file);
        job.targets = readTargetSources(node, file);
        job.interval = durationOf(memberOf(&node, "scrape_interval"));
        job.canonicalSettings = canonicalJobSettings(node);
        if (const auto* path = memberOf(&node, "metrics_path"))
            job.metricsPath = path->scalar;
        if (!itemsOf(memberOf(&node, "relabel_configs")).empty() || isTemplate(job.metricsPath) ||
            job.canonicalSettings.contains("__metrics_path__"))
            job.metricsPath.clear();
        job.isSharded = usesHashMod(node);
        job.location = locationOf(node, file);
        setup.jobs.push_back(std::move(job));
    }
}

std::vector<ScrapeJob> readJobs(const yaml::Node& root)
{
    PrometheusSetup setup;
    addJobs(root, {}, setup);
    return std::move(setup.jobs);
}

std::vector<std::string> ScrapeJob::staticAddresses() const
{
    std::vector<std::string> out;
    for (const StaticGroup& group : staticGroups)
        out.append_range(group.addresses);
    return out;
}

std::vector<std::string> ScrapeJob::scrapedAddresses() const
{
    auto out = staticAddresses();
    return exporterAddress && !out.empty() ? std::vector{*exporterAddress} : out;
}

PrometheusSetup readPrometheusSetup(const SourceDocument& document)
{
    PrometheusSetup setup;
    setup.location = document.location;
    const yaml::Node* root = document.root.get();
    if (root == nullptr)
        return setup;
    const std::string& file = document.location.file;
    readGlobal(memberOf(root, "global"), file, setup);

    const auto* alerting = memberOf(root, "alerting");
    const auto relabelling = readRelabelling(memberOf(alerting, "alert_relabel_configs"));
    setup.isAlertRelabellingKnown = relabelling.has_value();
    setup.alertRelabelling = relabelling.value_or(prometheus::RelabelConfigs{});
    if (alerting != nullptr && alerting->find("alert_relabel_configs") == nullptr)
        setup.alertingLocation = locationOf(*alerting, file);
    for (const auto& entry : itemsOf(memberOf(alerting, "alertmanagers")))
        setup.alertmanagers.push_back(readAlertmanagerTargets(entry, file));

    for (const auto& entry : itemsOf(memberOf(root, "rule_files")))
        setup.ruleFiles.push_back(scalarOf(&entry, file));
    for (const auto& entry : itemsOf(memberOf(root, "remote_write")))
        setup.remoteWriteLocations.push_back(locationOf(entry, file));
    addJobs(*root, file, setup);
    return setup;
}

} // namespace halab::deploy
