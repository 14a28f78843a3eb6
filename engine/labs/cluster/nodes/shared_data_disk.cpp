#include "cluster/nodes/shared_data_disk.h"

#include <algorithm>

namespace halab::lab {

SharedDataDisk::SharedDataDisk(Disk& own, Disk& shared, const std::map<std::string, std::string>& mountedFiles)
    : m_ownDisk(own)
    , m_sharedDisk(shared)
{
    m_ownFolders.reserve(mountedFiles.size());
    for (const auto& [file, text] : mountedFiles) {
        const auto folder = file.substr(0, file.rfind('/') + 1);
        m_ownFolders.push_back(folder.size() > 1 ? folder : file + "/");
    }
}

Disk& SharedDataDisk::diskFor(const std::string& path) const
{
    const bool isOwn =
        std::ranges::any_of(m_ownFolders, [&](const std::string& folder) { return (path + "/").starts_with(folder); });
    return isOwn ? m_ownDisk : m_sharedDisk;
}

Status SharedDataDisk::rename(const std::string& from, const std::string& to)
{
    if (&diskFor(from) != &diskFor(to))
        return fail(ErrorKind::Io, "rename " + from + " " + to + ": invalid cross-device link");
    return diskFor(from).rename(from, to);
}

} // namespace halab::lab
