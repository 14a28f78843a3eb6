#pragma once

// The targets by name, for the table in target.cpp, and what several of them write.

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

/// The configuration files below conf/: all in one folder, or a folder for each server of a kind that differs.
void addConfiguration(const Plan& plan, Export& out);
/// "./conf", or "./conf/prometheus-2".
std::string configurationOf(const Fleet& fleet, std::size_t member);
/// The script that prints notifications.
void addReceiver(const Plan& plan, Export& out);

/// discovery_rights.cpp: whether Prometheus looks for targets in the cluster that it runs in.
bool discoversInCluster(const Plan& plan);
/// The roles that let it do so, for a service account that is made here if it is new. Empty if it needs none.
std::string discoveryRights(const Plan& plan, const std::string& account, bool isNew);

/// A file that is all new.
void addNew(Export& out, std::string path, std::string_view text, bool isScript = false);

/// The port on 127.0.0.1 where a server is reached that runs on this machine.
std::uint16_t localPort(const Plan& plan, const Fleet& fleet, std::size_t member);
/// The path of its own web address, where it has one: "/alertmanager".
std::string webPath(const Fleet& fleet);
/// Below which path its servers answer: probes, scrapes and commands have to ask there. Empty for most.
std::string servedPath(const Fleet& fleet);
/// How long samples stay: "15d", or 0 where only their size is limited.
std::string retentionTime(const Fleet& fleet);
/// The address that the user has for a server's page, behind a proxy say. Empty where that is only where it listens.
std::string ownUrl(const Fleet& fleet, std::size_t member);
/// The same, of all of them; empty where they differ.
std::string commonUrl(const Fleet& fleet);
/// Says that servers with an address each run with the same flags there.
void tellOwnUrls(const Plan& plan, Export& out);
/// All arguments but those for which the target has a line of its own; each as `line`, whose @A@ is the argument.
std::string otherArguments(const Fleet& fleet, std::string_view line, std::string (*quote)(std::string_view));

/// As an item of a list in YAML.
std::string quotedForYaml(std::string_view text);
/// The same, for a program that fills in variables by itself.
std::string quotedForCompose(std::string_view text);
std::string quotedForShell(std::string_view text);

/// "Two Prometheus servers and two Alertmanagers"
std::string serversInWords(const Plan& plan);
/// "On the other machine: machine-2.env." Empty if there is none.
std::string onOtherMachines(const Plan& plan, const std::string& ending);
/// "prometheus-1 prometheus-2"
std::string namesOf(const Fleet& fleet);
std::string namesOfAll(const Plan& plan);

/// How a target does what proves a pair. @NAME@ is a server, @N@ its number.
struct Commands {
    std::string up, run; ///< `run` stands before a command in a server
    std::string logs; ///< shows notifications; empty = the receiver is the user's
    std::string stop, start, reload;
    bool isCounted = true; ///< names end in numbers, so that a loop can have them
};
void addProofs(const Plan& plan, Export& out, const Commands& commands);

/// "alert add alertname=TryIt severity=page", for amtool.
std::string tryItCommand(const Plan& plan);

/// The same for pods that an operator makes. `name` is that of the Alertmanager resource.
void addOperatorsProofs(const Plan& plan, Export& out, const std::string& up, const std::string& name);

/// "1 2 3"
std::string numbersTo(std::size_t count);
/// Whether the names are prometheus-1, prometheus-2 and so on, so that a script can count.
bool areNumbered(const Fleet& fleet);
/// README.md, the last file of an export.
void addReadme(const Target& target, const Plan& plan, Export& out);

} // namespace halab::deploy
