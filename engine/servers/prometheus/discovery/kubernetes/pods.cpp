#include "prometheus/discovery/kubernetes/pods.h"

#include "base/letters.h"

#include <limits>

namespace halab::prometheus::kubernetes {

namespace {

std::string containerId(const json::Value& statuses, const std::string& name)
{
    for (std::size_t i = 0; i < statuses.size(); ++i)
        if (statuses.at(i)["name"].text() == name)
            return statuses.at(i)["containerID"].text();
    return {};
}

void addContainers(
    const json::Value& list, const json::Value& statuses, bool isInit, std::vector<DiscoveredContainer>& out)
{
    for (std::size_t i = 0; i < list.size(); ++i) {
        const json::Value& item = list.at(i);
        const std::string name = item["name"].text();
        DiscoveredContainer container{name, item["image"].text(), containerId(statuses, name), isInit, {}};
        const json::Value& ports = item["ports"];
        container.ports.reserve(ports.size());
        for (std::size_t j = 0; j < ports.size(); ++j)
            container.ports.push_back({toPortNumber(ports.at(j)["containerPort"]), ports.at(j)["name"].text(),
                ports.at(j)["protocol"].text()});
        out.push_back(std::move(container));
    }
}

std::string readyConditionStatus(const json::Value& conditions)
{
    for (std::size_t i = 0; i < conditions.size(); ++i)
        if (conditions.at(i)["type"].text() == "Ready")
            return lowerCase(conditions.at(i)["status"].text());
    return "unknown";
}

} // namespace

std::uint16_t toPortNumber(const json::Value& value)
{
    const double number = value.numberOr(0);
    const bool isPort = number > 0 && number <= std::numeric_limits<std::uint16_t>::max();
    return isPort ? static_cast<std::uint16_t>(number) : 0;
}

std::vector<DiscoveredContainer> containersOf(const json::Value& pod, bool includeInitContainers)
{
    std::vector<DiscoveredContainer> out;
    const json::Value &spec = pod["spec"], &status = pod["status"];
    addContainers(spec["containers"], status["containerStatuses"], false, out);
    if (includeInitContainers)
        addContainers(spec["initContainers"], status["initContainerStatuses"], true, out);
    return out;
}

MetaLabels podLabels(const json::Value& pod)
{
    const json::Value &metadata = pod["metadata"], &status = pod["status"];
    MetaLabels labels;
    labels.addMetadata(pod, "pod");
    labels.set("pod_ip", status["podIP"].text());
    labels.set("pod_host_ip", status["hostIP"].text());
    labels.set("pod_phase", status["phase"].text());
    labels.set("pod_ready", readyConditionStatus(status["conditions"]));
    labels.set("pod_node_name", pod["spec"]["nodeName"].text());
    labels.set("pod_uid", metadata["uid"].text());
    for (std::size_t i = 0; i < metadata["ownerReferences"].size(); ++i)
        if (const json::Value& owner = metadata["ownerReferences"].at(i); owner["controller"].boolOr(false)) {
            labels.set("pod_controller_kind", owner["kind"].text());
            labels.set("pod_controller_name", owner["name"].text());
            break;
        }
    return labels;
}

MetaLabels containerLabels(const DiscoveredContainer& container)
{
    MetaLabels labels;
    labels.set("pod_container_name", container.name);
    labels.set("pod_container_image", container.image);
    return labels;
}

MetaLabels portLabels(const DiscoveredPort& port)
{
    MetaLabels labels;
    labels.set("pod_container_port_name", port.name);
    labels.set("pod_container_port_number", std::to_string(port.number));
    labels.set("pod_container_port_protocol", port.protocol);
    return labels;
}

} // namespace halab::prometheus::kubernetes
