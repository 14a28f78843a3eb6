#include "cluster/nodes/kubernetes/manifests.h"

#include "base/text.h"
#include "kubernetes/scheduler.h"

#include <algorithm>

namespace halab::lab::kubernetes {

namespace {

using k8s::ManifestField, k8s::maxCount, k8s::maxPort;

constexpr int replicasMax = 100;
constexpr std::size_t documentsMax = 100;

std::uint16_t readProbePort(const ManifestField& field, const std::vector<k8s::ContainerPortSpec>& ports)
{
    if (!field.required().isSet() || field.isNumber())
        return static_cast<std::uint16_t>(field.number(0, 1, maxPort));
    const auto found = std::ranges::find(ports, field.text(), &k8s::ContainerPortSpec::name);
    if (found != ports.end())
        return static_cast<std::uint16_t>(found->number);
    field.reportInvalid("must be a number, or the name of one of the container's ports");
    return 0;
}

std::optional<ContainerProbe> readProbe(
    const ManifestField& field, const std::vector<k8s::ContainerPortSpec>& ports, int successesMax)
{
    using std::chrono::seconds;
    if (!field.isSet())
        return std::nullopt;
    field.checkKeys({"httpGet", "tcpSocket", "initialDelaySeconds", "periodSeconds", "timeoutSeconds",
        "failureThreshold", "successThreshold"});
    const ManifestField http = field["httpGet"], tcp = field["tcpSocket"];
    http.checkKeys({"path", "port"});
    tcp.checkKeys({"port"});
    if (http.isSet() == tcp.isSet()) {
        field.reportError(http.isSet() ? "Forbidden: may not specify more than 1 handler type"
                                       : "Required value: must specify a handler type, such as httpGet");
        return std::nullopt;
    }
    const auto path = http["path"].text();
    return ContainerProbe{
        .path = http.isSet() ? std::optional(path.starts_with('/') ? path : "/" + path) : std::nullopt,
        .port = readProbePort((http.isSet() ? http : tcp)["port"], ports),
        .timing = readProbeTiming(field),
        .timeout = seconds{std::max(field["timeoutSeconds"].number(1, 0, maxCount), 1)}, // 0 stands for the default
        .successThreshold = field["successThreshold"].number(1, 1, successesMax)};
}

void readContainer(const ManifestField& field, PodTemplate& out)
{
    field.checkKeys({"name", "image", "ports", "startupProbe", "livenessProbe", "readinessProbe"});
    out.containerName = field["name"].required().text();
    out.image = field["image"].required().text();
    for (const ManifestField& port : field["ports"].items()) {
        port.checkKeys({"name", "containerPort", "protocol"});
        const int number = port["containerPort"].required().number(0, 1, maxPort);
        out.ports.push_back({.protocol = readProtocol(port), .name = port["name"].text(), .number = number});
    }
    out.startup = readProbe(field["startupProbe"], out.ports, 1);
    out.liveness = readProbe(field["livenessProbe"], out.ports, 1);
    out.readiness = readProbe(field["readinessProbe"], out.ports, maxCount);
}

PodTemplate readPodTemplate(const ManifestField& field)
{
    field.checkKeys({"metadata", "spec"});
    field["metadata"].checkKeys({"labels", "annotations"});
    const ManifestField spec = field["spec"];
    spec.checkKeys({"containers", "terminationGracePeriodSeconds", "affinity", "topologySpreadConstraints"});
    PodTemplate out;
    out.labels = field["metadata"]["labels"].textMap();
    out.annotations = field["metadata"]["annotations"].textMap();
    out.gracePeriod = std::chrono::seconds{spec["terminationGracePeriodSeconds"].number(30, 0, maxCount)};
    out.scheduling = readSchedulingRules(spec);
    if (const auto containers = spec["containers"].items(); containers.size() == 1)
        readContainer(containers.front(), out);
    else
        spec["containers"].reportInvalid("a pod of this model has exactly one container");
    return out;
}

/// Reports changes to a StatefulSet that the lab cannot apply. Its pods are fixed lab nodes, so their number, identity
/// and image cannot change.
void rejectUnsupportedChanges(const ManifestField& root, const StatefulSet& set, const ManifestObjects& original)
{
    const auto originalSet = std::ranges::find(original.statefulSets, set.name, &StatefulSet::name);
    if (originalSet == original.statefulSets.end())
        return root["metadata"]["name"].reportInvalid("this model cannot add a StatefulSet");
    const ManifestField spec = root["spec"];
    if (set.replicas != originalSet->replicas)
        spec["replicas"].reportInvalid(
            "this model cannot scale, so it must be " + std::to_string(originalSet->replicas));
    if (set.selector != originalSet->selector || set.serviceName != originalSet->serviceName)
        spec[set.selector != originalSet->selector ? "selector" : "serviceName"].reportError(
            "Forbidden: updates to this field of a StatefulSet are forbidden");
    if (set.podTemplate.image != originalSet->podTemplate.image)
        spec["template"]["spec"]["containers"].reportInvalid(
            "this model runs only the image " + originalSet->podTemplate.image);
}

void readStatefulSet(
    const ManifestField& root, const std::string& name, ManifestObjects& out, const ManifestObjects* original)
{
    const ManifestField spec = root["spec"];
    spec.checkKeys({"replicas", "serviceName", "podManagementPolicy", "selector", "template"});
    if (spec["podManagementPolicy"].text() != "Parallel")
        spec["podManagementPolicy"].reportInvalid("this model supports only \"Parallel\"");
    StatefulSet set{.name = name,
        .serviceName = spec["serviceName"].text(),
        .replicas = spec["replicas"].number(1, 1, replicasMax),
        .selector = readSelector(spec["selector"].required()),
        .podTemplate = readPodTemplate(spec["template"].required())};
    if (!set.selector.matches(set.podTemplate.labels))
        spec["template"]["metadata"]["labels"].reportInvalid("`selector` does not match template `labels`");
    if (original != nullptr)
        rejectUnsupportedChanges(root, set, *original);
    out.statefulSets.push_back(std::move(set));
}

void readObject(const ManifestField& root, ManifestObjects& out, const ManifestObjects* original)
{
    static const Labels versions{
        {"StatefulSet", "apps/v1"}, {"PodDisruptionBudget", "policy/v1"}, {"NetworkPolicy", "networking.k8s.io/v1"}};
    root.checkKeys({"apiVersion", "kind", "metadata", "spec"});
    const auto kind = root["kind"].required().choice({"StatefulSet", "PodDisruptionBudget", "NetworkPolicy"});
    if (kind != root["kind"].text())
        return;
    root["apiVersion"].required().choice({versions.at(kind)});
    root["metadata"].checkKeys({"name"});
    const auto name = root["metadata"]["name"].required().text();
    if (!out.names.insert(kind + "/" + name).second)
        root["metadata"]["name"].reportError("Duplicate value: another " + kind + " is called \"" + name + '"');
    if (kind == "StatefulSet")
        readStatefulSet(root, name, out, original);
    else if (kind == "PodDisruptionBudget")
        out.budgets.push_back(readBudget(root["spec"], name));
    else
        out.policies.push_back(readNetworkPolicy(root["spec"]));
}

/// Splits `text` at "---". Each document is padded with empty lines, so that its line numbers match the file.
std::vector<std::string> splitYamlDocuments(const std::string& text)
{
    std::vector<std::string> out(1);
    std::size_t number = 0;
    for (const auto& line : splitAt(text, '\n')) {
        if (line.starts_with("---") && out.size() <= documentsMax)
            out.emplace_back(number, '\n');
        out.back() += line + "\n";
        ++number;
    }
    return out;
}

} // namespace

std::vector<ManifestError> readManifest(const std::string& text, ManifestObjects& out, const ManifestObjects* original)
{
    const auto documents = splitYamlDocuments(text);
    if (documents.size() > documentsMax)
        return {
            {.line = 1, .column = 1, .message = "a file has at most " + std::to_string(documentsMax) + " documents"}};
    std::vector<ManifestError> errors;
    for (const auto& document : documents) {
        const auto root = yaml::load(document, {}, yaml::Dialect::GoV3);
        if (!root)
            errors.push_back({.line = root.error().line,
                .column = root.error().column,
                .message = "error converting YAML to JSON: " + root.error().message});
        else if (!root->isNull())
            readObject(ManifestField(*root, errors), out, original);
    }
    // If there are unknown fields, report only those: a typo or wrong indentation probably causes the other errors.
    if (std::ranges::any_of(errors, [](const ManifestError& error) { return !error.allowedKeys.empty(); }))
        std::erase_if(errors, [](const ManifestError& error) { return error.allowedKeys.empty(); });
    std::ranges::stable_sort(errors, {}, &ManifestError::line);
    return errors;
}

Result<ManifestObjects> readManifests(const std::map<std::string, std::string>& files, const ManifestObjects* original)
{
    ManifestObjects out;
    for (const auto& [path, text] : files) {
        const auto errors = readManifest(text, out, original);
        if (errors.empty())
            continue;
        const ManifestError& first = errors.front();
        return std::unexpected(Error{.kind = ErrorKind::InvalidInput,
            .message = first.message +
                (first.allowedKeys.empty() ? "" : "; here this model knows " + joined(first.allowedKeys)),
            .file = path,
            .line = first.line,
            .column = first.column});
    }
    for (const StatefulSet& set : original != nullptr ? original->statefulSets : out.statefulSets)
        if (!out.names.contains("StatefulSet/" + set.name))
            return fail(ErrorKind::InvalidInput, "this model cannot delete the StatefulSet \"" + set.name + '"');
    return out;
}

} // namespace halab::lab::kubernetes
