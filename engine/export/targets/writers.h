#pragma once

// Declares the writer function of each export target, for the table in target.cpp, and the helpers that they share.

#include "export/plan.h"
#include "export/target.h"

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

/// Adds the configuration files under conf/. Servers whose files differ get a subfolder each.
void addConfigFiles(const ExportPlan& plan, ExportResult& out);
/// Returns the export folder for the configuration files of the server at index `member` in `group`, such as "conf" or
/// "conf/prometheus-2".
std::string configFolderOf(const ServerGroup& group, std::size_t member);
/// Adds the CGI script that prints notifications, if anything is sent to the lab's receiver.
void addReceiverScript(const ExportPlan& plan, ExportResult& out);

/// Returns whether Prometheus discovers targets in the Kubernetes cluster that it runs in.
bool usesInClusterDiscovery(const ExportPlan& plan);
/// Returns the RBAC manifests that allow the service account to discover targets, or an empty string if none are
/// needed.
std::string discoveryRbacManifests(const ExportPlan& plan, const std::string& account, bool createAccount);

/// Adds a file that the export generates entirely, with explanations attached to its important lines.
void addGeneratedFile(ExportResult& out, std::string path, std::string_view text, bool isScript = false);

/// Returns the port on 127.0.0.1 at which a single-machine export publishes a server. `member` is the server's index in
/// `group`.
std::uint16_t localPort(const ExportPlan& plan, const ServerGroup& group, std::size_t member);
/// Returns the path part of --web.external-url for the first server in `group`, such as "/alertmanager". Returns an
/// empty string if there is no path.
std::string externalUrlPath(const ServerGroup& group);
/// Returns the path prefix of the group's HTTP endpoints, which probes, scrapes and commands must use. Usually empty.
std::string routePrefixOf(const ServerGroup& group);
/// Returns the value for --storage.tsdb.retention.time. Defaults to "15d", or to "0" if only a size limit is set.
std::string retentionTime(const ServerGroup& group);
/// Returns the --web.external-url of the server at index `member`, for example the URL of a proxy. Returns an empty
/// string if the flag is unset or only names the server's own host.
std::string customExternalUrl(const ServerGroup& group, std::size_t member);
/// Returns the --web.external-url that all servers of `group` share. Returns an empty string if the URLs differ, are
/// unset, or only name the server's own host.
std::string sharedExternalUrl(const ServerGroup& group);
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
/// Returns the mount of a server's secret files for Docker, "secrets/prometheus:/run/secrets:ro". `server` is used if
/// the replicas have different files.
std::string secretsMount(const ServerGroup& group, const std::string& server);
/// Returns the lines that follow the other volumes of a Compose service: its secrets and its resources.
std::string composeServiceTail(const ServerGroup& group, const std::string& server);
/// Returns the top-level `name` of a compose file, or an empty string if the user has chosen none.
std::string composeProjectName(const ExportPlan& plan);

/// Quotes `text` as a YAML scalar if necessary.
std::string quotedForYaml(std::string_view text);
/// Quotes `text` as a YAML scalar if necessary, and doubles each `$` so that Compose does not expand it.
std::string quotedForCompose(std::string_view text);
std::string quotedForShell(std::string_view text);

/// Returns a text such as "Two Prometheus servers and two Alertmanagers".
std::string describeServerCounts(const ExportPlan& plan);
/// Returns the names separated by spaces: "prometheus-1 prometheus-2".
std::string joinMemberNames(const ServerGroup& group);
std::string joinAllServerNames(const ExportPlan& plan);

/// The secret file with the TLS settings and credentials for amtool or promtool.
inline constexpr std::string_view toolClientFileName = "http-client.yml";
/// Returns amtool with the flags that connect it to the Alertmanager at `host`, and a trailing space.
std::string amtoolCommand(const ExportPlan& plan, const std::string& host);
/// Returns the amtool arguments that send a test alert: "alert add alertname=TryIt severity=page".
std::string testAlertArguments(const ExportPlan& plan);
inline constexpr std::string_view testAlertOutcome =
    "You get one notification for TryIt. The alert ends by itself after a few minutes, which can bring a second one.";

/// Templates of the shell commands with which a user verifies an export on one platform. @NAME@ stands for a server's
/// name, and @PROGRAM@ for its program.
struct PlatformCommands {
    std::string execPrefix; ///< Runs the rest of the command inside a server.
    /// The shell command that shows the received notifications. Empty if notifications go to the user's own receiver.
    std::string logs = {};
    std::string stop = {}, start = {}; ///< Stop one Prometheus, and start it again. Empty if that is not possible.
};
void addVerificationSteps(const ExportPlan& plan, ExportResult& out, const PlatformCommands& commands);
/// Adds the steps that stop the last Prometheus and start it again, if an alert would report that. They are for its
/// machine if `namesMachine` is set.
void addOutageSteps(const ExportPlan& plan, ExportResult& out, const std::string& stop, const std::string& start,
    bool namesMachine = false);
/// Returns the names of the machines that have a server of `group`.
std::vector<std::string> machinesOf(const ExportPlan& plan, const ServerGroup& group);
/// Adds the step that lets the containers read their secret files, if there are any.
void addContainerSecretsStep(const ExportPlan& plan, ExportResult& out, std::vector<std::string> machines = {});
/// Returns a command that sends SIGHUP from inside each container. After `docker kill`, Docker would no longer restart
/// them.
std::string containerReloadCommand(const std::string& execPrefix, const std::string& servers);
/// Returns "kubectl --namespace NAME ".
std::string kubectlPrefix(const ExportPlan& plan);
struct KubernetesCommands {
    std::string install; ///< Must fail rather than replace an object.
    std::string update, remove;
};
/// Adds the runbook's prerequisites and steps for a Kubernetes target, and selected-resources.yaml if it is needed.
void addKubernetesSteps(const ExportPlan& plan, ExportResult& out, const KubernetesCommands& commands);

/// Returns the numbers from 1 to `count`: "1 2 3".
std::string numberSequence(std::size_t count);
/// Returns true if the servers in `group` are named after their program and numbered from 1, such as prometheus-1 and
/// prometheus-2. A shell loop can then generate the names.
bool hasSequentialNames(const ServerGroup& group);
/// Fills in the parts of the runbook that all targets share.
void completeRunbook(const ExportTarget& target, const ExportPlan& plan, Runbook& runbook);

} // namespace halab::exports
