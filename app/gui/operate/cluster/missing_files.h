#pragma once

#include "deploy/sources/source.h"

#include <QStringList>

namespace halab::app {

/// Returns the sorted names of configuration, rule and template files that are referenced but weren't provided. Only
/// checks servers defined in files that were opened individually, without their folder. For a mounted folder, the only
/// file assumed to be inside is the server's main configuration.
QStringList missingFiles(const deploy::DeploymentInput& input);

} // namespace halab::app
