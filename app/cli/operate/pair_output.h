#pragma once

// What `halab pair` writes to standard error: the summary of a patch or an undo, and a refusal.

#include "common/file_patch.h"
#include "pairing/pair.h"

#include <optional>
#include <string>

namespace halab::app {

struct PairOutcome {
    const pairing::PairResult& result;
    const FilePatch& patch;
    std::optional<std::string> backup = {}; ///< The folder of the old files, if the patch was applied.
    bool isUndo = false;
};

/// In a terminal, the summary of a patch fits 24 lines, and refers to PAIR.md for the rest. Elsewhere, and for an undo,
/// all notes and steps follow.
void printPairOutcome(const PairOutcome& outcome);
void printPairRefusal(const pairing::PairResult& result);

} // namespace halab::app
