#include "deploy/sources/kubernetes/operator/monitor_targets.h"

#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/model.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <cctype>
#include <map>

namespace halab::deploy::kubernetes {

namespace {

constexpr int reloaderPort = 8080;

std::string programOfPods(const ClusterContext& site, const PodGroup& pods)
{
    return site.deployment.servers[pods.serverIndexes.front()].kind == ServerKind::Prometheus ? "prometheus"
                                                                                              : "alertmanager";
}

std::vector<DiscoveredPort> listContainerPorts(const ClusterContext& site, const PodGroup& pods)
{
    const std::string program = programOfPods(site, pods);
    const bool isOperated = site.deployment.servers[pods.serverIndexes.front()].isOperatorManaged;
    std::vector<DiscoveredPort> out;
    for (const yaml::Node& container : itemsOf(memberOf(pods.spec, "containers")))
        for (const yaml::Node& port : itemsOf(memberOf(&container, "ports"))) {
            const std::string name = memberText(&container, "name");
            // A proxy in the pod passes on the server's own metrics.
            out.push_back({.name = memberText(&port, "name"),
                .container = name,
                .number = numberOf(memberOf(&port, "containerPort")).value_or(0),
                .isSidecar = isOperated && name != program && !name.contains("proxy")});
        }
    for (const k8s::ContainerPortSpec& port : pods.ports)
        out.push_back({.name = port.name, .container = program, .number = port.number});
    if (isOperated)
        out.push_back(
            {.name = "reloader-web", .container = "config-reloader", .number = reloaderPort, .isSidecar = true});
    return out;
}

/// Returns the port that `reference` identifies by name or number, or nullptr.
const DiscoveredPort* findDiscoveredPort(const std::vector<DiscoveredPort>& ports, const std::string& reference)
{
    const auto found = std::ranges::find_if(ports,
        [&](const DiscoveredPort& port) { return port.name == reference || std::to_string(port.number) == reference; });
    return found == ports.end() ? nullptr : &*found;
}

std::vector<DiscoveredObject> discoverServerPods(const ClusterContext& site)
{
    std::vector<DiscoveredObject> out;
    for (const PodGroup& pods : site.podGroups)
        if (!pods.serverIndexes.empty() &&
            site.deployment.servers[pods.serverIndexes.front()].kind != ServerKind::Other)
            out.push_back({&pods, {}, pods.nameSpace, pods.labels, listContainerPorts(site, pods)});
    return out;
}

std::vector<DiscoveredObject> discoverServerServices(const ClusterContext& site)
{
    std::vector<DiscoveredObject> out;
    for (const DiscoveredObject& group : discoverServerPods(site)) {
        const PodGroup& pods = *group.pods;
        const std::string program = programOfPods(site, pods);
        if (site.deployment.servers[pods.serverIndexes.front()].isOperatorManaged &&
            memberOf(pods.spec, "serviceName") == nullptr)
            out.push_back({&pods, program + "-operated", pods.nameSpace, {{"operated-" + program, "true"}},
                {*findDiscoveredPort(group.ports, pods.ports.front().name)}});
        for (const Manifest& service : site.cluster.objects) {
            const auto* selector = memberAt(service.root.get(), "spec.selector");
            if (service.kind != "Service" || selector == nullptr ||
                !mayBeSameNamespace(service.nameSpace, pods.nameSpace) ||
                matchesLabels(stringMapOf(selector), pods.labels) == Tristate::No)
                continue;
            out.push_back({&pods, service.name, service.nameSpace, service.labels, {}});
            for (const yaml::Node& port : itemsOf(memberAt(service.root.get(), "spec.ports"))) {
                const std::string target =
                    memberText(&port, memberOf(&port, "targetPort") != nullptr ? "targetPort" : "port");
                const DiscoveredPort* declared = findDiscoveredPort(group.ports, target);
                out.back().ports.push_back(declared != nullptr ? *declared : DiscoveredPort{});
                out.back().ports.back().name = memberText(&port, "name");
            }
        }
    }
    return out;
}

/// Parses `relabelings` or `metricRelabelings`, whose keys are in camel case.
std::optional<prometheus::RelabelConfigs> readMonitorRelabelling(const yaml::Node* list)
{
    if (list == nullptr)
        return prometheus::RelabelConfigs();
    yaml::Node converted = *list;
    for (yaml::Node& rule : converted.items)
        for (yaml::Member& member : rule.members)
            replaceAll(member.key.scalar, "Label", "_label");
    return readRelabelling(&converted);
}

std::string toDiscoveryLabelName(std::string name)
{
    std::ranges::replace_if(
        name, [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
    return name;
}

/// Returns the labels of a target before the monitor's own relabelling. The pod's name replaces its IP address.
model::Labels makeMonitorLabels(
    const Manifest& monitor, const DiscoveredObject& object, const DiscoveredPort& port, const DeployedServer& server)
{
    const auto* spec = memberOf(monitor.root.get(), "spec");
    const auto podName = server.environment.find("POD_NAME");
    const std::string pod =
        podName != server.environment.end() && podName->second.known ? podName->second.value : server.name;
    const std::string meta = "__meta_kubernetes_";
    model::Labels out;
    for (const auto& [name, value] :
        k8s::Labels{{"job", object.name.empty() ? monitor.nameSpace + "/" + monitor.name : object.name},
            {"namespace", object.nameSpace}, {"service", object.name}, {"pod", pod}, {"container", port.container},
            {"endpoint", port.name}, {"instance", server.name + ":" + std::to_string(port.number)},
            {meta + "namespace", object.nameSpace}, {meta + "service_name", object.name}, {meta + "pod_name", pod},
            {meta + "pod_container_name", port.container}, {meta + "pod_node_name", server.placement.machine}})
        out.set(name, value);
    const auto copyLabels = [&](const k8s::Labels& labels, const std::string& prefix, std::string_view listKey) {
        for (const auto& [name, value] : labels) {
            out.set(meta + prefix + toDiscoveryLabelName(name), value);
            if (std::ranges::contains(itemsOf(memberOf(spec, listKey)), name, &yaml::Node::scalar))
                out.set(toDiscoveryLabelName(name), value);
        }
    };
    copyLabels(object.labels, "service_label_", "targetLabels");
    copyLabels(object.pods->labels, "pod_label_", "podTargetLabels");
    if (const auto job = object.labels.find(memberText(spec, "jobLabel")); job != object.labels.end())
        out.set("job", job->second);
    return out;
}

void addMonitorTargets(const ClusterContext& site, const Manifest& monitor, const DiscoveredObject& object,
    const DiscoveredPort& port, const prometheus::RelabelConfigs& relabelling, MonitorEndpoint& endpoint)
{
    for (const auto index : object.pods->serverIndexes) {
        const DeployedServer& server = site.deployment.servers[index];
        model::Labels labels = makeMonitorLabels(monitor, object, port, server);
        if (!prometheus::relabel(labels, relabelling))
            continue;
        endpoint.targets.push_back({.server = server.name, .labels = {}, .isSidecar = port.isSidecar});
        for (const auto& [name, value] : labels)
            if (!name.starts_with("__"))
                endpoint.targets.back().labels.set(name, value);
    }
}

/// Resolves a self-monitoring ServiceMonitor that HA Lab generates for kube-prometheus-stack. It has no selector, and
/// is named after the resource whose two ports it scrapes.
std::vector<MonitorEndpoint> findChartMonitorEndpoints(const ClusterContext& site, const Manifest& monitor)
{
    std::vector<MonitorEndpoint> out;
    for (DiscoveredObject& object : discoverServerPods(site)) {
        const DeployedServer& server = site.deployment.servers[object.pods->serverIndexes.front()];
        const std::string program = programOfPods(site, *object.pods), suffix = "/" + monitor.name;
        // With cleanPrometheusOperatorObjectNames, only the monitor's name ends with the program's name.
        if (!server.isOperatorManaged ||
            !(server.resource.ends_with(suffix) || (server.resource + "-" + program).ends_with(suffix)))
            continue;
        object.name = monitor.name;
        for (const DiscoveredPort& port :
            {DiscoveredPort{"http-web", program, object.pods->ports.front().number}, object.ports.back()})
            addMonitorTargets(site, monitor, object, port, {}, out.emplace_back());
    }
    return out;
}

bool monitorsNamespace(const Manifest& monitor, const std::string& nameSpace)
{
    const auto* selector = memberAt(monitor.root.get(), "spec.namespaceSelector");
    const auto& names = itemsOf(memberOf(selector, "matchNames"));
    return isTrue(memberOf(selector, "any")) || (names.empty() && mayBeSameNamespace(monitor.nameSpace, nameSpace)) ||
        std::ranges::any_of(names, [&](const yaml::Node& name) { return mayBeSameNamespace(name.scalar, nameSpace); });
}

/// Returns the port of `object` that a monitor's endpoint selects, or nullptr.
const DiscoveredPort* findEndpointPort(
    const ClusterContext& site, const DiscoveredObject& object, const yaml::Node& endpoint)
{
    if (const auto* port = memberOf(&endpoint, "port"))
        return numberOf(port) ? nullptr : findDiscoveredPort(object.ports, port->scalar);
    const std::string target = memberText(&endpoint, "targetPort") + memberText(&endpoint, "portNumber");
    if (target.empty())
        return object.ports.empty() ? nullptr : &object.ports.front();
    const auto containerPorts = listContainerPorts(site, *object.pods);
    const DiscoveredPort* declared = findDiscoveredPort(containerPorts, target);
    return declared == nullptr ? nullptr : findDiscoveredPort(object.ports, std::to_string(declared->number));
}

} // namespace

MonitorDiscovery::MonitorDiscovery(const ClusterContext& site)
    : m_site(site)
    , m_pods(discoverServerPods(site))
    , m_services(discoverServerServices(site))
{
}

std::optional<std::vector<MonitorEndpoint>> MonitorDiscovery::findEndpoints(const Manifest& monitor) const
{
    const auto* spec = memberOf(monitor.root.get(), "spec");
    const auto* selector = memberOf(spec, "selector");
    if (selector == nullptr)
        return findChartMonitorEndpoints(m_site, monitor);
    const bool isPodMonitor = monitor.kind == "PodMonitor";
    std::vector<MonitorEndpoint> out;
    for (const DiscoveredObject& object : isPodMonitor ? m_pods : m_services) {
        const Tristate isSelected = selects(selector, object.labels);
        if (isSelected == Tristate::No || !monitorsNamespace(monitor, object.nameSpace))
            continue;
        for (const yaml::Node& entry : itemsOf(memberOf(spec, isPodMonitor ? "podMetricsEndpoints" : "endpoints"))) {
            const auto targetRules = readMonitorRelabelling(memberOf(&entry, "relabelings"));
            const auto metricRules = readMonitorRelabelling(memberOf(&entry, "metricRelabelings"));
            if (isSelected == Tristate::Unknown || !targetRules || !metricRules ||
                isTemplate(memberText(&entry, "port")))
                return std::nullopt;
            const std::string path = memberText(&entry, "path");
            MonitorEndpoint endpoint{.path = path.empty() ? "/metrics" : path,
                .interval = durationOf(memberOf(&entry, "interval")),
                .metricRelabelling = *metricRules};
            if (const DiscoveredPort* port = findEndpointPort(m_site, object, entry))
                addMonitorTargets(m_site, monitor, object, *port, *targetRules, endpoint);
            if (!endpoint.targets.empty())
                out.push_back(std::move(endpoint));
        }
    }
    return out;
}

std::string findDiscoveryProblem(const ClusterContext& site, const Manifest& prometheus, const yaml::Node& entry)
{
    // A chart has Services and port names that are not modelled.
    if (containsTemplate(&entry) || !site.cluster.isComplete || prometheus.document == nullptr)
        return {};
    const std::string name = memberText(&entry, "name"), port = memberText(&entry, "port");
    const std::string nameSpace =
        memberOf(&entry, "namespace") != nullptr ? memberText(&entry, "namespace") : prometheus.nameSpace;
    std::string wrongNamespace, wrongPort;
    for (const DiscoveredObject& service : discoverServerServices(site)) {
        if (service.name != name)
            continue;
        const std::string portNames = joined(service.ports, ", ", &DiscoveredPort::name);
        if (!mayBeSameNamespace(service.nameSpace, nameSpace))
            wrongNamespace =
                formatText(I18n::tr("Prometheus looks for the Service %1 in the namespace %2, but it is in %3."),
                    {name, nameSpace, service.nameSpace});
        else if (port.empty() || numberOf(memberOf(&entry, "port")) || isTemplate(portNames) ||
            findDiscoveredPort(service.ports, port) != nullptr)
            return {};
        else
            wrongPort = formatText(
                I18n::tr("The Service %1 has no port named %2, so Prometheus finds no Alertmanager. Its ports: %3."),
                {name, port, portNames});
    }
    return wrongPort.empty() && site.cluster.find("Service", nameSpace, name) == nullptr ? wrongNamespace : wrongPort;
}

} // namespace halab::deploy::kubernetes
