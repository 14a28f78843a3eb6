#pragma once

// Writes an export to a folder, merged with the user's edits of an earlier export there. Never overwrites a folder that
// holds something other than an export.

#include "base/result.h"
#include "common/output/output_folder.h"
#include "export/project.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {
struct ClusterDesign;
}

namespace halab::app {

enum class ExportFolderState {
    Free, ///< The export's target folder does not exist or is empty.
    HoldsExport, ///< Contains an earlier HA Lab export.
    Occupied, ///< Contains other files, or is not a folder.
};
ExportFolderState exportFolderState(const std::string& folder);

/// Returns the lab folder with the design that the export in `folder` holds, or std::nullopt.
std::optional<std::string> findDesignInExport(const std::string& folder);
/// Returns the export that holds the design in `labFolder`, or an empty string.
std::string findExportOfDesign(const std::string& labFolder);
/// Returns true if both paths lead to one folder that exists.
bool isSameFolder(const std::string& first, const std::string& second);
/// Returns the settings with which the export in `folder` was made from its design, or std::nullopt.
std::optional<exports::ProjectSettings> readExportSettings(
    const std::string& folder, const deploy::Deployment& deployment);
/// Returns the value for ExportOptions::designFiles. `design` runs as the lab in `labFolder`.
std::map<std::string, std::string> makeDesignFiles(const lab::ClusterDesign& design, const std::string& labFolder);

struct ExportDestination {
    std::string folder;
    ConflictChoice onConflict = ConflictChoice::Undecided;
    bool holdsInput = false; ///< The design in the folder is the one that is exported, so it stays as it is.

    bool operator==(const ExportDestination&) const = default;
};

/// Returns `options` for an export that replaces the one at `destination`, if there is one: it keeps that export's
/// releases, and it is judged together with the user's edits and files there.
exports::ExportOptions withEarlierExport(exports::ExportOptions options, const ExportDestination& destination);

/// Returns the lines in which the export conflicts with the user's edits, or an empty string.
std::string findExportConflicts(const exports::ExportResult& exported, const ExportDestination& destination);

struct SavedExport {
    PreservedEdits edits;
    std::vector<std::string> leftovers; ///< Files in the folder that are not part of this export.
};

/// Writes the export. Replaces an older export only if `mayReplace` is true. On an error or an undecided conflict,
/// leaves the folder unchanged.
Result<SavedExport> saveExport(
    const exports::ExportResult& exported, const ExportDestination& destination, bool mayReplace);

} // namespace halab::app
