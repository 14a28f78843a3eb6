#include "analysis/lab_folder.h"

#include "base/ranges.h"
#include "cluster/design/workshop.h"
#include "lab/loading/loader.h"

namespace halab::deploy {

Result<Deployment> readLabFolder(const Disk& disk, const std::string& folder)
{
    const auto nodes = lab::loadNodes(disk, folder);
    HALAB_TRY(nodes);
    const auto exercise = lab::loadExercise(disk, folder);
    auto out = makeLabDeployment(*nodes, folder, exercise ? exercise->site : lab::Site{});
    if (exercise)
        out.isLab = hasLabTimings(*exercise);
    return out;
}

bool hasLabTimings(const lab::Exercise& exercise)
{
    return !exercise.isCluster() || exercise.title == lab::workshopTitle ||
        containsValue(exercise.timings, "workshop") || containsValue(exercise.timings, "classroom");
}

} // namespace halab::deploy
