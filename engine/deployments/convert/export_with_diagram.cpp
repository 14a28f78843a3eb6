#include "convert/export_with_diagram.h"

#include "cluster/picture/svg.h"
#include "convert/cluster_nodes.h"
#include "deploy/sources/source.h"
#include "export/documents/markdown.h"
#include "export/plan.h"

#include <algorithm>
#include <utility>

namespace halab::convert {

namespace {

Result<std::string> renderExportDiagram(const exports::ExportResult& exported)
{
    auto cluster = makeClusterNodes(exports::readExportBack(exported).deployment);
    HALAB_TRY(cluster);
    // Remove the filler nodes, which a lab adds only to generate some activity.
    std::erase_if(cluster->nodes, [&](const lab::NodeSpec& node) {
        return node.plays.empty() && std::ranges::none_of(cluster->nodeNameByServer, [&](const auto& entry) {
            return entry.second == node.name;
        });
    });
    lab::Exercise exercise;
    exercise.nodes = std::move(cluster->nodes);
    exercise.site = std::move(cluster->site);
    return lab::renderTopologySvg(exercise);
}

} // namespace

Result<exports::ExportResult> exportWithDiagram(
    const deploy::Deployment& deployment, const exports::ExportTarget& target, const exports::ExportOptions& answers)
{
    auto out = exports::exportDeployment(deployment, target, answers);
    HALAB_TRY(out);
    const auto diagram = renderExportDiagram(*out);
    if (diagram) {
        out->files.push_back({.path = exportDiagramFileName, .lines = deploy::linesOf(*diagram)});
        out->runbook.picture = "![The servers, their machines and their links](" + std::string(exportDiagramFileName) +
            ")\n\nHA Lab drew this from the exported files. The receivers and targets in it stand for yours." +
            (exports::platformTraitsOf(target).isKubernetes ? " The scheduler may choose other machines.\n" : "\n");
    } else {
        out->runbook.picture = "There is no diagram, because HA Lab cannot run these files yet: " +
            exports::escapeMarkdownLine(diagram.error().toString()) + "\n";
    }
    exports::writeExportDocuments(*out);
    return out;
}

} // namespace halab::convert
