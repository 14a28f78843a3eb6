#include "common/open_cluster.h"

#include "base/hash.h"
#include "cluster/design/lab_text.h"
#include "common/data_folder.h"
#include "common/next_command.h"
#include "common/output/audience.h"
#include "common/output/export_folder.h"
#include "common/output/output_folder.h"
#include "convert/imported_cluster.h"
#include "convert/selection.h"
#include "deploy/paths.h"
#include "host/private_files.h"
#include "host/world.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <algorithm>
#include <map>
#include <tuple>

namespace halab::app {

namespace {

/// Returns a title such as "compose.yaml" or "compose.yaml and 2 others".
std::string clusterTitleForPaths(const std::vector<std::string>& paths)
{
    if (paths.front() == "-")
        return "standard input";
    const QFileInfo first(QFileInfo(QString::fromStdString(paths.front())).absoluteFilePath());
    const auto name = first.fileName().isEmpty() ? first.absoluteFilePath() : first.fileName();
    const auto otherCount = paths.size() - 1;
    return name.toStdString() +
        (otherCount == 0 ? "" : " and " + std::to_string(otherCount) + (otherCount == 1 ? " other" : " others"));
}

/// Returns a key made of the canonical form of each path, so that "a" and "./a" give the same key. The order of the
/// paths matters.
std::string clusterKeyForPaths(const std::vector<std::string>& paths)
{
    std::string combined;
    for (const auto& path : paths)
        combined += QFileInfo(QString::fromStdString(path)).canonicalFilePath().toStdString() + "\n";
    return combined;
}

using ContentsByPath = std::map<std::string, std::string>;

/// Reads up to 2000 files under `folder`, keyed by relative path. Skips unreadable files.
ContentsByPath readFolderContents(const QString& folder)
{
    constexpr std::size_t filesMax = 2000;
    ContentsByPath out;
    QDirIterator files(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (files.hasNext() && out.size() < filesMax) {
        QFile file(files.next());
        if (file.open(QIODevice::ReadOnly))
            out[QDir(folder).relativeFilePath(file.fileName()).toStdString()] = file.readAll().toStdString();
    }
    return out;
}

/// The name of the file that stores the checksum of a generated cluster's files. The checksum is used to detect manual
/// edits.
constexpr char checksumFileName[] = ".written";

std::string contentsChecksum(const ContentsByPath& texts)
{
    std::string combined;
    for (const auto& [path, text] : texts)
        combined += path + '\0' + text + '\0';
    return QString::number(fnv1a(combined), 16).toStdString() + "\n";
}

/// Creates or updates a folder with the cluster's files and returns its path. A folder that was edited by hand is
/// preserved, and the next numeric suffix is tried.
Result<std::string> writeClusterFolder(
    Disk& disk, const std::string& preferredFolder, const convert::ClusterFiles& cluster)
{
    for (int number = 1;; ++number) {
        auto folder = preferredFolder + (number == 1 ? "" : "-" + std::to_string(number));
        if (!recoverInterruptedWrite(folder))
            continue;
        auto existing = readFolderContents(QString::fromStdString(folder));
        const auto checksum = existing.extract(checksumFileName);
        if (existing == cluster.files)
            return folder;
        if (!existing.empty() && checksum && checksum.mapped() != contentsChecksum(existing))
            continue;
        const auto newChecksum = contentsChecksum(cluster.files);
        auto changes = makePrivateCopies(disk, folder, cluster.files);
        changes.files[folder + "/" + checksumFileName] = {newChecksum};
        for (const auto& [path, text] : existing)
            changes.files.try_emplace(folder + "/" + path, FileChange{std::nullopt});
        HALAB_TRY(disk.apply(changes));
        return folder;
    }
}

} // namespace

std::string clustersFolder()
{
    const QString preferred = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + "/halab/clusters";
    QFileInfo existing(preferred);
    while (!existing.exists() && !existing.isRoot())
        existing.setFile(existing.absolutePath());
    if (existing.isDir() && existing.isWritable())
        return preferred.toStdString();
    static const QTemporaryDir fallback;
    return (fallback.isValid() ? fallback.path() : preferred).toStdString();
}

bool isGeneratedCluster(const std::string& folder)
{
    const auto parent = QFileInfo(QString::fromStdString(clustersFolder())).canonicalFilePath();
    const auto canonical = QFileInfo(QString::fromStdString(folder)).canonicalFilePath();
    return !parent.isEmpty() && QFileInfo(canonical).path() == parent;
}

Result<std::string> writeGeneratedCluster(
    const convert::ClusterFiles& cluster, const std::string& title, const std::string& key)
{
    const auto keyHash = QString::number(fnv1a(key), 16).right(8).toStdString();
    // The copies have the secrets of files that may be private. A failure here shows when the files are written.
    std::ignore = makePrivateFolder(clustersFolder());
    const auto machine = makeMachineHost();
    return writeClusterFolder(
        machine->host().disk(), clustersFolder() + "/" + lab::labIdFromTitle(title) + "-" + keyHash, cluster);
}

Result<convert::ClusterFiles> readAsCluster(
    const std::vector<std::string>& paths, const DeploymentFileOptions& options, convert::MockNaming naming)
{
    for (const auto& path : paths)
        if (!isReadablePath(path))
            return fail(ErrorKind::NotFound, path + ": no such file or folder");
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    const bool isExport =
        paths.size() == 1 && holdsExport(paths.front()) && !options.rendersWithTools && options.deploymentName.empty();
    const auto input = isExport ? openExportFolder(paths.front()).transform([](const ExportFolder& folder) {
        return deploy::readDeployment(folder.readFiles());
    })
                                : readDeploymentFiles(disk, paths, options);
    HALAB_TRY(input);
    auto selected = convert::selectDeployment(*input);
    if (!selected)
        selected.error().message += suggestCommandFor(*input, options.command);
    HALAB_TRY(selected);
    auto cluster = convert::makeClusterFiles(selected->deployment, clusterTitleForPaths(paths), naming);
    HALAB_TRY(cluster);
    cluster->lacksBrokenFile = !input->errors.empty();
    const auto absolute = [](const std::string& path) {
        return QFileInfo(QString::fromStdString(path)).absoluteFilePath().toStdString();
    };
    if (options.rendersWithTools || std::ranges::contains(paths, "-")) // these cannot be read again
        return cluster;
    cluster->files[convert::importedChecksumsFileName] = convert::formatImportedChecksums(input->files);
    cluster->files[convert::importedFromFileName] = joined(paths, "\n", absolute) + "\n" +
        (options.deploymentName.empty()
                ? ""
                : std::string(convert::importedDeploymentPrefix) + absolute(selected->name) + "\n");
    return cluster;
}

Result<std::string> openAsCluster(
    const std::vector<std::string>& paths, convert::ClusterNotes* notes, const DeploymentFileOptions& options)
{
    if (paths.empty())
        return fail(ErrorKind::InvalidInput, "name a file or a folder");
    if (const auto lab = paths.size() == 1 ? findLab(paths.front()) : fail(ErrorKind::NotFound, {}); lab)
        return *lab;
    auto cluster = readAsCluster(paths, options, convert::MockNaming::ByReceiver);
    HALAB_TRY(cluster);
    auto folder = writeGeneratedCluster(
        *cluster, clusterTitleForPaths(paths), clusterKeyForPaths(paths) + options.deploymentName);
    HALAB_TRY(folder);
    if (notes)
        *notes = std::move(cluster->notes);
    return folder;
}

} // namespace halab::app
