#pragma once

// Writes an export to a folder. Never overwrites a folder that holds something other than an export.

#include "base/result.h"
#include "common/output/output_folder.h"
#include "export/target.h"

#include <string>
#include <vector>

namespace halab::app {

enum class ExportFolderState {
    Free, ///< The export's target folder does not exist or is empty.
    HoldsExport, ///< Contains an earlier HA Lab export.
    Occupied, ///< Contains other files, or is not a folder.
};
ExportFolderState exportFolderState(const std::string& folder);

/// Returns the releases of the export in `folder`. They are empty if it holds none.
exports::ReleaseChoice readExportedReleases(const std::string& folder);

struct SavedExport {
    PreservedEdits edits;
    std::vector<std::string> leftovers; ///< Files in the folder that are not part of this export.
};

/// Writes the export to `folder`. Replaces an older export only if `mayReplace` is true, and preserves the user's
/// edits. On error, leaves the folder unchanged.
Result<SavedExport> saveExport(const exports::ExportResult& exported, const std::string& folder, bool mayReplace);

} // namespace halab::app
