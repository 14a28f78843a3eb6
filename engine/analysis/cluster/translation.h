#pragma once

// Makes the nodes of a lab of what a source was read into. Its steps stand in translation_servers.cpp (who was read),
// translation_addresses.cpp (whom they name) and translation_missing.cpp (who is played); of_deployment.cpp runs them.

#include "analysis/cluster/cluster_nodes.h"
#include "analysis/cluster/machines.h"
#include "check/linter.h"
#include "check/server_facts.h"
#include "check/view.h"
#include "cluster/nodes/services.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::deploy::translation {

using lab::NodeKind, lab::NodeSpec;

inline constexpr std::uint16_t gossipPort = 9094;

inline Endpoint endpointOf(const std::string& address)
{
    const auto parts = lint::hostAndPort(address);
    return {.host = parts.host, .port = parts.port};
}

/// What a server wants at an address.
enum class Errand { Gossip, Alerts, Scrape };

/// The worst first.
enum class Met {
    Closed, ///< a server has the name, and not the port
    Nobody, ///< has the name
    Unknown, ///< it may be somebody who was not read
    Found,
};

inline Reading readingOf(Deployment deployment)
{
    Reading out;
    out.deployment = std::move(deployment);
    return out;
}

class Translation {
public:
    Translation(Deployment deployment, std::vector<lint::Finding> findings)
        : m_reading(readingOf(std::move(deployment)))
        , m_view(m_reading)
        , m_findings(std::move(findings))
    {
    }

    /// Its notes are the faults, then `known`, then its own differences.
    Result<ClusterNodes> run(const std::vector<std::string>& known);

private:
    /// An address of a Prometheus at which nobody answers.
    struct Closed {
        const Server* from;
        Text address;
        Errand errand;
    };

    Status addServers();
    std::vector<std::string> addressesOf(const Server& plain) const;
    void addInstances(const Server& server, const NodeSpec& node);
    void connectAlerts(const Server& server);
    void connectScrapes(const Server& server);
    void connectAlertmanager(const Server& server);
    void assumePeers(const Server& server, NodeSpec& node);
    void blockGossip(const Server& server);
    bool addBalancer(const Server& from, const Text& address);
    std::vector<const Server*> serversAt(const lint::Reach& reach, const std::string& host, Kind wanted) const;
    Met meet(const Server& from, const Text& address, Kind wanted, Errand errand);
    void name(NodeSpec& node, const Server& from, const Endpoint& place, std::uint16_t inside);
    void addServices(const Server& from, std::vector<lab::ServicePlace> services);
    void addStandIns();
    void giveWorkshopFiles(NodeSpec& prometheus) const;
    void addMissing();
    void addPublished();
    void tidyNames();
    void keepClosed(const Closed& closed);

    /// Where one server stands for several nodes, its localhost is that of each.
    std::string machineAt(const Server& from, const std::string& host)
    {
        const bool isOfSeveral = lint::isLoopback(host) && nodesOf(from).size() > 1;
        return isOfSeveral ? std::string() : m_machines.at(from, host);
    }

    std::vector<NodeSpec*> nodesOf(const Server& server)
    {
        std::vector<NodeSpec*> out;
        for (const std::size_t index : m_indexes[&server])
            out.push_back(&m_nodes[index]);
        return out;
    }

    Reading m_reading;
    lint::View m_view;
    std::vector<lint::Finding> m_findings;
    std::vector<NodeSpec> m_nodes;
    std::map<const Server*, std::vector<std::size_t>> m_indexes; ///< several for one that nobody has counted
    std::set<std::string> m_taken, m_answered; ///< names of nodes; addresses of plain configurations
    Machines m_machines{m_reading.deployment, m_taken};
    /// What nobody has on one machine.
    struct Missing {
        std::vector<lab::ServicePlace> services;
        std::map<std::string, std::vector<Endpoint>> targets; ///< by their jobs
    };
    std::map<std::string, Missing> m_missing; ///< by machine; empty = none that is known
    std::vector<std::string> m_managers; ///< Alertmanagers that nobody has
    std::vector<Closed> m_closed;
    std::set<std::pair<const Server*, std::string>> m_told; ///< a Prometheus, and a node that its alerts reach
    std::vector<std::string> m_faults, m_notes;
};

} // namespace halab::deploy::translation
