#include "deploy/prometheus_setup.h"

#include "deploy/yaml_values.h"
#include "prometheus/config/reading.h"

#include <algorithm>

namespace halab::deploy {

namespace prometheus_reader {

/// Adds the A and AAAA names of a dns_sd_configs list, with the configured port. Skips other record types, which supply
/// their own ports.
void addLookedUp(const yaml::Node& list, const std::string& file, Targets& targets)
{
    for (const auto& one : itemsOf(&list)) {
        const std::string type = textOf(memberOf(&one, "type"), file).value;
        const std::string port = textOf(memberOf(&one, "port"), file).value;
        if (type != "A" && type != "AAAA")
            continue;
        for (const auto& name : itemsOf(memberOf(&one, "names"))) {
            targets.lookedUp.push_back(textOf(&name, file));
            targets.lookedUp.back().value += ":" + port;
        }
    }
}

/// Reads `static_configs` and all `*_sd_configs` of `node`.
Targets targetsOf(const yaml::Node& node, const std::string& file)
{
    Targets targets;
    for (const auto& [key, value] : node.members) {
        if (!key.text().ends_with("_configs") || value.isNull())
            continue;
        if (key.text() == "static_configs") {
            for (const auto& group : itemsOf(&value))
                for (const auto& target : itemsOf(memberOf(&group, "targets")))
                    targets.fixed.push_back(textOf(&target, file));
        } else if (key.text().ends_with("_sd_configs")) {
            targets.discovered.push_back({.value = key.scalar, .place = placeOf(key, file)});
            if (key.text() == "dns_sd_configs")
                addLookedUp(value, file, targets);
            if (key.text() == "file_sd_configs")
                for (const auto& one : itemsOf(&value))
                    for (const auto& pattern : itemsOf(memberOf(&one, "files")))
                        targets.files.push_back(pattern.scalar);
        }
    }
    return targets;
}

bool dividesTargets(const yaml::Node& job)
{
    return std::ranges::any_of(itemsOf(memberOf(&job, "relabel_configs")), [](const yaml::Node& one) {
        const auto* action = memberOf(&one, "action");
        return action != nullptr && prometheus::relabelActionFrom(action->scalar) == prometheus::RelabelAction::HashMod;
    });
}

/// Returns ScrapeJob::canonicalSettings. It includes the labels of static targets, but not the targets, which are
/// compared by name.
std::string settingsOfJob(const yaml::Node& job)
{
    std::vector<std::string> labels;
    for (const auto& group : itemsOf(memberOf(&job, "static_configs")))
        if (const auto* given = memberOf(&group, "labels"))
            labels.push_back(settingsOf(*given));
    std::ranges::sort(labels);
    std::string out = settingsOf(job, {"job_name", "static_configs"});
    for (const auto& one : labels)
        out += one;
    return out;
}

AlertmanagerTargets alertmanagers(const yaml::Node& node, const std::string& file)
{
    AlertmanagerTargets out;
    out.place = placeOf(node, file);
    out.targets = targetsOf(node, file);
    const auto text = [&](std::string_view key, std::string& value) {
        if (const auto* given = memberOf(&node, key))
            value = given->scalar;
    };
    text("scheme", out.scheme);
    text("path_prefix", out.pathPrefix);
    out.apiVersion = textOf(memberOf(&node, "api_version"), file);
    out.relabels = !itemsOf(memberOf(&node, "relabel_configs")).empty();
    const auto relabelling = readRelabelling(memberOf(&node, "alert_relabel_configs"));
    out.isAlertRelabellingKnown = relabelling.has_value();
    out.alertRelabelling = relabelling.value_or(prometheus::RelabelConfigs{});
    return out;
}

void readGlobal(const yaml::Node* global, const std::string& file, PrometheusSetup& setup)
{
    const auto span = [&](std::string_view key, Duration& out) {
        if (const auto* value = memberOf(global, key))
            out = spanOf(value).value_or(Duration{});
    };
    span("scrape_interval", setup.scrapeInterval);
    span("evaluation_interval", setup.evaluationInterval);
    const auto* labels = memberOf(global, "external_labels");
    if (labels == nullptr || labels->kind != yaml::Node::Kind::Map)
        return;
    for (const auto& [key, value] : labels->members) {
        // Prometheus expands ${NAME} itself, so it is not an external template.
        const bool isKnown = value.scalar.find("{{") == std::string::npos;
        setup.externalLabels[key.scalar] = {.value = value.scalar, .place = placeOf(value, file), .known = isKnown};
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
            setup.recordings.insert(
                record->scalar + " = " + expression->scalar + (labels != nullptr ? " " + settingsOf(*labels) : ""));
        return;
    }
    AlertRule rule;
    rule.name = textOf(alert, file);
    rule.expression = textOf(expression, file);
    if (const auto* holds = memberOf(&node, "for")) {
        rule.holds = spanOf(holds);
        rule.holdsPlace = placeOf(*holds, file);
    }
    rule.labels = textsOf(labels);
    rule.group = group;
    rule.place = placeOf(node, file);
    setup.alerts.push_back(std::move(rule));
}

} // namespace prometheus_reader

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
        const std::string name = textOf(memberOf(&group, "name"), file).value;
        const auto first = setup.alerts.size();
        for (const auto& rule : itemsOf(memberOf(&group, "rules")))
            prometheus_reader::addRule(rule, file, name, setup);
        for (auto i = first; i < setup.alerts.size(); ++i)
            setup.alerts[i].labels.merge(textsOf(memberOf(&group, "labels")));
    }
}

void addJobs(const yaml::Node& root, const std::string& file, PrometheusSetup& setup)
{
    for (const auto& node : itemsOf(memberOf(&root, "scrape_configs"))) {
        ScrapeJob job;
        job.name = textOf(memberOf(&node, "job_name"), file);
        job.targets = prometheus_reader::targetsOf(node, file);
        job.interval = spanOf(memberOf(&node, "scrape_interval"));
        job.settings = prometheus_reader::settingsOfJob(node);
        if (const auto* path = memberOf(&node, "metrics_path"))
            job.path = path->scalar;
        if (!itemsOf(memberOf(&node, "relabel_configs")).empty() || isTemplate(job.path) ||
            job.settings.find("__metrics_path__") != std::string::npos)
            job.path.clear();
        job.isShare = prometheus_reader::dividesTargets(node);
        job.place = placeOf(node, file);
        setup.jobs.push_back(std::move(job));
    }
}

PrometheusSetup readPrometheusSetup(const Document& document)
{
    PrometheusSetup setup;
    setup.place = document.place;
    const yaml::Node* root = document.root.get();
    if (root == nullptr)
        return setup;
    const std::string& file = document.place.file;
    prometheus_reader::readGlobal(memberOf(root, "global"), file, setup);

    const auto* alerting = memberOf(root, "alerting");
    const auto relabelling = readRelabelling(memberOf(alerting, "alert_relabel_configs"));
    setup.isAlertRelabellingKnown = relabelling.has_value();
    setup.alertRelabelling = relabelling.value_or(prometheus::RelabelConfigs{});
    if (alerting != nullptr && alerting->find("alert_relabel_configs") == nullptr)
        setup.alerting = placeOf(*alerting, file);
    for (const auto& one : itemsOf(memberOf(alerting, "alertmanagers")))
        setup.alertmanagers.push_back(prometheus_reader::alertmanagers(one, file));

    for (const auto& one : itemsOf(memberOf(root, "rule_files")))
        setup.ruleFiles.push_back(textOf(&one, file));
    for (const auto& one : itemsOf(memberOf(root, "remote_write")))
        setup.sendsTo.push_back(placeOf(one, file));
    addJobs(*root, file, setup);
    return setup;
}

} // namespace halab::deploy
