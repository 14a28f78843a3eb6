#include "common/open_cluster.h"

#include "base/hash.h"
#include "cluster/design/lab_text.h"
#include "common/data_folder.h"
#include "deploy/paths.h"
#include "deploy/sources/variants.h"
#include "host/world.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>
#include <map>

namespace halab::app {

namespace open_cluster_detail {

/// Returns a title such as "compose.yaml" or "compose.yaml and 2 others".
std::string titleOf(const std::vector<std::string>& paths)
{
    const QFileInfo first(QFileInfo(QString::fromStdString(paths.front())).absoluteFilePath());
    const auto name = first.fileName().isEmpty() ? first.absoluteFilePath() : first.fileName();
    const auto more = paths.size() - 1;
    return name.toStdString() + (more == 0 ? "" : " and " + std::to_string(more) + (more == 1 ? " other" : " others"));
}

/// Returns a key that identifies the paths, however they are spelled.
std::string keyOf(const std::vector<std::string>& paths)
{
    std::string all;
    for (const auto& path : paths)
        all += QFileInfo(QString::fromStdString(path)).canonicalFilePath().toStdString() + "\n";
    return all;
}

using Texts = std::map<std::string, std::string>;

/// Reads the files under `folder`, keyed by relative path.
Texts textsIn(const QString& folder)
{
    constexpr std::size_t filesMax = 2000;
    Texts out;
    QDirIterator files(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (files.hasNext() && out.size() < filesMax) {
        QFile file(files.next());
        if (file.open(QIODevice::ReadOnly))
            out[QDir(folder).relativeFilePath(file.fileName()).toStdString()] = file.readAll().toStdString();
    }
    return out;
}

/// Holds the checksum of a generated cluster's files, to detect manual edits.
constexpr char markFile[] = ".written";

std::string markOf(const Texts& texts)
{
    std::string all;
    for (const auto& [path, text] : texts)
        all += path + '\0' + text + '\0';
    return QString::number(fnv1a(all), 16).toStdString() + "\n";
}

/// Creates or updates a folder with the cluster's files and returns its path. A folder that was edited by hand is
/// preserved, and the next numeric suffix is tried.
Result<std::string> layOut(Disk& disk, const std::string& wanted, const deploy::ClusterFiles& cluster)
{
    for (int number = 1;; ++number) {
        auto folder = wanted + (number == 1 ? "" : "-" + std::to_string(number));
        auto there = textsIn(QString::fromStdString(folder));
        const auto mark = there.extract(markFile);
        if (there == cluster.files)
            return folder;
        if (!there.empty() && mark && mark.mapped() != markOf(there))
            continue;
        const auto newMark = markOf(cluster.files);
        auto changes = FileChanges::inFolder(folder, cluster.files);
        changes.files[folder + "/" + markFile] = {newMark};
        for (const auto& [path, text] : there)
            changes.files.try_emplace(folder + "/" + path, FileChange{std::nullopt});
        HALAB_TRY(disk.apply(changes));
        return folder;
    }
}

} // namespace open_cluster_detail

std::string clustersFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation).toStdString() + "/halab/clusters";
}

bool isWrittenCluster(const std::string& folder)
{
    const auto all = QFileInfo(QString::fromStdString(clustersFolder())).canonicalFilePath();
    const auto real = QFileInfo(QString::fromStdString(folder)).canonicalFilePath();
    return !all.isEmpty() && QFileInfo(real).path() == all;
}

Result<std::string> layOutCluster(const deploy::ClusterFiles& cluster, const std::string& title, const std::string& key)
{
    const auto number = QString::number(fnv1a(key), 16).right(8).toStdString();
    const auto machine = makeMachineHost();
    return open_cluster_detail::layOut(
        machine->host().disk(), clustersFolder() + "/" + lab::idFor(title) + "-" + number, cluster);
}

Result<std::string> openAsCluster(const std::vector<std::string>& paths, std::vector<std::string>* notes)
{
    namespace detail = open_cluster_detail;
    if (paths.empty())
        return fail(ErrorKind::InvalidInput, "name a file or a folder");
    if (const auto lab = paths.size() == 1 ? findLab(paths.front()) : fail(ErrorKind::NotFound, {}); lab)
        return *lab;
    for (const auto& path : paths)
        if (!QFileInfo::exists(QString::fromStdString(path)))
            return fail(ErrorKind::NotFound, path + ": no such file or folder");
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    auto files = deploy::collectFiles(disk, paths);
    HALAB_TRY(files);
    deploy::addNamedFiles(disk, std::nullopt, *files);
    const auto deployment = deploy::oneDeploymentOf(deploy::readDeployment(std::move(*files)));
    HALAB_TRY(deployment);
    const auto title = detail::titleOf(paths);
    auto cluster = deploy::clusterOf(*deployment, title);
    HALAB_TRY(cluster);
    auto folder = layOutCluster(*cluster, title, detail::keyOf(paths));
    HALAB_TRY(folder);
    if (notes)
        *notes = std::move(cluster->notes);
    return folder;
}

} // namespace halab::app
