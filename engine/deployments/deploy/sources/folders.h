#pragma once

// Interprets the paths of a repository: which folder names a machine, and which files are only samples.

#include <map>
#include <string>
#include <string_view>

namespace halab::deploy {

/// Strips generic trailing components such as "etc" or "config": "site/mon1/etc/prometheus" becomes "site/mon1".
/// Returns an empty string if all components are generic.
std::string stripGenericFolders(std::string folder);

/// Returns the deepest folder that contains both paths, with a trailing slash, or an empty string.
std::string commonFolder(std::string_view a, std::string_view b);
/// Returns the deepest folder that contains all `files`, with a trailing slash, or an empty string.
std::string rootFolderOf(const std::map<std::string, std::string>& files);
/// Returns true if `path` has a word such as "examples", "test" or "old" below the root folder of `files`.
bool isSamplePath(const std::map<std::string, std::string>& files, std::string_view path);

} // namespace halab::deploy
