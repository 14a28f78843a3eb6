#pragma once

// The file .halab-pair, which tells `halab pair --undo` what each patch has changed. It is part of the patch. It names
// text by short hashes, and spells out only the characters that a patch has replaced.

#include "base/result.h"
#include "deploy/deployment.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::pairing {

/// Replaces `length` bytes at `offset` with `text`.
struct TextSplice {
    std::size_t offset = 0, length = 0;
    std::string text = {};
};

/// The lines [from, to) that a patch has left in place of others. They begin at the byte `offset` of the patched file.
struct UndoHunk {
    std::size_t from = 0, to = 0, offset = 0;
    std::vector<TextSplice> splices = {}; ///< Restore the old lines. Their offsets count from `offset`.
};

struct FileUndo {
    std::optional<std::uint32_t> digest = {}; ///< Of the patched file. std::nullopt if the patch replaced a secret.
    /// For each line of the patched file. Format 1 has none, so it restores only a file that still has `digest`.
    std::vector<std::string> lineHashes = {};
    std::vector<UndoHunk> hunks = {};
};

/// One run of `halab pair`. Paths are relative to the folder of the record.
struct RecordedPatch {
    std::string deployment = {};
    std::vector<std::string> machines = {};
    std::set<deploy::ServerKind> kinds = {}; ///< Of the servers that it added.
    std::set<std::string> errors = {}; ///< The rules of `halab check` that found an error before it.
    std::map<std::string, std::uint32_t> addedFiles = {}; ///< With the digest of the text that HA Lab wrote last.
    std::map<std::string, FileUndo> changedFiles = {};
};

using UndoRecord = std::vector<RecordedPatch>; ///< Oldest first.

std::uint32_t digestFile(std::string_view text);
std::string formatRecordHash(std::uint32_t hash);

std::string formatUndoRecord(const UndoRecord& record);
/// Fails with the line if `text` is not a record of format 1 or 2, exceeds a limit, or names a path outside its folder.
Result<UndoRecord> parseUndoRecord(const std::string& text, const std::string& file);

} // namespace halab::pairing
