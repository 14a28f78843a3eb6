#include "common/output/export_folder.h"

#include "deploy/sources/source.h"
#include "host/world.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace halab::app {

namespace {

std::unexpected<Error> exportFolderError(const std::string& folder, const std::string& reason)
{
    return fail(ErrorKind::InvalidInput, folder + " " + reason);
}

Result<PreservedEdits> writeExportFiles(const exports::ExportResult& exported, const std::string& folder)
{
    std::vector<std::string> texts;
    texts.reserve(exported.files.size());
    FileChanges changes;
    for (const exports::ExportedFile& file : exported.files) {
        std::string& text = texts.emplace_back(deploy::textOf(file.lines));
        if (file.isSecret())
            text.pop_back(); // some receivers would send the line break along
        // World-readable, because servers in containers run as another user.
        changes.files[file.path] = {text, file.isSecret() ? 0600 : file.isScript ? 0755 : 0644};
    }
    auto edits = writeOutputFolder(folder, changes, exports::exportSecretsFolder, OutputLayout::ByMachine);
    HALAB_TRY(edits);
    // A container mounts a folder below secrets/. So that one keeps other users out, and the files can be readable.
    const QDir dir(QString::fromStdString(folder));
    const auto owner = QFile::ReadOwner | QFile::WriteOwner;
    for (const exports::ExportedFile& file : exported.files) // The umask must not keep a container out of a folder.
        for (auto end = file.path.find('/'); end != std::string::npos; end = file.path.find('/', end + 1))
            if (file.path.substr(0, end + 1) != exports::exportSecretsFolder)
                QFile::setPermissions(dir.filePath(QString::fromStdString(file.path.substr(0, end))),
                    owner | QFile::ExeOwner | QFile::ReadGroup | QFile::ExeGroup | QFile::ReadOther | QFile::ExeOther);
    for (const exports::ExportedFile& file : exported.files)
        if (file.isSecret() &&
            QFile::setPermissions(
                dir.filePath(QString::fromUtf8(exports::exportSecretsFolder)), owner | QFile::ExeOwner))
            QFile::setPermissions(
                dir.filePath(QString::fromStdString(file.path)), owner | QFile::ReadGroup | QFile::ReadOther);
    return edits;
}

} // namespace

ExportFolderState exportFolderState(const std::string& folder)
{
    const QFileInfo info(QString::fromStdString(folder));
    if (!info.exists())
        return info.isSymLink() ? ExportFolderState::Occupied : ExportFolderState::Free;
    if (!info.isDir())
        return ExportFolderState::Occupied;
    const QDir dir(info.filePath());
    if (dir.isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        return ExportFolderState::Free;
    QFile readme(dir.filePath(QStringLiteral("README.md")));
    const bool hasExportMark = readme.open(QIODevice::ReadOnly) &&
        readme.readLine(200).trimmed() ==
            QByteArray(exports::exportReadmeMarker.data(), qsizetype(exports::exportReadmeMarker.size()));
    return hasExportMark ? ExportFolderState::HoldsExport : ExportFolderState::Occupied;
}

exports::ReleaseChoice readExportedReleases(const std::string& folder)
{
    if (exportFolderState(folder) != ExportFolderState::HoldsExport)
        return {};
    const auto machine = makeMachineHost();
    auto files = deploy::collectFiles(machine->host().disk(), {folder});
    if (!files)
        return {};
    std::erase_if(
        files->texts, [](const auto& file) { return file.first.find(outputBackupName) != std::string::npos; });
    return exports::releasesOf(deploy::readDeployment(std::move(*files)).deployment);
}

Result<SavedExport> saveExport(const exports::ExportResult& exported, const std::string& folder, bool mayReplace)
{
    const ExportFolderState state = exportFolderState(folder);
    if (const QFileInfo info(QString::fromStdString(folder)); info.exists() && !info.isDir())
        return exportFolderError(folder, "is not a folder");
    if (state == ExportFolderState::Occupied)
        return exportFolderError(folder, "already contains other files. Choose a new or empty folder");
    if (state == ExportFolderState::HoldsExport && !mayReplace)
        return exportFolderError(folder, "already contains an older export");
    const QDir dir(QDir(QString::fromStdString(folder)).absolutePath()); // relativeFilePath() needs absolute paths.
    auto edits = writeExportFiles(exported, dir.path().toStdString());
    HALAB_TRY(edits);
    SavedExport out{.edits = std::move(*edits), .leftovers = {}};
    QDirIterator walk(dir.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (walk.hasNext())
        if (const auto path = dir.relativeFilePath(walk.next()).toStdString(); !path.starts_with(".git/") &&
            !isOutputMetadata(path) && exported.file(path) == nullptr &&
            std::ranges::count(exported.missingValues, path, &exports::MissingValue::name) == 0)
            out.leftovers.push_back(path);
    std::ranges::sort(out.leftovers);
    return out;
}

} // namespace halab::app
