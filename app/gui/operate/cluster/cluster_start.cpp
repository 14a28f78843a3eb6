#include "gui/operate/cluster/cluster_start.h"

#include "cluster/design/lab_text.h"
#include "cluster/picture/plan.h"
#include "common/open_cluster.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "share/link_lab.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace halab::app {

namespace cluster_start {

int count(const lab::Exercise& exercise, lab::NodeKind kind)
{
    return int(std::ranges::count(exercise.nodes, kind, &lab::NodeSpec::kind));
}

} // namespace cluster_start

ClusterStart builtCluster(const deploy::ClusterCounts& counts)
{
    return {.counts = counts,
        .files = nullptr,
        .lab = deploy::buildCluster(counts),
        .title = QCoreApplication::translate("ClusterStart", "Built here"),
        .about = countedText(counts.prometheus, counts.alertmanagers)};
}

ClusterStart playedCluster(
    const deploy::PlayedMessage& message, const std::map<std::string, std::string>& labels, const QString& title)
{
    return {.counts = {},
        .files = nullptr,
        .lab = deploy::playedCluster(message),
        .title = title,
        .about = countedText(0, int(message.members)),
        .fires = labels};
}

Result<ClusterStart> openedCluster(const QStringList& paths)
{
    auto files = OwnFiles::read(paths);
    HALAB_TRY(files);
    auto lab = files->cluster();
    HALAB_TRY(lab);
    const auto exercise = loadCluster(*lab);
    HALAB_TRY(exercise);
    ClusterStart out;
    out.title = files->title();
    out.about = countedText(cluster_start::count(*exercise, lab::NodeKind::Prometheus),
        cluster_start::count(*exercise, lab::NodeKind::Alertmanager));
    out.files = std::make_shared<OwnFiles>(std::move(*files));
    out.lab = std::move(*lab);
    return out;
}

ClusterStart savedCluster(const QString& folder, const QString& title)
{
    ClusterStart out;
    out.isCopy = isWrittenCluster(folder.toStdString()) || links::isFromLink({.labFolder = folder.toStdString()});
    out.title = out.isCopy ? title : QFileInfo(folder).fileName();
    const auto machine = makeMachineHost();
    if (const auto text = machine->host().disk().read(folder.toStdString() + "/lab.yaml"))
        out.lab.notes = lab::notesOf(*text);
    return out;
}

Result<lab::Exercise> loadCluster(const deploy::ClusterFiles& files)
{
    const std::string folder = "/cluster";
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader", .publishedPorts = {}, .mountedFiles = {}}).disk();
    for (const auto& [path, text] : files.files)
        HALAB_TRY(disk.replace(folder + "/" + path, text));
    return lab::loadExercise(disk, folder);
}

lab::SnapshotPtr previewOf(const deploy::ClusterFiles& files)
{
    const auto exercise = loadCluster(files);
    auto out = std::make_shared<lab::Snapshot>(exercise ? lab::stillSnapshot(*exercise) : lab::Snapshot{});
    for (auto& node : out->nodes) {
        const auto& spec = *exercise->node(node.name);
        const auto published = spec.publish.find(spec.webPort);
        node.address = published != spec.publish.end() ? "127.0.0.1:" + std::to_string(published->second)
                                                       : spec.name + ":" + std::to_string(spec.webPort);
        node.stateText = node.address;
    }
    return out;
}

} // namespace halab::app
