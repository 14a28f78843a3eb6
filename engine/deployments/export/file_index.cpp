#include "export/file_index.h"

#include "base/text.h"
#include "deploy/paths.h"

#include <algorithm>
#include <fnmatch.h>

namespace halab::exports {

ServerFileIndex::ServerFileIndex(const deploy::DeployedServer& server, const deploy::ServerFile* main)
    : m_folder(main != nullptr ? folderOf(main->path) : std::string())
{
    for (const deploy::ServerFile& file : server.files)
        if (file.document.known)
            m_filesByPath.emplace(deploy::normalizePath(file.path), &file);
}

std::vector<const deploy::ServerFile*> ServerFileIndex::findMatches(const std::string& pattern) const
{
    const std::string resolved = deploy::resolvePath(m_folder, pattern);
    const std::string prefix = resolved.substr(0, resolved.find_first_of("*?[\\"));
    std::vector<const deploy::ServerFile*> out;
    for (auto entry = m_filesByPath.lower_bound(prefix);
         entry != m_filesByPath.end() && entry->first.starts_with(prefix); ++entry)
        if (::fnmatch(resolved.c_str(), entry->first.c_str(), FNM_PATHNAME) == 0)
            out.push_back(entry->second);
    std::ranges::sort(out); // All point into one vector.
    return out;
}

} // namespace halab::exports
