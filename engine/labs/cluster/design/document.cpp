#include "cluster/design/document.h"

#include "cluster/design/lab_text.h"
#include "cluster/design/workshop.h"

#include <algorithm>

namespace halab::lab {

DesignOrigin designOriginOf(const Exercise& exercise)
{
    if (!exercise.isCluster())
        return DesignOrigin::Exercise;
    if (exercise.hasRealIntervals)
        return DesignOrigin::Drawing;
    const bool hasLabTimings = exercise.title == workshopTitle || std::ranges::contains(exercise.timings, "workshop") ||
        std::ranges::contains(exercise.timings, "classroom");
    return hasLabTimings ? DesignOrigin::Workshop : DesignOrigin::Deployment;
}

ClusterDesign designOf(const Exercise& exercise)
{
    ClusterDesign out{.title = exercise.title, .site = exercise.site, .nodes = {}, .origin = designOriginOf(exercise)};
    for (const NodeSpec& node : exercise.nodes) {
        if (node.isDerived)
            continue;
        NodeSpec& designed = out.nodes.emplace_back(node);
        designed.files = designed.originalFiles = node.sources.empty() ? node.files : node.originalFiles;
        if (!exercise.timing.empty())
            designed.arguments = node.originalArguments;
    }
    return out;
}

std::map<std::string, std::string> generateDesignFiles(const ClusterDesign& design, const TimingPreset& timing)
{
    // Without timings, designOriginOf() would take a lab's short intervals for those of a deployment.
    const bool hasTimings =
        !timing.isEmpty() || design.origin == DesignOrigin::Exercise || design.origin == DesignOrigin::Workshop;
    return generateLabFiles({.title = design.title,
                                .timingsYaml = hasTimings ? timing.toYaml(design.nodes) : std::string(),
                                .site = design.site,
                                .hasRealIntervals = design.origin == DesignOrigin::Drawing},
        design.nodes);
}

} // namespace halab::lab
