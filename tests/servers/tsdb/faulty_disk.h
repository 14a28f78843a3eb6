#pragma once

// A host like another, but for its disk, which fails when it is told to.

#include "host/host.h"

#include <limits>
#include <memory>
#include <string>
#include <vector>

namespace halab::test {

/// Counts what changes something. The operation that fails does nothing, but for an append, of which half is there.
class FaultyDisk final : public Disk {
public:
    static constexpr auto never = std::numeric_limits<std::size_t>::max();

    explicit FaultyDisk(Disk& disk) : m_disk(disk) { }

    std::size_t operations = 0;
    std::size_t failsAt = never; ///< the number of the operation, from 1 on
    bool isDeadThen = false;     ///< all that come after it fail, too: the power has gone
    bool readsFail = false;
    bool isDead() const { return isDeadThen && operations >= failsAt; }

    class File final : public AppendFile {
    public:
        File(FaultyDisk& owner, std::unique_ptr<AppendFile> file) : m_owner(owner), m_file(std::move(file)) { }
        Status append(std::string_view bytes) override
        {
            const auto allowed = m_owner.next();
            if (!allowed && m_owner.operations == m_owner.failsAt)
                (void)m_file->append(bytes.substr(0, bytes.size() / 2));
            return allowed ? m_file->append(bytes) : allowed;
        }
        Status sync() override { return m_owner.checked([&] { return m_file->sync(); }); }

    private:
        FaultyDisk& m_owner;
        std::unique_ptr<AppendFile> m_file;
    };

    Result<std::string> read(const std::string& path) const override { return m_disk.read(path); }
    bool exists(const std::string& path) const override { return m_disk.exists(path); }
    Status replace(const std::string& path, std::string_view bytes) override
    {
        return checked([&] { return m_disk.replace(path, bytes); });
    }
    Status append(const std::string& path, std::string_view bytes) override
    {
        return checked([&] { return m_disk.append(path, bytes); });
    }
    Status sync(const std::string& path) override { return checked([&] { return m_disk.sync(path); }); }
    Result<std::unique_ptr<AppendFile>> openAppend(const std::string& path) override
    {
        HALAB_TRY(next());
        auto file = m_disk.openAppend(path);
        HALAB_TRY(file);
        return std::make_unique<File>(*this, std::move(*file));
    }
    Result<std::string> readRange(const std::string& path, std::uint64_t offset, std::size_t length) const override
    {
        if (readsFail)
            return fail(ErrorKind::Io, "open " + path + ": too many open files");
        return m_disk.readRange(path, offset, length);
    }
    Result<std::uint64_t> size(const std::string& path) const override { return m_disk.size(path); }
    Status truncate(const std::string& path, std::uint64_t bytes) override
    {
        return checked([&] { return m_disk.truncate(path, bytes); });
    }
    Status rename(const std::string& from, const std::string& to) override
    {
        return checked([&] { return m_disk.rename(from, to); });
    }
    Status remove(const std::string& path) override { return checked([&] { return m_disk.remove(path); }); }
    Status removeAll(const std::string& folder) override { return checked([&] { return m_disk.removeAll(folder); }); }
    Result<std::unique_ptr<FileLock>> lock(const std::string& path) override { return m_disk.lock(path); }
    std::vector<std::string> list(const std::string& folder) const override { return m_disk.list(folder); }

private:
    Status next()
    {
        ++operations;
        if (operations == failsAt || isDead())
            return fail(ErrorKind::Io, "no space left on device");
        return {};
    }
    template <class Operation>
    Status checked(Operation operation)
    {
        HALAB_TRY(next());
        return operation();
    }

    Disk& m_disk;
};

class FaultyHost final : public Host {
public:
    explicit FaultyHost(Host& host) : faults(host.disk()), m_host(host) { }

    FaultyDisk faults;

    const std::string& name() const override { return m_host.name(); }
    Clock& clock() override { return m_host.clock(); }
    Network& network() override { return m_host.network(); }
    Disk& disk() override { return faults; }
    Random& random() override { return m_host.random(); }
    Tracer& trace() override { return m_host.trace(); }

private:
    Host& m_host;
};

} // namespace halab::test
