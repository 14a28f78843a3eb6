#pragma once

// What `halab pair` prints: the patch, its summary or that of an undo, and a refusal.

#include "common/output/file_patch.h"
#include "pairing/pair.h"

#include <optional>
#include <string>

namespace halab::app {

struct PairOutcome {
    const pairing::PairResult& result;
    const FilePatch& patch;
    std::optional<std::string> backup = {}; ///< The folder of the old files, if the patch was applied.
    bool isUndo = false;
    std::string privateFile = {}; ///< The result of printPatch().
};

/// Prints the patch to standard output, and returns an empty string. If it holds a secret, prints only a masked copy
/// that git refuses, and returns the private file that has the patch.
Result<std::string> printPatch(const FilePatch& patch);

/// In a terminal, the summary of a patch fits 24 lines, and refers to PAIR.md for the rest. Elsewhere, and for an undo,
/// all notes and steps follow.
void printPairOutcome(const PairOutcome& outcome);
void printPairRefusal(const pairing::PairResult& result);

} // namespace halab::app
