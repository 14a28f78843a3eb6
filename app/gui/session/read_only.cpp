#include "gui/session/read_only.h"

#include "observe/watch/watch_snapshot_builder.h"

#include <QCoreApplication>

namespace halab::app {

QString readOnlyReason(const lab::Snapshot& snapshot)
{
    return snapshot.runtime == observe::watchedRuntime
        ? QCoreApplication::translate("ReadOnly", "HA Lab only reads from running servers")
        : QString();
}

} // namespace halab::app
