#include "host/loopback/file_operations.h"

#include "base/text.h"
#include "host/loopback/descriptor.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>

namespace halab::loopback {

namespace {

/// Covers the end of a file's old content until the file is truncated, so that a server never reads both versions.
constexpr char overwritePadding = '\n';

} // namespace

std::optional<std::string> readRegularFile(int descriptor)
{
    struct stat status { };
    if (::fstat(descriptor, &status) != 0 || !S_ISREG(status.st_mode))
        return std::nullopt;
    std::string content(std::size_t(status.st_size), '\0');
    if (::read(descriptor, content.data(), content.size()) != std::ssize(content))
        return std::nullopt;
    return content;
}

std::optional<std::string> readRegularFile(const std::string& path)
{
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    return file ? readRegularFile(file.get()) : std::nullopt;
}

bool hasDirectoryEntry(const std::string& path)
{
    struct stat status { };
    return ::lstat(path.c_str(), &status) == 0;
}

std::vector<std::string> findMissingFolders(const std::string& folder)
{
    if (folder.empty() || folder == "/" || ::access(folder.c_str(), F_OK) == 0)
        return {};
    auto folders = findMissingFolders(folderOf(folder));
    folders.push_back(folder);
    return folders;
}

std::optional<FileError> stageFile(
    const std::string& target, const std::string& temporary, const FileChange& change, bool syncs)
{
    struct stat previous { };
    const bool exists = ::lstat(target.c_str(), &previous) == 0;
    auto permissions = change.permissions;
    if (!permissions && exists && S_ISREG(previous.st_mode))
        permissions = previous.st_mode & 0777U;
    Descriptor file(::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, permissions.value_or(0666)));
    if (!file)
        return FileError{"open", target, errno};
    if (exists) // only root may give a file away
        std::ignore = ::fchown(file.get(), previous.st_uid, previous.st_gid);
    if (permissions) // overrides the umask; fails on file systems without permissions, such as FAT
        ::fchmod(file.get(), *permissions);
    // A network file system may report a full disk only when the file is closed.
    if (!writeAll(file.get(), change.content.value_or("")) || (syncs && ::fsync(file.get()) != 0) ||
        ::close(file.release()) != 0)
        return FileError{"write", target, errno};
    return std::nullopt;
}

std::optional<FileError> replaceByRename(const std::string& target, const FileChange& change, bool syncs)
{
    const std::string temporary = target + ".tmp." + std::to_string(::getpid());
    ::unlink(temporary.c_str()); // A killed process with the same ID may have left it behind.
    auto error = stageFile(target, temporary, change, syncs);
    if (!error && std::rename(temporary.c_str(), target.c_str()) != 0)
        error = FileError{"rename", target, errno};
    if (error)
        ::unlink(temporary.c_str());
    else if (syncs)
        syncFolderOf(target);
    return error;
}

bool overwriteInPlace(const std::string& path, std::string_view content)
{
    const Descriptor file(::open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_CLOEXEC));
    struct stat status { };
    if (!file || ::fstat(file.get(), &status) != 0)
        return false;
    std::string padded(content);
    padded.resize(std::max(content.size(), std::size_t(status.st_size)), overwritePadding);
    return writeAll(file.get(), padded) && ::ftruncate(file.get(), std::ssize(content)) == 0 &&
        ::fsync(file.get()) == 0;
}

bool isPartialOverwrite(std::string_view content, std::string_view before, std::string_view after)
{
    if (content.size() < std::min(before.size(), after.size()) ||
        content.size() > std::max(before.size(), after.size()))
        return false;
    const auto byteAt = [](std::string_view text, std::size_t i) {
        return i < text.size() ? text[i] : overwritePadding;
    };
    for (std::size_t i = 0; i < content.size(); ++i)
        if (content[i] != byteAt(before, i) && content[i] != byteAt(after, i))
            return false;
    return true;
}

} // namespace halab::loopback
