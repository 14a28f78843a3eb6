// Adds mocks for what the configurations refer to but was not read.

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "convert/mocks.h"
#include "convert/server_node.h"
#include "convert/translation/translation.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::convert::translation {

void DeploymentTranslator::assignWorkshopFiles(NodeSpec& prometheus) const
{
    auto nodes = m_nodes;
    const auto first = std::ranges::find(nodes, NodeKind::Prometheus, &NodeSpec::kind);
    const std::string defaultName(lab::kindOf(NodeKind::Prometheus).firstNodeName), actualName = first->name;
    // Otherwise the workshop's configuration would add a server of that name.
    if (!std::ranges::contains(nodes, defaultName, &NodeSpec::name))
        first->name = defaultName;
    prometheus.files = lab::workshopNode(NodeKind::Prometheus, nodes).files;
    for (auto& [path, text] : prometheus.files)
        replaceAll(text, "- " + first->name + ":", "- " + actualName + ":");
    prometheus.originalFiles = prometheus.files;
}

/// Adds mock nodes for the missing notification services and scrape targets. A mock that has a machine's
/// address is placed on that machine, so that it goes down when the machine does.
void DeploymentTranslator::addMocks()
{
    for (auto& [machine, missing] : m_missing) {
        std::erase_if(missing.targets, [](const auto& job) { return job.second.empty(); });
        auto nodes = makeReceiverMocks(missing.services, m_mockNaming, m_takenNames, m_notes);
        std::ranges::move(makeTargetMocks(missing.targets, m_takenNames, m_notes), std::back_inserter(nodes));
        for (NodeSpec& node : nodes) {
            node.machine = machine;
            // Nodes reach a mock directly, so it takes the place of its only proxy, too.
            if (const auto& proxies = m_proxyMachines[node.plays];
                machine.empty() && proxies.size() == 1 && !proxies.begin()->empty()) {
                node.machine = *proxies.begin();
                m_proxiedReceivers.insert(node.name);
            }
            m_nodes.push_back(std::move(node));
        }
    }
}

void DeploymentTranslator::addMissingNodes()
{
    addMocks();
    const auto addNode = [&](NodeKind kind) -> NodeSpec& {
        auto node = lab::workshopNode(kind, m_nodes);
        node.name = lab::claimNodeName(node.name, m_takenNames);
        node.isInvented = true;
        return m_nodes.emplace_back(std::move(node));
    };
    const auto hasKind = [&](NodeKind kind) { return std::ranges::contains(m_nodes, kind, &NodeSpec::kind); };
    if (!m_missingAlertmanagers.empty() && !hasKind(NodeKind::Receiver))
        addNode(NodeKind::Receiver);
    std::vector<std::string> peers;
    for (const std::string& address : m_missingAlertmanagers) {
        NodeSpec& node = addNode(NodeKind::Alertmanager);
        lab::addNodeAlias(node, lab::formatNodeAlias(node, endpointOf(address), node.webPort));
        peers.push_back(node.name + ":" + std::to_string(gossipPort));
        m_guesses.emplace_back(
            formatText(I18n::tr("The Alertmanager at “%1” was not read. %2 takes its place here, with HA Lab's "
                                "default configuration."),
                {address, node.name}));
        m_guesses.back().missingInput = formatText(I18n::tr("the files of the Alertmanager at %1"), {address});
    }
    for (NodeSpec& node : m_nodes)
        if (peers.size() > 1 && std::ranges::contains(peers, node.name + ":" + std::to_string(gossipPort)))
            setFlag(node, "cluster.peer", peers);
    for (const deploy::DeployedServer* server : m_input.deployment.serversOfKind(deploy::ServerKind::Prometheus))
        if (exports::mainConfigFile(*server) == nullptr)
            assignWorkshopFiles(*nodesOf(*server).front());
    if (hasKind(NodeKind::Prometheus))
        return;
    const std::string app = addNode(NodeKind::Target).name;
    m_notes.emplace_back(formatText(
        I18n::tr("No Prometheus was read, so %1 runs with HA Lab's default rules. Stop %2 to make an alert fire."),
        {addNode(NodeKind::Prometheus).name, app}));
}

} // namespace halab::convert::translation
