#pragma once

// Writes an export to a folder, for the command line and the window. An earlier export there is merged with the new
// one, and the result is known before anything is written. Never overwrites a folder that holds something else.

#include "base/result.h"
#include "common/output/export_folder.h"
#include "common/output/output_folder.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::app {

struct ExportInput {
    deploy::Deployment deployment;
    std::string name = {}; ///< That of its folder, by which a later export recognizes it. Empty if it has none.
    std::string project = {}; ///< The export that it was opened from or has been saved to, or an empty string.
    /// Set if it was opened from `project`: the deployment without the changes that are not saved there yet.
    std::optional<deploy::Deployment> opened = {};
};

/// Returns the value for ExportInput::name. `path` is a folder, or a file in it.
std::string nameOfExportInput(const std::string& path);
/// Returns the input for `cluster`, which runs the export in `project`. It had the lab files `savedFiles` when it was
/// opened or last saved there.
Result<ExportInput> makeProjectInput(const std::string& project, const std::map<std::string, std::string>& savedFiles,
    const deploy::Deployment& cluster);

struct ExportDestination {
    std::string folder; ///< May be empty while the user has not chosen one.
    ConflictChoice onConflict = ConflictChoice::Undecided;
};

struct EarlierExport;

struct PreparedExport {
    exports::ExportResult exported; ///< Its files and documents have the owner's edits.
    std::string input = {}; ///< See OutputRecord::input.
    std::shared_ptr<const EarlierExport> earlier = {}; ///< nullptr unless the destination holds an export.

    /// Returns true if somebody has changed the earlier export since it was read.
    bool isOutdated() const;
};

/// Generates the files, without writing or trying them. If the destination holds an export, its settings apply where
/// `options` are empty, and so does its target if `target` is nullptr.
Result<PreparedExport> prepareExport(const ExportInput& input, const exports::ExportTarget* target,
    exports::ExportOptions options, const ExportDestination& destination);

/// Returns the changes that saveExport() would make in `folder`, and their conflicts.
ExportFolder planExport(const PreparedExport& prepared, const std::string& folder);
/// Returns an error if `planned` has an undecided conflict, or would replace an export with files that do not load.
Status checkPlannedExport(const PreparedExport& prepared, const ExportFolder& planned);

struct SavedExport {
    PreservedEdits edits;
    std::vector<std::string> leftovers; ///< Files in the folder that are not part of this export.
};

/// Writes the result of planExport(). On an error, leaves the folder unchanged.
Result<SavedExport> saveExport(const PreparedExport& prepared, const ExportFolder& planned);
/// Returns the lines that tell the user what has become of the files in `folder`.
std::vector<std::string> describeSavedExport(const SavedExport& saved, const std::string& folder);

} // namespace halab::app
