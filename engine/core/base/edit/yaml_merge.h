#pragma once

// Merges two versions of a YAML file by their entries (see yaml_entries.h). Only checksums of their common base are
// needed. An export uses this to update files that their owner has edited.

#include "base/edit/yaml_entries.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::edit {

enum class MergeSide { Ours, Theirs };

/// An entry that both versions have changed in different ways.
struct MergeConflict {
    int line = 0; ///< The line in our version, from 1. If we have deleted the entry, that of its parent.
    std::string title = {}; ///< The entry's name or key. May be empty.
    std::string ours = {}, theirs = {}; ///< The entry as YAML. Empty on the side that has deleted it.
};

struct YamlMerge {
    std::string text;
    std::vector<MergeConflict> conflicts = {};
};

/// Returns the checksums of a file with any number of documents, or std::nullopt if it is not valid YAML.
std::optional<YamlEntry> checksumYaml(const std::string& text, ChecksumDepth depth);

/// Returns `ours` with the changes from `base` to `theirs`. `winner` decides the conflicts. The rest of `ours` keeps
/// its order, formatting and comments. The texts have LF line endings. Returns std::nullopt if one is not valid YAML,
/// or if the result cannot be written without changing other entries, as when they share an anchor.
std::optional<YamlMerge> mergeYaml(
    const YamlEntry& base, const std::string& ours, const std::string& theirs, MergeSide winner);

} // namespace halab::edit
