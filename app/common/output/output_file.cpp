#include "common/output/output_file.h"

#include "base/i18n.h"
#include "base/text.h"
#include "host/loopback/descriptor.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <map>
#include <memory>
#include <sys/stat.h>
#include <unistd.h>

namespace halab::app {

namespace {

std::unexpected<Error> errnoErrorForPath(const std::string& path)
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

bool isStream(const struct stat& fileStat) { return !S_ISREG(fileStat.st_mode) || findStandardStream(fileStat) >= 0; }

/// Checks that the existing regular file `path` may be replaced.
Status checkReplaceable(const std::string& path, std::size_t size, OutputKind kind)
{
    if (::access(path.c_str(), W_OK) != 0)
        return errnoErrorForPath(path); // Respect a read-only file, although a rename could replace it.
    constexpr std::size_t examinedBytesMax = 64UL * 1024 * 1024;
    const auto content = makeMachineHost()->host().disk().readRange(path, 0, std::min(size, examinedBytesMax));
    HALAB_TRY(content);
    if (content->empty() || isEarlierOutput(kind, *content))
        return {};
    return fail(ErrorKind::InvalidInput,
        formatText(I18n::tr("%1 already exists, and is not an unchanged output of this kind. Choose another name, or "
                            "delete it first."),
            {path}));
}

} // namespace

Status checkIsNoInput(const std::string& output, const std::vector<std::string>& inputs)
{
    const auto realOutput = resolveSymlinks(output) + '/';
    for (const auto& input : inputs)
        if (::access(input.c_str(), F_OK) == 0 && (resolveSymlinks(input) + '/').starts_with(realOutput))
            return fail(ErrorKind::InvalidInput,
                formatText(I18n::tr("%1 is an input, so the output cannot replace it. Choose another name."), {input}));
    return {};
}

Status checkOutputFile(const std::string& path, OutputKind kind, const std::vector<std::string>& inputs)
{
    struct stat old { };
    if (::stat(path.c_str(), &old) == 0) {
        if (S_ISDIR(old.st_mode))
            return fail(ErrorKind::Io, path + ": " + std::strerror(EISDIR));
        if (isStream(old))
            return {};
        HALAB_TRY(checkIsNoInput(path, inputs));
        HALAB_TRY(checkReplaceable(path, std::size_t(old.st_size), kind));
    } else if (errno != ENOENT) {
        return errnoErrorForPath(path);
    }
    // Don't create a missing folder: it is more likely a typo.
    if (const auto folder = folderOf(resolveSymlinks(path));
        ::access(folder.empty() ? "." : folder.c_str(), W_OK | X_OK) != 0)
        return errnoErrorForPath(path);
    return {};
}

Status writeOutputFile(const std::string& path, OutputKind kind, std::string_view bytes, std::string_view lastWritten)
{
    if (lastWritten.empty() || ::access(path.c_str(), W_OK) != 0 ||
        makeMachineHost()->host().disk().readRange(path, 0, lastWritten.size() + 1) != lastWritten)
        HALAB_TRY(checkOutputFile(path, kind));
    if (struct stat old{}; ::stat(path.c_str(), &old) == 0 && isStream(old))
        return writeDirectly(path, old, bytes);
    const std::string sealed = sealOutput(kind, bytes);
    if (const auto error = loopback::applyFileChanges({{{path, {sealed}}}}, resolveSymlinks))
        return fail(ErrorKind::Io, path + ": " + std::strerror(error->errorNumber));
    return {};
}

Status writeOutputFiles(const FileChanges& files, OutputKind kind)
{
    FileChanges sealed = files;
    std::map<std::string, std::string> contents;
    for (auto& [path, change] : sealed.files) {
        if (::access(path.c_str(), F_OK) == 0)
            HALAB_TRY(checkOutputFile(path, kind));
        if (change.content)
            change.content = contents[path] = sealOutput(kind, *change.content);
    }
    return makeMachineHost()->host().disk().apply(sealed);
}

} // namespace halab::app
