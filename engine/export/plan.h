#pragma once

// The export plan: the servers to export, with their new names, machines, flags and configuration files. The plan is
// built once, and the selected target then renders it in its own format.

#include "base/result.h"
#include "base/time.h"
#include "check/address_book.h"
#include "deploy/edited_yaml.h"
#include "export/target.h"
#include "redact/redactor.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// The naming rules, folders and capabilities that differ between export targets.
struct Manner {
    /// Returns a server's host name in the exported configuration files. `number` starts at 1.
    std::function<std::string(Kind kind, const std::string& name, std::size_t number)> host;
    bool isCluster = false; ///< Servers are numbered pods, and all pods of a kind share their files.
    std::size_t membersLeast = 0; ///< A cluster of two or more Alertmanagers is enlarged to this size.
    std::string alertmanagerFolder = "/etc/alertmanager"; ///< Alertmanager's configuration folder.
    std::string secretsFolder = "secrets/"; ///< Relative to each program's configuration folder.
    std::string secretsPlace = "conf/secrets/"; ///< Where the user must create the secret files.
    /// Path prefix of notification templates. Empty if they are next to the configuration.
    std::string templatesFolder = {};
    /// Path prefix of file_sd target files. Empty if they are next to the configuration.
    std::string targetsFolder = {};
    /// The servers are managed by prometheus-operator.
    bool hasOperator = false;
    bool isForDebian = false; ///< Uses the packages of Debian 12 or later.
    bool hasReceiver = false; ///< Includes a container that prints notifications.
};

/// One Prometheus or Alertmanager in the export.
struct Member {
    const Server* server = nullptr; ///< The original server, or nullptr if the export adds this one.
    std::string name; ///< For example "prometheus-1".
    std::string host; ///< Host name under which the other servers reach it.
    /// Index into ExportPlan::machineAddresses. A machine has at most one server of each kind.
    std::size_t machine = 0;
};

/// The files that one server reads, with paths relative to its configuration folder. prometheus.yml or alertmanager.yml
/// comes last.
using ConfigFiles = std::vector<WrittenFile>;

/// All exported servers of one kind: the Prometheus servers or the Alertmanagers.
struct Fleet {
    Kind kind = Kind::Other;
    std::vector<Member> members = {};
    /// The user's flags, such as "--log.level=debug", in addition to those that the target sets.
    std::vector<std::string> arguments = {};
    std::vector<ConfigFiles> files = {}; ///< One shared set of files, or one set per member if they differ.

    std::size_t size() const { return members.size(); }
    bool empty() const { return members.empty(); }
    bool areFilesShared() const { return files.size() == 1; }
    const ConfigFiles& filesOf(std::size_t member) const { return files[areFilesShared() ? 0 : member]; }
    /// Returns the member on the machine with this index, or nullptr if there is none.
    const Member* on(std::size_t machine) const;
    /// Returns the value of `flag` in `arguments`, or `fallback` if it is not set.
    std::string argument(std::string_view flag, std::string_view otherwise) const;
};

/// Replaces a secret that the servers cannot read from a file.
inline constexpr std::string_view replaceMe = "REPLACE-ME";

/// Everything that an export target needs to write its files.
struct Plan {
    const Answers* answers = nullptr;
    Manner manner;
    redact::Redactor redactor; ///< Knows the secrets of the entire deployment.
    Fleet prometheus{.kind = Kind::Prometheus}, alertmanager{.kind = Kind::Alertmanager};
    bool isLab = false; ///< The source is a lab, whose intervals are shortened for teaching.
    std::string receiver; ///< Host name of the lab's notification receiver.
    /// Host names of the deployment's services other than Prometheus and Alertmanager.
    std::vector<std::string> neighbours;
    std::optional<lint::AddressBook> addresses; ///< Resolves the addresses that the servers used before the export.
    std::vector<std::string> machines;
    /// Name and zone of each machine in the lab's design, in the order of `machineAddresses`. The name is empty for a
    /// machine that the design does not have.
    std::vector<Placement> designed;
    /// Notes for the user: what was left out, what was changed, and which secrets to supply.
    std::vector<std::string> leftOut, changed, secrets;
    /// Names of the secret files that each program reads.
    std::vector<std::string> prometheusSecrets, alertmanagerSecrets;
    std::string heartbeatAlert = "Watchdog"; ///< The name of the user's heartbeat, or of the one that the export adds.
    bool hasOwnHeartbeat = false; ///< One of the user's exported rule files defines `heartbeatAlert`.
    std::string severity = "page"; ///< Severity label of generated alerts, chosen to match the user's routes.
    std::string stopAlert; ///< Name of the alert that fires when a Prometheus stops. Empty if nobody would be notified.

    std::size_t machineCount() const { return designed.size(); }
};

Manner mannerOf(const Target& target);
/// Returns a copy in which operator-managed servers have ordinary files and flags. See operated.cpp.
Deployment withoutOperator(const Deployment& deployment, bool isForChart);
Result<Plan> makePlan(
    const Deployment& deployment, const Manner& manner, const Answers& answers, redact::Redactor redactor);

// The steps of makeExportPlan().

/// Fills `group.arguments` with the flags that all members share and that the target's releases support. `isLab` means
/// that the cluster timings were shortened for teaching. See arguments.cpp.
void planArguments(Fleet& fleet, const Manner& manner, bool isLab, std::vector<std::string>& leftOut);
/// Assigns each server to a machine. Follows the lab's design, except that no machine gets two servers of one kind.
void planSeats(Plan& plan);
/// Reports the servers that moved and the machines that were renamed, compared with the lab's design.
void tellSeats(const Target& target, const Plan& plan, Export& out);
/// Returns topologySpreadConstraints for the group's pods, selected by program name and `labels`. Returns an empty
/// string unless the group spans several zones.
std::string zoneSpread(const Fleet& fleet, std::string_view labels, std::size_t indent);
/// Adapts the Prometheus configuration and rule files for the export, and stores them in `plan`.
Status planPrometheusFiles(const Deployment& deployment, Plan& plan);
/// Adapts the Alertmanager configuration and templates for the export, and stores them in `plan`.
Status planAlertmanagerFiles(const Deployment& deployment, Plan& plan);
/// Returns whether the longest peer wait in a cluster of this size is shorter than every group_interval of
/// `alertmanager`.
bool hasTimeFor(const Server& alertmanager, std::size_t members);
/// Reports services that the files refer to but the export lacks, and `localhost` addresses whose meaning changes.
void tellNeighbours(const Deployment& deployment, Plan& plan);
/// Returns the prometheus.yml `text` with DNS discovery of exported servers replaced by static targets.
std::string withoutLookups(const Deployment& deployment, const Plan& plan, const std::string& text);
/// Replaces secret settings by their `_file` variants, and relocates the files of existing ones. `ownFolder` is the
/// server's folder if servers have separate files. `displayName` names the file in messages.
Status moveSecretsToFiles(
    EditedYaml& file, Plan& plan, Kind kind, const std::string& ownFolder, const std::string& where);
/// Replaces the secrets in all flags by `secretPlaceholder`. Returns a note for the user about each such flag.
std::set<std::string> redactFlags(Deployment& deployment, redact::Redactor& redactor);
/// Replaces all remaining secrets in one of the user's files by `secretPlaceholder`.
void redactRemainingSecrets(Lines& lines, Plan& plan, const std::string& where);
/// Comments out settings that Debian's older releases do not support. `displayName` names the file in messages.
void leaveOutLaterKeys(Lines& lines, Plan& plan, Kind kind, const std::string& where);
/// Names of the external labels whose values differ between the Prometheus servers.
struct LabelsApart {
    std::set<std::string> replicas; ///< Distinguish servers that scrape the same targets. Must be dropped from alerts.
    std::set<std::string> sites; ///< Distinguish sites. Alerts keep these labels.
};
LabelsApart labelsApart(const Deployment& deployment, const std::vector<const Server*>& servers);
/// Returns the servers that have the same site labels as the first one.
std::vector<const Server*> ofFirstSite(const Deployment& deployment, const std::vector<const Server*>& servers);
/// Returns the name of an alert in `files` that fires when any one Prometheus stops, or an empty string.
std::string alertOfStops(const Plan& plan, const yaml::Node& configuration, const ConfigFiles& files);
/// Returns a PromQL selector for the `up` series of all Prometheus servers under this configuration.
std::string selectorOfServers(const Plan& plan, const yaml::Node& configuration);
/// Parameters of the generated self-monitoring rules.
struct Watch {
    std::size_t told = 0; ///< Number of Alertmanagers that the servers send alerts to.
    std::string servers = {}; ///< Result of prometheusUpSelector(). Empty if no PrometheusDown alert is needed.
    Duration holds{}; ///< How long a Prometheus must be down before the alert fires.
};
/// Returns the rule file with which the servers monitor each other. Omits the Watchdog if the user has a heartbeat.
std::string haRules(const Plan& plan, const Watch& watch);
/// Returns the severity that the deployment uses for alerts that page someone, for example "critical".
std::string severityIn(const Deployment& deployment);

// Helpers shared by the steps.

/// Returns the server's configuration file, or nullptr if its content is unavailable.
const File* mainFile(const Server& server);
/// Returns the files that the configuration `main` refers to, except secret files.
std::vector<const File*> filesNamedBy(const Server& server, const File& main);
/// Returns the exported path of a file or glob ("rules/*.yml"), relative to the folder of `main`. On Kubernetes, all
/// files are flattened into one folder.
std::string pathBeside(const Manner& manner, const File& main, const std::string& path);
/// Translates a server's original address into its exported one, such as "prometheus-1:9090". Returns an empty string
/// if `address` is not the web address of an exported server.
std::string addressThere(const Plan& plan, std::string_view address);
std::uint16_t webPort(Kind kind);

bool isReceiver(const Plan& plan, std::string_view url);

/// Returns whether the exported Alertmanagers send anything to the lab's receiver, even if only the heartbeat.
bool namesReceiver(const Plan& plan);
/// Returns whether notifications other than the heartbeat go to the lab's receiver.
bool notifiesReceiver(const Plan& plan);

/// Returns "both" if `count` is 2, otherwise "all".
std::string bothOrAll(std::size_t count);

/// The replacement text for the placeholder @name@.
struct Blank {
    std::string_view name;
    std::string text;
};
/// Replaces the @NAME@ placeholders in `text`. If a placeholder is alone on its line, a value that is empty or ends
/// with a newline replaces the entire line.
std::string fillBlanks(std::string_view text, const std::vector<Blank>& blanks);

} // namespace halab::deploy
