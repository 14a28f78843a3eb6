#pragma once

// The platform-independent model of the servers that a user runs. Readers build it from Compose files, scripts, systemd
// units, manifests and labs. Exports and lint rules use only this model.
//
// Assumptions are always marked: a value has an origin, a property may be Tristate::Unknown, and whatever a reader
// skips, truncates, assumes or cannot parse is a Gap (see gaps.h).

#include "deploy/gaps.h"
#include "deploy/platform_settings.h"
#include "settings/alertmanager_setup.h"
#include "settings/prometheus_setup.h"
#include "settings/source_value.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Starts the rule file that every export generates anew. A PrometheusRule loses this line, so the reader restores it.
inline constexpr std::string_view generatedRulesHeader = "# The pair watches itself. Written by the export";

/// Returns true if `group` is the rule group of that file.
bool isExportedRuleGroup(const yaml::Node& group);

enum class ServerKind { Prometheus, Alertmanager, Other };

struct Version {
    int major = 0, minor = 0, patch = 0;

    auto operator<=>(const Version&) const = default;
};

struct ServerFlag {
    std::string name; ///< The flag's name without leading dashes, such as "cluster.peer".
    SourceValue value;
    /// True if the flag is written with a single dash, as in "-config.file". Only the oldest releases accept this form.
    bool hasOneDash = false;

    /// Returns "--name=value", or "--name" if the value is empty.
    std::string argument() const { return "--" + name + (value.value.empty() ? "" : "=" + value.value); }
};

/// A file at the path where the server sees it.
struct ServerFile {
    std::string path; ///< The file's path as the server sees it, such as "/etc/prometheus/rules.yml".
    SourceDocument document;
    /// True if the file is mounted by itself rather than with its folder. The server then misses edits that replace the
    /// file.
    bool isMountedAlone = false;
    SourceLocation mountLocation;
};

/// A port that is reachable from outside the server's own network.
struct PublishedPort {
    std::uint16_t port = 0; ///< the port on which the server listens
    std::string address; ///< the external bind address; empty means every address of the machine
    std::uint16_t hostPort = 0; ///< The port to which clients outside the server's network connect. 0 if unknown.
    bool tcp = true, udp = false;
    SourceLocation location;
};

/// A further address of a lab node, from its `names`.
struct ServerAlias {
    std::string host;
    std::uint16_t port = 0, serverPort = 0; ///< The alias's port, and where it leads. Both are 0 for all ports.
    bool isMachineLocal = false; ///< True if only nodes on the same machine resolve it.
};

/// The data directory of a server.
struct ServerStorage {
    std::string path; ///< The path of the data directory, as the server's process sees it.
    /// A key that identifies the data directory: servers with equal keys write to the same directory. Empty if unknown.
    std::string identity;
    Tristate outlivesServer = Tristate::Unknown; ///< whether the data survives replacing the container or pod
    /// True if the data is in an anonymous volume. Compose reuses that volume when it recreates the container, but the
    /// data is lost after `docker compose down`.
    bool isAnonymousVolume = false;
    Tristate isNetworkFileSystem = Tristate::Unknown;
    SourceLocation location;
    std::string claimSize = {}, storageClass = {}; ///< From the Kubernetes claim. Each is empty if it is not set.
};

/// The failure domains of a server: its machine and its zone. Machine and zone names are unique only within
/// DeployedServer::site.
struct ServerPlacement {
    /// How the placement was determined.
    enum class Source {
        Files, ///< The deployment's files state where the server runs.
        /// A scheduler chooses the machine at run time. HA Lab assumes one placement that the deployment's files allow,
        /// and invents the machine and zone names.
        Scheduler,
        /// The machine was inferred from the address at which the server was queried. Different addresses may still
        /// belong to the same machine.
        Address,
        Design, ///< The machine and zone were set in a lab's cluster design.
    };

    std::string machine = {}, zone = {}; ///< The names of the server's machine and zone. Each is empty if unknown.
    Source source = Source::Files;
    /// True if the name in `zone` is invented, because the files require separate zones without naming them.
    bool isZoneAssumed = false;
    /// True if nothing prevents this server from running on the same machine as another server of its kind.
    bool mayShareMachine = false;
    std::string address = {}; ///< The IP address that a design gives the machine. May be empty.
};

/// How long a server may take to become ready before a Kubernetes probe restarts it.
struct StartupDeadline {
    Duration time{};
    std::string probe; ///< The Kubernetes probe that sets the deadline, such as "livenessProbe".
    SourceLocation location;
};

/// The environment variable that gives a server's zone on platforms without a concept of zones.
inline constexpr char zoneVariable[] = "AVAILABILITY_ZONE";

/// The syntax of the file that the user edits to change a server. For a rendered chart, that file holds Helm values.
enum class ServerSyntax { Other, Compose, Workload, Operator, StackChart, PrometheusChart, AlertmanagerChart };

/// One process, container or pod of a deployment.
struct DeployedServer {
    ServerKind kind = ServerKind::Other;
    std::string name; ///< The server's name within the deployment, such as "alertmanager-1".
    /// `name` without the qualifiers that tell the server from others of its name. Empty if it has none.
    std::string unqualifiedName;
    SourceLocation location;
    std::string image;
    std::optional<Version> version;

    std::vector<ServerFlag> flags;
    /// True if `flags` is known to list all of the server's command-line flags. False if the flags could not be read,
    /// or if an image, a wrapper or a template may add more.
    bool areFlagsKnown = true;
    bool receivesFlagsDirectly = true; ///< false if `flags` go to a wrapper, which may not pass them on unchanged
    bool isMainProcess = false; ///< True if the server is known to be the main process of its container or unit.
    std::map<std::string, SourceValue> environment;
    bool isEnvironmentKnown = true;
    std::vector<ServerFile> files;
    /// True if `files` is complete, so that a path which is not in it does not exist on the server.
    bool areFilesKnown = true;
    /// The files in the ConfigMaps and Secrets of the server's pod, also those that only an init container mounts.
    std::vector<SourceDocument> podFiles;
    bool isOperatorManaged = false; ///< an operator starts the server and adds its own flags
    /// The files that the Prometheus Operator would generate for this server. They are needed to run the server without
    /// the operator.
    std::vector<ServerFile> operatorGeneratedFiles = {};

    ServerStorage storage;
    PlatformSettings platform = {};
    std::vector<PublishedPort> publishedPorts;
    /// The ports through which peers can reach this Alertmanager's gossip listener, as set by a NetworkPolicy, a
    /// Service or a port mapping. Empty if access is not restricted.
    std::vector<PublishedPort> gossipIngressPorts;
    /// The NetworkPolicy that keeps a Prometheus from this Alertmanager's web port, by the name of the Prometheus.
    std::map<std::string, SourceLocation> blockedSenders = {};
    /// The networks of a Compose service, on which its names resolve. Empty if they are not all known.
    std::set<std::string> dockerNetworks = {};
    /// True if another container may share the server's network namespace, and listen on its other ports.
    bool mayHaveSidecars = false;
    /// The setting that makes the server listen only inside its pod, if no other container there could forward to it.
    std::optional<SourceLocation> localOnlySetting;
    /// Whether the server can detect its own gossip address without --cluster.advertise-address. Only an address that
    /// its peers can reach counts.
    Tristate detectsOwnAddress = Tristate::Unknown;
    bool needsPublishedPorts =
        false; ///< True for a container on a machine-local network. Other machines reach only its published ports.
    /// True if the deployment's files state the server's host names. If false, `names` may be incomplete.
    bool areNamesKnown = true;
    /// True if an alert is expected to fire when this server stops. False only in labs that define just the alerts
    /// needed for their lesson.
    bool expectsDownAlert = true;

    /// The name of the machine that hosts the server and its network. Empty if a scheduler, such as Kubernetes, chooses
    /// the machine.
    std::string machine;
    ServerPlacement placement = {};
    std::optional<StartupDeadline> startupDeadline = {};
    std::string site; ///< the scope in which names resolve: a Compose project, a cluster or a set of machines
    /// This server's host names, without ports. They resolve within `site`, such as a Compose project or a Kubernetes
    /// cluster. Servers on one machine may share names and differ by port.
    std::vector<std::string> names;
    /// For a container, those of `names` that denote its machine, and so lead only to its published ports.
    std::set<std::string> machineNames = {};
    /// The IP addresses of those of `names` that come from a hosts file or from extra_hosts.
    std::map<std::string, std::string> addressByName = {};
    std::set<std::string> extraHostNames = {}; ///< The names that this container resolves by its own hosts entries.
    std::vector<ServerAlias> aliases = {};
    /// The name of the workload resource that this server belongs to (see Deployment::resources). Empty for a
    /// standalone server.
    std::string resource;
    /// Identifies which shard of the targets this server scrapes. Servers of different shards are not replicas.
    std::string shard;

    // The configuration, parsed from the files or derived from an operator resource.
    std::optional<PrometheusSetup> prometheus;
    std::optional<AlertmanagerSetup> alertmanager;

    /// The unknown or assumed facts that were recorded while reading this server. Use gapsOf() for the complete list.
    std::vector<Gap> gaps = {};
    ServerSyntax syntax = ServerSyntax::Other;
    std::string subchartKey = {}; ///< If its chart is a dependency of the user's chart, the key of its values there.

    /// Returns the flag's value, or nullptr if the flag is not set. If the flag is repeated, the last value wins, as in
    /// the real programs.
    const SourceValue* flag(std::string_view flagName) const;
    std::vector<const SourceValue*> flagsNamed(std::string_view flagName) const;
    const ServerFile* file(std::string_view path) const;
    /// Returns the supported Alertmanager release closest to `version`, for parsing this server's files. Falls back to
    /// the newest release if the version is unknown or is not 0.x.
    const alertmanager::Traits& alertmanagerRelease() const;
    /// Sets `placement` to `machine` and to the zone in the server's environment.
    void setPlacementFromFiles();

    const std::string& baseName() const { return unqualifiedName.empty() ? name : unqualifiedName; }
    /// Appends `qualifier`, such as " on mon-1", to the name.
    void qualifyName(const std::string& qualifier)
    {
        unqualifiedName = baseName();
        name += qualifier;
    }
};

struct KubernetesWorkload;

/// Something that creates a number of equal servers: a StatefulSet, an operator resource or a service with replicas.
struct WorkloadResource {
    enum class AntiAffinity { Unknown, No, Preferred, Required };

    std::string name, site;
    ServerKind kind = ServerKind::Other;
    SourceLocation location;
    std::optional<int> replicas;
    AntiAffinity antiAffinity = AntiAffinity::Unknown; ///< whether the pods are kept on separate nodes
    /// Whether draining Kubernetes nodes may evict all of the workload's pods at once. No if a PodDisruptionBudget
    /// prevents that, or if the workload is a DaemonSet.
    Tristate mayBeDrainedTogether = Tristate::Unknown;
    bool isKubernetes = false;
    int pendingPods = 0; ///< The number of pods for which the placement rules leave no node.
    std::optional<SourceLocation> blockingBudget = {}; ///< A disruption budget that allows no eviction at all.
    std::optional<SourceValue> rejectedBudget = {}; ///< Why Kubernetes rejects a disruption budget for these pods.
    /// Set if manifests or Helm values describe the pods. See kubernetes_workload.h.
    std::shared_ptr<const KubernetesWorkload> kubernetes = {};
};

/// A Service, proxy or DNS name in front of several servers.
struct ServiceFrontend {
    /// How clients reach the servers: through a load balancer, or through a DNS name that resolves to every server's
    /// address.
    enum class Routing { LoadBalanced, AddressPerServer };

    std::vector<std::string> names;
    std::string site;
    Routing routing = Routing::LoadBalanced;
    Tristate hasSessionAffinity = Tristate::Unknown; ///< whether a client always reaches the same server
    /// Whether the Service's DNS name also resolves to servers that are not ready yet. Servers need this to find each
    /// other during startup.
    Tristate publishesNotReadyAddresses = Tristate::Unknown;
    std::vector<std::string> servers; ///< the names of the backends
    std::map<std::uint16_t, std::uint16_t> ports; ///< maps frontend ports to server ports; empty if they are the same
    SourceLocation location;
    bool isProxy = false; ///< True if it forwards requests to the servers' web ports, at whatever port they arrive.
    bool areServersKnown = false; ///< True if `servers` has all pods that the Service selects.
    bool arePortsKnown = false; ///< True if the Service has no other ports than `ports`.
};

/// A DNS domain whose direct children all appear in the files. For example, "alertmanager-3.alertmanager" cannot exist
/// if the Service "alertmanager" has two pods.
struct KnownDnsDomain {
    std::string name; ///< The domain name. An empty name stands for all host names without a dot.
    std::string site;
    /// True if the list of known host names in this domain is complete only for pod names, which end in a number. Other
    /// names may still exist. For example, "x.alertmanager" may be the Service x in the namespace "alertmanager".
    bool coversOnlyPodNames = false;
};

/// A setting that appears to take effect but does not.
struct IgnoredSetting {
    /// Why the setting has no effect.
    enum class Reason {
        NotReadByChart,
        DuplicateMapKey,
        NamespaceMatcher, ///< A route cannot match because of the matcher that the operator adds.
        RulesNotSelected,
        RuleListBesideMap, ///< kube-prometheus-stack reads only one of its two keys for rules.
        RefusedByOperator, ///< The operator rejects the whole configuration.
        NoScrapeSelector, ///< The operator writes an empty prometheus.yml.
        SecretWithoutKey, ///< The Secret `key` lacks alertmanager.yaml, so the operator uses its default.
        RouteWithoutReceiver, ///< The operator skips the AlertmanagerConfig `key`.
    };

    Reason reason = Reason::NotReadByChart;
    SourceValue key;
    std::string subject; ///< the server or alert that the setting was meant for
};

/// What a design says about a server, and the files of its export do not. Each text is empty if it is not known.
struct DesignedServer {
    std::string name, machine, zone, address;

    bool operator==(const DesignedServer&) const = default;
};

struct Deployment {
    bool isLab = false; ///< read from a lab, whose intervals are shortened for teaching
    bool hasRealIntervals = false; ///< True for a lab whose intervals and releases are meant for real servers.
    /// The name that the user gave to a cluster built in HA Lab, as a label value. Empty if there is none.
    std::string clusterName;
    std::vector<DeployedServer> servers;
    std::vector<WorkloadResource> resources;
    std::vector<ServiceFrontend> frontends;
    std::vector<IgnoredSetting> ignoredSettings;
    /// The sites (name resolution scopes, such as a Compose project) that may have more host names than the input files
    /// define.
    std::vector<std::string> sitesWithExternalNames;
    std::vector<KnownDnsDomain> knownDomains;
    /// Unknown or assumed facts that belong to no particular server, such as a script that may start a server, or an
    /// address that did not respond.
    std::vector<Gap> gaps = {};
    bool isRunning = false; ///< True if the deployment was read from running servers, not from files.
    /// Only for an export that was opened with its settings: by DeployedServer::name, and the addresses of the scrape
    /// targets that exist only in its lab.
    std::map<std::string, DesignedServer> designedServers = {};
    std::set<std::string> sampleTargets = {};

    std::vector<const DeployedServer*> serversOfKind(ServerKind kind) const;
    const DeployedServer* server(std::string_view name) const;
    /// Returns true if HA Lab has exported these files, so that their machines have the names of a design.
    bool isExport() const;
    /// Returns true if `name` may resolve to a host that the files do not define. The caller has already checked that
    /// `name` matches no server or frontend in `site`.
    bool mayResolveExternally(std::string_view site, std::string_view name) const;
};

} // namespace halab::deploy
