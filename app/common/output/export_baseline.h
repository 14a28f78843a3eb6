#pragma once

// Finds the base against which an export is merged if its record cannot serve as one: when the export is its own input,
// and when its target changes. The base is then generated from the files, so it has the owner's edits.

#include "common/output/export_folder.h"

#include <set>
#include <string>

namespace halab::app {

struct ExportBaseline {
    FileChecksums files; ///< Of the deployed files.
    exports::ExportOptions options; ///< Those with which the new version must be generated.
    /// The files with a flag that the design changes. An export sets some flags itself, and ignores such a change.
    std::set<std::string> filesWithEditedFlags = {};
};

/// Returns the baseline for exporting `design` into the folder that it was read from. `opened` is the design before the
/// changes that the folder does not have yet.
Result<ExportBaseline> makeOwnBaseline(const ExportFolder& folder, const deploy::Deployment& opened,
    const deploy::Deployment& design, const exports::ExportTarget& target, exports::ExportOptions options);

/// Carries the owner's edits over to `target`, in pending changes of `folder`. Returns the base for merging the export
/// of `input`, which lies outside the folder.
Result<FileChecksums> changeExportTarget(ExportFolder& folder, const deploy::Deployment& input,
    const exports::ExportTarget& target, const exports::ExportOptions& options);

} // namespace halab::app
