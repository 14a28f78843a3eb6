#pragma once

// Decides whether the window or the terminal may save a cluster over the folder that it came from, and finds the files
// there that somebody else has changed meanwhile.

#include <QStringList>

#include <map>
#include <string>

namespace halab::app {

/// Returns true if the lab in `folder` belongs to the user, rather than being generated, unpacked or built in.
bool isOwnClusterFolder(const std::string& folder);

/// Returns the digests of lab.yaml and of the nodes' files in `folder`, or an empty list if `folder` is empty.
QStringList digestClusterFolder(const std::string& folder);

/// Returns the present texts of the files that saving `files` would replace, unless their digest is among `digests`.
std::map<std::string, std::string> findForeignFiles(
    const std::string& folder, const std::map<std::string, std::string>& files, const QStringList& digests);

} // namespace halab::app
