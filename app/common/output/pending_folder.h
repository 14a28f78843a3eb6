#pragma once

// A folder on the disk together with changes that are not written yet, so that their result can be read and checked
// first. output_folder.h writes them.

#include <map>
#include <optional>
#include <string>

namespace halab::app {

/// All paths are relative to the folder, which need not exist.
class PendingFolder {
public:
    struct Change {
        std::optional<std::string> before, after; ///< std::nullopt if there is no file.
        std::optional<unsigned> permissions = {}; ///< std::nullopt keeps those of the file.
    };

    explicit PendingFolder(const std::string& folder);

    const std::string& path() const { return m_path; } ///< Returns the absolute path.
    const std::map<std::string, Change>& changes() const { return m_changes; }
    /// Returns the former names of the machines whose files move, by their new names.
    const std::map<std::string, std::string>& formerNames() const { return m_formerNames; }

    /// Returns the file as it will be, or std::nullopt if it is missing or unreadable. Follows symbolic links.
    std::optional<std::string> read(const std::string& file) const;
    /// Returns true for a symbolic link, and for anything else that is there but cannot be read as a file.
    bool isForeign(const std::string& file) const;

    /// A new file gets `permissions`. An existing one keeps its own, unless it is a script that cannot be executed.
    void write(const std::string& file, std::string bytes, unsigned permissions);
    void remove(const std::string& file);
    /// Removes all files below `subfolder`.
    void removeAll(const std::string& subfolder);
    /// Moves the folder or the .env file of a machine.
    void renameMachine(const std::string& formerName, const std::string& name);

    /// Returns the first file to be changed that somebody else has changed meanwhile, or an empty string.
    std::string findOutdatedFile() const;

private:
    std::optional<std::string> readStored(const std::string& file) const;
    /// Returns the permissions of each regular file below `subfolder`, by its path.
    std::map<std::string, unsigned> listFiles(const std::string& subfolder) const;

    std::string m_path;
    std::map<std::string, Change> m_changes;
    std::map<std::string, std::string> m_formerNames;
};

} // namespace halab::app
