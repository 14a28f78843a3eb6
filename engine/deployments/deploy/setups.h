#pragma once

// Locates the configuration file of a server and the files that it refers to.

#include "deploy/deployment.h"

namespace halab::deploy {

/// Returns the file named by --config.file or, without that flag, the only file with the default name. Returns nullptr
/// if there is no such file. The content of the returned file may be unknown.
const ServerFile* configurationFile(const DeployedServer& server);

/// Returns the documents that match the patterns under `key` ("rule_files", "templates") in the configuration. The
/// content of some may be unknown.
std::vector<const SourceDocument*> referencedDocuments(
    const DeployedServer& server, const ServerFile& configuration, std::string_view key);

} // namespace halab::deploy
