#include "export/targets/selected_resources.h"

#include "base/edit/yaml_nodes.h"
#include "export/plan.h"
#include "export/targets/embedded_yaml.h"
#include "export/targets/operator_translator.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <vector>

namespace halab::exports {

namespace {

using LabelMap = std::map<std::string, std::string>;

struct SelectableKind {
    std::string_view kind, selectorPrefix;
};
constexpr auto selectableKinds =
    std::to_array<SelectableKind>({{"PrometheusRule", "rule"}, {"ServiceMonitor", "serviceMonitor"},
        {"PodMonitor", "podMonitor"}, {"Probe", "probe"}, {"ScrapeConfig", "scrapeConfig"}});

constexpr char namespaceNameLabel[] = "kubernetes.io/metadata.name";

bool belongsToExport(const LabelMap& labels)
{
    const auto instance = labels.find("app.kubernetes.io/instance");
    return instance != labels.end() && instance->second.starts_with("halab-");
}

/// Returns whether the selector chooses only the objects of an earlier export, which this one replaces.
bool selectsOnlyExport(const yaml::Node& selector, const deploy::PlatformSettings& input)
{
    const LabelMap labels = yaml::stringMapOf(yaml::memberOf(&selector, "matchLabels"));
    const bool isExportedRelease =
        memberText(yaml::memberOf(input.chartValues.get(), "prometheusOperator"), "prometheusInstanceSelector")
            .starts_with("release=");
    return selector.members.size() == 1 && labels.size() == 1 &&
        (belongsToExport(labels) || (isExportedRelease && labels.contains("release")));
}

/// Makes a selector that requires some values of the label `key` accept `value`, too. Returns another of those values.
std::string alsoAccept(yaml::Node& selector, const std::string& key, const std::string& value)
{
    auto expressions = takeMember(selector, "matchExpressions").items;
    yaml::Node labels = takeMember(selector, "matchLabels");
    if (const yaml::Node* required = yaml::memberOf(&labels, key); required != nullptr && required->scalar != value) {
        expressions.push_back(yaml::parseResolvedYaml("{key: " + key + ", operator: In}"));
        ensureMember(expressions.back(), "values") = yaml::makeListNode({takeMember(labels, key)});
    }
    std::string other;
    for (yaml::Node& expression : expressions) {
        if (memberText(&expression, "key") != key || memberText(&expression, "operator") != "In")
            continue;
        auto values = takeMember(expression, "values").items;
        if (!std::ranges::contains(values, value, &yaml::Node::scalar))
            values.push_back(yaml::makeStringNode(value));
        other = values.front().scalar == value ? other : values.front().scalar;
        ensureMember(expression, "values") = yaml::makeListNode(std::move(values));
    }
    if (!labels.members.empty())
        ensureMember(selector, "matchLabels") = std::move(labels);
    if (!expressions.empty())
        ensureMember(selector, "matchExpressions") = yaml::makeListNode(std::move(expressions));
    return other;
}

/// Returns labels with which an object matches the selector.
LabelMap labelsSelectedBy(const yaml::Node& selector)
{
    LabelMap out = yaml::stringMapOf(yaml::memberOf(&selector, "matchLabels"));
    for (const yaml::Node& expression : yaml::itemsOf(yaml::memberOf(&selector, "matchExpressions"))) {
        const auto& values = yaml::itemsOf(yaml::memberOf(&expression, "values"));
        if (const std::string how = memberText(&expression, "operator"); how == "In" || how == "Exists")
            out.try_emplace(memberText(&expression, "key"), values.empty() ? "halab" : values.front().scalar);
    }
    return out;
}

void keepSelectors(const ExportPlan& plan, const deploy::PlatformSettings& input, KeptSelection& out)
{
    const PlatformTraits& platform = plan.platform;
    for (const auto& [kind, prefix] : selectableKinds) {
        const std::string field = std::string(prefix) + "Selector", scope = std::string(prefix) + "NamespaceSelector";
        const yaml::Node* written = yaml::memberOf(input.operatorSpec.get(), field);
        if (written == nullptr || selectsOnlyExport(*written, input))
            continue;
        yaml::Node selector = *written;
        if (const auto former = platform.isForChart() ? alsoAccept(selector, "release", platform.name) : "";
            !former.empty())
            out.formerRelease = former;
        if (platform.isForChart() || kind == "PrometheusRule" || kind == "ScrapeConfig")
            out.objectLabels.merge(labelsSelectedBy(selector));
        const yaml::Node* writtenScope = yaml::memberOf(input.operatorSpec.get(), scope);
        yaml::Node namespaces = writtenScope != nullptr ? *writtenScope : yaml::Node{};
        if (writtenScope == nullptr) // it means the namespace of the resource
            ensureMember(ensureMember(namespaces, "matchLabels"), namespaceNameLabel) =
                yaml::makeStringNode(input.nameSpace.empty() ? platform.nameSpace : input.nameSpace);
        alsoAccept(namespaces, namespaceNameLabel, platform.nameSpace);
        out.namespaceLabels.merge(labelsSelectedBy(namespaces));
        ensureMember(out.selectors, field) = std::move(selector);
        ensureMember(out.selectors, scope) = std::move(namespaces);
    }
    convertToStrings(out.selectors);
    out.namespaceLabels.erase(namespaceNameLabel);
    if (platform.isForChart())
        out.objectLabels.erase("release");
}

/// Returns the monitors that kube-prometheus-stack makes from the user's values.
std::vector<deploy::SelectedResource> monitorsInChartValues(
    const deploy::PlatformSettings& input, const LabelMap& labels)
{
    std::vector<deploy::SelectedResource> out;
    for (const std::string kind : {"ServiceMonitor", "PodMonitor"})
        for (yaml::Node spec : yaml::itemsOf(memberAt(input.chartValues.get(), "prometheus.additional" + kind + "s"))) {
            deploy::SelectedResource& monitor = out.emplace_back();
            monitor.kind = kind;
            monitor.name = takeMember(spec, "name").scalar;
            const yaml::Node ownLabels = takeMember(spec, "additionalLabels");
            monitor.labels = yaml::stringMapOf(&ownLabels);
            monitor.labels.insert(labels.begin(), labels.end());
            yaml::Node root;
            ensureMember(root, "spec") = std::move(spec);
            monitor.root = std::make_shared<const yaml::Node>(std::move(root));
        }
    return out;
}

/// Returns the spec of `resource`. Its rules and static targets come from the exported files, which may have edits.
deploy::AnnotatedLines renderSelectedSpec(
    ExportPlan& plan, const deploy::SelectedResource& resource, KeptSelection& out)
{
    if (resource.kind == "PrometheusRule") {
        const auto& files = plan.prometheus.files.front();
        const auto file = std::ranges::find(files, resource.generatedName, &ExportedFile::path);
        if (file == files.end())
            return {};
        out.ruleFiles.insert(file->path);
        deploy::AnnotatedLines lines = deploy::linesOf("groups:");
        appendLines(lines, embeddableRuleGroups(*file));
        return lines;
    }
    yaml::Node spec = *yaml::memberOf(resource.root.get(), "spec");
    if (!resource.generatedName.empty()) {
        out.jobs.insert(resource.generatedName);
        auto jobs = collectScrapeJobs(plan);
        std::erase_if(jobs, [&](const EmbeddedJob& job) { return job.name != resource.generatedName; });
        if (jobs.size() == 1) { // several resources may have one jobName
            ensureMember(spec, "staticConfigs") = takeMember(jobs.front().node, "static_configs");
            convertToStrings(ensureMember(spec, "staticConfigs"));
        }
    }
    deploy::AnnotatedLines lines = embeddableLines({}, std::move(spec));
    redactRemainingSecrets(lines, plan, selectedResourcesFileName);
    return lines;
}

void addSelectedManifest(ExportPlan& plan, const deploy::PlatformSettings& input,
    const deploy::SelectedResource& resource, KeptSelection& out)
{
    deploy::AnnotatedLines spec = renderSelectedSpec(plan, resource, out);
    if (spec.empty())
        return;
    std::string nameSpace = resource.nameSpace.empty() ? input.nameSpace : resource.nameSpace;
    if (nameSpace.empty() || deploy::isTemplate(nameSpace))
        nameSpace = plan.platform.nameSpace;
    if (nameSpace != plan.platform.nameSpace)
        out.namespaces.insert(nameSpace);
    std::set<std::string> references;
    const auto collectReference = [&](const yaml::Node& node) { // of the form {name: …, key: …}
        if (yaml::memberOf(&node, "key") != nullptr && !memberText(&node, "name").empty())
            references.insert(memberText(&node, "name"));
    };
    if (resource.kind != "PrometheusRule")
        yaml::forEachNode(*yaml::memberOf(resource.root.get(), "spec"), collectReference);
    for (const std::string& name : references)
        out.monitorsByReference[nameSpace + "/" + name].insert(resource.name);
    yaml::Node head = yaml::parseResolvedYaml("{apiVersion: monitoring.coreos.com/" +
        std::string(resource.kind == "ScrapeConfig" ? "v1alpha1" : "v1") + ", kind: " + resource.kind + "}");
    yaml::Node& metadata = ensureMember(head, "metadata");
    ensureMember(metadata, "name") = yaml::makeStringNode(resource.name);
    ensureMember(metadata, "namespace") = yaml::makeStringNode(nameSpace);
    for (const auto& [name, value] : resource.labels)
        ensureMember(ensureMember(metadata, "labels"), name) = yaml::makeStringNode(value);
    appendLines(out.manifests,
        deploy::linesOf(
            (out.manifests.empty() ? "# The rules and monitors of your input, under their own names. Removing the "
                                     "export leaves them.\n"
                                   : "---\n") +
            formatYaml(head) + "spec:\n"));
    appendLines(out.manifests, deploy::indented(std::move(spec), 2));
}

} // namespace

bool KeptSelection::keepsSelectorOf(std::string_view kind) const
{
    const auto* found = std::ranges::find(selectableKinds, kind, &SelectableKind::kind);
    return found != selectableKinds.end() &&
        yaml::memberOf(&selectors, std::string(found->selectorPrefix) + "Selector") != nullptr;
}

bool KeptSelection::selectsMonitors() const
{
    return std::ranges::any_of(selectableKinds,
        [&](const SelectableKind& row) { return row.kind != "PrometheusRule" && keepsSelectorOf(row.kind); });
}

KeptSelection planKeptSelection(ExportPlan& plan)
{
    KeptSelection out;
    const deploy::PlatformSettings& input = plan.prometheus.members.front().server->platform;
    if (!input.operatorSpec || !input.selectedResources)
        return out;
    keepSelectors(plan, input, out);
    std::vector<deploy::SelectedResource> resources = *input.selectedResources;
    if (!plan.platform.isForChart()) { // the values keep these otherwise
        const yaml::Node* selector = yaml::memberOf(&out.selectors, "serviceMonitorSelector");
        for (auto& monitor :
            monitorsInChartValues(input, selector != nullptr ? labelsSelectedBy(*selector) : LabelMap()))
            resources.push_back(std::move(monitor));
    }
    for (const deploy::SelectedResource& resource : resources)
        if (out.keepsSelectorOf(resource.kind) && !resource.isFromChart && !resource.watchesServers &&
            !belongsToExport(resource.labels) && yaml::memberOf(resource.root.get(), "spec") != nullptr)
            addSelectedManifest(plan, input, resource, out);
    return out;
}

} // namespace halab::exports
