#pragma once

// Lets several nodes store their data on one disk, as programs on one machine do, while each keeps its own
// configuration files.

#include "host/host.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class SharedDataDisk final : public Disk {
public:
    /// Creates a disk that routes each path to `own` or `shared`. `mountedFiles` are the node's configuration files.
    /// Paths in their directories go to `own`, and all other paths go to `shared`.
    SharedDataDisk(Disk& own, Disk& shared, const std::map<std::string, std::string>& mountedFiles);

    Result<std::string> read(const std::string& path) const override { return diskFor(path).read(path); }
    bool exists(const std::string& path) const override { return diskFor(path).exists(path); }
    Status replace(const std::string& path, std::string_view bytes) override
    {
        return diskFor(path).replace(path, bytes);
    }
    Status append(const std::string& path, std::string_view bytes) override
    {
        return diskFor(path).append(path, bytes);
    }
    Status sync(const std::string& path) override { return diskFor(path).sync(path); }
    Result<std::unique_ptr<AppendFile>> openAppend(const std::string& path) override
    {
        return diskFor(path).openAppend(path);
    }
    Result<std::string> readRange(const std::string& path, std::uint64_t offset, std::size_t length) const override
    {
        return diskFor(path).readRange(path, offset, length);
    }
    Result<std::uint64_t> size(const std::string& path) const override { return diskFor(path).size(path); }
    Result<RealFile> follow(const std::string& path) const override { return diskFor(path).follow(path); }
    Status truncate(const std::string& path, std::uint64_t bytes) override
    {
        return diskFor(path).truncate(path, bytes);
    }
    Status rename(const std::string& from, const std::string& to) override;
    Status remove(const std::string& path) override { return diskFor(path).remove(path); }
    Status removeAll(const std::string& folder) override { return diskFor(folder).removeAll(folder); }
    Result<std::unique_ptr<FileLock>> lock(const std::string& path) override { return diskFor(path).lock(path); }
    std::vector<std::string> list(const std::string& folder) const override { return diskFor(folder).list(folder); }

private:
    Disk& diskFor(const std::string& path) const;

    Disk& m_ownDisk;
    Disk& m_sharedDisk;
    /// The folders that are stored on the node's own disk instead of the shared disk, such as "/etc/prometheus/".
    std::vector<std::string> m_ownFolders;
};

/// Wraps a host and replaces its disk. Neither the wrapper nor the disk may outlive the host.
class HostWithDisk final : public Host {
public:
    HostWithDisk(Host& host, std::unique_ptr<Disk> disk)
        : m_host(host)
        , m_disk(std::move(disk))
    {
    }

    const std::string& name() const override { return m_host.name(); }
    Clock& clock() override { return m_host.clock(); }
    Network& network() override { return m_host.network(); }
    Disk& disk() override { return *m_disk; }
    Random& random() override { return m_host.random(); }
    Tracer& trace() override { return m_host.trace(); }
    ProcessFigures process() const override { return m_host.process(); }

private:
    Host& m_host;
    std::unique_ptr<Disk> m_disk;
};

} // namespace halab::lab
