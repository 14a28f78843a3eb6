#pragma once

// The file .halab-pair, which tells `halab pair --undo` what each patch has changed. It is part of the patch. It names
// text by short hashes, and spells out only the characters that a patch has replaced.

#include "base/result.h"
#include "deploy/deployment.h"
#include "pairing/undo/outline.h"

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

/// Finds a node of the outline among its siblings, and takes back what the patch did to it.
struct UndoStep {
    enum class Action {
        Enter, ///< The node is the user's. `children` say what has changed in it.
        Drop, ///< The patch added it. It goes with all that was added to it later.
        Prune, ///< The patch added it. It stays if it has other children than those in `children`.
        Default, ///< The patch spelled out a default in a new parent. It stays if that parent does.
        Replace, ///< `text` was in place of the value, apart from its first `head` and last `tail` bytes.
        Insert, ///< The patch removed `text`, which was the child at `index`.
        Lost, ///< The patch removed a secret, which is not recorded.
    };

    Action action = Action::Enter;
    OutlineNode::Kind kind = OutlineNode::Kind::Member;
    std::size_t index = 0; ///< Among its siblings. Decides between equal ones.
    std::uint32_t digest = 0;
    std::vector<std::uint32_t> marks = {}; ///< The rarest marks of the node. For a member, the hash of its key.
    std::size_t sharedMarks = 0; ///< The most of `marks` that another sibling had.
    std::size_t blanksAbove = 0, blanksBelow = 0; ///< The blank lines that were added with the node: 0 or 1.
    std::size_t head = 0, tail = 0;
    std::size_t quotes = 0; ///< 1 if the patch put a word in quotes.
    std::string text = {};
    std::vector<UndoStep> children = {};
};

/// Two ways back for a file: `splices` restore every byte while it still has `digest`, and `steps` serve after that.
struct FileUndo {
    std::optional<std::uint32_t> digest = {};
    std::vector<TextSplice> splices = {};
    std::vector<UndoStep> steps = {};
    std::vector<std::uint32_t> comments = {}; ///< The hashes of the comment lines that the patch added.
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

std::string formatUndoRecord(const UndoRecord& record);
/// Fails with the line if `text` is not a record of format 1, exceeds a limit, or names a path outside its folder.
Result<UndoRecord> parseUndoRecord(const std::string& text, const std::string& file);

} // namespace halab::pairing
