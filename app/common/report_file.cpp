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

namespace report_file {

tl::unexpected<Error> systemError(const std::string& path)
{
    return fail(ErrorKind::Io, path + ": " + std::strerror(errno));
}

/// Standard output or error under another name: /dev/stdout, /dev/fd/2, or the file that they were sent to.
int ownStream(const struct stat& there)
{
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) {
        struct stat own { };
        if (::fstat(stream, &own) == 0 && own.st_dev == there.st_dev && own.st_ino == there.st_ino)
            return stream;
    }
    return -1;
}

Status writeDirectly(const std::string& path, const struct stat& there, std::string_view text)
{
    const int stream = ownStream(there);
    loopback::Descriptor file(stream >= 0 ? ::dup(stream) : ::open(path.c_str(), O_WRONLY | O_CLOEXEC));
    if (!file || !loopback::writeAll(file.get(), text) || ::close(file.release()) != 0)
        return systemError(path);
    return {};
}

/// The file itself where `path` is a link to it: the link stays.
std::string behindLinks(const std::string& path)
{
    const std::unique_ptr<char, decltype(&std::free)> real(::realpath(path.c_str(), nullptr), &std::free);
    return real ? std::string(real.get()) : path;
}

Status write(const std::string& path, const std::string* text)
{
    struct stat old { };
    const bool exists = ::stat(path.c_str(), &old) == 0;
    if (!exists && errno != ENOENT)
        return systemError(path);
    if (exists && S_ISDIR(old.st_mode)) {
        errno = EISDIR;
        return systemError(path);
    }
    if (exists && (!S_ISREG(old.st_mode) || ownStream(old) >= 0))
        return text != nullptr ? writeDirectly(path, old, *text) : Status{};
    if (exists && ::access(path.c_str(), W_OK) != 0)
        return systemError(path); // who protected a report from writing means it, though its folder would allow this
    // A missing folder is more likely a typing mistake than a wish.
    if (const auto folder = folderOf(behindLinks(path));
        ::access(folder.empty() ? "." : folder.c_str(), W_OK | X_OK) != 0)
        return systemError(path);
    if (const auto error =
            text != nullptr ? loopback::applyFileChanges({{{path, {*text}}}}, behindLinks) : std::nullopt)
        return fail(ErrorKind::Io, path + ": " + std::strerror(error->number));
    return {};
}

} // namespace report_file

Status writeReportFile(const std::string& path, std::string_view text)
{
    const std::string whole(text);
    return report_file::write(path, &whole);
}

Status checkReportFile(const std::string& path) { return report_file::write(path, nullptr); }

} // namespace halab::app
