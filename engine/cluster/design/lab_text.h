#pragma once

// A cluster as the files of a lab folder: a lab.yaml that people read and change in any editor, and the configurations
// beside it.

#include "exercise/exercise.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct ClusterHead {
    std::string title;
    std::string timings; ///< the section of that name, as it is written; empty = none
    std::vector<std::string> notes = {}; ///< comments at its head, a sentence each
    std::string setup = {}; ///< the section of that name, as it is written; empty = none
    Site site = {}; ///< zones, and machines that have a zone or no node; those that nodes name need not be in it
};

/// By their paths in the folder. `sources` of the nodes are the paths that their files would like to have; files that
/// say the same are written once.
std::map<std::string, std::string> labFiles(const ClusterHead& head, const std::vector<NodeSpec>& nodes);

/// The notes at the head of a lab.yaml that was written so.
std::vector<std::string> notesOf(std::string_view lab);

/// "my-cluster" for "My cluster!"
std::string idFor(const std::string& title);

} // namespace halab::lab
