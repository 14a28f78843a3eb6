#pragma once

// Translates a deployment into lab nodes. The steps are in translation_servers.cpp (the servers that were read),
// translation_addresses.cpp (the addresses that they use) and translation_missing.cpp (mocks). from_deployment.cpp
// runs them.

#include "cluster/nodes/services.h"
#include "convert/cluster_nodes.h"
#include "convert/cluster_note.h"
#include "convert/translation/machine_mapping.h"
#include "lint/deployment_view.h"
#include "lint/linter.h"
#include "lint/server_facts.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::convert::translation {

using lab::NodeKind, lab::NodeSpec;

inline constexpr std::uint16_t gossipPort = 9094;

inline Endpoint endpointOf(const std::string& address)
{
    const auto parts = lint::parseHostAndPort(address);
    return {.host = parts.host, .port = parts.port};
}

/// What a server uses an address for.
enum class AddressPurpose { Gossip, Alerts, Scrape };

/// The result of resolving an address within the deployment, ordered from worst to best.
enum class AddressResolution {
    PortClosed, ///< The host exists, but the sender reaches no socket there.
    NoSuchHost, ///< No server has the host name.
    Unknown, ///< The address cannot be resolved, but may belong to a server outside the files that were read.
    Found,
};

inline deploy::DeploymentInput toDeploymentInput(deploy::Deployment deployment)
{
    deploy::DeploymentInput out;
    out.deployment = std::move(deployment);
    return out;
}

/// Holds the state of one translation from a deployment to ClusterNodes.
class DeploymentTranslator {
public:
    DeploymentTranslator(deploy::Deployment deployment, std::vector<lint::CheckFinding> findings, MockNaming naming)
        : m_input(toDeploymentInput(std::move(deployment)))
        , m_view(m_input)
        , m_findings(std::move(findings))
        , m_mockNaming(naming)
    {
    }

    /// Converts the deployment into lab nodes. The result's notes are in this order: the deployment's faults,
    /// `earlierNotes`, `guesses`, and the ways in which the lab differs from the deployment.
    Result<ClusterNodes> run(const ClusterNotes& earlierNotes, ClusterNotes guesses);

private:
    /// An address that a Prometheus uses but at which nothing listens.
    struct UnreachableAddress {
        const deploy::DeployedServer* from;
        deploy::SourceValue address;
        AddressPurpose purpose;
    };

    Status addServers();
    /// Returns the static target addresses that appear to refer to `configOnlyServer` in the Prometheus configurations.
    /// A config-only server is known only by its configuration file, so its own host names are unknown.
    std::vector<std::string> addressesOf(const deploy::DeployedServer& configOnlyServer) const;
    /// Returns the Prometheus servers' addresses for the peers of `server`, if it is the only Alertmanager that was
    /// read and seems to stand for all of them. Otherwise returns an empty list.
    std::vector<std::string> addressesOfUnreadPeers(const deploy::DeployedServer& server) const;
    /// Adds a copy of `node` for each instance that `server` represents.
    void addInstances(const deploy::DeployedServer& server, const NodeSpec& node);
    void connectAlerts(const deploy::DeployedServer& server);
    /// Cuts the links to the Alertmanagers at `address` that do not accept the alerts of `entry`.
    void blockRefusedAlerts(const deploy::DeployedServer& server, const deploy::AlertmanagerTargets& entry,
        const deploy::SourceValue& address);
    void connectScrapes(const deploy::DeployedServer& server);
    void connectAlertmanager(const deploy::DeployedServer& server);
    /// If the server's real peers are unknown, sets --cluster.peer of `node` to all members of the server's replica
    /// group.
    void assumePeers(const deploy::DeployedServer& server, NodeSpec& node);
    /// Blocks the gossip traffic to `server` that is also blocked in the deployment.
    void blockGossip(const deploy::DeployedServer& server);
    /// Adds a load balancer node if `address` is a single address in front of several Alertmanagers. Returns true if it
    /// added one.
    bool addBalancer(const deploy::DeployedServer& from, const deploy::SourceValue& address);
    /// Adds a note that an address with an unknown destination leads to `servers` in the lab.
    void addAddressGuess(
        const std::string& address, const std::vector<const deploy::DeployedServer*>& servers, AddressPurpose purpose);
    /// Resolves an address that the server `from` connects to. If the address belongs to a server of the deployment,
    /// adds it as an alias to the lab nodes that simulate that destination server.
    AddressResolution resolveAddress(const deploy::DeployedServer& from, const deploy::SourceValue& address,
        deploy::ServerKind serverKind, AddressPurpose purpose);
    /// Routes the connections that the server `from` makes to `endpoint`, so that they reach port `nodePort` of the lab
    /// node `node`.
    void routeToNode(
        NodeSpec& node, const deploy::DeployedServer& from, const Endpoint& endpoint, std::uint16_t nodePort);
    /// Records the external services, such as Slack, to which the server `from` sends notifications. The lab later
    /// imitates these services with mock nodes.
    void addServices(const deploy::DeployedServer& from, std::vector<lab::NotificationEndpoint> services);
    void addMocks();
    /// Gives a Prometheus node the default configuration files from lab::workshopNode(), adapted to the existing nodes.
    void assignWorkshopFiles(NodeSpec& prometheus) const;
    /// Adds mock nodes for notification services, scrape targets and Alertmanagers that the deployment refers to
    /// but does not define. If there is no Prometheus, also adds a Prometheus and a target, so that an alert can fire.
    void addMissingNodes();
    /// Publishes each server's web UI on its default port, or on the next free one.
    void publishWebPorts();
    /// Shortens a server's "host:port" aliases to "host" if they use only the server's own web or gossip port. Also
    /// drops invalid aliases.
    void simplifyAliases();
    /// Handles an address at which nothing answers in the real deployment. If possible, makes that address unreachable
    /// in the lab too. Adds a note that tells the user whether this worked.
    void keepUnreachable(const UnreachableAddress& unreachable);

    /// Returns the machine that the server `from` reaches at `host`, or an empty string if that is unknown. If `from`
    /// has several nodes, localhost counts as unknown, because each node has a different localhost.
    std::string machineAt(const deploy::DeployedServer& from, const std::string& host)
    {
        const bool isAmbiguous = lint::isLoopback(host) && nodesOf(from).size() > 1;
        return isAmbiguous ? std::string() : m_machines.resolveMachine(from, host);
    }

    std::vector<NodeSpec*> nodesOf(const deploy::DeployedServer& server)
    {
        std::vector<NodeSpec*> out;
        for (const std::size_t index : m_nodeIndices[&server])
            out.push_back(&m_nodes[index]);
        return out;
    }

    deploy::DeploymentInput m_input;
    lint::DeploymentView m_view;
    std::vector<lint::CheckFinding> m_findings;
    MockNaming m_mockNaming;
    std::vector<NodeSpec> m_nodes;
    /// The lab nodes that represent each deployed server, as indices into m_nodes. A server with an unknown replica
    /// count can have several nodes.
    std::map<const deploy::DeployedServer*, std::vector<std::size_t>> m_nodeIndices;
    /// m_takenNames holds the node names in use. m_servedAddresses holds the addresses that already have a lab node:
    /// either a load balancer, or a server known only from its configuration file.
    std::set<std::string> m_takenNames, m_servedAddresses;
    MachineMapping m_machines{m_input.deployment, m_takenNames};
    /// The notification services and scrape targets of one machine that do not exist in the lab. They need a mock
    /// node that simulates them.
    struct MissingEndpoints {
        std::vector<lab::NotificationEndpoint> services;
        /// The scrape targets that need a mock node, keyed by job name.
        std::map<std::string, std::vector<Endpoint>> targets;
    };
    /// The notification services and scrape targets that need a mock node, keyed by machine name. The key is empty
    /// if the machine is unknown.
    std::map<std::string, MissingEndpoints> m_missing;
    /// Addresses of Alertmanagers that are referenced but were not read.
    std::vector<std::string> m_missingAlertmanagers;
    std::vector<UnreachableAddress> m_unreachable;
    /// The working alert connections. Each entry holds a Prometheus and the name of a lab node that receives its
    /// alerts.
    std::set<std::pair<const deploy::DeployedServer*, std::string>> m_alertLinks;
    /// Notes for the user. m_faultNotes describes the deployment's faults. m_notes describes how the lab differs from
    /// the deployment.
    ClusterNotes m_faultNotes, m_notes;
    ClusterNotes m_guesses; ///< See ClusterNodes::guesses.
    /// The machines of the proxies through which each notification host is reached. An empty name stands for a direct
    /// connection or an unknown machine.
    std::map<std::string, std::set<std::string>> m_proxyMachines;
    std::set<std::string> m_proxiedReceivers;
};

} // namespace halab::convert::translation
