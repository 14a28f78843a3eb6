#pragma once

// halab run --demo: narrates a talk in a terminal, demo after demo.

#include "common/talk/talk.h"
#include "lab/session.h"

namespace halab::app {

/// Prints the cards of `talk`, and plays its labs with `options`. Stops at the first demo that fails, and returns the
/// exit code.
int printTalk(const Talk& talk, lab::SessionOptions options, bool skipsIdleTime);

} // namespace halab::app
