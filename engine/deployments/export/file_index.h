#pragma once

// Finds the files of a server that a path or pattern in its configuration refers to. An operator lists each rule file
// by name, so a search through all files for each entry would take quadratic time.

#include "deploy/deployment.h"

#include <map>
#include <string>
#include <vector>

namespace halab::exports {

/// Must not outlive the server.
class ServerFileIndex {
public:
    /// Indexes the files whose content is known. Relative patterns start in the folder of `main`, which may be nullptr.
    ServerFileIndex(const deploy::DeployedServer& server, const deploy::ServerFile* main);

    /// Returns the files that match the glob `pattern`, in the order of DeployedServer::files.
    std::vector<const deploy::ServerFile*> findMatches(const std::string& pattern) const;

private:
    std::string m_folder;
    std::multimap<std::string, const deploy::ServerFile*> m_filesByPath;
};

} // namespace halab::exports
