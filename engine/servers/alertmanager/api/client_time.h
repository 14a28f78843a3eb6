#pragma once

// Converts API timestamps between an external client's clock and the lab's. The two differ after the lab was paused,
// slowed down or sped up. Timestamps in a request are interpreted by the client's clock, and those in the response are
// converted back.

#include "base/time.h"
#include "host/clock_ahead.h"
#include "host/http/message.h"
#include "host/http/server.h"

#include <functional>
#include <string>
#include <string_view>

namespace halab::alertmanager::api {

/// Returns `request` with its timestamps converted to lab time, and makes `responder` convert the response's timestamps
/// back to client time. `ahead` is how far the client's clock is ahead of the lab's.
http::Request convertToLabTime(http::Request request, Time labNow, ClockOffset ahead, const http::Responder& responder);

/// Returns what to add to the lab's `timestamp` to get client time. The lab's past never becomes the client's future:
/// amtool would list a silence that has just expired as active.
Duration shiftToClientTime(Time timestamp, Time labNow, ClockOffset ahead);

/// A callback that returns the duration to add to the given timestamp.
using TimestampShift = std::function<Duration(Time)>;

/// Returns `json` with the startsAt, endsAt and updatedAt of alerts and silences shifted by `shiftFor`. Labels,
/// annotations and values that are not timestamps stay unchanged.
std::string shiftTimestamps(std::string_view json, const TimestampShift& shiftFor);

} // namespace halab::alertmanager::api
