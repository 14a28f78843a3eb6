#pragma once

// Decides what becomes of the user's edits when a folder of generated files is written again. The deployed YAML files
// of an export are merged by their entries, and all other files whole.

#include "base/edit/yaml_merge.h"
#include "common/output/output_record.h"
#include "common/output/pending_folder.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

/// Which side wins where the user and the new version have both changed an entry or a file.
enum class ConflictChoice { Undecided, Edits, Generated };

struct GeneratedFile {
    enum class Role {
        Deployed, ///< The user may delete or rename it.
        Derived, ///< A document, for example. It is written again if it is missing.
        Secret, ///< Likewise. It is never removed, and its content is never shown.
    };

    std::string content;
    Role role = Role::Derived;
    unsigned permissions = 0644;
    std::string_view firstLine = {}; ///< If it is not empty, what the user has written above this line stays there.
};
using GeneratedFiles = std::map<std::string, GeneratedFile>; ///< By the path in the folder.

FileChecksums checksumFiles(const GeneratedFiles& files, edit::ChecksumDepth depth);

struct OutputConflict {
    enum class Kind {
        Edited, ///< Both sides have changed `entry`, or the whole file.
        Missing, ///< The user has renamed or deleted a file that would change, or that a server needs.
        Linked, ///< The user has replaced a file that would change with a link.
        Dropped, ///< The user has edited a file that is no longer generated.
        OtherInput, ///< The folder was generated from another input.
    };

    Kind kind = Kind::Edited;
    std::string path = {};
    edit::MergeConflict entry = {};
};

/// A folder with what one or more merges have found in it.
struct MergedFolder {
    PendingFolder files;
    OutputRecord record = readOutputRecord(files); ///< As it is on the disk.
    ConflictChoice onConflict = ConflictChoice::Undecided; ///< If it is undecided, the user's side stays in `files`.
    std::vector<OutputConflict> conflicts = {};
    std::set<std::string> editedPaths = {}; ///< The files in which edits survive.
};

/// Makes the changes that lead from `base` to `generated` in the user's files. Writes nothing to the disk.
void mergeOutput(MergedFolder& folder, FileChecksums base, const GeneratedFiles& generated);

} // namespace halab::app
