#include "analysis/cluster/pictured_export.h"

#include "analysis/cluster/cluster_nodes.h"
#include "base/visible.h"
#include "cluster/picture/svg.h"
#include "deploy/sources/source.h"
#include "export/plan.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace pictured_detail {

Result<std::string> pictureOf(const Export& what)
{
    std::map<std::string, std::string> texts;
    for (const WrittenFile& file : what.files)
        texts[file.path] = textOf(file.lines);
    auto cluster = nodesOf(readDeployment(std::move(texts)).deployment);
    HALAB_TRY(cluster);
    // Remove the nodes that a lab only adds to have some activity.
    std::erase_if(cluster->nodes, [&](const lab::NodeSpec& node) {
        return node.plays.empty() &&
            std::ranges::none_of(cluster->nodeNames, [&](const auto& one) { return one.second == node.name; });
    });
    lab::Exercise exercise;
    exercise.nodes = std::move(cluster->nodes);
    exercise.site = std::move(cluster->site);
    return lab::pictureSvg(exercise);
}

Lines plainLines(const std::string& text)
{
    Lines out = linesOf(text);
    for (Line& line : out)
        line = {.text = line.text};
    return out;
}

} // namespace pictured_detail

Result<Export> picturedExport(const Deployment& deployment, const Target& target, const Answers& answers)
{
    auto out = exportDeployment(deployment, target, answers);
    HALAB_TRY(out);
    const auto picture = pictured_detail::pictureOf(*out);
    const auto said = pictured_detail::plainLines(picture
            ? "\n![The servers, their machines and their links](" + std::string(exportPicture) +
                ")\n\nHA Lab drew this from the exported files. Stand-ins show your targets and receivers." +
                (mannerOf(target).isCluster ? " The scheduler may choose other machines.\n" : "\n")
            : "\nThere is no picture, because HA Lab cannot run these files yet: " +
                visibleLine(picture.error().toString()) + "\n");
    Lines& readme = std::ranges::find(out->files, "README.md", &WrittenFile::path)->lines;
    const auto title = std::ranges::find_if(readme, [](const Line& line) { return line.text.starts_with("# "); });
    readme.insert(title + 1, said.begin(), said.end());
    if (picture)
        out->files.push_back({.path = exportPicture, .lines = pictured_detail::plainLines(*picture)});
    std::ranges::sort(out->files, {}, &WrittenFile::path);
    return out;
}

} // namespace halab::deploy
