#pragma once

// Reads the status of an Alertmanager's alerts from its store, groups, flushes and notification log, for a lab's views.
// Unlike a request to the API, this changes no mark, cache or metric, so observing a simulation does not change it.

#include "alertmanager/generation.h"
#include "model/held_alert.h"

namespace halab::alertmanager {

struct HeldAlertSources {
    const Clock& clock;
    const AlertStore& alerts;
    const Silences& silences;
    const NotificationLog& log;
    const Generation& generation;
    Time steadyEpoch; ///< The lab time at which Clock::elapsed() was zero.
    Duration skew; ///< How far the node's clock is ahead of lab time.
};

/// Returns the firing alerts and then the resolved ones, each with the latest startsAt first.
model::HeldAlerts readHeldAlerts(const HeldAlertSources& sources, std::size_t countMax);

} // namespace halab::alertmanager
