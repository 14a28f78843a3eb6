#pragma once

// The rollout of a patch as data. The platforms list typed actions, rollout_checks.h compares them with the patched
// deployment, and formatCommands() is the only function that turns them into shell.

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace halab::pairing {

/// Paths are relative to the folder of the last EnterFolder. A leading "~/" stands for the user's home folder.
namespace action {

using Words = std::vector<std::string>;

struct EnterFolder {
    std::string path;
};

/// Creates the data folder of a new server, with the owner and mode of the folder `model`. Leaves a folder alone that
/// has files, because HA Lab sees only its input.
struct MakeDataFolder {
    std::string path, model;
};

/// Creates a system user and its groups, unless they exist.
struct MakeAccount {
    std::string user;
    Words groups = {};
};

/// Installs Debian's packages without starting their units, which would run with the example configuration.
struct InstallPackages {
    Words names;
};

/// Puts one of the user's files where a server reads it. A replaced file keeps its owner and mode.
struct InstallFile {
    std::string source, path;
    bool isNew = false;
    bool isCopy = false; ///< If true, a new file gets the mode of `source`. Otherwise everybody can read it.
};

/// Reads a secret from the terminal into `path`, unless that file exists. Its folder is private, and git ignores it.
struct AskForSecret {
    std::string path;
};

/// Puts a secret where only `user` can read it. An empty user is root.
struct InstallSecret {
    std::string source, path, user;
};

/// Copies the unit of a Debian package to `path`.
struct CopyPackagedUnit {
    std::string unit, path;
};

struct RemoveFiles {
    Words paths;
};

/// Lets programs bind an address that the machine gets only later in its boot.
struct AllowLateAddress {
    static constexpr char settingsFile[] = "/etc/sysctl.d/60-halab-pair.conf";

    bool isIpv6 = false;
};

/// Prints the addresses that accept no TCP connection.
struct ProbeAddresses {
    std::vector<std::pair<std::string, std::uint16_t>> hostsAndPorts;
};

struct ControlUnits {
    enum class Verb { ReadUnitFiles, Start, Restart, Reload, Stop };

    Verb verb;
    Words units = {};
};

struct ControlServices {
    enum class Verb { List, Start, BuildAndStart, Recreate, BuildAndRecreate, Restart, Reload };

    Verb verb;
    Words files; ///< Empty if Compose finds the project's files by itself.
    Words services;
};

/// Removes the containers of services that the Compose project in the current folder no longer has. Volumes stay.
struct RemoveContainers {
    Words services;
};

/// Runs a command of the script that keeps two machines alike. See pair_script.h.
struct RunPairScript {
    std::string path, command;
};

struct RunAmtool {
    Words prefix; ///< The words that run a program beside the Alertmanager, such as those of `docker compose exec`.
    std::string url;
    Words arguments;
};

struct ApplyManifests {
    Words files = {};
    std::string kustomization = {}; ///< A folder, in place of `files`.
    bool rendersCharts = false; ///< True if the kustomization has `helmCharts`, which `kubectl apply -k` refuses.
    std::string nameSpace = {}; ///< Empty for that of the files, or the current one.
};

struct UpgradeRelease {
    Words valuesFiles;
};

struct RunKubectl {
    std::string nameSpace; ///< Empty for the current one.
    Words arguments;
};

/// Commits and pushes files, for a controller such as Flux or Argo CD.
struct CommitFiles {
    Words files;
    std::string message;
};

} // namespace action

using RolloutAction = std::variant<action::EnterFolder, action::MakeDataFolder, action::MakeAccount,
    action::InstallPackages, action::InstallFile, action::AskForSecret, action::InstallSecret, action::CopyPackagedUnit,
    action::RemoveFiles, action::AllowLateAddress, action::ProbeAddresses, action::ControlUnits,
    action::ControlServices, action::RemoveContainers, action::RunPairScript, action::RunAmtool, action::ApplyManifests,
    action::UpgradeRelease, action::RunKubectl, action::CommitFiles>;

struct RolloutStep {
    std::string text;
    std::vector<RolloutAction> actions = {};
    std::string machine = {}; ///< The address of the second machine, if the actions run there.
    bool startsServers = false;
};

/// Returns the text of a step, after the name of its machine if it has one.
std::string describeStep(const RolloutStep& step);
/// Returns the shell commands of a step. Each is one line.
std::vector<std::string> formatCommands(const RolloutStep& step);

} // namespace halab::pairing
