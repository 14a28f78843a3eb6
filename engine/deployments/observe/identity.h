#pragma once

// Identifies the program at an address from its responses to the first requests.

#include "observe/observation.h"

#include <string>

namespace halab::observe {

/// The API path that reports a server's version. Prometheus serves it, as do other programs that implement the
/// Prometheus API.
inline constexpr char buildInfoPath[] = "/api/v1/status/buildinfo";
inline constexpr char runtimeInfoPath[] = "/api/v1/status/runtimeinfo";
inline constexpr char alertmanagerStatusPath[] = "/api/v2/status";
inline constexpr char healthPath[] = "/-/healthy";

/// Detects a program that implements Prometheus' API but is not Prometheus. Returns its name, such as
/// "VictoriaMetrics", based on the response for `buildInfoPath`. Returns an empty string for Prometheus itself, or if
/// the endpoint is missing.
std::string detectCompatibleProgram(const ObservedServer& server);

/// Returns true if the server may be a Prometheus that is still starting: it responded with 503 for `buildInfoPath` and
/// 404 for `alertmanagerStatusPath`. The caller can confirm this by requesting `healthPath`.
bool mayBeStarting(const ObservedServer& server);

/// Why an address could not be identified as a Prometheus or an Alertmanager.
struct IdentificationFailure {
    UnavailableReason reason = UnavailableReason::Down;
    std::string message{}; ///< Describes the problem to the user, with advice if there is any.
};

/// Diagnoses a server that responded, but neither as a Prometheus nor as an Alertmanager.
IdentificationFailure explainUnidentifiedServer(const ObservedServer& server);

/// Returns whether two observed addresses lead to the same process.
bool isSameProcess(const ObservedServer& a, const ObservedServer& b);

} // namespace halab::observe
