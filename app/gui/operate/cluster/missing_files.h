#pragma once

#include "deploy/sources/source.h"

#include <QStringList>

namespace halab::app {

/// Returns the sorted names of configuration, rule and template files that the deployment refers to but the user did
/// not open. A server is checked only if its defining file was opened individually, without its folder. If a whole
/// mounted folder is missing, only the server's main configuration is assumed to be inside.
QStringList missingFiles(const deploy::DeploymentInput& input);

} // namespace halab::app
