#include "lab/pilot/warm_up.h"

#include "exercise/exercise.h"
#include "lab/loading/theory.h"
#include "lab/runner/runner.h"
#include "lab/runner/solver.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace halab::lab {

std::optional<Duration> estimateSkippableWarmUp(const SessionOptions& options, const Exercise& exercise)
{
    constexpr Duration negligible = std::chrono::seconds{1};
    constexpr int simulationStepsMax = 200'000; // the user cannot interrupt the simulation
    const auto dependsOnRuntime = [](const Check& check) { return !check.runtimes.empty(); };
    if (options.runtime != "loopback" || options.reach != Reach::Lab || exercise.isCluster() ||
        std::ranges::any_of(exercise.ready, dependsOnRuntime))
        return std::nullopt;
    // An incident's outage takes as long as its waits, so it need not be simulated.
    auto startup = exercise;
    Duration outage{};
    if (exercise.incident)
        for (const auto& action : std::exchange(startup.setup, {}))
            outage += Solver::actionInterval + (action.kind == Action::Kind::Wait ? action.duration : Duration());
    const auto opened = Session::open(
        {.labFolder = options.labFolder, .runtime = "simulated", .seed = options.seed, .headless = options.headless},
        std::move(startup));
    if (!opened)
        return std::nullopt;
    auto& simulation = **opened;
    int steps = 0;
    simulation.world().runUntil(
        [&] { return simulation.runner().isReady() || ++steps > simulationStepsMax; }, readyTimeLimit(exercise));
    const Duration warmUp = simulation.world().now() - simulation.startedAt() + outage;
    return simulation.runner().isReady() && warmUp > negligible ? std::optional(warmUp) : std::nullopt;
}

} // namespace halab::lab
