#pragma once

// The promises that an exported deployment makes, and the outcomes of testing them in a simulated trial run.

#include "base/time.h"

#include <map>
#include <set>
#include <string>

namespace halab::exports {

/// An expected behaviour of an exported deployment, which a simulated test run verifies. Listed in the order of
/// testing.
enum class ExportPromise {
    ServersStart,
    ClusterForms, ///< The Alertmanagers find each other.
    AllServersScraped,
    TestAlert, ///< A test alert causes exactly one notification.
    PrometheusStops, ///< Stopping a Prometheus causes exactly one notification.
    PrometheusReturns, ///< Restarting a stopped Prometheus causes exactly one resolved notification.
    AlertmanagerStops, ///< With one Alertmanager stopped, a test alert still causes exactly one notification.
    HeartbeatArrives,
};

/// Describes the simulated test of an export: the guarantees to verify (ExportPromise), and the alerts to use for that.
struct TrialPlan {
    std::set<ExportPromise> promises;
    std::string prometheusDownAlert; ///< Name of the alert that fires when a Prometheus stops.
    std::string severity; ///< Severity label of test alerts.
    std::string heartbeatAlert = {};
    /// The receivers whose address is dead or still to be filled in, each with a sentence that says so. The trial
    /// has stand-ins for them.
    std::map<std::string, std::string> unreachableReceivers = {};
    std::set<std::string> unfilledAddresses = {}; ///< Addresses of the input that the user still has to replace.
    /// Those of `unfilledAddresses` that real servers have used, unlike the names of a lab's nodes. A promise that
    /// needs one fails, although a stand-in would answer.
    std::set<std::string> brokenAddresses = {};
    std::map<std::string, std::string> brokenReceivers = {}; ///< Those at such an address, each with a sentence.
};

/// The result of testing one expected behaviour of an exported deployment (an ExportPromise).
struct PromiseOutcome {
    enum class Verdict { Held, Failed, NotTried };

    ExportPromise promise = ExportPromise::ServersStart;
    Verdict verdict = Verdict::NotTried;
    Duration elapsed{}; ///< How long the simulated export took to keep the promise.
    /// Details of the test result, in complete sentences. They say who was notified, or why the guarantee failed or was
    /// not tested.
    std::string detail = {};
};

/// Returns a translated sentence that states `promise`, a guarantee that exported files are tested for. Example: "A
/// test alert gives one notification."
std::string describePromise(ExportPromise promise);
/// Describes, in the user's language, the result of testing one guarantee of an export. Example: "Holds after 35s: A
/// test alert gives one notification. It goes to the receiver pager."
std::string describeOutcome(const PromiseOutcome& outcome);

} // namespace halab::exports
