#include "exercise/lab_files.h"

#include "base/file_path.h"
#include "base/text.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace lab_files_detail {

std::string mebibytes(std::uint64_t bytes) { return std::to_string(bytes / 1024 / 1024) + " MiB"; }

} // namespace lab_files_detail

LabFiles::LabFiles(const Disk& disk, std::string folder)
    : m_disk(disk)
    , m_folder(std::move(folder))
{
    if (const auto real = m_disk.follow(m_folder))
        allow(real->path);
    // Some installations symlink each file separately. Allow the folder that lab.yaml links to only if it has the same
    // name and is in another "labs" folder. Otherwise a symlink could expose any folder.
    const auto folderPath = m_allowed.empty() ? std::string() : m_allowed.front();
    const auto name = std::string(fileNameOf(folderPath));
    const auto real = m_disk.follow(m_folder + "/lab.yaml");
    if (real && real->path.ends_with("/labs/" + name + "/lab.yaml") && folderPath.ends_with("/labs/" + name))
        allow(folderOf(real->path));
}

void LabFiles::allow(const std::string& folder)
{
    m_allowed.push_back(folder);
    const auto labs = folderOf(folder);
    if (!labs.ends_with("/labs"))
        return;
    // Reject a `conf` that is a symlink, because it could expose any folder.
    const auto beside = joinPath(folderOf(labs), "conf");
    if (const auto conf = m_disk.follow(beside); conf && conf->path == beside)
        m_allowed.push_back(beside);
}

bool LabFiles::isInside(const std::string& path) const
{
    return std::any_of(
        m_allowed.begin(), m_allowed.end(), [&](const std::string& folder) { return path.starts_with(folder + "/"); });
}

Status LabFiles::checkPlain(const RealFile& file)
{
    if (!file.isRegular)
        return fail(ErrorKind::InvalidInput, "is not a text file, but a folder, a device or a pipe");
    if (file.bytes > fileBytesMax)
        return fail(ErrorKind::Limit, "is larger than " + lab_files_detail::mebibytes(fileBytesMax));
    return {};
}

Result<std::string> LabFiles::readPlain(const Disk& disk, const std::string& path)
{
    const auto real = disk.follow(path);
    HALAB_TRY(real);
    if (const auto plain = checkPlain(*real); !plain)
        return fail(plain.error().kind, path + " " + plain.error().message);
    return disk.read(real->path);
}

Result<std::string> LabFiles::readExercise() const { return readPlain(m_disk, m_folder + "/lab.yaml"); }

Result<std::string> LabFiles::read(const std::string& source)
{
    if (source.empty() || source.front() == '/')
        return fail(ErrorKind::InvalidInput, "must be a path relative to the lab's folder");
    const auto real = m_disk.follow(m_folder + "/" + source);
    if (!real)
        return fail(real.error().kind, "cannot be read: " + real.error().message);
    if (!isInside(real->path))
        return fail(ErrorKind::InvalidInput,
            "is outside the lab; a lab can read only its own folder and the folder “conf” next to “labs”");
    HALAB_TRY(checkPlain(*real));
    m_bytes += real->bytes;
    if (m_bytes > allBytesMax)
        return fail(ErrorKind::Limit,
            "is too large: the files of all nodes together can have at most " +
                lab_files_detail::mebibytes(allBytesMax));
    auto text = m_disk.read(real->path);
    if (!text)
        return fail(text.error().kind, "cannot be read: " + text.error().message);
    m_taken[source] = *text;
    return text;
}

} // namespace halab::lab
