#pragma once

// Recognizes the conventional names of heartbeat alerts, which always fire so that their absence signals a failure.

#include <string_view>

namespace halab::model {

/// Returns true for names such as "Watchdog" or "dead_mans_switch", but not for "HeartbeatMissing", which reports a
/// fault.
bool isHeartbeatName(std::string_view alertName);

/// Returns true if `text` contains a typical name of a heartbeat alert, such as "Watchdog". `text` may be a longer name
/// or a matcher. A match is only a hint, so combine it with other evidence.
bool mentionsHeartbeat(std::string_view text);

} // namespace halab::model
