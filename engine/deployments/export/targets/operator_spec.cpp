// Expresses the exported configuration and flags as the fields of a Prometheus or Alertmanager resource.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/targets/operator_fields.h"
#include "export/targets/operator_translator.h"
#include "export/targets/writers.h"

#include <algorithm>
#include <utility>

namespace halab::exports {

namespace {

/// Puts the flags that have a field into `settings`, and returns the others as items of additionalArgs. The operator
/// refuses an additional flag that it sets itself.
std::vector<yaml::Node> sortOperatorFlags(const ExportPlan& plan, const ServerGroup& group, yaml::Node& settings)
{
    yaml::Node& flags = ensureMember(settings, "flags");
    std::vector<yaml::Node> additional;
    std::vector<yaml::Node> features;
    for (const std::string& argument : group.arguments) {
        const auto equals = std::min(argument.find('='), argument.size());
        const std::string written = argument.substr(2, equals - 2),
                          name = written.substr(written.starts_with("no-") ? 3 : 0);
        const std::string value = argument.substr(std::min(equals + 1, argument.size()));
        if (name == "enable-feature") {
            for (const std::string& feature : splitAt(value, ','))
                if (!std::ranges::contains(features, feature, &yaml::Node::scalar))
                    features.push_back(yaml::makeStringNode(feature));
        } else if (hasOperatorField(group.kind, name)) {
            ensureMember(flags, name) = yaml::makeStringNode(!value.empty() ? value
                    : name == written                                       ? "true"
                                                                            : "false");
        } else if (name != "web.enable-lifecycle") {
            ensureMember(additional.emplace_back(), "name") = yaml::makeStringNode(written);
            if (!value.empty())
                ensureMember(additional.back(), "value") = yaml::makeStringNode(value);
        }
    }
    if (!features.empty())
        ensureMember(flags, "enable-feature") = yaml::makeListNode(std::move(features));
    const std::string prefix = routePrefixOf(group);
    std::string url = sharedExternalUrl(group);
    if (url.empty() && !prefix.empty())
        url = group.web.urlPrefix() + group.members.front().host + "." + plan.platform.nameSpace + ":" +
            std::to_string(defaultWebPort(group.kind)) + prefix;
    if (!url.empty())
        ensureMember(flags, "web.external-url") = yaml::makeStringNode(url);
    if (!prefix.empty())
        ensureMember(flags, "web.route-prefix") = yaml::makeStringNode(prefix);
    ensureMember(flags, "storage.tsdb.retention.time") = yaml::makeStringNode(retentionTime(group));
    ensureMember(flags, "data.retention") = yaml::makeStringNode(group.flagValue("data.retention", "120h"));
    return additional;
}

/// Removes the label that tells the replicas apart from `settings`, and returns its name or an empty string.
std::string takeReplicaLabel(yaml::Node& settings)
{
    yaml::Node& global = ensureMember(settings, "global");
    yaml::Node labels = takeMember(global, "external_labels");
    std::string name;
    for (auto& [key, value] : labels.members) {
        if (value.scalar == "${REPLICA}")
            name = key.scalar;
        replaceAll(value.scalar, "${REPLICA}", "$(POD_NAME)"); // the operator's reloader fills it in
    }
    takeMember(labels, name);
    if (!labels.members.empty())
        ensureMember(global, "external_labels") = std::move(labels);
    return name;
}

/// Leaves only the entry for the exported Alertmanagers in `alerting`, and returns the entries for all others.
std::vector<yaml::Node> takeForeignAlertmanagers(const ExportPlan& plan, yaml::Node& alerting)
{
    std::vector<yaml::Node> foreign, entries = takeMember(alerting, "alertmanagers").items;
    for (yaml::Node& entry : entries) {
        auto configs = takeMember(entry, "static_configs").items;
        std::size_t ownCount = 0;
        for (yaml::Node& config : configs)
            ownCount += std::erase_if(ensureMember(config, "targets").items,
                [&](const yaml::Node& target) { return isAddressOfGroup(plan.alertmanager, target.scalar); });
        std::erase_if(configs, [](const yaml::Node& config) { return yaml::itemsOf(&config, "targets").empty(); });
        if (memberText(&entry, "path_prefix") == "/")
            takeMember(entry, "path_prefix");
        if (ownCount > 0 && yaml::memberOf(&alerting, "alertmanagers") == nullptr)
            ensureMember(alerting, "alertmanagers") = yaml::makeListNode({entry});
        if (!configs.empty())
            ensureMember(entry, "static_configs") = yaml::makeListNode(configs);
        if (!configs.empty() || usesServiceDiscovery(entry))
            foreign.push_back(std::move(entry));
    }
    return foreign;
}

void setListField(yaml::Node& spec, std::string_view field, std::vector<yaml::Node> items)
{
    if (!items.empty())
        ensureMember(spec, field) = yaml::makeListNode(std::move(items));
}

yaml::Node toPrometheusFields(const ExportPlan& plan, yaml::Node settings, const SecretFileProvider& provideSecret)
{
    const PlatformTraits& platform = plan.platform;
    const std::string replicaLabel = takeReplicaLabel(settings);
    for (const char* key : {"scrape_interval", "evaluation_interval"}) // the operator's default is 30s
        if (yaml::Node& interval = ensureMember(ensureMember(settings, "global"), key); interval.isNull())
            interval = yaml::makeStringNode("1m");
    yaml::Node& alerting = ensureMember(settings, "alerting");
    auto foreign = takeForeignAlertmanagers(plan, alerting);
    auto rules = takeMember(alerting, "alert_relabel_configs").items;
    std::erase_if(rules, [&](const yaml::Node& rule) { // the operator adds this one
        return memberText(&rule, "action") == "labeldrop" && memberText(&rule, "regex") == replicaLabel;
    });
    yaml::Node out = toOperatorFields(deploy::ServerKind::Prometheus, settings, provideSecret);
    ensureMember(out, "replicaExternalLabelName") = yaml::makeStringNode(replicaLabel);
    const auto& original = plan.prometheus.members.front().server->platform.operatorSpec;
    if (!original || yaml::memberOf(original.get(), "prometheusExternalLabelName") != nullptr)
        ensureMember(out, "prometheusExternalLabelName") =
            yaml::makeStringNode(memberText(original.get(), "prometheusExternalLabelName"));
    if (yaml::memberOf(&out, "alerting") != nullptr) {
        yaml::Node& endpoint = ensureMember(ensureMember(out, "alerting"), "alertmanagers").items.front();
        ensureMember(endpoint, "namespace") = yaml::makeStringNode(platform.nameSpace);
        ensureMember(endpoint, "name") =
            yaml::makeStringNode(platform.isForChart() ? platform.instanceOf(deploy::ServerKind::Alertmanager)
                                                       : platform.statefulSetOf(deploy::ServerKind::Alertmanager));
        ensureMember(endpoint, "port") = yaml::makeStringNode(platform.isForChart() ? "http-web" : "web");
        // Discovery yields the addresses of the pods, which no certificate has.
        if (plan.alertmanager.web.hasTls && memberAt(&endpoint, "tlsConfig.serverName") == nullptr)
            ensureMember(ensureMember(endpoint, "tlsConfig"), "serverName") =
                yaml::makeStringNode(plan.alertmanager.members.front().host);
    }
    setListField(out, "additionalAlertRelabelConfigs", std::move(rules));
    setListField(out, "additionalAlertManagerConfigs", std::move(foreign));
    if (!targetFileEntries(plan.prometheus).empty())
        setListField(out, "configMaps", {yaml::makeStringNode("prometheus-" + platform.name + "-targets")});
    return out;
}

} // namespace

void planOperatorFields(ExportPlan& plan, ServerGroup& group)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    const std::string program = programName(group.kind);
    yaml::Node settings =
        isPrometheus ? yaml::parseResolvedYaml(deploy::textOf(group.files.front().back().lines)) : yaml::Node{};
    for (const auto& [key, content] : group.securitySettings.members)
        ensureMember(settings, key.scalar) = content;
    auto additionalArgs = sortOperatorFlags(plan, group, settings);
    const auto provideSecret = [&](const std::string& key, const std::string& value) {
        return requestSecretFile(plan, group.kind, {}, key,
            "the " + markdownCode(key) + (value == secretPlaceholder ? "" : " " + markdownCode(value)) +
                ", which the operator reads only from a Secret");
    };
    yaml::Node& out = group.operatorFields;
    out = isPrometheus ? toPrometheusFields(plan, std::move(settings), provideSecret)
                       : toOperatorFields(group.kind, settings, provideSecret);
    setListField(out, "additionalArgs", std::move(additionalArgs));
    if (!group.secretFiles.empty())
        setListField(out, "secrets", {yaml::makeStringNode(program + "-" + plan.platform.name + "-secrets")});
    if (!group.environment.empty())
        setListField(out, "containers",
            {yaml::parseResolvedYaml(
                "name: " + program + "\nenv:\n" + formatEnvironment(group, "- {name: @K@, value: '@V@'}\n"))});
}

} // namespace halab::exports
