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

const json::Value nothing;

const json::Value& find(const Objects& objects, const std::string& nameSpace, const std::string& name)
{
    const auto found = objects.find({nameSpace, name});
    return found == objects.end() ? nothing : found->second;
}

std::string withPort(const std::string& host, std::uint16_t port) { return Endpoint{host, port}.toString(); }

/// Builds the targets of one role.
class RoleReader {
public:
    RoleReader(const Cluster& cluster, const RoleRules& rules)
        : m_cluster(cluster)
        , m_rules(rules)
    {
    }

    std::vector<TargetGroup> read()
    {
        if (m_rules.role == "node")
            each(m_cluster.nodes, &RoleReader::readNode);
        if (m_rules.role == "service")
            each(m_cluster.services, &RoleReader::readService);
        if (m_rules.role == "pod")
            each(m_cluster.pods, &RoleReader::readPod);
        each(m_cluster.ingresses, &RoleReader::readIngress);
        each(m_cluster.endpoints, &RoleReader::readEndpoints);
        each(m_cluster.endpointSlices, &RoleReader::readSlice);
        return std::move(m_out);
    }

private:
    void each(const Objects& objects, void (RoleReader::*read)(const json::Value&))
    {
        for (const auto& [key, object] : objects)
            if (!m_rules.waitingNamespaces.contains(key.nameSpace))
                (this->*read)(object);
    }

    /// Returns the labels for the object's namespace: its name and, if attach_metadata requests it, its metadata.
    MetaLabels inNamespace(const json::Value& object) const
    {
        MetaLabels labels;
        const std::string name = object["metadata"]["namespace"].text();
        if (const json::Value& nameSpace = find(m_cluster.namespaces, "", name);
            m_rules.attachesNamespace && !nameSpace.isNull())
            labels.addMetadata(nameSpace, "namespace");
        labels.set("namespace", name);
        return labels;
    }

    void addNode(const std::string& name, MetaLabels& labels) const
    {
        if (const json::Value& node = find(m_cluster.nodes, "", name); m_rules.attachesNode && !node.isNull())
            labels.addMetadata(node, "node");
    }

    void readNode(const json::Value& node)
    {
        static constexpr std::array<std::string_view, 6> order{
            "InternalIP", "InternalDNS", "ExternalIP", "ExternalDNS", "LegacyHostIP", "Hostname"};
        std::map<std::string, std::string> addresses; ///< the first of each type
        const json::Value& list = node["status"]["addresses"];
        for (std::size_t i = 0; i < list.size(); ++i)
            addresses.emplace(list.at(i)["type"].text(), list.at(i)["address"].text());
        MetaLabels labels;
        labels.addMetadata(node, "node");
        labels.set("node_provider_id", node["spec"]["providerID"].text());
        for (const auto& [type, address] : addresses)
            labels.set("node_address_" + labelNameOf(type), address);
        labels.setPlain("instance", node["metadata"]["name"].text());
        for (const std::string_view type : order)
            if (const auto address = addresses.find(std::string(type)); address != addresses.end()) {
                const json::Value& port = node["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"];
                m_out.push_back(labels.at(withPort(address->second, portIn(port))));
                return;
            }
    }

    void readService(const json::Value& service)
    {
        const json::Value& spec = service["spec"];
        const std::string type = spec["type"].text();
        MetaLabels labels = inNamespace(service);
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
            MetaLabels own = labels;
            own.set("service_port_name", port["name"].text());
            own.set("service_port_number", std::to_string(portIn(port["port"])));
            own.set("service_port_protocol", port["protocol"].text());
            m_out.push_back(own.at(withPort(key.name + "." + key.nameSpace + ".svc", portIn(port["port"]))));
        }
    }

    void readPod(const json::Value& pod)
    {
        const std::string ip = pod["status"]["podIP"].text();
        if (ip.empty()) // the pod is starting or was evicted
            return;
        MetaLabels labels = inNamespace(pod);
        labels.add(podLabels(pod));
        addNode(pod["spec"]["nodeName"].text(), labels);
        for (const Container& container : containersOf(pod, true)) {
            MetaLabels own = labels;
            own.add(containerLabels(container));
            own.set("pod_container_id", container.id);
            own.setFlag("pod_container_init", container.isInit);
            if (container.ports.empty())
                m_out.push_back(own.at(ip)); // relabelling can add a port
            for (const ContainerPort& port : container.ports) {
                own.add(portLabels(port));
                m_out.push_back(own.at(withPort(ip, port.number)));
            }
        }
    }

    void readIngress(const json::Value& ingress)
    {
        const json::Value& spec = ingress["spec"];
        MetaLabels labels = inNamespace(ingress);
        labels.addMetadata(ingress, "ingress");
        labels.set("ingress_class_name", spec["ingressClassName"].text());
        for (std::size_t i = 0; i < spec["rules"].size(); ++i) {
            const json::Value& rule = spec["rules"].at(i);
            const std::string host = rule["host"].text();
            labels.set("ingress_host", host);
            labels.set("ingress_scheme", isSecret(spec["tls"], host) ? "https" : "http");
            const json::Value& paths = rule["http"]["paths"];
            for (std::size_t j = 0; j < paths.size() || (j == 0 && rule["http"].isNull()); ++j) {
                const std::string path = paths.at(j)["path"].text();
                labels.set("ingress_path", path.empty() ? "/" : path);
                m_out.push_back(labels.at(host));
            }
        }
    }

    /// Returns true if the ingress's `tls` list covers `host`. The wildcard in "*.example.com" matches one DNS label.
    static bool isSecret(const json::Value& tls, const std::string& host)
    {
        const auto dot = host.find('.');
        const std::string wildcard = dot == std::string::npos ? host : "*" + host.substr(dot);
        for (std::size_t i = 0; i < tls.size(); ++i)
            for (std::size_t j = 0; j < tls.at(i)["hosts"].size(); ++j)
                if (const std::string known = tls.at(i)["hosts"].at(j).text(); known == host || known == wildcard)
                    return true;
        return false;
    }

    /// The pods that endpoints have referred to so far, with the ports that they used.
    using SeenPods = std::map<ObjectKey, std::set<std::uint16_t>>;

    /// Adds the labels of the pod that an endpoint refers to. As in Prometheus, the container port gets the endpoint's
    /// protocol, because a container may use one port number with two protocols, as DNS servers do.
    void addPodOf(const json::Value& reference, std::optional<std::uint16_t> port, const std::string& protocol,
        MetaLabels& labels, SeenPods& seen)
    {
        if (reference["kind"].text() != "Pod")
            return;
        const ObjectKey key{reference["namespace"].text(), reference["name"].text()};
        const json::Value& pod = find(m_cluster.pods, key.nameSpace, key.name);
        if (pod.isNull())
            return;
        labels.add(podLabels(pod));
        auto& ports = seen[key];
        if (!port)
            return;
        ports.insert(*port);
        for (const Container& container : containersOf(pod, m_rules.knowsInitContainers))
            for (const ContainerPort& own : container.ports)
                if (own.number == *port) {
                    addContainer(container, {own.number, own.name, protocol}, labels);
                    break;
                }
    }

    void addContainer(const Container& container, const ContainerPort& port, MetaLabels& labels) const
    {
        labels.add(containerLabels(container));
        labels.add(portLabels(port));
        if (m_rules.knowsInitContainers)
            labels.setFlag("pod_container_init", container.isInit);
    }

    /// Adds a target for each container port of these pods that no endpoint uses.
    void addOtherPorts(const SeenPods& seen, const MetaLabels& labels)
    {
        for (const auto& [key, ports] : seen) {
            const json::Value& pod = find(m_cluster.pods, key.nameSpace, key.name);
            const std::string ip = pod["status"]["podIP"].text();
            for (const Container& container : containersOf(pod, m_rules.knowsInitContainers))
                for (const ContainerPort& port : container.ports) {
                    if (ip.empty() || ports.contains(port.number))
                        continue;
                    MetaLabels own = labels;
                    own.add(podLabels(pod));
                    addContainer(container, port, own);
                    m_out.push_back(own.at(withPort(ip, port.number)));
                }
        }
    }

    void addService(const json::Value& object, const std::string& name, MetaLabels& labels) const
    {
        const json::Value& service = find(m_cluster.services, object["metadata"]["namespace"].text(), name);
        if (!service.isNull())
            labels.addMetadata(service, "service");
    }

    void readEndpoints(const json::Value& endpoints)
    {
        MetaLabels labels = inNamespace(endpoints);
        addService(endpoints, endpoints["metadata"]["name"].text(), labels);
        labels.addMetadata(endpoints, "endpoints");
        SeenPods seen;
        for (std::size_t i = 0; i < endpoints["subsets"].size(); ++i) {
            const json::Value& subset = endpoints["subsets"].at(i);
            for (std::size_t j = 0; j < subset["ports"].size(); ++j)
                for (const bool isReady : {true, false}) {
                    const json::Value& addresses = subset[isReady ? "addresses" : "notReadyAddresses"];
                    for (std::size_t k = 0; k < addresses.size(); ++k)
                        readAddress(addresses.at(k), subset["ports"].at(j), isReady, labels, seen);
                }
        }
        addOtherPorts(seen, labels);
    }

    void readAddress(
        const json::Value& address, const json::Value& port, bool isReady, MetaLabels labels, SeenPods& seen)
    {
        const json::Value& reference = address["targetRef"];
        labels.set("endpoint_port_name", port["name"].text());
        labels.set("endpoint_port_protocol", port["protocol"].text());
        labels.setFlag("endpoint_ready", isReady);
        labels.set("endpoint_address_target_kind", reference["kind"].text());
        labels.set("endpoint_address_target_name", reference["name"].text());
        labels.set("endpoint_node_name", address["nodeName"].text());
        labels.set("endpoint_hostname", address["hostname"].text());
        if (!address["nodeName"].isNull())
            addNode(address["nodeName"].text(), labels);
        else if (reference["kind"].text() == "Node")
            addNode(reference["name"].text(), labels);
        addPodOf(reference, portIn(port["port"]), port["protocol"].text(), labels, seen);
        m_out.push_back(labels.at(withPort(address["ip"].text(), portIn(port["port"]))));
    }

    void readSlice(const json::Value& slice)
    {
        MetaLabels labels = inNamespace(slice);
        labels.set("endpointslice_address_type", slice["addressType"].text());
        labels.addMetadata(slice, "endpointslice");
        addService(slice, slice["metadata"]["labels"]["kubernetes.io/service-name"].text(), labels);
        SeenPods seen;
        for (std::size_t i = 0; i < slice["endpoints"].size(); ++i) {
            const json::Value& endpoint = slice["endpoints"].at(i);
            for (std::size_t j = 0; j < slice["ports"].size(); ++j)
                for (std::size_t k = 0; k < endpoint["addresses"].size(); ++k)
                    readSliceAddress(endpoint["addresses"].at(k).text(), endpoint, slice["ports"].at(j), labels, seen);
        }
        addOtherPorts(seen, labels);
    }

    void readSliceAddress(const std::string& address, const json::Value& endpoint, const json::Value& port,
        MetaLabels labels, SeenPods& seen)
    {
        const json::Value& reference = endpoint["targetRef"];
        const auto number = port["port"].isNull() ? std::nullopt : std::optional(portIn(port["port"]));
        labels.set("endpointslice_port_name", port["name"].text());
        labels.set("endpointslice_port_protocol", port["protocol"].text());
        labels.set("endpointslice_port_app_protocol", port["appProtocol"].text());
        if (number)
            labels.set("endpointslice_port", std::to_string(*number));
        for (const char* const condition : {"ready", "serving", "terminating"})
            if (const bool* known = endpoint["conditions"][condition].boolean())
                labels.setFlag(std::string("endpointslice_endpoint_conditions_") + condition, *known);
        labels.set("endpointslice_endpoint_hostname", endpoint["hostname"].text());
        labels.set("endpointslice_endpoint_node_name", endpoint["nodeName"].text());
        labels.set("endpointslice_endpoint_zone", endpoint["zone"].text());
        labels.set("endpointslice_address_target_kind", reference["kind"].text());
        labels.set("endpointslice_address_target_name", reference["name"].text());
        labels.addTexts(endpoint["deprecatedTopology"], "endpointslice_endpoint_topology_",
            "endpointslice_endpoint_topology_present_");
        addNode(reference["kind"].text() == "Node" ? reference["name"].text() : endpoint["nodeName"].text(), labels);
        addPodOf(reference, number, port["protocol"].text(), labels, seen);
        m_out.push_back(labels.at(number ? withPort(address, *number) : address));
    }

    const Cluster& m_cluster;
    const RoleRules& m_rules;
    std::vector<TargetGroup> m_out;
};

} // namespace

std::vector<TargetGroup> targetsOf(const Cluster& cluster, const RoleRules& rules)
{
    return RoleReader(cluster, rules).read();
}

} // namespace halab::prometheus::kubernetes
