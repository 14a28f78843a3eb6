#pragma once

// The export plan: the servers to export, with their new names, machines, flags and configuration files. The plan is
// built once, and the selected target then renders it in its own format.

#include "base/result.h"
#include "base/time.h"
#include "deploy/yaml_editor.h"
#include "export/target.h"
#include "export/targets/selected_resources.h"
#include "lint/network/address_resolver.h"
#include "redact/redactor.h"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

using edit::operator/;

struct HeartbeatRouting;
struct SampleTargets;

/// The naming rules, folders and capabilities that differ between export targets.
struct PlatformTraits {
    /// True if the export is for Kubernetes. The servers are then numbered pods, and all replicas of a program share
    /// the same files.
    bool isKubernetes = false;
    /// The number of Alertmanagers to which the export enlarges a smaller cluster. A cluster from a lab is always
    /// enlarged. Any other cluster is enlarged only if its longest peer wait would stay below every group_interval. A
    /// single Alertmanager is never turned into a cluster.
    std::size_t minAlertmanagers = 0;
    std::string alertmanagerFolder = "/etc/alertmanager"; ///< Alertmanager's configuration folder.
    /// The folder from which a server reads its secret files. @PROGRAM@ stands for the program's name.
    std::string secretsFolder = "/run/secrets/";
    std::string name = {}; ///< The name of the export: the user's choice, or the target's default.
    std::string namePrefix = {}; ///< Starts the names of containers and plain Kubernetes objects. Empty by default.
    std::string nameSpace = {};
    std::string chartFullName = {}; ///< Starts the names of the chart's objects. Empty for the other targets.
    /// Path prefix of notification templates. Empty if they are next to the configuration.
    std::string templatesFolder = {};
    /// Path prefix of file_sd target files. Empty if they are next to the configuration.
    std::string targetsFolder = {};
    /// The servers are managed by prometheus-operator.
    bool hasOperator = false;
    bool isForDebian = false; ///< Uses the packages of Debian 12 or later.
    bool usesCompose = false;
    bool hasMachines = false; ///< The user installs the export on each of several machines.
    /// True if the export includes a test receiver: a container that prints the notifications it gets.
    bool hasTestReceiver = false;
    /// True if the bytes outside ASCII in a file name become hexadecimal digits, because dashes would make two names
    /// equal.
    bool encodesFileNames = false;

    bool isForChart() const { return !chartFullName.empty(); }
    /// Returns the value of app.kubernetes.io/instance on the pods. With the operator, it is the resource's name.
    std::string instanceOf(deploy::ServerKind kind) const;
    std::string statefulSetOf(deploy::ServerKind kind) const;
    /// Returns the labels that select only this export's pods of one program, as a YAML flow map.
    std::string selectorOf(deploy::ServerKind kind) const;
    std::string secretsFolderOf(deploy::ServerKind kind) const;
    /// Returns a server's name in the export. `preferred` is used except in Kubernetes. `index` starts at 0.
    std::string serverNameOf(deploy::ServerKind kind, const std::string& preferred, std::size_t index) const;
    /// Returns the host name by which the other servers reach the server with this name.
    std::string hostNameOf(deploy::ServerKind kind, const std::string& server) const;
};

/// One Prometheus or Alertmanager in the export.
struct PlannedServer {
    const deploy::DeployedServer* server = nullptr; ///< The original server, or nullptr if the export adds this one.
    std::string name; ///< The server's name in the export, such as "prometheus-1".
    /// The host by which the other exported servers reach this server: a name, or on Debian the machine's address.
    std::string host;
    /// The machine on which this server runs, as an index into ExportPlan::machineAddresses. A machine has at most one
    /// server of each kind.
    std::size_t machineIndex = 0;
    std::string designedName = {}; ///< Its name on a target that lets the user choose one.
    /// The machine that a design or an earlier export has chosen. Empty for any other server, because the export is
    /// meant to improve on an existing deployment's placement.
    deploy::ServerPlacement designedPlacement = {};
};

/// The files that one server reads, with paths relative to its configuration folder. prometheus.yml or alertmanager.yml
/// comes last.
using ConfigFiles = std::vector<ExportedFile>;

/// A file with TLS settings or passwords, and the flag that names it.
struct SecurityFileKind {
    std::string_view flag, name;
};
inline constexpr std::array<SecurityFileKind, 2> securityFileKinds{
    {{"web.config.file", "web"}, {"cluster.tls-config", "gossip"}}};

/// How the web port of a program is protected.
struct WebSecurity {
    bool hasTls = false;
    bool mayNeedCredentials = false; ///< Clients need a password or a certificate, or the settings are unknown.
    std::string clientYaml = {}; ///< The scheme, TLS settings and credentials with which Prometheus connects.

    bool isProtected() const { return hasTls || mayNeedCredentials; }
    std::string urlPrefix() const { return hasTls ? "https://" : "http://"; }
};

/// All exported servers of one kind: the Prometheus servers or the Alertmanagers.
struct ServerGroup {
    deploy::ServerKind kind = deploy::ServerKind::Other;
    std::vector<PlannedServer> members = {};
    ExportRelease release = {};
    std::size_t shardCount = 1; ///< The operator divides the targets among so many sets of replicas.
    /// The user's own flags, such as "--log.level=debug". They are added to the flags that the export sets for the
    /// chosen platform.
    std::vector<std::string> arguments = {};
    /// The servers' configuration files. Holds one shared set, or one set per server if their files differ.
    std::vector<ConfigFiles> files = {};
    std::vector<std::string> secretFiles = {}; ///< Names of the secret files that the program reads.
    WebSecurity web = {};
    /// For the operator: the content of the security files, by SecurityFileKind::name.
    yaml::Node securitySettings = {};
    /// For the operator: the spec fields that express the configuration and the flags.
    yaml::Node operatorFields = {};
    std::map<std::string, std::string> environment = {};
    std::map<std::string, std::string> resources = {}; ///< As in PlatformSettings.
    std::string volumeSize = {}, storageClass = {}; ///< For Kubernetes. An empty class is the cluster's default.

    std::size_t size() const { return members.size(); }
    bool empty() const { return members.empty(); }
    std::size_t replicaCount() const { return size() / shardCount; }
    /// Returns the "host:port" of a member's web port.
    std::string addressOf(const PlannedServer& member) const;
    bool areFilesShared() const { return files.size() == 1; }
    const ConfigFiles& filesOf(std::size_t member) const { return files[areFilesShared() ? 0 : member]; }
    /// Returns the member on the machine with this index, or nullptr if there is none.
    const PlannedServer* memberOnMachine(std::size_t machine) const;
    /// Returns the value of `flag` in `arguments`, or `fallback` if it is not set.
    std::string flagValue(std::string_view flag, std::string_view fallback) const;
};

/// Replaces a secret in the export if the servers cannot read that secret from a file. The user must fill in the real
/// value.
inline constexpr std::string_view secretPlaceholder = "REPLACE-ME";
/// Stands for "{{" in the values that the chart evaluates as a template.
inline constexpr std::string_view escapedHelmBraces = "{{`{{`}}";

/// A secret URL from ExportOptions, which the export writes to a file of its own.
struct GivenSecret {
    std::string path; ///< Below exportSecretsFolder.
    std::string url; ///< As in the options, so it may only name the file.
    /// What alertmanager.yml has in its place: the path at which the server reads the file. Debian 12 has no url_file,
    /// so there it is a dummy URL, which the installation replaces.
    std::string reference;
};

/// Rules that the export adds, and their unit tests for promtool.
struct AddedRules {
    std::string path; ///< Relative to the configuration folder.
    std::string text;
    std::string tests; ///< The content of a test file, without `rule_files`.
};

/// Everything that an export target needs to write its files.
struct ExportPlan {
    const ExportOptions* options = nullptr;
    PlatformTraits platform;
    /// Removes secrets from the exported files. It knows the secrets of the entire deployment.
    redact::Redactor redactor;
    ServerGroup prometheus{.kind = deploy::ServerKind::Prometheus},
        alertmanager{.kind = deploy::ServerKind::Alertmanager};
    bool isLab = false; ///< The source is a lab, whose intervals are shortened for teaching.
    bool hasLabNodes = false; ///< True if the source is a lab, even one with real intervals.
    ReleaseChoice inputReleases;
    std::string clusterName; ///< The value of the external label `cluster`, if the export adds that.
    std::string labReceiverHost; ///< Host name of the lab's notification receiver.
    /// Host names of the deployment's services other than Prometheus and Alertmanager.
    std::vector<std::string> otherServiceNames;
    /// Resolves the addresses that the servers used before the export.
    std::optional<lint::AddressResolver> originalAddresses;
    std::vector<std::string> machineAddresses, defaultMachineAddresses; ///< With and without those of the options.
    /// Name and zone of each machine in the lab's design, in the order of `machineAddresses`. The name is empty for a
    /// machine that the design does not have.
    std::vector<deploy::ServerPlacement> machinePlacements;
    std::vector<std::string> machineNames; ///< The machines' names as folder and file names, in the same order.
    std::vector<std::string> omissionNotes, changeNotes; ///< What was left out, and what was changed.
    std::vector<MissingValue> missingValues; ///< Without their places, which depend on the target's files.
    std::vector<GivenSecret> givenSecrets;
    std::set<std::string> secretPaths; ///< Those of all secret files in the export.
    /// The secret files that Helm must read into values of the chart, by the path of the value. The operator does not
    /// let Alertmanager read these from files.
    std::map<std::string, std::string> secretChartValues;
    bool usesNotificationUrl = false, usesHeartbeatUrl = false; ///< Whether a receiver got the URL of the options.
    /// The URLs at the lab's receiver that are still in the exported files, for notifications and for the heartbeat.
    std::set<std::string> labNotificationUrls, labHeartbeatUrls;
    KeptSelection selection; ///< For the operator's targets.
    /// The name of the always-firing heartbeat alert. The alert is either the user's own or added by the export.
    std::string heartbeatAlert = "Watchdog";
    bool hasOwnHeartbeat = false; ///< One of the user's exported rule files defines `heartbeatAlert`.
    bool addsHeartbeatRoute = false; ///< The export sends the heartbeat to a receiver of its own.
    std::vector<AddedRules> addedRules; ///< For each of `prometheus.files`. The text is empty if there are none.
    std::string severity = "page"; ///< Severity label of generated alerts, chosen to match the user's routes.
    /// Name of the alert that fires when a Prometheus stops. Empty if nobody would be notified.
    std::string prometheusDownAlert;

    std::size_t machineCount() const { return machinePlacements.size(); }
    ServerGroup& groupOf(deploy::ServerKind kind)
    {
        return kind == deploy::ServerKind::Prometheus ? prometheus : alertmanager;
    }
    /// Returns true if the chart's own monitors scrape the servers for the added rules. With shards, a fixed list does.
    bool usesChartMonitors() const { return platform.isForChart() && prometheus.shardCount == 1; }
    /// Returns a machine's address for use before a port: an IPv6 address is in brackets.
    std::string machineHost(std::size_t machine) const;
};

PlatformTraits platformTraitsOf(const ExportTarget& target, const ExportOptions& options = {});
/// Returns a copy of `deployment` in which servers managed by the Prometheus Operator have ordinary configuration files
/// and flags, and in which each retention is a flag. See operated.cpp.
Result<deploy::Deployment> withoutOperator(deploy::Deployment deployment);
Result<ExportPlan> makeExportPlan(const deploy::Deployment& deployment, const PlatformTraits& platform,
    const ExportOptions& options, redact::Redactor redactor);

ProjectSettings makeProjectSettings(const ExportTarget& target, const ExportPlan& plan, const SampleTargets& samples);

// The steps of makeExportPlan().

/// Fills `group.arguments` with the command-line flags to export. A flag is exported only if every server in the group
/// has it and the group's release supports it. If `isLab` is true, the cluster timing flags are dropped,
/// because they were shortened for teaching. See arguments.cpp.
void planArguments(
    ServerGroup& group, const PlatformTraits& platform, bool isLab, std::vector<std::string>& omissionNotes);
/// Assigns each server to a machine. Follows the lab's design, except that no machine gets two servers of one kind.
/// A machine keeps the address that it has in the input, or else gets an example address.
void assignMachines(ExportPlan& plan, const deploy::Deployment& input);
deploy::ServerPlacement placementOf(const deploy::DesignedServer& server);
/// Returns true for an address that the export has invented, and that the user must replace.
bool isExampleAddress(std::string_view address);
/// Adds notes to `out` on how the export's server placement differs from the lab's: which servers moved to another
/// machine, and which machines were renamed.
void reportPlacementChanges(const ExportTarget& target, const ExportPlan& plan, ExportResult& out);
/// Returns topologySpreadConstraints for the group's pods, which `selector` selects. Returns an empty
/// string unless the group spans several zones.
std::string zoneSpreadYaml(const ServerGroup& group, std::string_view selector, std::size_t indent);
/// Returns the number of zones that the group's servers have in the input.
std::size_t countZones(const ServerGroup& group);
/// Sets the group's resources, volume and environment variables. See sizing.cpp.
void planSizing(ExportPlan& plan, ServerGroup& group);
/// Sets `group.web`. Returns an error if the target cannot protect the servers as they are protected now.
Status planWebSecurity(ExportPlan& plan, ServerGroup& group);
/// Exports the server's security files: into `files` with their flags, or into ServerGroup::securitySettings.
/// `ownFolder` is as for moveSecretsToFiles().
Status addSecurityFiles(
    ExportPlan& plan, const deploy::DeployedServer& server, const std::string& ownFolder, ConfigFiles& files);
/// Sets ServerGroup::operatorFields. See operator_spec.cpp.
void planOperatorFields(ExportPlan& plan, ServerGroup& group);
/// Replaces a lab's scrape and evaluation intervals if they are too short for real servers. See scrape_timings.cpp.
Status applyProductionScrapeTimings(deploy::YamlEditor& file, const deploy::DeployedServer& server, ExportPlan& plan);
/// Adapts the Prometheus configuration and rule files for the export, and stores them in `plan`.
Status planPrometheusFiles(const deploy::Deployment& deployment, ExportPlan& plan);
/// Adapts the Alertmanager configuration and templates for the export, and stores them in `plan`.
Status planAlertmanagerFiles(const deploy::Deployment& deployment, ExportPlan& plan);
/// Returns whether the longest peer wait in a cluster of this size is shorter than every group_interval of
/// `alertmanager`.
bool peerWaitFitsGroupIntervals(const deploy::DeployedServer& alertmanager, std::size_t clusterSize);
/// Adds a missing value for each address that the export breaks: a service that is not exported, `localhost` if it now
/// means another container or machine, and a Kubernetes name outside its cluster.
void findDeadAddresses(const deploy::Deployment& deployment, ExportPlan& plan);
/// Points the lab's webhooks at the URLs of the options, and adds a route and a receiver for the heartbeat if it has
/// none. `ownFolder` is as for moveSecretsToFiles(). See webhooks.cpp.
Status connectWebhooks(
    deploy::YamlEditor& file, ExportPlan& plan, const HeartbeatRouting& routing, const std::string& ownFolder);
/// Returns true if the `url` or `url_file` of a webhook is what an earlier export wrote for its setting `earlierUrl`.
bool isEarlierUrl(const std::string& earlierUrl, const std::string& value);
/// Returns the name of the lab node that receives notifications, or "webhook" by default.
std::string findLabReceiver(const deploy::Deployment& deployment, const ExportPlan& plan);
/// Replaces dns_sd_configs with static targets if the DNS names resolve to exported servers. Takes the text of a
/// prometheus.yml, and returns the edited text.
std::string replaceDnsDiscovery(const ExportPlan& plan, const std::string& text);
/// Replaces inline secrets in `file` by the corresponding `*_file` settings. Also points existing `*_file` settings at
/// the export's secrets folder. `ownFolder` is this server's configuration folder, or empty if the servers share their
/// files.
Status moveSecretsToFiles(
    deploy::YamlEditor& file, ExportPlan& plan, deploy::ServerKind kind, const std::string& ownFolder);
/// Asks the user for a secret file with this `content`. Returns the path at which the server reads it. A number is
/// added to `name` if it is taken.
std::string requestSecretFile(ExportPlan& plan, deploy::ServerKind kind, const std::string& ownFolder, std::string name,
    const std::string& content);
/// Returns the GivenSecret::reference for `url`, or an empty string if the URL is no secret. `name` is for its file.
std::string storeIfSecret(
    ExportPlan& plan, const std::string& ownFolder, const std::string& name, const std::string& url);
/// Replaces the secrets in all flags by `secretPlaceholder`.
void redactFlags(deploy::Deployment& deployment, redact::Redactor& redactor);
/// Replaces all remaining secrets in one of the user's files by `secretPlaceholder`.
void redactRemainingSecrets(deploy::AnnotatedLines& lines, ExportPlan& plan, const std::string& path);
/// Comments out the settings and rules that `release` does not know, if it may lack any. `displayName` names the file
/// in messages. See unknown_settings.cpp.
void commentOutUnknownSettings(
    deploy::AnnotatedLines& lines, ExportPlan& plan, const ExportRelease& release, const std::string& displayName);
/// Names of the external labels whose values differ between the Prometheus servers.
struct DistinguishingLabels {
    /// Names of the external labels that tell apart servers with the same scrape targets. These labels must be dropped
    /// from alerts.
    std::set<std::string> replicas;
    std::set<std::string> sites; ///< Names of the external labels that tell sites apart. Alerts keep these labels.
};
DistinguishingLabels findDistinguishingLabels(
    const deploy::Deployment& deployment, const std::vector<const deploy::DeployedServer*>& servers);
/// Returns the `servers` that are at the same site as the first server. Sites are told apart by external labels.
std::vector<const deploy::DeployedServer*> serversOfFirstSite(
    const deploy::Deployment& deployment, const std::vector<const deploy::DeployedServer*>& servers);
/// Returns the name of an alert in `files` that notifies somebody when a Prometheus stops. Simulates the outage of each
/// server in turn. Returns an empty string if any of these outages goes unnoticed.
std::string findPrometheusDownAlert(const ExportPlan& plan, const yaml::Node& configuration, const ConfigFiles& files);
/// Identifies the series of a group's own servers.
struct ServerSeries {
    std::string matchers = {}; ///< The PromQL matchers, without braces, that select them.
    std::vector<model::Labels> labels = {}; ///< The target labels of each server.
};
ServerSeries findServerSeries(const ExportPlan& plan, const ServerGroup& group, const yaml::Node& configuration);
/// Parameters of the generated self-monitoring rules.
struct HaRuleOptions {
    std::size_t alertmanagerCount = 0; ///< Number of Alertmanagers that the servers send alerts to.
    ServerSeries prometheus = {}, alertmanager = {};
    bool needsDownAlert = false; ///< True if none of the user's rules reports a stopped Prometheus.
    bool hasRemoteWrite = false;
    Duration forDuration{}; ///< How long a Prometheus must be down before the alert fires.
};
/// Returns the rules with which the exported servers monitor each other, without a path. Omits the Watchdog alert if
/// the user's rules already have an always-firing heartbeat alert.
AddedRules renderHaRules(const ExportPlan& plan, const HaRuleOptions& options);
/// Returns the list of rule groups with which a release of the chart notices a stopped Prometheus.
AddedRules renderChartDownRule(const ExportPlan& plan);
bool isChartDownGroup(const yaml::Node& group); ///< Returns true for the group of that list.
/// Returns true if an export adds a rule of this name to watch the servers.
bool isAddedAlert(std::string_view name);
/// Guesses the severity that pages someone, for example "critical". Picks the most urgent value that the deployment
/// uses, or "page" if it uses none.
std::string findPagingSeverity(const deploy::Deployment& deployment);

// Helpers shared by the steps.

/// Returns "prometheus" or "alertmanager".
std::string programName(deploy::ServerKind kind);
/// Returns the parsed file that `flag` names, or nullptr if the flag is not set or the file is unavailable.
const deploy::ServerFile* fileNamedByFlag(const deploy::DeployedServer& server, std::string_view flag);
/// Returns the texts of a server's files other than its main configuration, for comparison with another replica.
std::map<std::string, std::string> auxiliaryFileTexts(const deploy::DeployedServer& server);
/// Returns the server's configuration file, or nullptr if its content is unavailable.
const deploy::ServerFile* mainConfigFile(const deploy::DeployedServer& server);
/// Returns the files that the configuration `main` refers to, except secret files.
std::vector<const deploy::ServerFile*> filesReferencedBy(
    const deploy::DeployedServer& server, const deploy::ServerFile& main);
/// Returns the exported path of a file or glob ("rules/*.yml"), relative to the folder of `main`. On Kubernetes, all
/// files are flattened into one folder.
std::string exportedRelativePath(
    const PlatformTraits& platform, const deploy::ServerFile& main, const std::string& path);
/// Translates a server's original address into its exported one, such as "prometheus-1:9090". Returns an empty string
/// if `address` is not the web address of an exported server.
std::string exportedAddress(const ExportPlan& plan, std::string_view address);
/// Returns the server of the input from which the export resolves addresses. One view for all replicas keeps a shared
/// file shared.
const deploy::DeployedServer& originalSender(const ExportPlan& plan);
std::uint16_t defaultWebPort(deploy::ServerKind kind);

bool isLabReceiverUrl(const ExportPlan& plan, std::string_view url);

/// Returns whether the exported Alertmanagers send anything to the lab's receiver, even if only the heartbeat.
bool usesLabReceiver(const ExportPlan& plan);
/// Returns whether notifications other than the heartbeat go to the lab's receiver.
bool notifiesLabReceiver(const ExportPlan& plan);

/// Returns "both" if `count` is 2, otherwise "all".
std::string bothOrAll(std::size_t count);

/// The replacement text for the placeholder @name@.
struct PlaceholderValue {
    std::string_view name;
    std::string text;
};
/// Replaces the @NAME@ placeholders in `text`. The entire line is replaced if the placeholder stands alone on it and
/// the value is empty or ends with a newline. An empty value thus removes the line.
std::string fillPlaceholders(std::string_view text, const std::vector<PlaceholderValue>& values);

} // namespace halab::exports
