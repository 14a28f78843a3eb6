#pragma once

// Selects the lines of the nodes' files and flags that a scene shows.

#include "exercise/exercise.h"
#include "exercise/scene.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The lines that one file has on all of `nodes`, with the keys that lead to them, and without secrets.
struct FileExcerpt {
    std::string name;
    std::vector<std::string> nodes;
    std::vector<SceneLine> lines;

    SceneLine heading() const;
};

/// Returns the lines of `nodes` that `selection` names, or else those that differ from `before`.
std::vector<FileExcerpt> findFileExcerpts(
    const std::vector<NodeSpec>& nodes, const std::vector<NodeSpec>& before, const FileSelection& selection = {});

} // namespace halab::lab
