#pragma once

// What all runs of a drill have in common: the cluster, with test alerts that begin one after the other.
//
// A test alert is a copy of one of the user's rules, with its name, labels and `for`. Its condition is true from the
// first scrape of the rule's target after a set time. So a server that lacks the rule or the target stays quiet, and
// relabelling, routes and intervals are the user's own. The rules themselves are not changed. One rule is copied for
// each way that alerts take through the servers.

#include "base/result.h"
#include "drill/failure.h"
#include "model/labels.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// All test alerts have it, and it keeps them from inhibiting.
inline constexpr char testLabel[] = "halab_drill";
/// Its place in Scenario::alerts. Routes also group by it, so that no test alert waits for another.
inline constexpr char numberLabel[] = "halab_drill_alert";

struct TestAlert {
    enum class Part {
        Plain,
        Edge, ///< its notification is due when the failures begin
        Mixed, ///< without numberLabel: its route puts it into one group with alerts of other names
        Silenced, ///< from before the failures
        SilencedLater, ///< while they last
    };

    std::string name;
    Part part = Part::Plain;
    Duration begins{}; ///< from then on it is true
    model::Labels labels = {}; ///< as the first of `servers` sends it
    std::string job = {}, instance = {}; ///< of its target; empty = no server has one for the rule
    std::vector<std::string> servers = {}; ///< the Prometheus nodes that have both the rule and the target
    std::vector<std::string> alike = {}; ///< names of other rules whose alerts take the same way
    Duration repeatInterval{}; ///< the shortest of its routes
};

struct Scenario {
    Cluster cluster; ///< with the test alerts in its files
    std::uint64_t seed = 1;
    std::vector<TestAlert> alerts = {};
    std::vector<std::string> heartbeats = {}; ///< names of alerts that always fire
    Duration failuresAt{}; ///< about; the run without a failure gives the exact moments
    Duration refiring{}; ///< until a restarted Prometheus fires the test alerts again
    /// Service discovery finds nothing for these jobs, and some server is not scraped. They may be how it is watched.
    std::vector<std::string> blindJobs = {};
    std::vector<std::string> assumed = {}, notTried = {};
};

/// Starts the cluster for some seconds, to see its targets. The error is a sentence: a server does not start, or there
/// is no alerting rule.
Result<Scenario> scenarioOf(Cluster cluster, std::uint64_t seed);

} // namespace halab::lab::drill
