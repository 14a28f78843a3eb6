#pragma once

#include "lab/pilot/variation_run.h"

namespace halab::lab {

/// Narrows a run to the alerts whose labels contain `subject`, so that a heartbeat does not cover them on the cards. Of
/// the receivers, the first one stays, and those that got such an alert.
void focusOnAlert(VariationResult& result, const std::string& subject);

} // namespace halab::lab
