// Adds stand-ins for what the configurations refer to but was not read.

#include "analysis/cluster/server_node.h"
#include "analysis/cluster/stand_ins.h"
#include "analysis/cluster/translation.h"
#include "base/text.h"
#include "base/words.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::deploy::translation {

void Translation::giveWorkshopFiles(NodeSpec& prometheus) const
{
    auto nodes = m_nodes;
    const auto first = std::ranges::find(nodes, NodeKind::Prometheus, &NodeSpec::kind);
    const std::string usual(lab::kindOf(NodeKind::Prometheus).firstName), own = first->name;
    // Otherwise the workshop's configuration would add a server of that name.
    if (std::ranges::find(nodes, usual, &NodeSpec::name) == nodes.end())
        first->name = usual;
    prometheus.files = lab::workshopNode(NodeKind::Prometheus, nodes).files;
    for (auto& [path, text] : prometheus.files)
        replaceAll(text, "- " + first->name + ":", "- " + own + ":");
    prometheus.originalFiles = prometheus.files;
}

/// A stand-in at a machine's address is placed on that machine, so that it fails with it.
void Translation::addStandIns()
{
    for (auto& [machine, missing] : m_missing) {
        std::erase_if(missing.targets, [](const auto& job) { return job.second.empty(); });
        auto nodes = receiversFor(missing.services, m_taken, m_notes);
        std::ranges::move(targetsFor(missing.targets, m_taken, m_notes), std::back_inserter(nodes));
        for (NodeSpec& node : nodes) {
            node.machine = machine;
            m_nodes.push_back(std::move(node));
        }
    }
}

void Translation::addMissing()
{
    addStandIns();
    const auto add = [&](NodeKind kind) -> NodeSpec& {
        auto node = lab::workshopNode(kind, m_nodes);
        node.name = nodeName(node.name, m_taken);
        return m_nodes.emplace_back(std::move(node));
    };
    const auto has = [&](NodeKind kind) { return std::ranges::find(m_nodes, kind, &NodeSpec::kind) != m_nodes.end(); };
    if (!m_managers.empty() && !has(NodeKind::Receiver))
        add(NodeKind::Receiver);
    std::vector<std::string> peers;
    for (const std::string& address : m_managers) {
        NodeSpec& node = add(NodeKind::Alertmanager);
        addName(node, nameWithPort(node, endpointOf(address), node.webPort));
        peers.push_back(node.name + ":" + std::to_string(gossipPort));
        m_notes.push_back(filled(Words::tr("The Alertmanager at “%1” was not read. %2 takes its place here, with the "
                                           "workshop's configuration."),
            {address, node.name}));
    }
    for (NodeSpec& node : m_nodes)
        if (peers.size() > 1 && std::ranges::find(peers, node.name + ":" + std::to_string(gossipPort)) != peers.end())
            setFlag(node, "cluster.peer", peers);
    for (const Server* server : m_reading.deployment.ofKind(Kind::Prometheus))
        if (mainFile(*server) == nullptr)
            giveWorkshopFiles(*nodesOf(*server).front());
    if (has(NodeKind::Prometheus))
        return;
    const std::string app = add(NodeKind::Target).name;
    m_notes.push_back(filled(
        Words::tr("No Prometheus was read, so %1 runs with the workshop's rules. Stop %2 to make an alert fire."),
        {add(NodeKind::Prometheus).name, app}));
}

} // namespace halab::deploy::translation
