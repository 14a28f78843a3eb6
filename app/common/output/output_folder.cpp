#include "common/output/output_folder.h"

#include "base/i18n.h"
#include "base/text.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

#include <QFile>
#include <QFileInfo>

#include <map>

namespace halab::app {

namespace {

using TextsByPath = std::map<std::string, std::string>;

/// Appended to the name of a backup folder to name the list of files that the change added. The list is kept outside
/// the folder, so that restoring the backup does not copy it into the project.
constexpr std::string_view newFilesSuffix = ".new-files";

std::string findUnusedBackupFolder(const Disk& disk, const std::string& root)
{
    for (int number = 1;; ++number)
        if (auto name = std::string(outputBackupName) + '/' + std::to_string(number);
            !disk.exists(root + name) && !disk.exists(root + name + std::string(newFilesSuffix)))
            return name;
}

/// Fails if a folder between `root` and one of the files is a symbolic link. Its target has other uses.
Status checkForLinkedFolders(const std::string& root, const FileChanges& changes)
{
    for (const auto& entry : changes.files) {
        const std::string& path = entry.first;
        for (auto end = path.find('/', root.size()); end != std::string::npos; end = path.find('/', end + 1))
            if (QFileInfo(QString::fromStdString(path.substr(0, end))).isSymLink())
                return fail(ErrorKind::InvalidInput,
                    formatText(I18n::tr("%1 is a symbolic link, so no file is changed. Remove or rename the link."),
                        {path.substr(0, end)}));
    }
    return {};
}

/// Applies `changes`, and writes `backups` below the backup folder of `folder`, which only its owner can read.
Status applyWithBackups(const std::string& folder, FileChanges changes, const TextsByPath& backups,
    const loopback::FolderWriteOptions& options = {})
{
    const std::string root = folder + '/', backupRoot = root + std::string(outputBackupName);
    if (!backups.empty())
        changes.files[backupRoot + "/.gitignore"] = {"*\n", 0600};
    for (const auto& [path, content] : backups)
        changes.files[path] = {content, 0600};
    HALAB_TRY(checkForLinkedFolders(root, changes));
    if (const auto error = loopback::applyFolderChanges(folder, changes, options))
        return std::unexpected(error->toError());
    // Also without a new backup, because the process that wrote the last one may have been killed at this point.
    if (const QFileInfo info(QString::fromStdString(backupRoot)); info.isDir() && !info.isSymLink())
        QFile::setPermissions(info.filePath(), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return {};
}

} // namespace

Result<bool> recoverInterruptedWrite(const std::string& folder)
{
    const auto recovery = loopback::recoverFolder(folder);
    if (!recovery)
        return fail(ErrorKind::Io,
            formatText(I18n::tr("An interrupted write cannot be taken back: %1. To keep the files as they are, delete "
                                "%2 in their folder."),
                {recovery.error().message, std::string(loopback::journalFileName)}));
    if (recovery->editedFiles.empty())
        return recovery->isRolledBack;
    return fail(ErrorKind::InvalidInput,
        formatText(I18n::tr("An interrupted write is taken back, except in the files that were edited since. Compare "
                            "them with their earlier versions, and then try again: %1"),
            {joined(
                recovery->editedFiles, ", ", [](const auto& file) { return file.first + " (" + file.second + ')'; })}));
}

Result<std::string> writeBackup(const std::string& folder, const std::map<std::string, std::string>& files,
    const std::vector<std::string>& newFiles)
{
    const auto machine = makeMachineHost();
    const std::string root = folder + '/';
    std::string name = findUnusedBackupFolder(machine->host().disk(), root);
    TextsByPath backups;
    for (const auto& [path, content] : files)
        backups[root + name + '/' + path] = content;
    for (const std::string& path : newFiles)
        backups[root + name + std::string(newFilesSuffix)] += path + '\n';
    HALAB_TRY(applyWithBackups(folder, {}, backups));
    return name;
}

Result<PreservedEdits> writeOutputFolder(
    const std::string& folder, const FileChanges& files, const OutputOptions& options)
{
    const auto merged = mergeOutput(folder, files, options);
    HALAB_TRY(merged);
    if (!merged->conflicts.empty())
        return fail(ErrorKind::InvalidInput,
            I18n::tr("Nothing was written, because your edits conflict with the new export:") + '\n' +
                merged->conflicts);
    const std::string root = folder + '/';
    PreservedEdits out{.kept = {},
        .backedUp = {},
        .backupFolder = findUnusedBackupFolder(makeMachineHost()->host().disk(), root),
        .formerNames = merged->formerNames};
    FileChanges changes;
    for (const std::string& path : merged->movedPaths)
        changes.files[root + path] = {};
    for (const auto& [path, change] : files.files)
        changes.files[root + path] = change;
    for (const auto& [path, text] : merged->editedTexts) {
        FileChange& change = changes.files[root + path];
        change.content = text;
        if (QFileInfo::exists(QString::fromStdString(root + path))) // The user may have narrowed its permissions.
            change.permissions.reset();
        if (!isOutputMetadata(path))
            out.kept.push_back(path);
    }
    for (const auto& [path, text] : merged->records)
        changes.files[root + path] = {text, path.contains('/') ? 0600 : 0644};
    TextsByPath backups;
    for (const auto& [path, text] : merged->replacedTexts) {
        out.backedUp.push_back(path);
        backups[root + out.backupFolder + '/' + path] = text;
    }
    HALAB_TRY(applyWithBackups(folder, std::move(changes), backups, {.mergedFolders = out.formerNames}));
    return out;
}

bool isOutputMetadata(std::string_view path)
{
    return path.starts_with(".halab-") || path.ends_with(outputChecksumsName);
}

std::vector<std::string> describePreservedEdits(const PreservedEdits& edits, const std::string& folder)
{
    std::vector<std::string> lines;
    lines.reserve(edits.formerNames.size());
    for (const auto& [name, formerName] : edits.formerNames)
        lines.push_back(formatText(I18n::tr("The files of %1 are now those of %2."), {formerName, name}));
    if (!edits.kept.empty())
        lines.push_back(I18n::tr("Kept your edits in these files:"));
    for (const auto& path : edits.kept)
        lines.push_back("  " + folder + '/' + path);
    if (!edits.backedUp.empty())
        lines.push_back(I18n::tr("Replaced files that may have had your changes. Copy them from these backups:"));
    for (const auto& path : edits.backedUp)
        lines.push_back("  " + folder + '/' + edits.backupFolder + '/' + path);
    return lines;
}

} // namespace halab::app
