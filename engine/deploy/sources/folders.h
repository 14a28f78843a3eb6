#pragma once

// Finds the folder whose name identifies a machine or installation.

#include <string>

namespace halab::deploy {

/// Strips generic trailing components such as "etc" or "config": "site/mon1/etc/prometheus" becomes "site/mon1".
/// Returns an empty string if all components are generic.
std::string stripGenericFolders(std::string folder);

} // namespace halab::deploy
