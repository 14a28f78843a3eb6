#pragma once

// Serializes a cluster as a lab folder: a readable, hand-editable lab.yaml and the configuration files.

#include "exercise/exercise.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// The parts of a cluster's lab.yaml other than its nodes.
struct ClusterMetadata {
    std::string title;
    std::string timingsYaml; ///< The `timings` section of lab.yaml, verbatim. May be empty.
    std::vector<std::string> notes = {}; ///< comments for the top of the file, one sentence each
    std::string setupYaml = {}; ///< The `setup` section of lab.yaml, verbatim. May be empty.
    /// The zones and machines to declare in lab.yaml. A machine must be listed only if it is in a zone or runs no
    /// nodes. Other machines are inferred from the nodes that run on them.
    Site site = {};
    bool hasRealIntervals = false; ///< See Exercise::hasRealIntervals.
};

/// Generates lab.yaml and the nodes' configuration files. Returns the contents, keyed by path within the lab folder.
/// NodeSpec::sources gives each file's preferred path. Nodes share a file if both the preferred path and the content
/// are the same.
std::map<std::string, std::string> generateLabFiles(
    const ClusterMetadata& metadata, const std::vector<NodeSpec>& nodes);

/// Returns the notes at the top of a lab.yaml that generateLabFiles() has written.
std::vector<std::string> parseHeaderNotes(std::string_view lab);

/// Converts a title such as "My cluster!" to "my-cluster".
std::string labIdFromTitle(const std::string& title);

} // namespace halab::lab
