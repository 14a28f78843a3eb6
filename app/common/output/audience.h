#pragma once

// Decides who can read what HA Lab writes. A copy of a user's file is never easier to read than its original.

#include "base/result.h"
#include "deploy/deployment.h"

#include <map>
#include <string>

namespace halab::app {

/// Returns true if the mode of the file lets every user read it. Returns false for a missing file.
bool isReadableByEveryone(const std::string& path);
/// Returns true if that holds for each file that defines or configures a server. Relative paths start at `folder`.
bool isReadableByEveryone(const deploy::Deployment& deployment, const std::string& folder);

/// Creates `folder` if it is missing, and keeps all other users out of it.
Status makePrivateFolder(const std::string& folder);

/// Writes each of `files`, whose paths are relative to `root`, into a private folder that git ignores. The file itself
/// is readable, so that a container which mounts it can read it as another user.
Status writeSecretFiles(const std::string& root, const std::map<std::string, std::string>& files);

} // namespace halab::app
