#pragma once

// The subcommands of `halab`. Each gets its own arguments (without its name) and returns the
// process's exit code; each answers --help.

#include <string>
#include <vector>

namespace halab::app {

using Arguments = std::vector<std::string>;

int openWindow(const Arguments& arguments); ///< no subcommand, or a lab's name to open: becomes halab-window
int runLab(const Arguments& arguments); ///< run: plays a lab on the command line
int gradeLabs(const Arguments& arguments); ///< grade: 0 pass, 1 fail, 2 could not judge
int newLab(const Arguments& arguments); ///< new: 0 written, 1 not, 2 wrong use
int adviseOnLabs(const Arguments& arguments); ///< lint: 0 readable, 1 not, 2 not found
int checkDeployment(const Arguments& arguments); ///< check: 0 no errors, 1 errors, 2 nothing could be read
int drillDeployment(const Arguments& arguments); ///< drill: 0 nothing found, 1 a promise is broken, 2 not judged
int watchCluster(const Arguments& arguments); ///< watch: 0 ended, 2 wrong use; with --once 1 a server is away
int exportLab(const Arguments& arguments); ///< export: 0 written, 1 not, 2 wrong use
int pairDeployment(const Arguments& arguments);
int replayRun(const Arguments& arguments); ///< replay: 0 told, 2 a file cannot be read
int reportRuns(const Arguments& arguments); ///< report: 0 written, 2 not
int listLabs(const Arguments& arguments); ///< labs: their names and titles
int explainMessages(const Arguments& arguments); ///< explain: 0 explained, 2 a file cannot be read
int runPrometheus(const Arguments& arguments); ///< one node, with the real program's flags
int runAlertmanager(const Arguments& arguments);
int runReceiver(const Arguments& arguments);
int servePage(const Arguments& arguments); ///< serve: 0 ended, 1 cannot, 2 wrong use
int packPage(const Arguments& arguments); ///< pack: 0 written, 1 not, 2 wrong use
int testRules(const Arguments& arguments); ///< test rules: 0 all hold, 1 otherwise
int testNotifications(const Arguments& arguments); ///< test notifications, without these two words: the same

} // namespace halab::app
