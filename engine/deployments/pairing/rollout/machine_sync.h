#pragma once

// What a second machine needs from the first. The platforms derive it from the patched files, rollout_checks.h checks
// it, and pair_script.h turns it into the owner's script.

#include "deploy/deployment.h"

#include <set>
#include <string>
#include <vector>

namespace halab::pairing {

/// A path on a machine is absolute, starts with "~/", or is relative to the script's folder. On the second machine,
/// that folder is `secondMachineFolder` in the user's home folder.
inline constexpr char secondMachineFolder[] = "pair";

struct SyncedPath {
    enum class Kind {
        ServerFile, ///< A file or folder that a server reads. It keeps its owner and mode.
        LoginFile, ///< A file or folder that Compose reads. It belongs to the user who logs in.
        UnitFile, ///< A file that a unit reads only when it starts. A change restarts the servers.
        Program, ///< Like UnitFile, but sent only if it differs.
        DataFolder, ///< Is created empty, with the owner and mode of `source`.
        EmptyFolder, ///< Must exist, but may hold anything.
    };

    Kind kind;
    std::string path;
    std::string source = {}; ///< The path on the first machine, if it differs from `path`.

    auto operator<=>(const SyncedPath&) const = default;
};

struct SyncedMount {
    std::string target; ///< The path in the container.
    std::string source; ///< The path on the machine. Empty if it is no bind mount.
};

struct SyncedServer {
    deploy::ServerKind kind;
    std::string name; ///< Its Compose service or its unit.
    bool isSecond = false;
    std::string webAddress; ///< The host, port and path prefix at which it reaches itself.
    /// Its main configuration, followed by others that name files, as the server sees their paths.
    std::vector<std::string> configurations = {};
    std::vector<SyncedMount> mounts = {}; ///< Empty without a container.
    std::string workingFolder = {};
    std::string tool = {}; ///< Its promtool or amtool.
    std::string user = {}; ///< The user of its unit.
    std::string ownFolder = {}; ///< For a unit, the folder beside the script that has its configuration.
    std::string features = {}; ///< Those of its --enable-feature that decide which files are valid, between commas.
    bool acceptsSignal = false;
    bool hasFixedAddress = false; ///< True if a second container of its service cannot start.
};

/// An alert that leads to a receiver.
struct ReceiverTest {
    std::string receiver;
    std::string integrations = {}; ///< A regular expression for the types of its integrations.
    std::string labels; ///< Quoted for a shell. Each follows a space.
    Duration earliest{}, latest{}; ///< When the notification can be sent.
};

struct MachineSync {
    enum class Runtime { Compose, Systemd };

    Runtime runtime;
    std::string folder; ///< The folder of the script, as the names of the input begin.
    std::vector<std::string> machines = {};
    std::vector<SyncedServer> servers = {};
    /// The files that the configurations name are not listed here. The script finds them each time.
    std::set<SyncedPath> paths = {};
    std::set<std::string> excludedPaths = {}; ///< Data folders, and the files of other services.
    std::vector<std::string> requiredPrograms = {}; ///< Parts of the system, which are not copied.
    std::vector<ReceiverTest> receiverTests = {};
    std::vector<std::string> receiversWithoutTest = {};

    std::vector<std::string> firstComposeFiles = {}; ///< Empty if Compose finds them by itself.
    std::string secondComposeFile = {};
    std::set<std::string> variables = {}; ///< The names in `.env` that the second machine needs.
    bool buildsImage = false;
    std::set<std::string> packagedPaths = {}; ///< Where a fresh package has example files, which may be replaced.
};

} // namespace halab::pairing
