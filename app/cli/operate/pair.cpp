// halab pair FOLDER: prints or applies the patch that makes a pair of the user's single servers.

#include "pairing/pair.h"

#include "base/flags.h"
#include "cli/commands.h"
#include "cli/operate/pair_output.h"
#include "common/command_line.h"
#include "common/deployment_files.h"
#include "common/output/file_patch.h"
#include "common/output/output_folder.h"
#include "common/terminal.h"
#include "deploy/pair_discovery.h"
#include "deploy/paths.h"
#include "host/world.h"
#include "pairing/undo/undo.h"

#include <QFileInfo>

#include <utility>

namespace halab::app {

namespace {

constexpr char pairDescription[] =
    "Makes a pair of your single Prometheus and Alertmanager, in your own files: Compose, Debian's packages, systemd "
    "units, manifests, operator resources or Helm values. It prints a patch for git apply in FOLDER, and changes "
    "nothing. A summary goes to standard error, and the patch saves the steps of the rollout in PAIR.md. Exit code: 0 "
    "the pair works, 1 HA "
    "Lab cannot make it work, 2 wrong use.";

int reportPairError(const std::string& message, int exitCode)
{
    return reportCommandError("halab pair", message, exitCode);
}

int runPair(const deploy::DeploymentInput& input, const pairing::PairOptions& options, bool applies, bool undoes)
{
    const OriginalFiles originals{.folder = options.folder, .base = {}, .texts = input.files};
    const auto result = undoes
        ? pairing::planUndo(input, options)
        : pairing::makePair(input, options, [shown = SIZE_MAX](std::size_t done, std::size_t total) mutable {
              if (std::exchange(shown, done) != done && total > 0 && terminal::errorColumns())
                  terminal::statusOnStderr("Trying failures: " + std::to_string(done) + " of " + std::to_string(total));
              return true;
          });
    if (!result.problem.empty()) {
        printPairRefusal(result);
        return 1;
    }
    const auto patch = makePairPatch(originals, result.files, result);
    const auto backup = !patch             ? std::unexpected(patch.error())
        : applies && !patch->files.empty() ? patch->apply()
                                           : std::string();
    if (!backup)
        return reportPairError(backup.error().toString(), 1);
    const auto privateFile = applies ? std::string() : printPatch(*patch);
    if (!privateFile)
        return reportPairError(privateFile.error().toString(), 1);
    printPairOutcome({result, *patch, applies ? std::optional(*backup) : std::nullopt, undoes, *privateFile});
    return 0;
}

} // namespace

int pairDeployment(const Arguments& arguments)
{
    pairing::PairOptions options;
    DeploymentFileOptions fileOptions{.command = "halab pair"};
    std::vector<std::string> paths;
    std::string only;
    bool applies = false, undoes = false;
    Flags flags("halab pair", pairDescription);
    flags.boolean(
        "apply", applies, "Change the files instead of printing the patch. The old ones go to .halab-backup.");
    flags.boolean("undo", undoes, "Take the pair back, and keep your later edits.");
    flags.strings("machine", options.machines,
        "Puts the new servers on a second machine. Give it twice: the IP address of your machine, then that of the new "
        "one.");
    flags.string("heartbeat", options.heartbeatUrl,
        "The URL of a service that alerts you when the heartbeat stops for 15 minutes.");
    flags.choice("only", only, {"alertmanager"}, "Doubles only this server.");
    fileOptions.registerDeploymentFlag(flags);
    flags.arguments("FOLDER", paths, "The folder with your deployment.");
    if (const auto code = parseOrPrintUsage("halab pair", flags, arguments))
        return *code;
    if (paths.size() != 1)
        return reportPairError("name one FOLDER, try --help", 2);
    if (!only.empty())
        options.kinds = {deploy::ServerKind::Alertmanager};
    if (const auto status = pairing::validateOptions(options); !status)
        return reportPairError(status.error().message + " Try --help.", 2);
    const QFileInfo path(QString::fromStdString(paths.front()));
    if (!path.isDir() && (!path.isFile() || path.suffix() == u"zip"))
        return reportPairError(paths.front() + " is not a folder", 2);
    options.folder = deploy::normalizePath(
        path.isDir() ? paths.front() : deploy::findPairFolder(makeMachineHost()->host().disk(), paths.front()));
    if (undoes && (!options.machines.empty() || !options.heartbeatUrl.empty() || !only.empty()))
        return reportPairError("--undo takes everything back, so it needs no other option than --apply", 2);
    if (undoes) // the record names files that the main file does not
        paths = {options.folder.empty() ? "." : options.folder};
    const auto isRolledBack = recoverInterruptedWrite(options.folder);
    if (!isRolledBack)
        return reportPairError(isRolledBack.error().toString(), 1);
    if (*isRolledBack)
        terminal::errorPage("An earlier change of these files was interrupted, and is now taken back.\n");
    const auto input = readDeploymentFiles(makeMachineHost()->host().disk(), paths, fileOptions);
    return input ? runPair(*input, options, applies, undoes) : reportPairError(input.error().toString(), 2);
}

} // namespace halab::app
