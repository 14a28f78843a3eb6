#pragma once

// A single node as a program of its own: event loop, log on stderr, signals.

#include "base/flags.h"
#include "cli/commands.h"
#include "cli/log_printer.h"
#include "host/host.h"
#include "host/node.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::app {

struct NodeProgram {
    std::string name; ///< "halab alertmanager"
    std::string logLevel = "info"; ///< debug | info | warn | error: the least that is printed
    std::function<std::string()> levelNow{}; ///< instead, of a node whose file can change it
    std::string logFormat = "logfmt"; ///< logfmt | json
    LogStyle logStyle = LogStyle::GoKit;
    std::vector<std::string> notices; ///< printed as warnings before the node starts
    /// What is looked at before the node is made; may be empty. An error, which is in the log then, ends the program
    /// with exit code 2.
    std::function<Status(Host&)> check{};
    std::function<std::unique_ptr<Node>(Host&)> make;
};

/// Reads a node's flags as the originals do. Returns an exit code where the program ends here: 0 after --help or
/// --version, 1 with kingpin's text for a wrong flag, and for a wrong value of one `wrongValueCode`.
/// `version`: what --version prints, asked after the flags are read; the program's name and own version without it.
std::optional<int> parseNodeFlags(
    Flags& flags, const Arguments& arguments, const std::string& program, const std::function<std::string()>& version = {},
    int wrongValueCode = 1);

/// Of this process.
std::map<std::string, std::string> ownEnvironment();

/// Runs until the node has stopped: SIGTERM and SIGINT stop it gracefully (exit code 0; a second one ends it at once),
/// SIGHUP reloads. A node that cannot start leaves its reason in the log: exit code 1. Needs a QCoreApplication.
int runNode(NodeProgram program);

} // namespace halab::app
