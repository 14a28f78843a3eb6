#pragma once

#include "deploy/deployment.h"

namespace halab::deploy {

/// The configuration file that a server is started with, or the only one that can be it. Null where its files do not
/// tell; it may be there and not be at hand.
const File* configurationFile(const Server& server);

/// The files that a list of patterns in the configuration finds: "rule_files", "templates". Some may not be at hand.
std::vector<const Document*> documentsNamed(const Server& server, const File& configuration, std::string_view key);

} // namespace halab::deploy
