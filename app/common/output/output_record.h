#pragma once

// The file .halab-checksums, which says what HA Lab last generated for a folder. It has a checksum of each file, and in
// an export one of each entry of a YAML file. It has no text of these files.

#include "base/edit/yaml_entries.h"
#include "common/output/pending_folder.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::app {

inline constexpr char outputChecksumsName[] = ".halab-checksums";

struct FileChecksum {
    std::string sha256;
    std::optional<edit::YamlEntry> entries = {}; ///< std::nullopt if the file is merged whole.

    /// Returns true if `bytes` are that file, perhaps with other line endings or in another encoding.
    bool matches(const std::string& bytes) const;
};
using FileChecksums = std::map<std::string, FileChecksum>; ///< By the path in the folder.

struct OutputRecord {
    FileChecksums files = {};
    // The other fields are only for exports. They are empty in format 1.
    std::string input = {}; ///< A hash of the name of the input that `files` were generated from.
    std::string target = {}; ///< Their target. The owner may since have exported the folder for another one.
    std::string described = {}; ///< A hash of the deployed files that the documents describe.
    bool isTried = false; ///< True if the documents have the result of a drill.
};

/// Returns an empty record if the folder has none that this release can read.
OutputRecord readOutputRecord(const PendingFolder& folder);
/// The checksums of secret files could reveal them, so they go into a file of their own beside the secrets.
void writeOutputRecord(PendingFolder& folder, const OutputRecord& record);

} // namespace halab::app
