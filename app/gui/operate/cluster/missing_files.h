#pragma once

#include "deploy/sources/source.h"

#include <QStringList>

namespace halab::app {

/// Configurations, rules and templates that files which came alone name, and that are not at hand. Sorted. Of a mounted
/// folder only the server's configuration is known to be in it.
QStringList missingFiles(const deploy::Reading& reading);

} // namespace halab::app
