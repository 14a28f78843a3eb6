#pragma once

// The promises that an exported deployment makes, and the outcomes of testing them in a simulated trial run.

#include "base/time.h"

#include <set>
#include <string>

namespace halab::deploy {

/// A behaviour that the trial of an export verifies. Listed in the order of testing.
enum class ExportPromise {
    ServersStart,
    ClusterForms, ///< The Alertmanagers find each other.
    AllServersScraped,
    TestAlert, ///< A test alert causes exactly one notification.
    PrometheusStops, ///< Stopping a Prometheus causes exactly one notification.
    PrometheusReturns, ///< Restarting that Prometheus causes exactly one resolved notification.
    AlertmanagerStops, ///< With one Alertmanager stopped, a test alert still causes exactly one notification.
    HeartbeatArrives,
};

/// The promises to test for an export, and the alerts to test them with.
struct TrialPlan {
    std::set<ExportPromise> promises;
    std::string prometheusDownAlert; ///< Name of the alert that fires when a Prometheus stops.
    std::string severity; ///< Severity label of test alerts.
    std::string heartbeatAlert = {};
};

/// The result of testing one promise.
struct PromiseOutcome {
    enum class Verdict { Held, Failed, NotTried };

    ExportPromise promise = ExportPromise::ServersStart;
    Verdict verdict = Verdict::NotTried;
    Duration elapsed{}; ///< Time until the promise was fulfilled.
    /// Complete sentences that say who was notified, or why the promise failed or was not tested.
    std::string detail = {};
};

/// Returns a translated sentence such as "A test alert gives one notification."
std::string describePromise(ExportPromise promise);
/// Returns a translated text such as "Holds after 35s: A test alert gives one notification. It goes to the receiver
/// pager."
std::string describeOutcome(const PromiseOutcome& outcome);

} // namespace halab::deploy
