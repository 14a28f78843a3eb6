#include "common/output_folder.h"

#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "host/world.h"

#include <QFile>

#include <map>

namespace halab::app {

namespace {

using TextsByPath = std::map<std::string, std::string>;

/// The first line of a list of checksums. The other lines have the format of sha256sum.
constexpr std::string_view checksumsHeader = "# halab-checksums 1\n";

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

std::string findUnusedBackupFolder(const Disk& disk, const std::string& root)
{
    for (int number = 1;; ++number)
        if (auto name = std::string(outputBackupName) + '/' + std::to_string(number); !disk.exists(root + name))
            return name;
}

/// Applies `changes`, and writes `backups` below the backup folder of `root`, which only its owner can read.
Status applyWithBackups(Disk& disk, const std::string& root, FileChanges changes, const TextsByPath& backups)
{
    if (backups.empty())
        return disk.apply(changes);
    const std::string backupRoot = root + std::string(outputBackupName);
    changes.files[backupRoot + "/.gitignore"] = {"*\n", 0600};
    for (const auto& [path, content] : backups)
        changes.files[path] = {content, 0600};
    HALAB_TRY(disk.apply(changes));
    QFile::setPermissions(QString::fromStdString(backupRoot), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return {};
}

} // namespace

Result<std::string> writeBackup(const std::string& folder, const std::map<std::string, std::string>& files)
{
    const auto machine = makeMachineHost();
    const std::string root = folder + '/', name = findUnusedBackupFolder(machine->host().disk(), root);
    TextsByPath backups;
    for (const auto& [path, content] : files)
        backups[root + name + '/' + path] = content;
    HALAB_TRY(applyWithBackups(machine->host().disk(), root, {}, backups));
    return name;
}

Result<PreservedEdits> writeOutputFolder(
    const std::string& folder, const FileChanges& files, std::string_view secretsFolder)
{
    const auto machine = makeMachineHost();
    Disk& disk = machine->host().disk();
    const std::string root = folder + '/', publicList = root + std::string(outputChecksumsName),
                      secretList = root + std::string(secretsFolder) + std::string(outputChecksumsName);
    auto previous = readChecksums(disk, publicList);
    previous.merge(readChecksums(disk, secretList));

    PreservedEdits out{.kept = {}, .backedUp = {}, .backupFolder = findUnusedBackupFolder(disk, root)};
    TextsByPath lists, backups;
    FileChanges changes;
    for (const auto& [path, change] : files.files) {
        const auto checksum = change.content ? sha256Hex(*change.content) : std::string();
        if (change.content) {
            const auto& list = path.starts_with(secretsFolder) ? secretList : publicList;
            lists.try_emplace(list, checksumsHeader).first->second += checksum + "  " + path + '\n';
        }
        auto edited = readEditedContent(disk, root + path, change, previous[path]);
        HALAB_TRY(edited);
        if (*edited && change.content && checksum == previous[path]) {
            out.kept.push_back(path);
            continue;
        }
        if (*edited) {
            out.backedUp.push_back(path);
            backups[root + out.backupFolder + '/' + path] = std::move(**edited);
        }
        changes.files[root + path] = change;
    }

    for (const auto& [path, content] : lists)
        changes.files[path] = {content, path == publicList ? 0644 : 0600};
    HALAB_TRY(applyWithBackups(disk, root, std::move(changes), backups));
    return out;
}

bool isOutputMetadata(std::string_view path)
{
    return path.starts_with(outputBackupName) || path.ends_with(outputChecksumsName);
}

std::vector<std::string> describePreservedEdits(const PreservedEdits& edits, const std::string& folder)
{
    std::vector<std::string> lines;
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
