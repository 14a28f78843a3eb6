#pragma once

// What answers at an address, by the first pages that it was asked for.

#include "running/observation.h"

#include <string>

namespace halab::running {

inline constexpr char buildPath[] = "/api/v1/status/buildinfo"; ///< of a Prometheus, and of programs with its API
inline constexpr char runtimePath[] = "/api/v1/status/runtimeinfo";
inline constexpr char statusPath[] = "/api/v2/status"; ///< of an Alertmanager
inline constexpr char healthPath[] = "/-/healthy";

/// By `buildPath`: "VictoriaMetrics". Empty for a Prometheus, and for who has no such page.
std::string otherProgramOf(const SeenServer& server);

/// By `buildPath` and `statusPath`. `healthPath` tells whether it is.
bool mayBeStarting(const SeenServer& server);

struct Verdict {
    Absence absence = Absence::Down;
    std::string trouble{}; ///< and what may help
};

/// Somebody has answered, and neither as a Prometheus nor as an Alertmanager.
Verdict whyItIsNone(const SeenServer& server);

/// Whether two addresses lead to one process.
bool areOneServer(const SeenServer& a, const SeenServer& b);

} // namespace halab::running
