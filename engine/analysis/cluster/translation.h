#pragma once

// Translates a deployment into lab nodes. The steps are in translation_servers.cpp (the servers that were read),
// translation_addresses.cpp (the addresses that they use) and translation_missing.cpp (stand-ins). from_deployment.cpp
// runs them.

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

/// What a server uses an address for.
enum class Errand { Gossip, Alerts, Scrape };

/// The result of resolving an address within the deployment, ordered from worst to best.
enum class Met {
    Closed, ///< A server has the host name but does not listen on the port.
    Nobody, ///< No server has the host name.
    Unknown, ///< The address may belong to a server that was not read.
    Found,
};

inline Reading readingOf(Deployment deployment)
{
    Reading out;
    out.deployment = std::move(deployment);
    return out;
}

/// Holds the state of one translation from a deployment to ClusterNodes.
class Translation {
public:
    Translation(Deployment deployment, std::vector<lint::Finding> findings)
        : m_reading(readingOf(std::move(deployment)))
        , m_view(m_reading)
        , m_findings(std::move(findings))
    {
    }

    /// Runs all steps. The result's notes list the faults first, then `earlierNotes`, then the differences that the
    /// translation introduced.
    Result<ClusterNodes> run(const std::vector<std::string>& known);

private:
    /// An address that a Prometheus uses but at which nothing listens.
    struct Closed {
        const Server* from;
        Text address;
        Errand errand;
    };

    Status addServers();
    /// Returns the addresses by which the Prometheus configurations refer to a server that is known only by its
    /// configuration file.
    std::vector<std::string> addressesOf(const Server& plain) const;
    /// Adds a copy of `node` for each instance that `server` represents.
    void addInstances(const Server& server, const NodeSpec& node);
    void connectAlerts(const Server& server);
    void connectScrapes(const Server& server);
    void connectAlertmanager(const Server& server);
    /// Makes all members of the server's group peers of `node`, if its real peers are unknown.
    void assumePeers(const Server& server, NodeSpec& node);
    /// Blocks the gossip traffic to `server` that is also blocked in the deployment.
    void blockGossip(const Server& server);
    /// Adds a load balancer node if `address` is a single address in front of several Alertmanagers. Returns true if it
    /// added one.
    bool addBalancer(const Server& from, const Text& address);
    /// Returns the servers of kind `serverKind` that an address refers to, or may refer to.
    std::vector<const Server*> serversAt(const lint::Reach& reach, const std::string& host, Kind wanted) const;
    /// Resolves an address that `from` uses. If a server of the deployment listens there, its nodes get the address as
    /// an alias.
    Met meet(const Server& from, const Text& address, Kind wanted, Errand errand);
    /// Makes `endpoint`, as seen by `from`, lead to `nodePort` of `node`.
    void name(NodeSpec& node, const Server& from, const Endpoint& place, std::uint16_t inside);
    /// Records the notification services of `from` that need a stand-in.
    void addServices(const Server& from, std::vector<lab::ServicePlace> services);
    void addStandIns();
    /// Gives a Prometheus the workshop's configuration, adapted to the existing nodes.
    void giveWorkshopFiles(NodeSpec& prometheus) const;
    /// Adds nodes for everything that is referenced but was not read, and those needed to make an alert fire.
    void addMissing();
    /// Publishes each server's web UI on its default port, or on the next free one.
    void addPublished();
    /// Replaces aliases that only repeat a node's own ports by the bare host name, and drops invalid ones.
    void tidyNames();
    /// Keeps an unreachable address unreachable in the lab if possible, and notes the fault.
    void keepClosed(const Closed& closed);

    /// Returns the machine that `host` means for `from`, or an empty string. If `from` has several nodes, localhost is
    /// a different machine for each.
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
    /// Indices into m_nodes. A server whose replica count is unknown can have several.
    std::map<const Server*, std::vector<std::size_t>> m_indexes;
    /// The node names in use, and the addresses that already lead to a configuration-only server or a load balancer.
    std::set<std::string> m_taken, m_answered;
    Machines m_machines{m_reading.deployment, m_taken};
    /// The services and targets on one machine that need a stand-in.
    struct Missing {
        std::vector<lab::ServicePlace> services;
        std::map<std::string, std::vector<Endpoint>> targets; ///< Keyed by job name.
    };
    std::map<std::string, Missing> m_missing; ///< Keyed by machine name, which is empty if the machine is unknown.
    std::vector<std::string> m_managers; ///< Addresses of Alertmanagers that are referenced but were not read.
    std::vector<Closed> m_closed;
    std::set<std::pair<const Server*, std::string>> m_told; ///< Pairs of a Prometheus and a node that its alerts reach.
    /// Notes on the deployment's faults, and on how the lab differs from it.
    std::vector<std::string> m_faults, m_notes;
};

} // namespace halab::deploy::translation
