#include "gui/operate/cluster/cluster_start.h"

#include "cluster/design/lab_text.h"
#include "cluster/picture/plan.h"
#include "common/labs/cluster_folder.h"
#include "common/open_cluster.h"
#include "common/output/export_folder.h"
#include "gui/kit/platform/capabilities.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "share/link_lab.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace halab::app {

namespace {

int countNodesOfKind(const lab::Exercise& exercise, lab::NodeKind kind)
{
    return int(std::ranges::count(exercise.nodes, kind, &lab::NodeSpec::kind));
}

} // namespace

ClusterStart clusterFromCounts(const convert::ClusterCounts& counts)
{
    return {.counts = counts,
        .files = nullptr,
        .lab = convert::buildCluster(counts),
        .title = QCoreApplication::translate("ClusterStart", "Built here"),
        .summary = serverCountsText(counts.prometheus, counts.alertmanagers)};
}

ClusterStart emptyCluster()
{
    ClusterStart out;
    out.lab = convert::buildEmptyCluster();
    out.title = QCoreApplication::translate("ClusterStart", "Built here");
    return out;
}

ClusterStart clusterFromDuplicate(const convert::NotificationReplaySpec& message,
    const std::map<std::string, std::string>& labels, const QString& title)
{
    return {.counts = {},
        .files = nullptr,
        .lab = convert::buildReplayCluster(message),
        .title = title,
        .summary = serverCountsText(0, int(message.alertmanagerCount)),
        .initialAlertLabels = labels};
}

Result<ClusterStart> clusterFromFiles(const QStringList& paths)
{
    auto files = OwnFiles::read(paths);
    HALAB_TRY(files);
    auto lab = files->cluster();
    HALAB_TRY(lab);
    const auto exercise = loadCluster(*lab);
    HALAB_TRY(exercise);
    ClusterStart out;
    out.title = files->title();
    out.summary = serverCountsText(countNodesOfKind(*exercise, lab::NodeKind::Prometheus),
        countNodesOfKind(*exercise, lab::NodeKind::Alertmanager));
    if (paths.size() == 1 && hasCapability(Capability::Folders) && holdsExport(paths.front().toStdString()))
        out.project = {.folder = files->folder().toStdString(), .savedFiles = lab->files};
    out.files = std::make_shared<OwnFiles>(std::move(*files));
    out.lab = std::move(*lab);
    return out;
}

ClusterStart clusterFromSavedFolder(const QString& folder, const QString& title)
{
    ClusterStart out;
    out.isCopy = isGeneratedCluster(folder.toStdString()) || share::isFromLink({.labFolder = folder.toStdString()});
    out.title = out.isCopy ? title : QFileInfo(folder).fileName();
    out.savedFolder = !out.isCopy && isOwnClusterFolder(folder.toStdString()) ? folder : QString();
    const auto machine = makeMachineHost();
    if (const auto text = machine->host().disk().read(folder.toStdString() + "/lab.yaml"))
        for (auto& note : lab::parseHeaderNotes(*text))
            out.lab.notes.emplace_back(std::move(note));
    return out;
}

Result<lab::Exercise> loadCluster(const convert::ClusterFiles& files)
{
    const std::string folder = "/cluster";
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader", .publishedPorts = {}, .mountedFiles = {}}).disk();
    for (const auto& [path, text] : files.files)
        HALAB_TRY(disk.replace(folder + "/" + path, text));
    return lab::loadExercise(disk, folder);
}

lab::SnapshotPtr previewSnapshot(const convert::ClusterFiles& files)
{
    const auto exercise = loadCluster(files);
    auto out = std::make_shared<lab::Snapshot>(exercise ? lab::staticSnapshotOf(*exercise) : lab::Snapshot{});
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
