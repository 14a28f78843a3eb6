#include "common/report_file.h"

#include "base/text.h"
#include "host/loopback/descriptor.h"
#include "host/loopback/file_transaction.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <memory>
#include <sys/stat.h>
#include <unistd.h>

namespace halab::app {

namespace {

tl::unexpected<Error> errnoErrorForPath(const std::string& path)
{
    return fail(ErrorKind::Io, path + ": " + std::strerror(errno));
}

/// Returns STDOUT_FILENO or STDERR_FILENO if that stream writes to the file described by `fileStat`, otherwise -1.
/// Examples are /dev/stdout, /dev/fd/2 and the target of a shell redirection.
int findStandardStream(const struct stat& fileStat)
{
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) {
        struct stat streamStat { };
        if (::fstat(stream, &streamStat) == 0 && streamStat.st_dev == fileStat.st_dev &&
            streamStat.st_ino == fileStat.st_ino)
            return stream;
    }
    return -1;
}

/// Writes to a device, a pipe or a standard stream, without a temporary file.
Status writeDirectly(const std::string& path, const struct stat& fileStat, std::string_view text)
{
    const int stream = findStandardStream(fileStat);
    loopback::Descriptor file(stream >= 0 ? ::dup(stream) : ::open(path.c_str(), O_WRONLY | O_CLOEXEC));
    if (!file || !loopback::writeAll(file.get(), text) || ::close(file.release()) != 0)
        return errnoErrorForPath(path);
    return {};
}

/// Returns the real path, so that replacing a file preserves a symlink to it. Returns `path` if it cannot be resolved.
std::string resolveSymlinks(const std::string& path)
{
    const std::unique_ptr<char, decltype(&std::free)> real(::realpath(path.c_str(), nullptr), &std::free);
    return real ? std::string(real.get()) : path;
}

/// Writes `text` to `path`. If `text` is nullptr, only checks that the path is writable.
Status writeOrCheckReport(const std::string& path, const std::string* text)
{
    struct stat old { };
    const bool exists = ::stat(path.c_str(), &old) == 0;
    if (!exists && errno != ENOENT)
        return errnoErrorForPath(path);
    if (exists && S_ISDIR(old.st_mode)) {
        errno = EISDIR;
        return errnoErrorForPath(path);
    }
    if (exists && (!S_ISREG(old.st_mode) || findStandardStream(old) >= 0))
        return text != nullptr ? writeDirectly(path, old, *text) : Status{};
    if (exists && ::access(path.c_str(), W_OK) != 0)
        return errnoErrorForPath(path); // Respect a read-only file, although a rename could replace it.
    // Don't create a missing folder: it is more likely a typo.
    if (const auto folder = folderOf(resolveSymlinks(path));
        ::access(folder.empty() ? "." : folder.c_str(), W_OK | X_OK) != 0)
        return errnoErrorForPath(path);
    if (const auto error =
            text != nullptr ? loopback::applyFileChanges({{{path, {*text}}}}, resolveSymlinks) : std::nullopt)
        return fail(ErrorKind::Io, path + ": " + std::strerror(error->errorNumber));
    return {};
}

} // namespace

Status writeReportFile(const std::string& path, std::string_view text)
{
    const std::string content(text);
    return writeOrCheckReport(path, &content);
}

Status checkReportFile(const std::string& path) { return writeOrCheckReport(path, nullptr); }

} // namespace halab::app
