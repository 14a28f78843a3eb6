#pragma once

// What the README of an export tells its reader to do: the values to fill in, and the commands to run.

#include <string>
#include <vector>

namespace halab::exports {

struct ExportedLine {
    std::string file; ///< Relative to the export folder.
    int line = 0; ///< Starts at 1.
};

/// Something that the user must supply before the export works.
struct MissingValue {
    enum class Kind {
        MachineAddress, ///< An example address.
        NotificationUrl, ///< Notifications go to the lab's receiver, which the target does not have.
        HeartbeatUrl, ///< Likewise for the heartbeat.
        DeadAddress, ///< An address of the input that leads nowhere after the export.
        File, ///< A file with rules, jobs or targets that is not among the input files.
        SecretFile,
        Placeholder, ///< A removed secret or an unexpanded variable within a file.
    };

    Kind kind = Kind::Placeholder;
    std::string name; ///< The address, the variable or the setting. For a secret file, its path in the export.
    std::string text; ///< What stands for the value in the exported files.
    std::string instruction; ///< Sentences for the README, with Markdown code spans.
    std::vector<ExportedLine> places = {}; ///< The lines with `text`.
    std::string machine = {}; ///< For a MachineAddress, the name of its machine.
    bool isSampleTarget = false; ///< True for a DeadAddress that ExportOptions::keepsSampleJobs can leave out.
};

/// Returns the command that writes VALUE into the secret file `path` without a line end, and creates its `folder`.
std::string secretFileCommand(const std::string& folder, const std::string& path);

/// Shell commands, and the sentences that say what they do and what the user should see.
struct RunbookStep {
    /// What a step of the verification demonstrates, for the steps that other code looks up.
    enum class Purpose { Other, ClusterForms, TestAlert, PrometheusStops, PrometheusReturns, AlertmanagerStops };

    std::string command; ///< One or more lines.
    std::string description; ///< May have Markdown code spans.
    Purpose purpose = Purpose::Other;
    std::vector<std::string> machines = {}; ///< Where to run the command. Empty for a target without machines.
};

struct Runbook {
    std::string title;
    /// Paragraphs of Markdown: the picture, the servers on each machine, the heartbeat, advice for later, and the
    /// releases.
    std::string picture, machines, heartbeat, advice, releases;
    std::string recipes; ///< The text of RECIPES.md.
    std::string execPrefix, amtool; ///< For the recipes: as in PlatformCommands, and amtool with its connection.
    std::vector<std::string> prerequisites; ///< What the user needs before the first command.
    std::vector<RunbookStep> installation, verification, reload;
    std::vector<RunbookStep> removal; ///< Removes this export and nothing else.
};

} // namespace halab::exports
