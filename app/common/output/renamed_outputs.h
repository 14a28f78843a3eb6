#pragma once

// Recognizes that the files of an export have only been renamed with their machine, so that hand edits can follow.

#include "host/disk.h"

#include <map>
#include <string>

namespace halab::app {

/// The machines whose folder or .env file has another name than in the previous version of an output folder.
class RenamedOutputs {
public:
    /// `previous` has the checksums of the previous version, by path.
    RenamedOutputs(const std::map<std::string, std::string>& previous, const FileChanges& files);

    /// Returns the former names, by the new ones.
    const std::map<std::string, std::string>& formerNames() const { return m_formerNames; }
    /// Returns the path that a file had in the previous version.
    std::string formerPathOf(const std::string& path) const;

private:
    std::map<std::string, std::string> m_formerNames;
};

} // namespace halab::app
