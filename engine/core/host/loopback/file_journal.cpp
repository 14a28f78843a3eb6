#include "host/loopback/file_journal.h"

#include "base/edit/line_diff.h"
#include "base/hash.h"
#include "base/text.h"
#include "host/loopback/file_operations.h"

#include <QByteArray>
#include <QDataStream>
#include <QIODevice>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <set>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace halab::loopback {

namespace {

using JournalAction = JournalEntry::Action;

/// A journal has this line, then its ID and its entries as a QDataStream, and at last the commit mark.
constexpr std::string_view journalHeader = "# halab-journal 1\n", journalCommitMark = "committed\n";

bool isSameInode(const struct stat& status, const std::string& path)
{
    struct stat other { };
    return ::lstat(path.c_str(), &other) == 0 && status.st_dev == other.st_dev && status.st_ino == other.st_ino;
}

bool hasSameContent(const std::string& path, const std::string& other)
{
    if (struct stat status{}; ::lstat(path.c_str(), &status) == 0 && isSameInode(status, other))
        return true;
    const auto content = readRegularFile(path);
    return content && content == readRegularFile(other);
}

int countDifferingLines(const std::string& text, const std::string& other)
{
    int count = 0;
    for (const edit::DiffHunk& hunk : edit::findHunks(splitAt(text, '\n'), splitAt(other, '\n')))
        count += hunk.to - hunk.from + hunk.originalTo - hunk.originalFrom;
    return count;
}

/// Moves the contents of the folder `from` into `to`. A file whose name is taken stays, with its folder.
void mergeFolderInto(const std::filesystem::path& from, const std::filesystem::path& to)
{
    std::error_code error;
    if (!is_directory(symlink_status(from, error)))
        return;
    for (std::filesystem::directory_iterator item(from, error), end; !error && item != end; item.increment(error))
        if (const auto target = to / item->path().filename();
            hasDirectoryEntry(target) || std::rename(item->path().c_str(), target.c_str()) != 0)
            mergeFolderInto(item->path(), target);
    ::rmdir(from.c_str());
}

} // namespace

FileJournal::FileJournal(std::string prefix)
    : m_prefix(std::move(prefix))
    , m_path(m_prefix + std::string(journalFileName))
{
}

std::optional<FileError> FileJournal::open(bool creates)
{
    while (creates || hasDirectoryEntry(m_path)) {
        m_file.reset(::open(m_path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
        if (!m_file)
            return FileError{"open", m_path, errno};
        if (::flock(m_file.get(), LOCK_EX) != 0 && errno == EINTR) // Some network file systems have no locks.
            continue;
        if (struct stat status{}; ::fstat(m_file.get(), &status) == 0 && !isSameInode(status, m_path))
            continue; // Its writer was alive, and has deleted it.
        const auto bytes = readRegularFile(m_file.get());
        if (!bytes)
            return FileError{"open", m_path, EIO};
        if (creates && bytes->empty())
            break;
        if (auto error = recover(*bytes))
            return error;
    }
    m_entries.clear();
    return std::nullopt;
}

std::optional<FileError> FileJournal::begin(std::vector<JournalEntry> entries, bool syncs)
{
    m_syncs = syncs;
    m_id = std::to_string(std::chrono::system_clock::now().time_since_epoch().count());
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream << QByteArray::fromStdString(m_id) << quint32(entries.size());
    for (const JournalEntry& entry : entries) {
        stream << entry.action;
        for (const auto* field : {&entry.path, &entry.checksum, &entry.before, &entry.after, &entry.destination})
            stream << QByteArray::fromStdString(*field);
    }
    if (!writeAll(m_file.get(), std::string(journalHeader) + bytes.toStdString()) ||
        (m_syncs && ::fsync(m_file.get()) != 0))
        return FileError{"write", m_path, errno};
    if (m_syncs)
        syncFolderOf(m_path);
    m_entries = std::move(entries);
    return std::nullopt;
}

std::optional<FileError> FileJournal::recover(const std::string& bytes)
{
    if (!journalHeader.starts_with(std::string_view(bytes).substr(0, journalHeader.size())))
        return FileError{"open", m_path, EBADMSG};
    QDataStream stream(QByteArray::fromStdString(bytes).mid(journalHeader.size()));
    const auto readField = [&] {
        QByteArray field;
        stream >> field;
        return field.toStdString();
    };
    m_id = readField();
    quint32 count = 0;
    stream >> count;
    for (m_entries.clear(); count > 0 && stream.status() == QDataStream::Ok; --count) {
        JournalEntry& entry = m_entries.emplace_back();
        stream >> entry.action;
        for (auto* field : {&entry.path, &entry.checksum, &entry.before, &entry.after, &entry.destination})
            *field = readField();
    }
    if (stream.status() != QDataStream::Ok) // Nothing is changed before the journal is complete.
        return remove();
    // The folder may come from somebody else, and the journal with it.
    if (m_id.find_first_not_of("0123456789") != std::string::npos ||
        !std::ranges::all_of(m_entries, [this](const JournalEntry& entry) {
            return isInsideFolder(entry.path) &&
                (entry.action != JournalAction::MoveFolder || isInsideFolder(entry.destination + '/'));
        }))
        return FileError{"open", m_path, EBADMSG};
    if (!stream.atEnd())
        return cleanUp();
    if (std::ranges::all_of(m_entries, [this](const JournalEntry& entry) { return isApplied(entry); }))
        return commit();
    m_recovery.isRolledBack = true;
    return rollBack();
}

/// Returns false also for git's own files, which can name programs to run.
bool FileJournal::isInsideFolder(const std::string& path) const
{
    std::error_code error;
    const auto folder = std::filesystem::canonical(m_prefix + '.', error);
    const auto target = folder / path;
    const auto relative =
        (weakly_canonical(target.parent_path(), error) / target.filename()).lexically_relative(folder);
    return !error && !path.empty() && !relative.empty() &&
        std::ranges::none_of(relative, [](const auto& name) { return name == ".." || name == ".git"; });
}

bool FileJournal::isApplied(const JournalEntry& entry) const
{
    if (entry.action == JournalAction::CreateFolder || entry.action == JournalAction::MoveFolder)
        return true;
    if (entry.action == JournalAction::Remove)
        return !hasDirectoryEntry(targetOf(entry));
    const auto content = readRegularFile(targetOf(entry));
    if (entry.action == JournalAction::Overwrite)
        return content == entry.after;
    return content && sha256Hex(*content) == entry.checksum && !hasDirectoryEntry(temporaryOf(entry));
}

std::optional<FileError> FileJournal::commit()
{
    syncFolders();
    if (!writeAll(m_file.get(), journalCommitMark))
        return FileError{"write", m_path, errno};
    if (m_syncs)
        ::fsync(m_file.get());
    cleanUp(); // The changes are final. If the journal stays, the next writer deletes it.
    return std::nullopt;
}

std::optional<FileError> FileJournal::cleanUp()
{
    for (const JournalEntry& entry : m_entries)
        if (entry.action == JournalAction::Replace || entry.action == JournalAction::Remove)
            ::unlink(backupOf(entry).c_str());
        else if (entry.action == JournalAction::MoveFolder)
            mergeFolderInto(targetOf(entry), m_prefix + entry.destination);
    for (const JournalEntry& entry : m_entries)
        if (entry.action == JournalAction::Remove)
            for (auto folder = folderOf(entry.path); !folder.empty() && folder != "/"; folder = folderOf(folder))
                ::rmdir((m_prefix + folder).c_str());
    return remove();
}

std::optional<FileError> FileJournal::rollBack()
{
    std::optional<FileError> error;
    std::ranges::reverse(m_entries);
    for (const JournalEntry& entry : m_entries)
        if (!undo(entry))
            error = FileError{"restore", targetOf(entry), errno};
    syncFolders();
    return error ? error : remove();
}

/// Can be repeated, and never discards content that the journal does not know.
bool FileJournal::undo(const JournalEntry& entry)
{
    const std::string target = targetOf(entry), backup = backupOf(entry);
    switch (entry.action) {
    case JournalAction::CreateFolder:
        ::rmdir(target.c_str());
        break;
    case JournalAction::Add:
        if (isApplied(entry))
            return ::unlink(target.c_str()) == 0;
        ::unlink(temporaryOf(entry).c_str());
        break;
    case JournalAction::Replace:
    case JournalAction::Remove:
        ::unlink(temporaryOf(entry).c_str());
        if (!hasDirectoryEntry(backup))
            break;
        if (isApplied(entry) || !hasDirectoryEntry(target)) {
            if (std::rename(backup.c_str(), target.c_str()) != 0)
                return false;
        } else if (!hasSameContent(target, backup)) {
            m_recovery.editedFiles[target] = backup;
            break;
        }
        ::unlink(backup.c_str()); // Renaming does nothing if both names are hard links to one file.
        break;
    case JournalAction::Overwrite:
        return undoOverwrite(entry);
    case JournalAction::MoveFolder:
        break;
    }
    return true;
}

bool FileJournal::undoOverwrite(const JournalEntry& entry)
{
    const std::string target = targetOf(entry);
    const auto content = readRegularFile(target);
    if (content && isPartialOverwrite(*content, entry.before, entry.after))
        return *content == entry.before || overwriteInPlace(target, entry.before);
    // The user has edited the file since. If the edit started from the new version, take the change out of it.
    if (content && countDifferingLines(*content, entry.before) < countDifferingLines(*content, entry.after))
        return true;
    if (const auto merged = content ? edit::mergeLineChanges(*content, entry.after, entry.before) : std::nullopt)
        return !replaceByRename(target, {*merged}, m_syncs); // The journal could not repair a partial overwrite.
    if (!hasDirectoryEntry(target))
        return true;
    m_recovery.editedFiles[target] = backupOf(entry);
    return !replaceByRename(backupOf(entry), {entry.before, 0600}, m_syncs);
}

void FileJournal::syncFolders() const
{
    std::set<std::string> folders;
    for (const JournalEntry& entry : m_entries)
        if (m_syncs && folders.insert(folderOf(entry.path)).second)
            syncFolderOf(targetOf(entry));
}

std::optional<FileError> FileJournal::remove()
{
    return ::unlink(m_path.c_str()) == 0 ? std::nullopt : std::optional(FileError{"remove", m_path, errno});
}

} // namespace halab::loopback
