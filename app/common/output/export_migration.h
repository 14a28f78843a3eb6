#pragma once

// Migrates the exports of release 1.7 and earlier. They kept the generated texts in .halab-base, and a design in
// .halab-design. Only a design had settings.

#include "common/output/export_folder.h"

namespace halab::app {

/// Completes the record and the settings of `folder`, and merges the changes that its hidden design has into its files.
/// Removes the hidden copies, which thus go to the backup. All changes are pending.
Status migrateExport(ExportFolder& folder);

/// Returns the file by which an export for `target` is recognized.
std::string mainFileOfTarget(const exports::ExportTarget& target);

} // namespace halab::app
