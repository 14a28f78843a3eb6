#pragma once

// A drill runs a cluster in the simulated world: once without a failure, then with each failure at each moment that
// matters. The same cluster and options give the same report, by advance() or finish() and on any number of cores.
//
//     Drill drill(cluster, {});
//     drill.finish();                        // on all cores; or: while (!drill.advance()) { … }
//     const Report report = drill.report();
//
// It belongs to one thread at a time.

#include "base/result.h"
#include "drill/report.h"
#include "drill/scenario.h"
#include "host/trace.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace halab::lab::drill {

struct Options {
    int failures = 1; ///< at once: 1 or 2. With 0 there is only the run without a failure
    Duration within = std::chrono::seconds{60}; ///< of `in-time`
    std::uint64_t seed = 1;
    std::vector<Promise> promises = {}; ///< to judge; empty = all
    std::vector<Failure::Kind> kinds = {}; ///< to try; empty = all
    std::vector<std::string> names = {}; ///< only failures that name one of these; empty = all
    /// Exactly these rows, in the place of the three above and of `failures`: to try a repair with Run::failures.
    std::vector<std::vector<Failure>> only = {};
    bool isBrief = false; ///< one moment for each failure, and no look at what follows its end
    /// This is part `shard` of `shards`, from 1. With pairs, each part tries all single failures.
    std::size_t shard = 1, shards = 1;
    Duration budget{}; ///< of the machine's time; 0 = none
    std::size_t cores = 0; ///< of finish(); 0 = all
};

class Drill {
public:
    /// Computes nothing yet. What keeps a cluster from being drilled is told by the report: Outcome::NotJudged.
    Drill(Cluster cluster, Options options);
    ~Drill();
    Drill(const Drill&) = delete;
    Drill& operator=(const Drill&) = delete;

    /// Computes for some hundredths of a second, on this thread. True at the end.
    bool advance();
    /// The rest, on all cores. `progress` is called on this thread when a run is done, and may ask for report().
    /// `isCalledOff` is asked often, on this thread; true ends the drill with what is known.
    void finish(const std::function<void()>& progress = {}, const std::function<bool()>& isCalledOff = {});

    std::size_t runs() const; ///< as in the report, but cheap
    std::size_t runsDone() const;
    Report report() const;
    /// Null until the first step is done, and where the cluster cannot be drilled.
    std::shared_ptr<const Scenario> scenario() const;

private:
    struct State;
    std::unique_ptr<State> m_state;
};

/// The run of a finding once more, exactly as it went. `listener` hears the whole trace, whose clock begins at
/// SimulatedOptions::start. Without its failures, it is the run to compare with.
Status repeat(const Scenario& scenario, const Run& run, const Trace::Subscriber& listener);

} // namespace halab::lab::drill
