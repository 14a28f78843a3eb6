#pragma once

// Merges two edited versions of a text line by line, as git does.

#include <string>
#include <vector>

namespace halab::edit {

/// A place that both versions have changed in different ways.
struct LineConflict {
    int line = 0; ///< The 1-based line in our version.
    std::vector<std::string> ours, theirs;
};

struct LineMerge {
    std::string text;
    std::vector<LineConflict> conflicts = {};
};

enum class MergeSide { Ours, Theirs };

/// Returns `base` with the changes of both versions, and with those of `winner` where they conflict. Unlike git, it
/// merges changes that only touch each other, unless the indentation makes one a part of the other.
LineMerge mergeLines(const std::string& base, const std::string& ours, const std::string& theirs, MergeSide winner);

/// Returns all differences as conflicts, for two versions whose base is not known.
std::vector<LineConflict> listLineDifferences(const std::string& ours, const std::string& theirs);

} // namespace halab::edit
