#pragma once

// The undo log of a write of several files. file_transaction.cpp stores it in the folder before the first change, and
// ends it after the last. If the process is killed in between, the next one ends it in the same way.

#include "host/loopback/descriptor.h"
#include "host/loopback/file_transaction.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace halab::loopback {

struct JournalEntry {
    /// In the order in which they are performed, so that a file exists before a changed file refers to it. The values
    /// are stored.
    enum class Action : std::uint8_t { CreateFolder, Add, Replace, Overwrite, Remove, MoveFolder };

    Action action = Action::Add;
    std::string path; ///< Relative to the journal's folder.
    std::string checksum = {}; ///< Add and Replace: the SHA-256 of the new content.
    std::string before = {}, after = {}; ///< Overwrite: the contents.
    std::string destination = {}; ///< MoveFolder: the new path.
};

/// The journal of one folder. From open() on, other writers of that folder wait until this object is destroyed.
class FileJournal {
public:
    /// `prefix` is the folder with a final slash, or empty for the working directory.
    explicit FileJournal(std::string prefix);

    /// Ends the write of a killed process, if there is one. If `creates` is true, then creates an empty journal.
    std::optional<FileError> open(bool creates);
    /// Stores the changes that are about to be made.
    std::optional<FileError> begin(std::vector<JournalEntry> entries, bool syncs);
    /// Marks the changes as final, and deletes the old versions and the journal. After an error, call rollBack().
    std::optional<FileError> commit();
    /// Takes back the changes that were made, and deletes the journal. After an error, the journal stays.
    std::optional<FileError> rollBack();

    const std::vector<JournalEntry>& entries() const { return m_entries; }
    const FolderRecovery& recovery() const { return m_recovery; }

    std::string targetOf(const JournalEntry& entry) const { return m_prefix + entry.path; }
    /// Returns the path at which the new content of an added or replaced file is staged.
    std::string temporaryOf(const JournalEntry& entry) const { return targetOf(entry) + ".tmp." + m_id; }
    /// Returns the path at which a replaced or removed file is kept until commit().
    std::string backupOf(const JournalEntry& entry) const { return targetOf(entry) + ".old." + m_id; }

private:
    std::optional<FileError> recover(const std::string& bytes);
    bool isInsideFolder(const std::string& path) const;
    bool isApplied(const JournalEntry& entry) const;
    bool undo(const JournalEntry& entry);
    bool undoOverwrite(const JournalEntry& entry);
    void syncFolders() const;
    std::optional<FileError> cleanUp();
    std::optional<FileError> remove();

    std::string m_prefix, m_path;
    std::string m_id; ///< Makes the names of temporary files and backups unique.
    Descriptor m_file;
    std::vector<JournalEntry> m_entries;
    FolderRecovery m_recovery;
    bool m_syncs = true;
};

} // namespace halab::loopback
