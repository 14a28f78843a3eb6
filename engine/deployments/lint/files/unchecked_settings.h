#pragma once

// Lists the flags, keys and values that HA Lab cannot judge, because a server's release is newer than it knows. They
// are gaps for `check`, and a caveat for `drill`, `pair` and `export`.

#include "deploy/deployment.h"
#include "lint/files/file_rejections.h"

#include <string>
#include <vector>

namespace halab::lint {

/// Returns a gap for each such setting of `server`. Its key is the setting, such as "--cluster.mode" or "timeout".
/// `rejections` are those of the server's deployment.
std::vector<deploy::Gap> findUncheckedSettings(
    const deploy::DeployedServer& server, const std::vector<FileRejection>& rejections);
std::vector<deploy::Gap> findUncheckedSettings(const deploy::Deployment& deployment);

/// Returns one sentence that names these settings, or an empty string if there are none.
std::string summarizeUncheckedSettings(const std::vector<deploy::Gap>& gaps);

} // namespace halab::lint
