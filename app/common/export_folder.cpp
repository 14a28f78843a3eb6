#include "common/export_folder.h"

#include "host/world.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace halab::app {

namespace export_folder_detail {

tl::unexpected<Error> refuse(const std::string& folder, const std::string& why)
{
    return fail(ErrorKind::InvalidInput, folder + " " + why);
}

Status writeFiles(const deploy::Export& what, const std::string& folder)
{
    std::map<std::string, std::string> texts;
    FileChanges changes;
    // World-readable, because servers in containers run as another user.
    for (const deploy::WrittenFile& file : what.files)
        changes.files[folder + "/" + file.path] = {
            texts[file.path] = deploy::textOf(file.lines), file.isScript ? 0755 : 0644};
    return makeMachineHost()->host().disk().apply(changes);
}

} // namespace export_folder_detail

FolderState stateOfFolder(const std::string& folder)
{
    const QFileInfo info(QString::fromStdString(folder));
    if (!info.exists())
        return info.isSymLink() ? FolderState::Taken : FolderState::Free;
    if (!info.isDir())
        return FolderState::Taken;
    const QDir dir(info.filePath());
    if (dir.isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        return FolderState::Free;
    QFile readme(dir.filePath(QStringLiteral("README.md")));
    const bool isOurs = readme.open(QIODevice::ReadOnly) &&
        readme.readLine(200).trimmed() == QByteArray(deploy::exportMark.data(), qsizetype(deploy::exportMark.size()));
    return isOurs ? FolderState::HoldsExport : FolderState::Taken;
}

Result<Saved> saveExport(const deploy::Export& what, const std::string& folder, bool mayReplace)
{
    namespace detail = export_folder_detail;
    const FolderState state = stateOfFolder(folder);
    if (const QFileInfo info(QString::fromStdString(folder)); info.exists() && !info.isDir())
        return detail::refuse(folder, "is not a folder");
    if (state == FolderState::Taken)
        return detail::refuse(folder, "already contains other files. Choose a new or empty folder");
    if (state == FolderState::HoldsExport && !mayReplace)
        return detail::refuse(folder, "already contains an older export");
    const QDir dir(QDir(QString::fromStdString(folder)).absolutePath()); // relativeFilePath() needs absolute paths.
    HALAB_TRY(detail::writeFiles(what, dir.path().toStdString()));
    Saved out;
    QDirIterator walk(dir.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (walk.hasNext())
        if (const auto path = dir.relativeFilePath(walk.next()).toStdString();
            !path.starts_with(".git/") && what.file(path) == nullptr)
            out.leftovers.push_back(path);
    std::ranges::sort(out.leftovers);
    return out;
}

} // namespace halab::app
