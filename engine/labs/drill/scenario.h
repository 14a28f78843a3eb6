#pragma once

// The setup shared by all runs of a drill: the cluster, plus test alerts with staggered start times.
//
// A test alert is a copy of one of the user's rules, with the same name, labels and `for`. Its condition becomes true
// at the first scrape of the rule's target after a set time. A server without the rule or the target therefore does not
// fire it, and the user's own relabelling, routes and intervals apply. The original rules keep running. One rule is
// copied for each distinct AlertPath.

#include "base/result.h"
#include "drill/failure.h"
#include "model/labels.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::drill {

/// The label that marks test alerts. An alert with this label never inhibits other alerts.
inline constexpr char testLabel[] = "halab_drill";
/// The label that holds a test alert's index in Scenario::alerts. The drill adds it to the routes' group_by, so that
/// test alerts get separate groups and do not delay each other.
inline constexpr char alertIndexLabel[] = "halab_drill_alert";

/// The default of --rules.alert.for-grace-period. After a restart, Prometheus restores only a `for` of at least this
/// length.
inline constexpr Duration restoredHoldMin = std::chrono::minutes{10};

struct DrillTestAlert {
    /// The situation that the alert tests.
    enum class Role {
        /// An ordinary test alert: it is not silenced, and is the only alert in its Alertmanager group.
        Plain,
        DueAtFailure, ///< A test alert whose first notification is due just as the injected failures start.
        /// A test alert that shares its Alertmanager group with differently named alerts. Other test alerts each get
        /// their own group through the label alertIndexLabel, which this alert lacks.
        SharedGroup,
        Silenced, ///< A test alert that is silenced before the injected failures start.
        SilencedLater, ///< The test alert's silence is created while the injected failures are active.
        LongHold, ///< Keeps a long `for`, and tests only whether restarts of Prometheus resolve a firing alert.
    };

    std::string name;
    Role role = Role::Plain;
    Duration startsAt{}; ///< When its condition becomes true, relative to the start of the cluster.
    /// The alert's final labels. They come from the first Prometheus in `servers` that does not drop the alert.
    model::Labels labels = {};
    /// The job and instance labels of the scrape target that the alert is about. Empty if no server has a target for
    /// the rule.
    std::string job = {}, instance = {};
    /// The Prometheus nodes that have this alert's rule and also scrape the target that the alert is about.
    std::vector<std::string> servers = {};
    /// The names of other alerting rules that this test alert also covers, because their alerts take the same path to
    /// the receivers.
    std::vector<std::string> equivalentRules = {};
    Duration repeatInterval{}; ///< The shortest repeat_interval of its routes.
    Duration groupInterval{}; ///< The group_interval of its first route.
    std::string exporter = {}; ///< The node without which the alert cannot fire. See AlertSource::needsExporter.
};

/// The cluster and test alerts shared by all runs of a drill.
struct Scenario {
    DrillCluster cluster; ///< The cluster under test, with the test alerts added to its configuration files.
    std::uint64_t seed = 1;
    std::vector<DrillTestAlert> alerts = {};
    std::vector<std::string> heartbeats = {}; ///< names of alerts that always fire
    Duration failuresAt{}; ///< Approximate start of the failures. The exact times are derived from the baseline run.
    Duration refireTime{}; ///< How long a restarted Prometheus needs to fire the test alerts again.
    /// The Alertmanagers of other clusters than the one that gets the silenced test alerts. No silence is posted to
    /// them.
    std::vector<std::string> unrelatedAlertmanagers = {};
    Duration sendTimeout{}; ///< The longest time that a Prometheus waits for an Alertmanager.
    bool shortensHold = false; ///< True if a rule has a longer `for` than the ordinary test alert that represents it.
    /// Scrape jobs for which service discovery finds no target in the simulation. In production, these jobs might
    /// monitor the servers. Empty if every server is already scraped.
    std::vector<std::string> jobsWithoutTargets = {};
    std::map<std::string, std::string> interchangeableNodes = {}; ///< See findInterchangeableNodes().
    std::set<std::string> readMetrics = {}; ///< See findReadMetrics(). Unless it is empty, servers expose only these.
    /// What the drill assumes and what it does not test, as sentences for the report.
    std::vector<std::string> assumptions = {}, notTested = {};
};

/// Runs the cluster briefly to discover its targets, then adds the test alerts. Returns a user-facing error if, for
/// example, a server fails to start or there is no usable alerting rule.
Result<Scenario> buildScenario(DrillCluster cluster, std::uint64_t seed);

/// Returns a copy of `scenario` in which only the test alert with this index fires and is silenced, for showing a
/// finding. With std::nullopt, no test alert fires.
Scenario withOnlyAlert(Scenario scenario, std::optional<std::size_t> alertIndex);

} // namespace halab::drill
