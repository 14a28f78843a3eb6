#include "common/output/output_folder.h"

#include "base/i18n.h"
#include "base/text.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>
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

/// Returns true if the change replaces anything but our records and what we have generated from the same input.
bool needsBackup(const MergedFolder& folder, const std::string& path, const PendingFolder::Change& change)
{
    if (!change.before || change.before == change.after || (change.after && isOutputMetadata(path)))
        return false;
    const auto recorded = folder.record.files.find(path);
    return recorded == folder.record.files.end() || isOutputMetadata(path) ||
        !recorded->second.matches(*change.before) ||
        std::ranges::contains(folder.conflicts, OutputConflict::Kind::OtherInput, &OutputConflict::kind);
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

std::vector<std::string> listBackedUpFiles(const MergedFolder& folder)
{
    std::vector<std::string> out;
    for (const auto& [path, change] : folder.files.changes())
        if (needsBackup(folder, path, change))
            out.push_back(path);
    return out;
}

Result<PreservedEdits> writeMergedFolder(const MergedFolder& folder)
{
    const std::string root = folder.files.path() + '/';
    if (const std::string outdated = folder.files.findOutdatedFile(); !outdated.empty())
        return fail(ErrorKind::InvalidInput,
            formatText(I18n::tr("%1 has changed meanwhile, so nothing was written. Try again."), {root + outdated}));
    PreservedEdits out{.kept = {folder.editedPaths.begin(), folder.editedPaths.end()},
        .overruled = {},
        .backupFolder = findUnusedBackupFolder(makeMachineHost()->host().disk(), root),
        .formerNames = folder.files.formerNames()};
    FileChanges changes;
    TextsByPath backups;
    for (const auto& [path, change] : folder.files.changes())
        changes.files[root + path] = {change.after, change.permissions};
    for (const std::string& path : listBackedUpFiles(folder)) {
        backups[root + out.backupFolder + '/' + path] = *folder.files.changes().at(path).before;
        if (folder.onConflict == ConflictChoice::Generated &&
            std::ranges::contains(folder.conflicts, path, &OutputConflict::path))
            out.overruled.push_back(path);
    }
    if (backups.empty())
        out.backupFolder.clear();
    HALAB_TRY(applyWithBackups(folder.files.path(), std::move(changes), backups, {.mergedFolders = out.formerNames}));
    return out;
}

Result<PreservedEdits> writeOutputFolder(const std::string& folder, const FileChanges& files)
{
    MergedFolder merged{.files = PendingFolder(folder), .onConflict = ConflictChoice::Generated};
    FileChecksums base = merged.record.files;
    GeneratedFiles generated;
    for (const auto& [path, change] : files.files)
        if (change.content)
            generated[path].content = *change.content;
        else
            base.try_emplace(path);
    mergeOutput(merged, std::move(base), generated);
    writeOutputRecord(merged.files, {.files = checksumFiles(generated, edit::ChecksumDepth::Entries)});
    return writeMergedFolder(merged);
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
    if (!edits.overruled.empty())
        lines.push_back(I18n::tr("Replaced files that may have had your changes. Copy them from these backups:"));
    for (const auto& path : edits.overruled)
        lines.push_back("  " + folder + '/' + edits.backupFolder + '/' + path);
    if (edits.overruled.empty() && !edits.backupFolder.empty())
        lines.push_back(formatText(I18n::tr("Your previous files are in %1."), {folder + '/' + edits.backupFolder}));
    return lines;
}

} // namespace halab::app
