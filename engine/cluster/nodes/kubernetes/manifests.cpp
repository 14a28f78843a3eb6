#include "cluster/nodes/kubernetes/manifests.h"

#include "base/text.h"
#include "kubernetes/scheduler.h"

#include <algorithm>

namespace halab::lab::kubernetes {

namespace {

using k8s::Field, k8s::maxCount, k8s::maxPort;

constexpr int replicasMax = 100;
constexpr std::size_t documentsMax = 100;

std::uint16_t probedPort(const Field& field, const std::vector<k8s::ContainerPort>& ports)
{
    if (!field.required().isGiven() || field.isNumber())
        return static_cast<std::uint16_t>(field.number(0, 1, maxPort));
    const auto found = std::ranges::find(ports, field.text(), &k8s::ContainerPort::name);
    if (found != ports.end())
        return static_cast<std::uint16_t>(found->number);
    field.invalid("must be a number, or the name of one of the container's ports");
    return 0;
}

std::optional<Probe> probeIn(const Field& field, const std::vector<k8s::ContainerPort>& ports, int successesMax)
{
    using std::chrono::seconds;
    if (!field.isGiven())
        return std::nullopt;
    field.knows({"httpGet", "tcpSocket", "initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold",
        "successThreshold"});
    const Field http = field["httpGet"], tcp = field["tcpSocket"];
    http.knows({"path", "port"});
    tcp.knows({"port"});
    if (http.isGiven() == tcp.isGiven()) {
        field.complain(http.isGiven() ? "Forbidden: may not specify more than 1 handler type"
                                      : "Required value: must specify a handler type, such as httpGet");
        return std::nullopt;
    }
    const auto path = http["path"].text();
    return Probe{.path = http.isGiven() ? std::optional(path.starts_with('/') ? path : "/" + path) : std::nullopt,
        .port = probedPort((http.isGiven() ? http : tcp)["port"], ports),
        .timing = readProbeTiming(field),
        .timeout = seconds{std::max(field["timeoutSeconds"].number(1, 0, maxCount), 1)}, // 0 stands for the default
        .successThreshold = field["successThreshold"].number(1, 1, successesMax)};
}

void readContainer(const Field& field, PodTemplate& out)
{
    field.knows({"name", "image", "ports", "startupProbe", "livenessProbe", "readinessProbe"});
    out.container = field["name"].required().text();
    out.image = field["image"].required().text();
    for (const Field& port : field["ports"].items()) {
        port.knows({"name", "containerPort", "protocol"});
        const int number = port["containerPort"].required().number(0, 1, maxPort);
        out.ports.push_back({.protocol = readProtocol(port), .name = port["name"].text(), .number = number});
    }
    out.startup = probeIn(field["startupProbe"], out.ports, 1);
    out.liveness = probeIn(field["livenessProbe"], out.ports, 1);
    out.readiness = probeIn(field["readinessProbe"], out.ports, maxCount);
}

PodTemplate templateIn(const Field& field)
{
    field.knows({"metadata", "spec"});
    field["metadata"].knows({"labels", "annotations"});
    const Field spec = field["spec"];
    spec.knows({"containers", "terminationGracePeriodSeconds", "affinity", "topologySpreadConstraints"});
    PodTemplate out;
    out.labels = field["metadata"]["labels"].texts();
    out.annotations = field["metadata"]["annotations"].texts();
    out.gracePeriod = std::chrono::seconds{spec["terminationGracePeriodSeconds"].number(30, 0, maxCount)};
    out.scheduling = readSchedulingRules(spec);
    if (const auto containers = spec["containers"].items(); containers.size() == 1)
        readContainer(containers.front(), out);
    else
        spec["containers"].invalid("a pod of this model has exactly one container");
    return out;
}

/// The pods are fixed lab nodes, so their number, identity and image cannot change.
void compareWithGiven(const Field& root, const StatefulSet& set, const Objects& given)
{
    const auto was = std::ranges::find(given.sets, set.name, &StatefulSet::name);
    if (was == given.sets.end())
        return root["metadata"]["name"].invalid("this model cannot add a StatefulSet");
    const Field spec = root["spec"];
    if (set.replicas != was->replicas)
        spec["replicas"].invalid("this model cannot scale, so it must be " + std::to_string(was->replicas));
    if (set.selector != was->selector || set.serviceName != was->serviceName)
        spec[set.selector != was->selector ? "selector" : "serviceName"].complain(
            "Forbidden: updates to this field of a StatefulSet are forbidden");
    if (set.pod.image != was->pod.image)
        spec["template"]["spec"]["containers"].invalid("this model runs only the image " + was->pod.image);
}

void readSet(const Field& root, const std::string& name, Objects& out, const Objects* given)
{
    const Field spec = root["spec"];
    spec.knows({"replicas", "serviceName", "podManagementPolicy", "selector", "template"});
    if (spec["podManagementPolicy"].text() != "Parallel")
        spec["podManagementPolicy"].invalid("this model supports only \"Parallel\"");
    StatefulSet set{.name = name,
        .serviceName = spec["serviceName"].text(),
        .replicas = spec["replicas"].number(1, 1, replicasMax),
        .selector = readSelector(spec["selector"].required()),
        .pod = templateIn(spec["template"].required())};
    if (!set.selector.matches(set.pod.labels))
        spec["template"]["metadata"]["labels"].invalid("`selector` does not match template `labels`");
    if (given != nullptr)
        compareWithGiven(root, set, *given);
    out.sets.push_back(std::move(set));
}

void readObject(const Field& root, Objects& out, const Objects* given)
{
    static const Labels versions{
        {"StatefulSet", "apps/v1"}, {"PodDisruptionBudget", "policy/v1"}, {"NetworkPolicy", "networking.k8s.io/v1"}};
    root.knows({"apiVersion", "kind", "metadata", "spec"});
    const auto kind = root["kind"].required().choice({"StatefulSet", "PodDisruptionBudget", "NetworkPolicy"});
    if (kind != root["kind"].text())
        return;
    root["apiVersion"].required().choice({versions.at(kind)});
    root["metadata"].knows({"name"});
    const auto name = root["metadata"]["name"].required().text();
    if (!out.names.insert(kind + "/" + name).second)
        root["metadata"]["name"].complain("Duplicate value: another " + kind + " is called \"" + name + '"');
    if (kind == "StatefulSet")
        readSet(root, name, out, given);
    else if (kind == "PodDisruptionBudget")
        out.budgets.push_back(readBudget(root["spec"], name));
    else
        out.policies.push_back(readNetworkPolicy(root["spec"]));
}

/// Splits `text` at "---". Each document is padded with empty lines, so that its line numbers match the file.
std::vector<std::string> documentsIn(const std::string& text)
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

std::vector<Mistake> readManifest(const std::string& text, Objects& out, const Objects* given)
{
    const auto documents = documentsIn(text);
    if (documents.size() > documentsMax)
        return {{.line = 1, .column = 1, .text = "a file has at most " + std::to_string(documentsMax) + " documents"}};
    std::vector<Mistake> mistakes;
    for (const auto& document : documents) {
        const auto root = yaml::load(document, {}, yaml::Dialect::GoV3);
        if (!root)
            mistakes.push_back({.line = root.error().line,
                .column = root.error().column,
                .text = "error converting YAML to JSON: " + root.error().message});
        else if (!root->isNull())
            readObject(Field(*root, mistakes), out, given);
    }
    // If there are unknown fields, report only those: a typo or wrong indentation probably causes the other errors.
    if (std::ranges::any_of(mistakes, [](const Mistake& one) { return !one.known.empty(); }))
        std::erase_if(mistakes, [](const Mistake& one) { return one.known.empty(); });
    std::ranges::stable_sort(mistakes, {}, &Mistake::line);
    return mistakes;
}

Result<Objects> readManifests(const std::map<std::string, std::string>& files, const Objects* given)
{
    Objects out;
    for (const auto& [path, text] : files) {
        const auto mistakes = readManifest(text, out, given);
        if (mistakes.empty())
            continue;
        const Mistake& first = mistakes.front();
        return tl::unexpected(Error{.kind = ErrorKind::InvalidInput,
            .message = first.text + (first.known.empty() ? "" : "; here this model knows " + joined(first.known)),
            .file = path,
            .line = first.line,
            .column = first.column});
    }
    for (const StatefulSet& set : given != nullptr ? given->sets : out.sets)
        if (!out.names.contains("StatefulSet/" + set.name))
            return fail(ErrorKind::InvalidInput, "this model cannot delete the StatefulSet \"" + set.name + '"');
    return out;
}

} // namespace halab::lab::kubernetes
