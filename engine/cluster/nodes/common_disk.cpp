#include "cluster/nodes/common_disk.h"

#include <algorithm>

namespace halab::lab {

CommonDisk::CommonDisk(Disk& own, Disk& common, const std::vector<std::string>& mounted)
    : m_own(own)
    , m_common(common)
{
    m_ownFolders.reserve(mounted.size());
    for (const auto& file : mounted) {
        const auto folder = file.substr(0, file.rfind('/') + 1);
        m_ownFolders.push_back(folder.size() > 1 ? folder : file + "/");
    }
}

Disk& CommonDisk::at(const std::string& path) const
{
    const bool isOwn =
        std::ranges::any_of(m_ownFolders, [&](const std::string& folder) { return (path + "/").starts_with(folder); });
    return isOwn ? m_own : m_common;
}

Status CommonDisk::rename(const std::string& from, const std::string& to)
{
    if (&at(from) != &at(to))
        return fail(ErrorKind::Io, "rename " + from + " " + to + ": invalid cross-device link");
    return at(from).rename(from, to);
}

} // namespace halab::lab
