#include "prometheus/discovery/docker_targets.h"

#include "host/address.h"
#include "prometheus/discovery/kubernetes/pods.h"
#include "prometheus/discovery/names.h"

#include <map>
#include <optional>
#include <string>

namespace halab::prometheus {

namespace {

using DockerLabels = std::vector<model::Labels::Pair>;

std::string dockerLabelName(std::string_view name) { return "__meta_docker_" + std::string(name); }

void addPrefixedLabels(const json::Value& texts, std::string_view prefix, DockerLabels& out)
{
    if (const auto* members = texts.object())
        for (const auto& [name, value] : *members)
            out.emplace_back(dockerLabelName(prefix) + sanitizeLabelName(name), value.text());
}

std::string boolText(const json::Value& value) { return value.boolOr(false) ? "true" : "false"; }

/// Returns the labels of each network, by network ID.
std::map<std::string, DockerLabels> networkLabels(const json::Value& networks)
{
    std::map<std::string, DockerLabels> out;
    for (std::size_t i = 0; i < networks.size(); ++i) {
        const json::Value& network = networks.at(i);
        DockerLabels labels{{dockerLabelName("network_id"), network["Id"].text()},
            {dockerLabelName("network_name"), network["Name"].text()},
            {dockerLabelName("network_scope"), network["Scope"].text()},
            {dockerLabelName("network_internal"), boolText(network["Internal"])},
            {dockerLabelName("network_ingress"), boolText(network["Ingress"])}};
        addPrefixedLabels(network["Labels"], "network_label_", labels);
        out[network["Id"].text()] = std::move(labels);
    }
    return out;
}

/// Builds targets from the responses of the Docker API.
class DockerTargetBuilder {
public:
    DockerTargetBuilder(const json::Value& containers, const json::Value& networks, const DockerTargetOptions& options)
        : m_containers(containers)
        , m_labelsByNetworkId(networkLabels(networks))
        , m_options(options)
    {
    }

    std::vector<TargetGroup> build()
    {
        for (std::size_t i = 0; i < m_containers.size(); ++i)
            addContainerTargets(m_containers.at(i));
        return std::move(m_targets);
    }

private:
    void addContainerTargets(const json::Value& container)
    {
        if (container["Names"].size() == 0)
            return;
        DockerLabels labels{{dockerLabelName("container_id"), container["Id"].text()},
            {dockerLabelName("container_name"), container["Names"].at(0).text()},
            {dockerLabelName("container_network_mode"), container["HostConfig"]["NetworkMode"].text()}};
        addPrefixedLabels(container["Labels"], "container_label_", labels);
        const json::Value& networks = networksOf(container);
        if (!networks.object())
            return;
        for (const auto& [name, network] : *networks.object()) {
            if (network.isNull())
                continue;
            addNetworkTargets(container, network, labels);
            if (m_options.matchFirstNetwork)
                return;
        }
    }

    /// Returns the Docker networks of `container`. If it uses another container's network (mode "container:…") and
    /// `followsSharedNetworks` is enabled, returns the other container's networks.
    const json::Value& networksOf(const json::Value& container) const
    {
        /// Limits how many "container:" network references are followed, because they may form a cycle.
        constexpr int hopsMax = 16;
        constexpr std::string_view sharedModePrefix = "container:";
        const json::Value* owner = &container;
        for (int i = 0; m_options.followsSharedNetworks && i < hopsMax; ++i) {
            const std::string mode = (*owner)["HostConfig"]["NetworkMode"].text();
            const json::Value* other =
                (*owner)["NetworkSettings"]["Networks"].size() == 0 && mode.starts_with(sharedModePrefix)
                ? findContainer(mode.substr(sharedModePrefix.size()))
                : nullptr;
            if (!other)
                break;
            owner = other;
        }
        return (*owner)["NetworkSettings"]["Networks"];
    }

    const json::Value* findContainer(const std::string& id) const
    {
        for (std::size_t i = 0; i < m_containers.size(); ++i)
            if (m_containers.at(i)["Id"].text() == id)
                return &m_containers.at(i);
        return nullptr;
    }

    void addNetworkTargets(const json::Value& container, const json::Value& network, DockerLabels labels)
    {
        const std::string ip = network["IPAddress"].text();
        labels.emplace_back(dockerLabelName("network_ip"), ip);
        if (const auto found = m_labelsByNetworkId.find(network["NetworkID"].text());
            found != m_labelsByNetworkId.end())
            labels.append_range(found->second);
        bool hasPort = false;
        const json::Value& ports = container["Ports"];
        for (std::size_t i = 0; i < ports.size(); ++i) {
            const json::Value& port = ports.at(i);
            if (port["Type"].text() != "tcp")
                continue;
            hasPort = true;
            DockerLabels targetLabels = labels;
            targetLabels.emplace_back(
                dockerLabelName("port_private"), std::to_string(kubernetes::toPortNumber(port["PrivatePort"])));
            if (const auto published = kubernetes::toPortNumber(port["PublicPort"]); published > 0) {
                targetLabels.emplace_back(dockerLabelName("port_public"), std::to_string(published));
                targetLabels.emplace_back(dockerLabelName("port_public_ip"), port["IP"].text());
            }
            addTarget(Endpoint{ip, kubernetes::toPortNumber(port["PrivatePort"])}.toString(), std::move(targetLabels));
        }
        if (hasPort)
            return;
        const bool usesHostNetwork = container["HostConfig"]["NetworkMode"].text() == "host";
        addTarget(usesHostNetwork ? m_options.hostNetworkingHost
                                  : Endpoint{ip, static_cast<std::uint16_t>(m_options.port)}.toString(),
            std::move(labels));
    }

    void addTarget(std::string address, DockerLabels labels)
    {
        m_targets.push_back({{std::move(address)}, model::Labels::from(std::move(labels))});
    }

    const json::Value& m_containers;
    std::map<std::string, DockerLabels> m_labelsByNetworkId;
    const DockerTargetOptions& m_options;
    std::vector<TargetGroup> m_targets;
};

} // namespace

std::vector<TargetGroup> dockerTargets(
    const json::Value& containers, const json::Value& networks, const DockerTargetOptions& options)
{
    return DockerTargetBuilder(containers, networks, options).build();
}

} // namespace halab::prometheus
