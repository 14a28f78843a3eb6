#pragma once

#include "deploy/sources/source.h"

#include <QStringList>

namespace halab::app {

/// Returns the sorted names of configuration, rule and template files that are referenced but weren't provided. Only
/// considers files that were opened individually, without their folder. A mounted folder is only assumed to contain the
/// server's main configuration.
QStringList missingFiles(const deploy::DeploymentInput& input);

} // namespace halab::app
