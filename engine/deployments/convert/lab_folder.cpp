#include "convert/lab_folder.h"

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
        setLabProperties(out, lab::designOriginOf(*exercise), exercise->title);
    return out;
}

void setLabProperties(deploy::Deployment& deployment, lab::DesignOrigin origin, const std::string& title)
{
    using enum lab::DesignOrigin;
    deployment.isLab = origin != Deployment;
    deployment.hasRealIntervals = origin == Drawing;
    if ((origin == Workshop || origin == Drawing) && title != lab::workshopTitle)
        deployment.clusterName = lab::labIdFromTitle(title);
}

} // namespace halab::convert
