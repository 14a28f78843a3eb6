#pragma once

// How both versions of the API see silences.

#include "alertmanager/api/listing.h"
#include "alertmanager/silence/silences.h"
#include "base/json.h"

#include <functional>
#include <string>

namespace halab::alertmanager::api {

/// The API's own sense of a silence's state: at its end it has expired.
SilenceState silenceState(const Silence& silence, Time now);

/// What somebody is told whose change the disk did not take.
std::string notStoredText(const Error& error);

using TakesSilence = std::function<bool(const SilenceRecord&)>;
using WriteSilence = std::function<void(json::Writer&, const Silence&, const pb::Silence&, Time now)>;

/// Writes those that `takes` accepts, in turns: active (soonest end first), pending (soonest start first), expired
/// (latest end first).
DeferredResponse listSilences(
    const ApiV2& api, const Silences& silences, Time now, TakesSilence takes, WriteSilence write, ListResponseBuilder finish);

} // namespace halab::alertmanager::api
