#pragma once

// Decides what becomes of the user's edits when a folder of generated files is written again. The folder records a
// checksum of each generated file, and an export also its text, which is the base of a merge.

#include "base/result.h"
#include "host/disk.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

inline constexpr std::string_view outputChecksumsName = ".halab-checksums", outputBaseName = ".halab-base";

/// Which lines win where the user and the new version have both changed a file.
enum class ConflictChoice { Undecided, Edits, Generated };

struct OutputOptions {
    /// Ends with a slash. No merge base is stored for its files. Their checksums could reveal a secret, so they are
    /// stored inside this folder.
    std::string_view secretsFolder = {};
    bool isExport = false; ///< An export keeps a base, and its files may move with a renamed machine.
    ConflictChoice onConflict = ConflictChoice::Generated;
    std::string_view keptFolder = {}; ///< Ends with a slash. Its existing files stay as they are.
};

/// All paths are relative to the folder.
struct MergedOutput {
    std::map<std::string, std::string> editedTexts; ///< The new content of the files in which edits survive.
    std::map<std::string, std::string> replacedTexts; ///< The user's versions of the files in which some do not.
    std::map<std::string, std::string> records; ///< The new checksums and base.
    std::vector<std::string> formerPaths; ///< All files of the previous version.
    std::vector<std::string> movedPaths; ///< Those that move with their machine.
    std::map<std::string, std::string> formerNames; ///< Of the machines whose files move, by their new names.
    /// For ConflictChoice::Undecided, a text that shows the conflicting lines. Empty if there are none.
    std::string conflicts;
};

/// Merges `files` with what the user has changed in `folder`, which need not exist. Writes nothing.
Result<MergedOutput> mergeOutput(const std::string& folder, const FileChanges& files, const OutputOptions& options);

} // namespace halab::app
