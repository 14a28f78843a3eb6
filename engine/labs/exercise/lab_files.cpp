#include "exercise/lab_files.h"

#include "base/file_path.h"
#include "base/text.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

std::string formatMebibytes(std::uint64_t bytes) { return std::to_string(bytes / 1024 / 1024) + " MiB"; }

} // namespace

LabFiles::LabFiles(const Disk& disk, std::string folder)
    : m_disk(disk)
    , m_folder(std::move(folder))
{
    if (const auto resolved = m_disk.follow(m_folder))
        allowFolder(resolved->path);
    // Some installations symlink each file separately, so the real folder of lab.yaml must be allowed too. Both folders
    // must end in the same "labs/NAME". Without this restriction, a symlink could expose any folder.
    const auto folderPath = m_allowedFolders.empty() ? std::string() : m_allowedFolders.front();
    const auto name = std::string(fileNameOf(folderPath));
    const auto resolved = m_disk.follow(m_folder + "/lab.yaml");
    if (resolved && resolved->path.ends_with("/labs/" + name + "/lab.yaml") && folderPath.ends_with("/labs/" + name))
        allowFolder(folderOf(resolved->path));
}

void LabFiles::allowFolder(const std::string& folder)
{
    m_allowedFolders.push_back(folder);
    const auto labs = folderOf(folder);
    if (!labs.ends_with("/labs"))
        return;
    // Reject a `conf` that is a symlink, because it could expose any folder.
    const auto confPath = joinPath(folderOf(labs), "conf");
    if (const auto conf = m_disk.follow(confPath); conf && conf->path == confPath)
        m_allowedFolders.push_back(confPath);
}

bool LabFiles::isInAllowedFolder(const std::string& path) const
{
    return std::ranges::any_of(
        m_allowedFolders, [&](const std::string& folder) { return path.starts_with(folder + "/"); });
}

Status LabFiles::checkTypeAndSize(const RealFile& file)
{
    if (!file.isRegular)
        return fail(ErrorKind::InvalidInput, "is not a text file, but a folder, a device or a pipe");
    if (file.bytes > fileBytesMax)
        return fail(ErrorKind::Limit, "is larger than " + formatMebibytes(fileBytesMax));
    return {};
}

Result<std::string> LabFiles::readRegularFile(const Disk& disk, const std::string& path)
{
    const auto resolved = disk.follow(path);
    HALAB_TRY(resolved);
    if (const auto status = checkTypeAndSize(*resolved); !status)
        return fail(status.error().kind, path + " " + status.error().message);
    return disk.read(resolved->path);
}

Result<std::string> LabFiles::readExercise() const { return readRegularFile(m_disk, m_folder + "/lab.yaml"); }

Result<std::string> LabFiles::read(const std::string& source)
{
    if (source.empty() || source.front() == '/')
        return fail(ErrorKind::InvalidInput, "must be a path relative to the lab's folder");
    const auto resolved = m_disk.follow(m_folder + "/" + source);
    if (!resolved)
        return fail(resolved.error().kind, "cannot be read: " + resolved.error().message);
    if (!isInAllowedFolder(resolved->path))
        return fail(ErrorKind::InvalidInput,
            "is outside the lab; a lab can read only its own folder and the folder “conf” next to “labs”");
    HALAB_TRY(checkTypeAndSize(*resolved));
    m_bytesRead += resolved->bytes;
    if (m_bytesRead > totalBytesMax)
        return fail(ErrorKind::Limit,
            "is too large: the files of all nodes together can have at most " + formatMebibytes(totalBytesMax));
    auto text = m_disk.read(resolved->path);
    if (!text)
        return fail(text.error().kind, "cannot be read: " + text.error().message);
    m_filesRead[source] = *text;
    return text;
}

} // namespace halab::lab
