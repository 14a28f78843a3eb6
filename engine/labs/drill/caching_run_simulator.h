#pragma once

#include "drill/run_cache.h"
#include "drill/run_simulator.h"

#include <optional>
#include <string>

namespace halab::drill {

/// Plays one run of a Drill step by step, like RunSimulator. If the cache has the run, it simulates nothing, but takes
/// the same number of steps. A lab's trace therefore does not depend on the cache.
class CachingRunSimulator {
public:
    /// `cache` may be nullptr. It and `scenario` must outlive the simulator.
    CachingRunSimulator(const Scenario& scenario, RunCache* cache, std::string key);

    /// Returns an error if a node failed to start.
    Status startStatus() const;
    /// Plays the next step of `run`. Returns the result once the run has ended, and std::nullopt before.
    std::optional<RunResult> advance(DrillRun& run, const RunSimulator::EndConditions& conditions);

private:
    /// Returns false if the cache has no valid entry for the run.
    bool loadFromCache();

    RunCache* m_cache;
    std::string m_key;
    std::optional<RunSimulator> m_simulator; ///< std::nullopt if the run is cached.
    RunResult m_cachedResult;
    int m_cachedSteps = 0, m_steps = 0;
};

} // namespace halab::drill
