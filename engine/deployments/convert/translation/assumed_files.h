#pragma once

// Finds the files that an image build, an init container or an installer puts into place, such as
// alertmanager.yml.example. Each assumption becomes a gap of its server.

#include "deploy/sources/source.h"

namespace halab::convert {

/// Gives each server of `deployment` the files of `input` that look like its unread configuration, rules or templates.
void assumeMissingFiles(const deploy::DeploymentInput& input, deploy::Deployment& deployment);

/// Returns true if `server` has no configuration, and no file was found that could be called broken.
bool lacksConfiguration(const deploy::DeployedServer& server);

} // namespace halab::convert
