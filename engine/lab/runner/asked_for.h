#pragma once

// Whether a step asks for what somebody has done, by the step's own solution.

#include "lab/evidence/evidence.h"

namespace halab::lab {

/// `command`: the event that tells of it. False for one that is too old to be known.
bool asksFor(const Step& step, EventId command, const Evidence& evidence);

/// The same with all that the step accepts: what its button plays, what starts its clock, and a kill for a stop.
bool accepts(const Step& step, const Event& command, const Evidence& evidence);

/// Whether an event takes back an earlier one: the node runs again, the link is restored, the silence has expired.
bool takesBack(const Event& event, const Event& earlier);

} // namespace halab::lab
