#include "convert/design_deployment.h"

#include "convert/lab_folder.h"
#include "host/world.h"
#include "lab/loading/loader.h"

namespace halab::convert {

deploy::Deployment makeDesignDeployment(const lab::ClusterDesign& design, const std::string& folder)
{
    auto out = deploy::makeLabDeployment(design.nodes, folder, design.site);
    setLabProperties(out, design.origin, design.title);
    return out;
}

Result<lab::Exercise> loadLabFromFiles(const std::map<std::string, std::string>& files)
{
    const std::string folder = "/lab";
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader", .publishedPorts = {}, .mountedFiles = {}}).disk();
    for (const auto& [path, text] : files)
        HALAB_TRY(disk.replace(folder + "/" + path, text));
    auto nodes = lab::loadNodes(disk, folder);
    if (!nodes) // The location is in a file that the user cannot open.
        return fail(nodes.error().kind, nodes.error().message);
    auto exercise = lab::loadExercise(disk, folder).value_or(lab::Exercise{});
    exercise.nodes = std::move(*nodes);
    return exercise;
}

Result<deploy::Deployment> readLabFiles(const std::map<std::string, std::string>& files)
{
    const auto exercise = loadLabFromFiles(files);
    HALAB_TRY(exercise);
    auto out = deploy::makeLabDeployment(exercise->nodes, "/lab", exercise->site);
    out.hasRealIntervals = exercise->hasRealIntervals;
    return out;
}

} // namespace halab::convert
