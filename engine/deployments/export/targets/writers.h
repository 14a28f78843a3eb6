#pragma once

// Declares the writer function of each export target, for the table in target.cpp, and the helpers that they share.

#include "export/plan.h"
#include "export/target.h"

#include <functional>
#include <string>
#include <string_view>

namespace halab::exports {

void writeDocker(const ExportPlan& plan, ExportResult& out);
void writeCompose(const ExportPlan& plan, ExportResult& out);
void writeComposeTwoMachines(const ExportPlan& plan, ExportResult& out);
void writeDebian(const ExportPlan& plan, ExportResult& out);
void writeKubernetes(const ExportPlan& plan, ExportResult& out);
void writeOperator(const ExportPlan& plan, ExportResult& out);
void writeHelm(const ExportPlan& plan, ExportResult& out);

/// Adds the configuration files, each server's in its configFolderOf().
void addConfigFiles(const ExportPlan& plan, ExportResult& out);
/// Returns the export folder for the configuration files of the server at index `member` in `group`, such as "conf",
/// "conf/prometheus-2" or "machine-1/etc/prometheus".
std::string configFolderOf(const ExportPlan& plan, const ServerGroup& group, std::size_t member);
/// Returns the export folder for a server's secret files. `server` is used if the replicas have different files.
std::string secretsFolderInExport(const ServerGroup& group, const std::string& server);
/// Adds the CGI script that prints notifications, if anything is sent to the lab's receiver.
void addReceiverScript(const ExportPlan& plan, ExportResult& out);

/// Returns whether Prometheus discovers targets in the Kubernetes cluster that it runs in.
bool usesInClusterDiscovery(const ExportPlan& plan);
/// Returns the RBAC manifests that allow the service account to discover targets, or an empty string if none are
/// needed.
std::string discoveryRbacManifests(const ExportPlan& plan, const std::string& account, bool createAccount);

/// Adds a file that the export generates entirely, with explanations attached to its important lines.
void addGeneratedFile(ExportResult& out, std::string path, std::string_view text, bool isScript = false);
/// Adds a script that has no settings to explain.
void addScript(ExportResult& out, std::string path, std::string_view text);
std::string renderApplyScript(const ExportPlan& plan);

/// Returns the port on 127.0.0.1 at which a single-machine export publishes a server. `member` is the server's index in
/// `group`.
std::uint16_t localPort(const ExportPlan& plan, const ServerGroup& group, std::size_t member);
/// Returns the path part of --web.external-url for the first server in `group`, such as "/alertmanager". Returns an
/// empty string if there is no path.
std::string externalUrlPath(const ServerGroup& group);
/// Returns the path prefix of the group's HTTP endpoints, which probes, scrapes and commands must use. Usually empty.
std::string routePrefixOf(const ServerGroup& group);
/// Returns the flag with the member's own data folder if the export keeps that, or else an empty string. A path inside
/// a container or a lab means nothing on a machine.
std::string keptDataFlag(const ExportPlan& plan, const PlannedServer& member);
/// Returns the value for --storage.tsdb.retention.time. Defaults to "15d", or to "0" if only a size limit is set.
std::string retentionTime(const ServerGroup& group);
/// Returns the --web.external-url of the server at index `member`, for example the URL of a proxy. Returns an empty
/// string if the flag is unset or only names the server's own host.
std::string customExternalUrl(const ServerGroup& group, std::size_t member);
/// Returns the --web.external-url that all servers of `group` share. Returns an empty string if the URLs differ, are
/// unset, or only name the server's own host.
std::string sharedExternalUrl(const ServerGroup& group);
/// Returns true if a server has a customExternalUrl() that the others do not share.
bool hasDifferingExternalUrls(const ServerGroup& group);
/// Adds a note to `out` for each --web.external-url that is left out of the export because it differs between replicas.
/// Called for export platforms that give all servers of a kind the same flags.
void reportDifferingExternalUrls(const ExportPlan& plan, ExportResult& out);
/// Formats the command-line flags of the servers in `group`. Each flag is quoted with `quote` and replaces @A@ in a
/// copy of `lineTemplate`. Omits the flags that the export target, such as Compose, writes itself.
std::string formatExtraFlags(
    const ServerGroup& group, std::string_view lineTemplate, std::string (*quote)(std::string_view));

/// Returns the `resources` of a container or an operator resource.
std::string kubernetesResourcesYaml(const ServerGroup& group, std::size_t indent);
/// Returns the size and the storage class for the spec of a claim.
std::string claimSpecYaml(const ServerGroup& group, std::size_t indent);
/// The lines that set resources for Docker or systemd. They can use @SIZE@ ("16G"), and @CORES@ or @PERCENT@.
struct ResourceLineTemplates {
    std::string_view memoryLimit, memoryRequest, cpuLimit;
};
std::string formatResourceLines(const ServerGroup& group, const ResourceLineTemplates& templates);
/// Returns a copy of `lineTemplate` for each variable, with its name as @K@ and its value as @V@. No value needs
/// escaping.
std::string formatEnvironment(const ServerGroup& group, std::string_view lineTemplate);
/// Returns the mount of a server's secret files for Docker, "secrets/prometheus:/run/secrets:ro,z".
std::string secretsMount(const ServerGroup& group, const std::string& server);
/// Returns the lines that follow the other volumes of a Compose service: its secrets, resources and logging.
std::string composeServiceTail(const ServerGroup& group, const std::string& server);
/// Returns the top-level `name` of a compose file, or an empty string if the user has chosen none.
std::string composeProjectName(const ExportPlan& plan);

/// Quotes `text` as a YAML scalar if necessary.
std::string quotedForYaml(std::string_view text);
/// Quotes `text` as a YAML scalar if necessary, and doubles each `$` so that Compose does not expand it.
std::string quotedForCompose(std::string_view text);

/// Returns a text such as "Two Prometheus servers and two Alertmanagers".
std::string describeServerCounts(const ExportPlan& plan);
/// Returns the names separated by spaces: "prometheus-1 prometheus-2".
std::string joinMemberNames(const ServerGroup& group);

/// The secret file with the TLS settings and credentials for amtool or promtool.
inline constexpr std::string_view toolClientFileName = "http-client.yml";
/// The secret file with the same settings for curl, which replaces a promtool that cannot read them.
inline constexpr std::string_view curlOptionsFileName = "curl-options";
/// Returns true if the group's promtool cannot use TLS settings or credentials, although the servers need them.
bool needsCurl(const ServerGroup& group);
/// Returns a command that sends `query` to the first Prometheus. `execPrefix` is as in PlatformCommands.
std::string queryCommand(const ExportPlan& plan, const std::string& execPrefix, const std::string& query);

/// The shell commands with which a user verifies an export on one platform.
struct PlatformCommands {
    /// Runs the rest of the command inside a server. @NAME@ stands for its name, and @PROGRAM@ for its program.
    std::string execPrefix;
    /// The shell command that shows the received notifications. Empty if notifications go to the user's own receiver.
    std::string logs = {};
    /// Returns the command that stops the last server of a group, or starts it again.
    std::function<std::string(const ServerGroup& group, bool isRunning)> setLastServerRunning;
};
void addVerificationSteps(const ExportPlan& plan, ExportResult& out, const PlatformCommands& commands);

/// The commands that reload.sh needs. @NAME@ stands for a server's name.
struct ContainerCommands {
    std::string exec; ///< Runs its arguments inside the server, without a terminal.
    std::string logsSince; ///< Prints the server's log since @TIME@.
    /// Returns a shell word for the names of the group's servers, separated by spaces.
    std::function<std::string(const ServerGroup& group)> serversOnThisMachine;
};
/// Adds the step that sets the file modes, and reload.sh with its step.
void addContainerSteps(const ExportPlan& plan, ExportResult& out, const ContainerCommands& commands);
/// Returns the commands of Docker Compose, for services that have the names of the servers.
ContainerCommands composeCommands(const std::string& compose = "docker compose");

/// Returns the command that creates or updates the Secret with the group's secret files, for the operator's targets.
std::string storeSecretsCommand(const ExportPlan& plan, const ServerGroup& group);
/// Returns the labels of the rules and jobs of an `operator` export, as a YAML flow map.
std::string ownedObjectLabels(const ExportPlan& plan);
/// Returns "kubectl --namespace NAME ".
std::string kubectlPrefix(const ExportPlan& plan);
struct KubernetesCommands {
    std::string install; ///< Must fail rather than replace an object.
    std::string update, remove;
};
/// Adds the runbook's prerequisites and steps for a Kubernetes target, and selected-resources.yaml if it is needed.
void addKubernetesSteps(const ExportPlan& plan, ExportResult& out, const KubernetesCommands& commands);

/// Returns the text of RECIPES.md. `runbook` must have its verification steps.
std::string renderRecipes(const ExportPlan& plan, const Runbook& runbook);
/// Fills in the parts of the runbook that all targets share.
void completeRunbook(const ExportTarget& target, const ExportPlan& plan, Runbook& runbook);

} // namespace halab::exports
