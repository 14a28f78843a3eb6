// Makes every class of a test executable share its drills.

#include "support/shared_drill_runs.h"

#include <QCoreApplication>

namespace {

void shareDrillRunsAtStartup() { halab::test::shareDrillRuns(); }

} // namespace

Q_COREAPP_STARTUP_FUNCTION(shareDrillRunsAtStartup)
