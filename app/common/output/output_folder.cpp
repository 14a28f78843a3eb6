#include "common/output/output_folder.h"

#include "base/edit/line_diff.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "common/output/renamed_outputs.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

#include <QFile>
#include <QFileInfo>

#include <map>

namespace halab::app {

namespace {

using TextsByPath = std::map<std::string, std::string>;

/// The first line of a list of checksums. The other lines have the format of sha256sum.
constexpr std::string_view checksumsHeader = "# halab-checksums 1\n";

/// Appended to the name of a backup folder to name the list of files that the change added. The list is kept outside
/// the folder, so that restoring the backup does not copy it into the project.
constexpr std::string_view newFilesSuffix = ".new-files";

/// Returns no checksums if the list is missing or has another version, so that every changed file is backed up.
TextsByPath readChecksums(const Disk& disk, const std::string& path)
{
    TextsByPath out;
    if (const auto text = disk.read(path); text && text->starts_with(checksumsHeader))
        for (const std::string& line : splitAt(*text, '\n'))
            if (const auto gap = line.find("  "); gap != std::string::npos)
                out[line.substr(gap + 2)] = line.substr(0, gap);
    return out;
}

/// Returns the content of `path` if neither the previous version nor `change` has generated it.
Result<std::optional<std::string>> readEditedContent(
    const Disk& disk, const std::string& path, const FileChange& change, const std::string& previousChecksum)
{
    if (const auto file = disk.follow(path); !file || !file->isRegular)
        return std::nullopt;
    auto content = disk.read(path);
    HALAB_TRY(content);
    if (change.content == std::string_view(*content) || sha256Hex(*content) == previousChecksum)
        return std::nullopt;
    return std::move(*content);
}

/// Returns the user's version of a file, if the generated one has changed at most in the names of machines.
std::optional<std::string> carryEdits(const std::optional<std::string>& edited, const FileChange& change,
    const std::string& previousChecksum, const RenamedOutputs& renamed)
{
    if (!edited || !change.content)
        return std::nullopt;
    const std::string generated(*change.content), former = renamed.withFormerNames(generated);
    if (sha256Hex(generated) == previousChecksum)
        return edited;
    return sha256Hex(former) == previousChecksum ? edit::mergeLineChanges(*edited, former, generated) : std::nullopt;
}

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
    const std::string& folder, const FileChanges& files, std::string_view secretsFolder, OutputLayout layout)
{
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    const std::string root = folder + '/', publicList = root + std::string(outputChecksumsName),
                      secretList = root + std::string(secretsFolder) + std::string(outputChecksumsName);
    auto previous = readChecksums(disk, publicList);
    previous.merge(readChecksums(disk, secretList));

    const RenamedOutputs renamed(layout == OutputLayout::ByMachine ? previous : TextsByPath(), files);
    PreservedEdits out{.kept = {},
        .backedUp = {},
        .backupFolder = findUnusedBackupFolder(disk, root),
        .formerNames = renamed.formerNames()};
    TextsByPath lists, backups, merged;
    FileChanges changes;
    for (const auto& [path, change] : files.files) {
        const auto checksum = change.content ? sha256Hex(*change.content) : std::string();
        if (change.content) {
            const auto& list = path.starts_with(secretsFolder) ? secretList : publicList;
            lists.try_emplace(list, checksumsHeader).first->second += checksum + "  " + path + '\n';
        }
        const std::string source = disk.exists(root + path) ? path : renamed.formerPathOf(path);
        auto edited = readEditedContent(disk, root + source, change, previous[source]);
        HALAB_TRY(edited);
        if (source != path && disk.exists(root + source))
            changes.files[root + source] = {};
        if (auto text = carryEdits(*edited, change, previous[source], renamed)) {
            out.kept.push_back(path);
            if (source != path || text != *edited)
                (changes.files[root + path] = change).content = merged[path] = std::move(*text);
            continue;
        }
        if (*edited) {
            out.backedUp.push_back(source);
            backups[root + out.backupFolder + '/' + source] = std::move(**edited);
        }
        changes.files[root + path] = change;
    }

    for (const auto& [path, content] : lists)
        changes.files[path] = {content, path == publicList ? 0644 : 0600};
    HALAB_TRY(applyWithBackups(folder, std::move(changes), backups, {.mergedFolders = out.formerNames}));
    return out;
}

bool isOutputMetadata(std::string_view path)
{
    return path.starts_with(outputBackupName) || path.ends_with(outputChecksumsName);
}

std::vector<std::string> describePreservedEdits(const PreservedEdits& edits, const std::string& folder)
{
    std::vector<std::string> lines;
    lines.reserve(edits.formerNames.size());
    for (const auto& [name, formerName] : edits.formerNames)
        lines.push_back(formatText(I18n::tr("The files of %1 are now those of %2."), {formerName, name}));
    if (!edits.kept.empty())
        lines.push_back(I18n::tr("Kept the files that only you have changed. Your changes were not checked:"));
    for (const auto& path : edits.kept)
        lines.push_back("  " + folder + '/' + path);
    if (!edits.backedUp.empty())
        lines.push_back(I18n::tr("Replaced files that may have had your changes. Copy them from these backups:"));
    for (const auto& path : edits.backedUp)
        lines.push_back("  " + folder + '/' + edits.backupFolder + '/' + path);
    return lines;
}

} // namespace halab::app
