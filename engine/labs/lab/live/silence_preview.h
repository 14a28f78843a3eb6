#pragma once

// A simulated lab can pause a few milliseconds after a silence was created, before the poller and the checks have seen
// it. Polling then would change the run. LabSession therefore completes only its snapshots, from the trace.

#include "exercise/api_response.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns the creation of a silence just before the pause at the event `pauseEvent`, or nullptr. Also returns nullptr
/// once the checks have had time to see that silence.
const Event* findSilenceBeforePause(EventId pauseEvent, const Evidence& evidence);

/// Returns the response of /api/v2/silences that includes the silence of the event `created`. `polled` is the latest
/// real response, or nullptr. The added silence has only the fields that identify it: ID, matchers and state.
ApiResponse addSilenceToResponse(const ApiResponse* polled, const Event& created);

/// Updates the count of active silences of `node` in `snapshot`.
void showSilenceCount(Snapshot& snapshot, const std::string& node, const ApiResponse& silences);

/// Shows as passed those checks of `step` that will pass at their next evaluation, because `created` starts the step's
/// timer and their condition is already true in `evidence`.
void showChecksPassedBy(const Event& created, const Step& step, Evidence& evidence, StepView& view);

} // namespace halab::lab
