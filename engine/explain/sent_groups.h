#pragma once

// Up to 0.27 a log does not say which group a notification was about, and 0.28 does not say it of muted alerts. The
// alerts that a line names, entries of the notification log and the times of flushes tell it.

#include "explain/record.h"

namespace halab::explain {

/// Gives each notification that was accepted, or not sent at all, its group.
void nameSentGroups(Record& record);

} // namespace halab::explain
