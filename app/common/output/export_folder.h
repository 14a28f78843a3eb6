#pragma once

// Reads a folder that holds an export. Its files are the design, so the window, the terminal and each further export
// start from them.

#include "base/result.h"
#include "common/output/output_merge.h"
#include "deploy/sources/source.h"
#include "export/target.h"

#include <map>
#include <string>

namespace halab::app {

enum class ExportFolderState {
    Free, ///< The export's target folder does not exist or is empty.
    HoldsExport, ///< Contains an earlier HA Lab export.
    Occupied, ///< Contains other files, or is not a folder.
};
ExportFolderState exportFolderState(const std::string& folder);
bool holdsExport(const std::string& folder);
/// Returns true if both paths lead to one folder that exists.
bool isSameFolder(const std::string& first, const std::string& second);

struct ExportFolder : MergedFolder {
    exports::ProjectSettings settings = {};
    bool hasSettings = false; ///< If false, only ProjectSettings::target is known.

    const exports::ExportTarget& target() const { return *exports::findExportTarget(settings.target); }
    void setSettings(const exports::ProjectSettings& value);
    /// Returns the files that may describe a deployment, as they will be, with relative paths and without secrets.
    deploy::InputFiles readFiles() const;
    Result<deploy::Deployment> readDeployment() const;
};

/// Opens the export in `folder`. If an older release wrote it, the changes that migrate it are pending.
Result<ExportFolder> openExportFolder(const std::string& folder, ConflictChoice onConflict = ConflictChoice::Edits);

/// Returns the role of a file in an export.
GeneratedFile::Role roleOfExportedFile(const std::string& path);
/// Returns the files of `exported` without the user's edits.
GeneratedFiles listGeneratedFiles(const exports::ExportResult& exported);
/// Like listGeneratedFiles(), without documents and secrets.
GeneratedFiles listDeployedFiles(const exports::ExportResult& exported);
/// Returns those of `checksums` that are of deployed files.
FileChecksums withOnlyDeployedFiles(FileChecksums checksums);

} // namespace halab::app
