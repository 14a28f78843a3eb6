#pragma once

// Runs many simulations that share a common beginning, on all cores.
//
// A world cannot be copied, but a process can. In a single-threaded process, the common beginning runs once and each
// branch continues in a fork. If there are other threads, a fork could inherit a lock that is never released, so each
// branch instead runs from the start on a worker thread. In a browser, branches run from the start one after another.
// Runs are deterministic for a given seed, so all three strategies give the same results.

#include "base/result.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

namespace halab {

/// The common beginning of several simulation runs (branches). Each branch shares this simulation up to the point at
/// which the branch diverges. A trunk is created, used and destroyed on one thread.
class SimulationTrunk {
public:
    virtual ~SimulationTrunk() = default;
    /// Runs the shared simulation up to the point at which the variant numbered `branch` diverges from it. Successive
    /// calls pass increasing `branch` numbers. The resulting state must not depend on which numbers were passed before.
    virtual void advanceToBranch(std::size_t branch) = 0;
    /// Continues this simulation as the variant `branch` until it ends, and returns the serialized result. This object
    /// must not be used afterwards. Side effects may be lost, because the call can run in a forked process.
    virtual std::string finishBranch(std::size_t branch) = 0;
};

inline constexpr std::size_t maxConcurrentBranches = 64;

/// The input of runBranches(): the variants (branches) to run from one shared simulation, and the callbacks.
struct BranchRunSpec {
    /// The number of simulation variants (branches) to run. They are numbered from 0, in the order in which they
    /// diverge from the shared simulation.
    std::size_t count = 0;
    /// Creates the shared simulation from which the branches diverge, in its initial state. May be called on several
    /// threads at once.
    std::function<std::unique_ptr<SimulationTrunk>()> makeTrunk = {};
    /// Receives each branch's result, or an error if the branch's process ended without a result. Called on the
    /// caller's thread, in any order.
    std::function<void(std::size_t branch, Result<std::string>)> onBranchDone = {};
    /// Returns true to cancel the run. After that, no more simulation branches are started or reported. Polled on the
    /// caller's thread, even while that thread waits for results.
    std::function<bool()> isCancelled = [] { return false; };
    std::size_t cores = 0; ///< Number of cores to use. 0 means all that are available to the process.
};

/// Runs the branches, and returns when all have finished or the run is cancelled. Leaves no process or thread behind.
/// The callbacks must not leave a thread running either.
void runBranches(const BranchRunSpec& branches);

/// Runs one of several simulations (branches) that share a common beginning, and returns its result. The whole
/// simulation, including the common beginning, runs on the calling thread.
inline std::string runSingleBranch(const BranchRunSpec& branches, std::size_t branch)
{
    const auto trunk = branches.makeTrunk();
    trunk->advanceToBranch(branch);
    return trunk->finishBranch(branch);
}

} // namespace halab
