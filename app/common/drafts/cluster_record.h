#pragma once

// The record of a cluster's unsaved state, which a draft or a browser tab stores. The window and the terminal write the
// same record, so the window can restore a draft of the terminal.

#include "lab/session.h"

#include <QCborMap>
#include <QMap>
#include <QString>

#include <map>
#include <string>

namespace halab::app::cluster_record {

using Files = std::map<std::string, std::string>; ///< The file contents of a lab folder, by relative path.

// A missing field, as in a record of another version, reads as empty.
inline constexpr QLatin1String filesField{"files"}, titleField{"title"}, isCopyField{"isCopy"},
    isUnsavedField{"isUnsaved"}, editsField{"edits"};
/// Only in drafts: the name in an offer, the folder that a save writes to, and the digests of that folder's files.
inline constexpr QLatin1String nameField{"name"}, savedFolderField{"savedFolder"}, savedDigestsField{"savedDigests"};
/// Only in drafts: the export that a save updates, and if the cluster was opened from it, the lab files with its state.
inline constexpr QLatin1String projectField{"project"}, projectFilesField{"projectFiles"};
/// In a node's entry of `editsField`: the texts of its files by path, and whether it has loaded them.
inline constexpr QLatin1String sentFilesField{"sent"}, isLoadedField{"isLoaded"};

/// Returns the value of `filesField` for the cluster that runs from `labFolder`, and now has `files` and `nodes`. Each
/// file is as it was before the user typed in it, because an invalid edit would keep the lab from starting.
QCborMap captureFiles(const std::string& labFolder, Files files, const QMap<QString, lab::NodeSettings>& nodes);
QCborMap toCbor(const Files& files);
/// Returns the files in a field of `record`, or an empty map if it has none or a path leaves the folder.
Files filesOf(const QCborMap& record, QLatin1String field = filesField);

} // namespace halab::app::cluster_record
