#pragma once

// A temporary folder for the disks of a lab.

#include <string>

namespace halab::loopback {

/// Creates a private folder in the system's temporary directory, and removes it on destruction. Only this user can read
/// the folder. It is locked while in use. If the process is killed, the lock is released, and the next TemporaryFolder
/// removes the orphan.
class TemporaryFolder {
public:
    TemporaryFolder();
    ~TemporaryFolder();
    TemporaryFolder(const TemporaryFolder&) = delete;
    TemporaryFolder& operator=(const TemporaryFolder&) = delete;

    /// Returns the folder's path, or an empty string if the folder could not be created.
    const std::string& path() const { return m_path; }

private:
    std::string m_path;
    int m_lockFd = -1; ///< An open file descriptor for the folder, used to lock the folder with flock().
};

} // namespace halab::loopback
