#pragma once

// A drill runs a cluster in the simulated world: once without failures (the baseline), then with each failure at each
// relevant moment. The same cluster and options give the same report, with advance() or finish() and on any number of
// cores.
//
//     Drill drill(cluster, {});
//     drill.finish();                        // on all cores; or: while (!drill.advance()) { … }
//     const DrillReport report = drill.report();
//
// A Drill must be used by only one thread at a time.

#include "base/result.h"
#include "drill/report.h"
#include "drill/scenario.h"
#include "host/trace.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace halab::drill {

class RunCache;

struct DrillOptions {
    /// Maximum number of failures injected in one run: 0, 1 or 2. With 0, the drill performs only the baseline run.
    int simultaneousFailures = 1;
    /// The delay that the `in-time` promise allows for a notification, relative to the baseline run.
    Duration allowedDelay = std::chrono::seconds{60};
    std::uint64_t seed = 1;
    /// The alerting guarantees that the drill evaluates. An empty list means all.
    std::vector<DrillPromise> promises = {};
    std::vector<DrillFailure::Kind> kinds = {}; ///< The failure kinds to try; empty means all.
    /// The names of the nodes, machines or zones whose failures the drill tests. Empty means all.
    std::vector<std::string> targetNames = {};
    /// If not empty, exactly these failure combinations are tried, and `kinds`, `targetNames` and
    /// `simultaneousFailures` are ignored. Used to verify a repair against the failures of a finding.
    std::vector<std::vector<DrillFailure>> explicitFailures = {};
    /// If true, the drill is shortened: it injects each failure at only one start time, and does not check the recovery
    /// afterwards.
    bool isBrief = false;
    bool hasOnlyTypicalFailures = false; ///< Leaves out the failures for which isTypicalFailure() is false.
    /// If true, each failure is simulated for its whole duration. Otherwise, one failure represents those that differ
    /// only in the replica (symmetry.h), and a failure ends once it can no longer break a promise. The steps of a lab
    /// need true, because their recorded runs depend on the drill's duration.
    bool isExhaustive = false;
    /// Splits the drill's failures into `shards` parts, of which only part `shard` (1-based) is run. If pairs of
    /// failures are tried, every part also runs all single failures.
    std::size_t shard = 1, shards = 1;
    Duration timeBudget{}; ///< Wall-clock limit; zero means unlimited.
    std::size_t cores = 0; ///< Number of cores that finish() uses; 0 means all.
    /// Supplies the runs that advance() has simulated for an equal drill, and stores new ones. May be nullptr.
    std::shared_ptr<RunCache> cache = {};
};

/// A failure drill, which injects failures into a simulated cluster and checks that alerting still works. This class
/// plans and executes the simulation runs, and builds the report.
class Drill {
public:
    /// Creates a drill without running anything yet. If `cluster` turns out to be untestable, the report's outcome and
    /// headline say so.
    Drill(DrillCluster cluster, DrillOptions options);
    ~Drill();
    Drill(const Drill&) = delete;
    Drill& operator=(const Drill&) = delete;

    /// Runs the next part of the failure drill on the calling thread, which takes a few tens of milliseconds. Returns
    /// true once the drill has ended.
    bool advance();
    /// Executes the remaining runs in parallel. `progress` is called after each run and may call report().
    /// `isCancelled` is polled often; true ends the drill with the results so far. Both are called on the calling
    /// thread.
    void finish(const std::function<void()>& progress = {}, const std::function<bool()>& isCancelled = {});

    std::size_t runs() const; ///< Returns the number of planned runs. This is cheaper than calling report().
    std::size_t runsDone() const;
    DrillReport report() const;
    /// Returns the cluster and test alerts that all runs of this drill share. Returns nullptr if the drill has not
    /// started yet, or if it cannot test the cluster.
    std::shared_ptr<const Scenario> scenario() const;

private:
    struct State;
    std::unique_ptr<State> m_state;
};

/// Replays the run of a finding exactly. `listener` receives the entire trace, whose clock begins at
/// SimulatedOptions::start. To get a baseline for comparison, replay the same run without its failures.
Status replayRun(const Scenario& scenario, const DrillRun& run, const Trace::Subscriber& listener,
    const std::function<bool()>& isCancelled = {});

} // namespace halab::drill
