#include "cli/operate/pair_undo.h"

#include "base/shell_quote.h"
#include "common/output_folder.h"
#include "deploy/paths.h"
#include "host/world.h"
#include "pairing/undo/undo.h"

namespace halab::app {

pairing::PairResult planUndoInFolder(const deploy::DeploymentInput& input, const pairing::PairOptions& options)
{
    auto result = pairing::planUndo(input, options);
    const std::string backups = deploy::resolvePath(options.folder, outputBackupName);
    if (input.files.contains(pairing::undoRecordPath(options)) ||
        input.deployment.serversOfKind(deploy::ServerKind::Alertmanager).size() < 2 ||
        !makeMachineHost()->host().disk().exists(backups + "/1"))
        return result;
    const std::string folder = quotedForShell(options.folder.empty() ? "." : options.folder);
    result.manualLines = {backups + " has the files from before each --apply, the oldest in 1. Compare them:",
        "  diff -ru " + quotedForShell(backups + "/1") + " " + folder,
        "Copy the old files back, and repeat your later edits. Delete the files that the pair added: its rules, its "
        "units, and those of the second machine. Prometheus may load a rule file that is left."};
    return result;
}

} // namespace halab::app
