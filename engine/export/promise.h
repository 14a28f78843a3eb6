#pragma once

// What a highly available deployment is said to do, and what was seen when somebody tried it.

#include "base/time.h"

#include <set>
#include <string>

namespace halab::deploy {

/// In the order in which they are tried.
enum class Promise {
    Start,
    Cluster, ///< the Alertmanagers find each other
    Scrapes, ///< Prometheus reaches every server
    TestAlert, ///< gives one notification
    PrometheusStops, ///< gives one notification
    PrometheusReturns, ///< gives one that says so
    AlertmanagerStops, ///< a test alert still gives one notification
    Heartbeat,
};

struct TrialPlan {
    std::set<Promise> promises;
    std::string stopAlert; ///< that fires when a Prometheus stops
    std::string severity; ///< of test alerts
    std::string heartbeatAlert = {};
};

struct Outcome {
    enum class Verdict { Held, Failed, NotTried };

    Promise promise = Promise::Start;
    Verdict verdict = Verdict::NotTried;
    Duration waited{}; ///< until it held
    std::string detail = {}; ///< whole sentences: who was notified, or why it did not hold or was not tried
};

/// "A test alert gives one notification."
std::string sentenceOf(Promise promise);
/// "Holds after 35s: A test alert gives one notification. It goes to the receiver pager."
std::string sentenceOf(const Outcome& outcome);

} // namespace halab::deploy
