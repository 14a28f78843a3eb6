#pragma once

// Declares the writer function of each export target, for the table in target.cpp, and the helpers that they share.

#include "export/plan.h"
#include "export/target.h"

#include <string>
#include <string_view>

namespace halab::deploy {

void writeDocker(const Plan& plan, Export& out);
void writeCompose(const Plan& plan, Export& out);
void writeComposeTwoMachines(const Plan& plan, Export& out);
void writeDebian(const Plan& plan, Export& out);
void writeKubernetes(const Plan& plan, Export& out);
void writeOperator(const Plan& plan, Export& out);
void writeHelm(const Plan& plan, Export& out);

/// Adds the configuration files under conf/. Servers whose files differ get a subfolder each.
void addConfiguration(const Plan& plan, Export& out);
/// Returns the folder of a member's files: "conf" or "conf/prometheus-2".
std::string configurationOf(const Fleet& fleet, std::size_t member);
/// Adds the CGI script that prints notifications, if anything is sent to the lab's receiver.
void addReceiver(const Plan& plan, Export& out);

/// Returns whether Prometheus discovers targets in the Kubernetes cluster that it runs in.
bool discoversInCluster(const Plan& plan);
/// Returns the RBAC manifests that allow the service account to discover targets, or an empty string if none are
/// needed.
std::string discoveryRights(const Plan& plan, const std::string& account, bool isNew);

/// Adds a file that the export generates entirely, with explanations attached to its important lines.
void addNew(Export& out, std::string path, std::string_view text, bool isScript = false);

/// Returns the port on 127.0.0.1 at which a single-machine export publishes the member.
std::uint16_t localPort(const Plan& plan, const Fleet& fleet, std::size_t member);
/// Returns the path of the first member's --web.external-url, such as "/alertmanager", or an empty string.
std::string webPath(const Fleet& fleet);
/// Returns the path prefix of the group's HTTP endpoints, which probes, scrapes and commands must use. Usually empty.
std::string servedPath(const Fleet& fleet);
/// Returns the value for --storage.tsdb.retention.time. Defaults to "15d", or to "0" if only a size limit is set.
std::string retentionTime(const Fleet& fleet);
/// Returns the member's --web.external-url, for example that of a proxy. Returns an empty string if it is unset or only
/// names the server's own host.
std::string ownUrl(const Fleet& fleet, std::size_t member);
/// Returns the customExternalUrl() of all members, or an empty string if they differ.
std::string commonUrl(const Fleet& fleet);
/// Reports per-server external URLs as omitted, for targets on which all servers of a kind share their flags.
void tellOwnUrls(const Plan& plan, Export& out);
/// Formats the group's flags, except those that the target writes itself. Each quoted flag replaces @A@ in a copy of
/// `lineTemplate`.
std::string otherArguments(const Fleet& fleet, std::string_view line, std::string (*quote)(std::string_view));

/// Quotes `text` as a YAML scalar if necessary.
std::string quotedForYaml(std::string_view text);
/// Quotes like quotedForYaml(), and doubles each `$` so that Compose does not expand it.
std::string quotedForCompose(std::string_view text);
std::string quotedForShell(std::string_view text);

/// Returns a text such as "Two Prometheus servers and two Alertmanagers".
std::string serversInWords(const Plan& plan);
/// Returns a text such as "On the other machine: machine-2.env.", or an empty string if there is only one machine.
std::string onOtherMachines(const Plan& plan, const std::string& ending);
/// Returns the names separated by spaces: "prometheus-1 prometheus-2".
std::string namesOf(const Fleet& fleet);
std::string namesOfAll(const Plan& plan);

/// A target's shell command templates for the verification steps. @NAME@ is a server's name, and @N@ its number.
struct Commands {
    std::string up, run; ///< `execPrefix` runs the command that follows it inside a server.
    std::string logs; ///< Shows the notifications. Empty if they go to the user's own receiver.
    /// Stop one Prometheus, start it again, and reload the files on all servers.
    std::string stop, start, reload;
    bool isCounted = true; ///< Server names end in numbers, so a shell loop can generate them.
};
void addProofs(const Plan& plan, Export& out, const Commands& commands);

/// Returns the amtool arguments that send a test alert: "alert add alertname=TryIt severity=page".
std::string tryItCommand(const Plan& plan);

/// Adds the verification steps for operator-managed pods. `name` is the name of the Alertmanager resource.
void addOperatorsProofs(const Plan& plan, Export& out, const std::string& up, const std::string& name);

/// Returns the numbers from 1 to `count`: "1 2 3".
std::string numbersTo(std::size_t count);
/// Returns whether the names are prometheus-1, prometheus-2 and so on, so that a shell loop can generate them.
bool areNumbered(const Fleet& fleet);
/// Adds README.md. Must be called after all other files and notes have been added.
void addReadme(const Target& target, const Plan& plan, Export& out);

} // namespace halab::deploy
