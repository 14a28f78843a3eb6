#include "prometheus/discovery/docker_targets.h"

#include "host/address.h"
#include "prometheus/discovery/names.h"

#include <map>
#include <optional>
#include <string>

namespace halab::prometheus {

namespace {

using DockerLabels = std::vector<model::Labels::Pair>;

std::string dockerLabel(std::string_view name) { return "__meta_docker_" + std::string(name); }

void addTexts(const json::Value& texts, std::string_view prefix, DockerLabels& out)
{
    if (const auto* members = texts.object())
        for (const auto& [name, value] : *members)
            out.emplace_back(dockerLabel(prefix) + labelNameOf(name), value.text());
}

std::string boolText(const json::Value& value) { return value.boolOr(false) ? "true" : "false"; }

std::uint16_t portOf(const json::Value& value)
{
    constexpr double portMax = 65535;
    const double number = value.numberOr(0);
    return number > 0 && number <= portMax ? static_cast<std::uint16_t>(number) : 0;
}

/// Returns the labels of each network, by network ID.
std::map<std::string, DockerLabels> networkLabels(const json::Value& networks)
{
    std::map<std::string, DockerLabels> out;
    for (std::size_t i = 0; i < networks.size(); ++i) {
        const json::Value& network = networks.at(i);
        DockerLabels labels{{dockerLabel("network_id"), network["Id"].text()},
            {dockerLabel("network_name"), network["Name"].text()},
            {dockerLabel("network_scope"), network["Scope"].text()},
            {dockerLabel("network_internal"), boolText(network["Internal"])},
            {dockerLabel("network_ingress"), boolText(network["Ingress"])}};
        addTexts(network["Labels"], "network_label_", labels);
        out[network["Id"].text()] = std::move(labels);
    }
    return out;
}

/// Builds targets from the responses of the Docker API.
class DockerReader {
public:
    DockerReader(const json::Value& containers, const json::Value& networks, const DockerRules& rules)
        : m_containers(containers)
        , m_networks(networkLabels(networks))
        , m_rules(rules)
    {
    }

    std::vector<TargetGroup> read()
    {
        for (std::size_t i = 0; i < m_containers.size(); ++i)
            readContainer(m_containers.at(i));
        return std::move(m_out);
    }

private:
    void readContainer(const json::Value& container)
    {
        if (container["Names"].size() == 0)
            return;
        DockerLabels labels{{dockerLabel("container_id"), container["Id"].text()},
            {dockerLabel("container_name"), container["Names"].at(0).text()},
            {dockerLabel("container_network_mode"), container["HostConfig"]["NetworkMode"].text()}};
        addTexts(container["Labels"], "container_label_", labels);
        const json::Value& networks = networksOf(container);
        if (!networks.object())
            return;
        for (const auto& [name, network] : *networks.object()) {
            if (network.isNull())
                continue;
            readNetwork(container, network, labels);
            if (m_rules.takesFirstNetwork)
                return;
        }
    }

    /// Returns the container's networks, or those of the container whose network it shares.
    const json::Value& networksOf(const json::Value& container) const
    {
        constexpr int sharesMax = 16; ///< the references may form a cycle
        constexpr std::string_view sharing = "container:";
        const json::Value* of = &container;
        for (int i = 0; m_rules.followsSharedNetworks && i < sharesMax; ++i) {
            const std::string mode = (*of)["HostConfig"]["NetworkMode"].text();
            const json::Value* other = (*of)["NetworkSettings"]["Networks"].size() == 0 && mode.starts_with(sharing)
                ? find(mode.substr(sharing.size()))
                : nullptr;
            if (!other)
                break;
            of = other;
        }
        return (*of)["NetworkSettings"]["Networks"];
    }

    const json::Value* find(const std::string& id) const
    {
        for (std::size_t i = 0; i < m_containers.size(); ++i)
            if (m_containers.at(i)["Id"].text() == id)
                return &m_containers.at(i);
        return nullptr;
    }

    void readNetwork(const json::Value& container, const json::Value& network, DockerLabels labels)
    {
        const std::string ip = network["IPAddress"].text();
        labels.emplace_back(dockerLabel("network_ip"), ip);
        if (const auto known = m_networks.find(network["NetworkID"].text()); known != m_networks.end())
            labels.insert(labels.end(), known->second.begin(), known->second.end());
        bool hasPort = false;
        const json::Value& ports = container["Ports"];
        for (std::size_t i = 0; i < ports.size(); ++i) {
            const json::Value& port = ports.at(i);
            if (port["Type"].text() != "tcp")
                continue;
            hasPort = true;
            DockerLabels own = labels;
            own.emplace_back(dockerLabel("port_private"), std::to_string(portOf(port["PrivatePort"])));
            if (const auto published = portOf(port["PublicPort"]); published > 0) {
                own.emplace_back(dockerLabel("port_public"), std::to_string(published));
                own.emplace_back(dockerLabel("port_public_ip"), port["IP"].text());
            }
            add(Endpoint{ip, portOf(port["PrivatePort"])}.toString(), std::move(own));
        }
        if (hasPort)
            return;
        const bool isOnHost = container["HostConfig"]["NetworkMode"].text() == "host";
        add(isOnHost ? m_rules.hostNetworkingHost : Endpoint{ip, static_cast<std::uint16_t>(m_rules.port)}.toString(),
            std::move(labels));
    }

    void add(std::string address, DockerLabels labels)
    {
        m_out.push_back({{std::move(address)}, model::Labels::from(std::move(labels))});
    }

    const json::Value& m_containers;
    std::map<std::string, DockerLabels> m_networks;
    const DockerRules& m_rules;
    std::vector<TargetGroup> m_out;
};

} // namespace

std::vector<TargetGroup> dockerTargets(
    const json::Value& containers, const json::Value& networks, const DockerRules& rules)
{
    return DockerReader(containers, networks, rules).read();
}

} // namespace halab::prometheus
