#pragma once

// Answers which socket an address reaches from a given server: a socket, nothing, or unknown. `halab check`, the
// simulated copy with its picture, and the export all ask this class.
//
// The host of an address leads to a network namespace or to a machine. A machine passes the port on to a container that
// publishes it, or to a server on its own network. The socket there must then be bound to the address of the arrival.

#include "deploy/deployment.h"
#include "lint/network/machine_addresses.h"
#include "lint/network/resolved_address.h"
#include "lint/server_facts.h"
#include "settings/exporters.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::lint {

class AddressResolver {
public:
    /// `deployment` must outlive this object, and must not change.
    explicit AddressResolver(const deploy::Deployment& deployment);

    /// Resolves an address such as "alertmanager-1:9093" from the configuration or flags of the server `from`. Of the
    /// servers behind a Service or at localhost, selects those of `wantedKind`.
    ResolvedAddress resolve(
        const deploy::DeployedServer& from, const deploy::SourceValue& address, deploy::ServerKind wantedKind) const;

    /// Returns the servers of `kind` that an address with an unknown `host` most likely means. This is a guess.
    std::vector<const deploy::DeployedServer*> guessServers(
        const ResolvedAddress& resolved, const std::string& host, deploy::ServerKind kind) const;

    /// Returns the Prometheus or Alertmanager whose web port `address` is meant for, whether or not `from` reaches it.
    /// Returns nullptr if there is none, or if a Service or proxy stands in between.
    const deploy::DeployedServer* findIntendedServer(
        const deploy::DeployedServer& from, const std::string& address) const;

    /// Returns a function that calls findIntendedServer(). It must not outlive this object or `from`.
    deploy::ServerLookup makeServerLookup(const deploy::DeployedServer& from) const;

    /// Returns an identifier for the group of connected sites that `server` belongs to. Two sites are connected if a
    /// peer, Alertmanager or scrape address in one leads to a server in the other.
    std::string_view siteGroupOf(const deploy::DeployedServer& server) const;

private:
    using Servers = std::vector<const deploy::DeployedServer*>;
    using SiteAndName = std::pair<std::string_view, std::string_view>;

    /// The parameters of resolve(), with the address parsed.
    struct Request {
        const deploy::DeployedServer& from;
        std::string host;
        std::uint16_t port = 0;
        deploy::ServerKind wantedKind = deploy::ServerKind::Other;
    };

    ResolvedAddress resolveHost(const Request& request) const;
    std::optional<ResolvedAddress> resolveAlias(const Request& request) const;
    ResolvedAddress resolveLoopback(const Request& request) const;
    std::optional<ResolvedAddress> resolveFrontend(const Request& request) const;
    /// Resolves a host that is the own name of these containers, pods or lab nodes.
    ResolvedAddress resolveOwnName(const Request& request, const Servers& named) const;
    /// Resolves a host that denotes the machine of `onMachine`. The result has no servers if none has the port.
    ResolvedAddress resolveOnMachine(const Request& request, const Servers& onMachine) const;
    /// Returns what a connection reaches that arrives at `port` of the server's network namespace. `arrival` is the
    /// address at which it arrives, or empty for the server's own one.
    ResolvedAddress connect(const Request& request, const deploy::DeployedServer& server, std::string_view arrival,
        std::uint16_t port) const;
    /// Returns whether the Service in the name of a pod, such as "pod-0.service", selects that pod.
    deploy::Tristate isSelectedByItsService(const Request& request, const deploy::DeployedServer& pod) const;

    /// Returns true if `host` may exist outside the deployment's files. Called for hosts that match no server in
    /// `site`.
    bool mayBeExternalHost(const std::string& site, const std::string& host) const;
    /// Returns true if `host` is an unqualified pod name, such as "alertmanager-0", and the files define a Service for
    /// that pod. Such a name resolves only with the Service's name appended.
    bool isBarePodName(const std::string& site, const std::string& host) const;
    void groupConnectedSites();

    const deploy::Deployment& m_deployment;
    MachineAddresses m_machines;
    std::multimap<SiteAndName, const deploy::DeployedServer*> m_serversByHostName;
    /// The host names as the servers spell them, by site and lower-case name. DNS ignores case, and so does Docker's.
    std::map<std::pair<std::string_view, std::string>, std::string_view> m_spellings;
    std::multimap<std::string_view, std::pair<const deploy::DeployedServer*, const deploy::ServerAlias*>> m_aliases;
    std::multimap<SiteAndName, const deploy::ServiceFrontend*> m_frontendsByHostName;
    std::map<std::string_view, const deploy::DeployedServer*> m_serversByName;
    std::multimap<std::string_view, const deploy::DeployedServer*> m_serversBySite;
    /// A site without an entry is a group of its own.
    std::map<std::string_view, std::string_view> m_siteGroups;
    /// Caches the results of mayBeExternalHost(), by site and host name.
    mutable std::map<std::pair<std::string, std::string>, bool> m_externalHostCache;
};

} // namespace halab::lint
