#pragma once

// The design of a cluster: its real addresses, receivers and intervals. The running lab, the findings, the weak spots,
// the saved folder and the export are all derived from it.

#include "cluster/design/timing_preset.h"
#include "exercise/exercise.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Where a design comes from, which tells an export whether its intervals are meant for real servers.
enum class DesignOrigin {
    Exercise,
    Workshop, ///< A cluster that was drawn with the short intervals of the workshop, before release 1.4.
    Drawing,
    Deployment, ///< The user's files or running servers, or a lab.yaml without timings.
};

struct ClusterDesign {
    std::string title;
    Site site;
    /// Without derived mocks and without a timing preset, so `files` equals `originalFiles`.
    std::vector<NodeSpec> nodes;
    DesignOrigin origin = DesignOrigin::Drawing;
};

DesignOrigin designOriginOf(const Exercise& exercise);

/// Returns the design from which `exercise` was loaded.
ClusterDesign designOf(const Exercise& exercise);

/// Returns the files of a lab folder that has `design`, and runs with `timing`. The keys are relative paths.
std::map<std::string, std::string> generateDesignFiles(const ClusterDesign& design, const TimingPreset& timing);

} // namespace halab::lab
