#pragma once

#include "host/disk.h"

#include <map>
#include <set>

namespace halab::loopback {

/// Files in a folder of the machine; with an empty root the machine's own files.
///
/// What is appended to a lab host's file counts as lost at a kill until it is synced, although the machine has it:
/// of these files a sync is the line in our book and does not wait for the platter, because only the lab cuts
/// their power. The machine's own files are really synced.
class FileDisk final : public Disk {
public:
    explicit FileDisk(std::string root, const std::map<std::string, std::string>& mounted = {});

    Result<std::string> read(const std::string& path) const override;
    bool exists(const std::string& path) const override;
    Status replace(const std::string& path, std::string_view bytes) override;
    Status apply(const FileChanges& changes) override;
    Status append(const std::string& path, std::string_view bytes) override;
    Status sync(const std::string& path) override;
    Result<std::unique_ptr<AppendFile>> openAppend(const std::string& path) override;
    Result<std::string> readRange(const std::string& path, std::uint64_t offset, std::size_t length) const override;
    Result<std::uint64_t> size(const std::string& path) const override;
    Result<RealFile> follow(const std::string& path) const override;
    Status truncate(const std::string& path, std::uint64_t bytes) override;
    Status rename(const std::string& from, const std::string& to) override;
    Status remove(const std::string& path) override;
    Status removeAll(const std::string& folder) override;
    Result<std::unique_ptr<FileLock>> lock(const std::string& path) override;
    std::vector<std::string> list(const std::string& folder) const override;

    const std::string& root() const { return m_root; }

    /// A kill: what was appended since a file's last sync is cut off.
    void loseUnsynced();
    /// Everything goes except mounted files.
    void wipe();

private:
    friend class OpenFile;

    std::string realPath(const std::string& path) const;
    /// What is appended to a file is loose from `bytes` on.
    void isLooseFrom(const std::string& real, std::uint64_t bytes);
    /// Forgets what is known of a file or of all in a folder.
    void forget(const std::string& real);

    std::string m_root;
    std::set<std::string> m_mounted;               ///< real paths
    std::map<std::string, std::uint64_t> m_synced; ///< real path → bytes that are safe, where some are not
};

} // namespace halab::loopback
