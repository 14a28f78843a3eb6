#pragma once

// The alerts of a removed rule vanish without an event of their own, so a Prometheus lists the remaining ones in
// config.reloaded. Everything that follows alerts through the trace reads that list here.

#include "host/trace.h"
#include "host/vocabulary.h"

#include <string>
#include <string_view>

namespace halab::explain {

/// Returns true if `event` is a reload that lists the alerts that remain. Real programs and older recordings list none.
inline bool listsReloadSurvivors(const Event& event)
{
    return event.kind == kind::configReloaded && event.field("fingerprints") != nullptr;
}

/// Returns true if `event` is a reload that lists the alert with this fingerprint.
inline bool survivesReload(const Event& event, std::string_view fingerprint)
{
    return listsReloadSurvivors(event) && !fingerprint.empty() &&
        event.fieldText("fingerprints").find(fingerprint) != std::string::npos;
}

} // namespace halab::explain
