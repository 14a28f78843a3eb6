#include "prometheus/discovery/kubernetes/targets.h"

#include "host/address.h"
#include "prometheus/discovery/kubernetes/labels.h"
#include "prometheus/discovery/kubernetes/pods.h"
#include "prometheus/discovery/names.h"

#include <array>
#include <optional>
#include <set>

namespace halab::prometheus::kubernetes {

namespace {

const json::Value nullJson;

const json::Value& findObjectOrNull(const ObjectCache& objects, const std::string& nameSpace, const std::string& name)
{
    const auto found = objects.find({nameSpace, name});
    return found == objects.end() ? nullJson : found->second;
}

std::string hostWithPort(const std::string& host, std::uint16_t port) { return Endpoint{host, port}.toString(); }

/// Builds the targets for one kubernetes_sd_configs role, such as "pod" or "service".
class RoleTargetBuilder {
public:
    RoleTargetBuilder(const WatchedObjects& cluster, const RoleOptions& options)
        : m_cluster(cluster)
        , m_options(options)
    {
    }

    std::vector<TargetGroup> build()
    {
        if (m_options.role == "node")
            forEachSynced(m_cluster.nodes, &RoleTargetBuilder::addNodeTarget);
        if (m_options.role == "service")
            forEachSynced(m_cluster.services, &RoleTargetBuilder::addServiceTargets);
        if (m_options.role == "pod")
            forEachSynced(m_cluster.pods, &RoleTargetBuilder::addPodTargets);
        forEachSynced(m_cluster.ingresses, &RoleTargetBuilder::addIngressTargets);
        forEachSynced(m_cluster.endpoints, &RoleTargetBuilder::addEndpointsTargets);
        forEachSynced(m_cluster.endpointSlices, &RoleTargetBuilder::addSliceTargets);
        return std::move(m_targets);
    }

private:
    void forEachSynced(const ObjectCache& objects, void (RoleTargetBuilder::*addTargets)(const json::Value&))
    {
        for (const auto& [key, object] : objects)
            if (!m_options.unsyncedNamespaces.contains(key.nameSpace))
                (this->*addTargets)(object);
    }

    /// Returns the meta labels for the object's namespace. The namespace's name is always included. The namespace's
    /// labels and annotations are included if attach_metadata requests them.
    MetaLabels namespaceLabels(const json::Value& object) const
    {
        MetaLabels labels;
        const std::string name = object["metadata"]["namespace"].text();
        if (const json::Value& nameSpace = findObjectOrNull(m_cluster.namespaces, "", name);
            m_options.attachesNamespace && !nameSpace.isNull())
            labels.addMetadata(nameSpace, "namespace");
        labels.set("namespace", name);
        return labels;
    }

    void addNodeLabels(const std::string& name, MetaLabels& labels) const
    {
        if (const json::Value& node = findObjectOrNull(m_cluster.nodes, "", name);
            m_options.attachesNode && !node.isNull())
            labels.addMetadata(node, "node");
    }

    void addNodeTarget(const json::Value& node)
    {
        static constexpr std::array<std::string_view, 6> preferredTypes{
            "InternalIP", "InternalDNS", "ExternalIP", "ExternalDNS", "LegacyHostIP", "Hostname"};
        /// The node's first address of each type, keyed by type, such as "InternalIP".
        std::map<std::string, std::string> addresses;
        const json::Value& list = node["status"]["addresses"];
        for (std::size_t i = 0; i < list.size(); ++i)
            addresses.emplace(list.at(i)["type"].text(), list.at(i)["address"].text());
        MetaLabels labels;
        labels.addMetadata(node, "node");
        labels.set("node_provider_id", node["spec"]["providerID"].text());
        for (const auto& [type, address] : addresses)
            labels.set("node_address_" + sanitizeLabelName(type), address);
        labels.setUnprefixed("instance", node["metadata"]["name"].text());
        for (const std::string_view type : preferredTypes)
            if (const auto address = addresses.find(std::string(type)); address != addresses.end()) {
                const json::Value& port = node["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"];
                m_targets.push_back(labels.toTarget(hostWithPort(address->second, toPortNumber(port))));
                return;
            }
    }

    void addServiceTargets(const json::Value& service)
    {
        const json::Value& spec = service["spec"];
        const std::string type = spec["type"].text();
        MetaLabels labels = namespaceLabels(service);
        labels.addMetadata(service, "service");
        labels.set("service_type", type);
        if (type == "ExternalName")
            labels.set("service_external_name", spec["externalName"].text());
        else
            labels.set("service_cluster_ip", spec["clusterIP"].text());
        if (type == "LoadBalancer")
            labels.set("service_loadbalancer_ip", spec["loadBalancerIP"].text());
        const ObjectKey key = keyOf(service);
        for (std::size_t i = 0; i < spec["ports"].size(); ++i) {
            const json::Value& port = spec["ports"].at(i);
            MetaLabels targetLabels = labels;
            targetLabels.set("service_port_name", port["name"].text());
            targetLabels.set("service_port_number", std::to_string(toPortNumber(port["port"])));
            targetLabels.set("service_port_protocol", port["protocol"].text());
            m_targets.push_back(targetLabels.toTarget(
                hostWithPort(key.name + "." + key.nameSpace + ".svc", toPortNumber(port["port"]))));
        }
    }

    void addPodTargets(const json::Value& pod)
    {
        const std::string ip = pod["status"]["podIP"].text();
        if (ip.empty()) // the pod is starting or was evicted
            return;
        MetaLabels labels = namespaceLabels(pod);
        labels.merge(podLabels(pod));
        addNodeLabels(pod["spec"]["nodeName"].text(), labels);
        for (const DiscoveredContainer& container : containersOf(pod, true)) {
            MetaLabels targetLabels = labels;
            targetLabels.merge(containerLabels(container));
            targetLabels.set("pod_container_id", container.id);
            targetLabels.setBool("pod_container_init", container.isInit);
            if (container.ports.empty())
                m_targets.push_back(targetLabels.toTarget(ip)); // relabelling can add a port
            for (const DiscoveredPort& port : container.ports) {
                targetLabels.merge(portLabels(port));
                m_targets.push_back(targetLabels.toTarget(hostWithPort(ip, port.number)));
            }
        }
    }

    void addIngressTargets(const json::Value& ingress)
    {
        const json::Value& spec = ingress["spec"];
        MetaLabels labels = namespaceLabels(ingress);
        labels.addMetadata(ingress, "ingress");
        labels.set("ingress_class_name", spec["ingressClassName"].text());
        for (std::size_t i = 0; i < spec["rules"].size(); ++i) {
            const json::Value& rule = spec["rules"].at(i);
            const std::string host = rule["host"].text();
            labels.set("ingress_host", host);
            labels.set("ingress_scheme", isTlsHost(spec["tls"], host) ? "https" : "http");
            const json::Value& paths = rule["http"]["paths"];
            for (std::size_t j = 0; j < paths.size() || (j == 0 && rule["http"].isNull()); ++j) {
                const std::string path = paths.at(j)["path"].text();
                labels.set("ingress_path", path.empty() ? "/" : path);
                m_targets.push_back(labels.toTarget(host));
            }
        }
    }

    /// Returns true if the ingress's `tls` list covers `host`. The wildcard in "*.example.com" matches one DNS label.
    static bool isTlsHost(const json::Value& tls, const std::string& host)
    {
        const auto dot = host.find('.');
        const std::string wildcard = dot == std::string::npos ? host : "*" + host.substr(dot);
        for (std::size_t i = 0; i < tls.size(); ++i)
            for (std::size_t j = 0; j < tls.at(i)["hosts"].size(); ++j)
                if (const std::string tlsHost = tls.at(i)["hosts"].at(j).text(); tlsHost == host || tlsHost == wildcard)
                    return true;
        return false;
    }

    /// Maps each pod seen so far to those of its ports that a Kubernetes endpoint refers to.
    using UsedPortsByPod = std::map<ObjectKey, std::set<std::uint16_t>>;

    /// Adds the labels of the pod that an endpoint refers to, and records `port` in `usedPorts`. As in Prometheus, the
    /// container port is labelled with the endpoint's protocol. The port number alone is ambiguous: a DNS server, for
    /// example, uses one number for two protocols.
    void addPodLabels(const json::Value& reference, std::optional<std::uint16_t> port, const std::string& protocol,
        MetaLabels& labels, UsedPortsByPod& usedPorts)
    {
        if (reference["kind"].text() != "Pod")
            return;
        const ObjectKey key{reference["namespace"].text(), reference["name"].text()};
        const json::Value& pod = findObjectOrNull(m_cluster.pods, key.nameSpace, key.name);
        if (pod.isNull())
            return;
        labels.merge(podLabels(pod));
        auto& ports = usedPorts[key];
        if (!port)
            return;
        ports.insert(*port);
        for (const DiscoveredContainer& container : containersOf(pod, m_options.includesInitContainers))
            for (const DiscoveredPort& containerPort : container.ports)
                if (containerPort.number == *port) {
                    addContainerLabels(container, {containerPort.number, containerPort.name, protocol}, labels);
                    break;
                }
    }

    void addContainerLabels(const DiscoveredContainer& container, const DiscoveredPort& port, MetaLabels& labels) const
    {
        labels.merge(containerLabels(container));
        labels.merge(portLabels(port));
        if (m_options.includesInitContainers)
            labels.setBool("pod_container_init", container.isInit);
    }

    /// Adds a target for each container port that no endpoint uses. Only the pods in `usedPorts` are considered.
    void addRemainingPortTargets(const UsedPortsByPod& usedPorts, const MetaLabels& labels)
    {
        for (const auto& [key, ports] : usedPorts) {
            const json::Value& pod = findObjectOrNull(m_cluster.pods, key.nameSpace, key.name);
            const std::string ip = pod["status"]["podIP"].text();
            for (const DiscoveredContainer& container : containersOf(pod, m_options.includesInitContainers))
                for (const DiscoveredPort& port : container.ports) {
                    if (ip.empty() || ports.contains(port.number))
                        continue;
                    MetaLabels targetLabels = labels;
                    targetLabels.merge(podLabels(pod));
                    addContainerLabels(container, port, targetLabels);
                    m_targets.push_back(targetLabels.toTarget(hostWithPort(ip, port.number)));
                }
        }
    }

    void addServiceLabels(const json::Value& object, const std::string& name, MetaLabels& labels) const
    {
        const json::Value& service = findObjectOrNull(m_cluster.services, object["metadata"]["namespace"].text(), name);
        if (!service.isNull())
            labels.addMetadata(service, "service");
    }

    void addEndpointsTargets(const json::Value& endpoints)
    {
        MetaLabels labels = namespaceLabels(endpoints);
        addServiceLabels(endpoints, endpoints["metadata"]["name"].text(), labels);
        labels.addMetadata(endpoints, "endpoints");
        UsedPortsByPod usedPorts;
        for (std::size_t i = 0; i < endpoints["subsets"].size(); ++i) {
            const json::Value& subset = endpoints["subsets"].at(i);
            for (std::size_t j = 0; j < subset["ports"].size(); ++j)
                for (const bool isReady : {true, false}) {
                    const json::Value& addresses = subset[isReady ? "addresses" : "notReadyAddresses"];
                    for (std::size_t k = 0; k < addresses.size(); ++k)
                        addAddressTarget(addresses.at(k), subset["ports"].at(j), isReady, labels, usedPorts);
                }
        }
        addRemainingPortTargets(usedPorts, labels);
    }

    void addAddressTarget(
        const json::Value& address, const json::Value& port, bool isReady, MetaLabels labels, UsedPortsByPod& usedPorts)
    {
        const json::Value& reference = address["targetRef"];
        labels.set("endpoint_port_name", port["name"].text());
        labels.set("endpoint_port_protocol", port["protocol"].text());
        labels.setBool("endpoint_ready", isReady);
        labels.set("endpoint_address_target_kind", reference["kind"].text());
        labels.set("endpoint_address_target_name", reference["name"].text());
        labels.set("endpoint_node_name", address["nodeName"].text());
        labels.set("endpoint_hostname", address["hostname"].text());
        if (!address["nodeName"].isNull())
            addNodeLabels(address["nodeName"].text(), labels);
        else if (reference["kind"].text() == "Node")
            addNodeLabels(reference["name"].text(), labels);
        addPodLabels(reference, toPortNumber(port["port"]), port["protocol"].text(), labels, usedPorts);
        m_targets.push_back(labels.toTarget(hostWithPort(address["ip"].text(), toPortNumber(port["port"]))));
    }

    void addSliceTargets(const json::Value& slice)
    {
        MetaLabels labels = namespaceLabels(slice);
        labels.set("endpointslice_address_type", slice["addressType"].text());
        labels.addMetadata(slice, "endpointslice");
        addServiceLabels(slice, slice["metadata"]["labels"]["kubernetes.io/service-name"].text(), labels);
        UsedPortsByPod usedPorts;
        for (std::size_t i = 0; i < slice["endpoints"].size(); ++i) {
            const json::Value& endpoint = slice["endpoints"].at(i);
            for (std::size_t j = 0; j < slice["ports"].size(); ++j)
                for (std::size_t k = 0; k < endpoint["addresses"].size(); ++k)
                    addSliceAddressTarget(
                        endpoint["addresses"].at(k).text(), endpoint, slice["ports"].at(j), labels, usedPorts);
        }
        addRemainingPortTargets(usedPorts, labels);
    }

    void addSliceAddressTarget(const std::string& address, const json::Value& endpoint, const json::Value& port,
        MetaLabels labels, UsedPortsByPod& usedPorts)
    {
        const json::Value& reference = endpoint["targetRef"];
        const auto number = port["port"].isNull() ? std::nullopt : std::optional(toPortNumber(port["port"]));
        labels.set("endpointslice_port_name", port["name"].text());
        labels.set("endpointslice_port_protocol", port["protocol"].text());
        labels.set("endpointslice_port_app_protocol", port["appProtocol"].text());
        if (number)
            labels.set("endpointslice_port", std::to_string(*number));
        for (const char* const condition : {"ready", "serving", "terminating"})
            if (const bool* value = endpoint["conditions"][condition].boolean())
                labels.setBool(std::string("endpointslice_endpoint_conditions_") + condition, *value);
        labels.set("endpointslice_endpoint_hostname", endpoint["hostname"].text());
        labels.set("endpointslice_endpoint_node_name", endpoint["nodeName"].text());
        labels.set("endpointslice_endpoint_zone", endpoint["zone"].text());
        labels.set("endpointslice_address_target_kind", reference["kind"].text());
        labels.set("endpointslice_address_target_name", reference["name"].text());
        labels.addStringMap(endpoint["deprecatedTopology"], "endpointslice_endpoint_topology_",
            "endpointslice_endpoint_topology_present_");
        addNodeLabels(
            reference["kind"].text() == "Node" ? reference["name"].text() : endpoint["nodeName"].text(), labels);
        addPodLabels(reference, number, port["protocol"].text(), labels, usedPorts);
        m_targets.push_back(labels.toTarget(number ? hostWithPort(address, *number) : address));
    }

    const WatchedObjects& m_cluster;
    const RoleOptions& m_options;
    std::vector<TargetGroup> m_targets;
};

} // namespace

std::vector<TargetGroup> buildTargets(const WatchedObjects& cluster, const RoleOptions& options)
{
    return RoleTargetBuilder(cluster, options).build();
}

} // namespace halab::prometheus::kubernetes
