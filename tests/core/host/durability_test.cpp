// Tests that a replacement file is synced before it is renamed. Otherwise a power failure could leave an empty file.
//
// The Disk implementation is linked into this program, so the test observes it by interposing fsync() and rename().

#include "host/worlds.h"
#include "support/registry.h"

#include <array>
#include <fcntl.h>
#include <filesystem>
#include <sys/syscall.h>
#include <unistd.h>

namespace halab::test::durability {

/// The log of intercepted calls, in call order. Set it to nullptr to turn recording off.
std::vector<std::string>* recordedCalls = nullptr;

/// Appends the intercepted system call `call` to recordedCalls, together with the last component of `path`.
void note(const std::string& call, const std::string& path)
{
    if (recordedCalls)
        recordedCalls->push_back(call + " " + std::filesystem::path(path).filename().string());
}

/// Records an intercepted call with the name of the file that `fd` refers to.
void noteOpen(const std::string& call, int fd)
{
    std::array<char, 4096> path{};
    const auto size = ::readlink(("/proc/self/fd/" + std::to_string(fd)).c_str(), path.data(), path.size());
    note(call, std::string(path.data(), size > 0 ? static_cast<std::size_t>(size) : 0));
}

} // namespace halab::test::durability

extern "C" int fsync(int fd)
{
    halab::test::durability::noteOpen("sync", fd);
    return static_cast<int>(::syscall(SYS_fsync, fd));
}

// The C library declares these parameters with reserved names.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" int rename(const char* from, const char* to) noexcept
{
    halab::test::durability::note("rename", to);
    return static_cast<int>(::syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0));
}

using namespace halab;
using namespace halab::test;

class DurabilityTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void syncsReplacementBeforeRename()
    {
        const auto world = makeLoopbackWorld();
        auto& disk = world->addHost({.name = "a", .publishedPorts = {}, .mountedFiles = {}}).disk();
        QVERIFY(disk.replace("data/silences", "old"));
        std::vector<std::string> syscalls;
        durability::recordedCalls = &syscalls;
        const auto replaced = disk.replace("data/silences", "new");
        durability::recordedCalls = nullptr;
        QVERIFY(replaced);
        const auto tempFileSync = "sync silences.tmp." + std::to_string(::getpid());
        QCOMPARE(syscalls, (std::vector<std::string>{tempFileSync, "rename silences", "sync data"}));
    }
};

HALAB_TEST(DurabilityTest, "durability")
#include "durability_test.moc"
