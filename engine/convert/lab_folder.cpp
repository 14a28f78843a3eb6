#include "convert/lab_folder.h"

#include "base/ranges.h"
#include "cluster/design/lab_text.h"
#include "cluster/design/workshop.h"
#include "lab/loading/loader.h"

namespace halab::convert {

Result<deploy::Deployment> readLabFolder(const Disk& disk, const std::string& folder)
{
    const auto nodes = lab::loadNodes(disk, folder);
    HALAB_TRY(nodes);
    const auto exercise = lab::loadExercise(disk, folder);
    auto out = deploy::makeLabDeployment(*nodes, folder, exercise ? exercise->site : lab::Site{});
    if (exercise)
        setLabProperties(out, *exercise);
    return out;
}

void setLabProperties(deploy::Deployment& deployment, const lab::Exercise& exercise)
{
    deployment.isLab = hasLabTimings(exercise);
    if (deployment.isLab && exercise.isCluster() && exercise.title != lab::workshopTitle)
        deployment.clusterName = lab::labIdFromTitle(exercise.title);
}

bool hasLabTimings(const lab::Exercise& exercise)
{
    return !exercise.isCluster() || exercise.title == lab::workshopTitle ||
        containsValue(exercise.timings, "workshop") || containsValue(exercise.timings, "classroom");
}

} // namespace halab::convert
