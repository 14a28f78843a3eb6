#include "lab/pilot/warm_up.h"

#include "exercise/exercise.h"
#include "lab/loading/theory.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <chrono>

namespace halab::lab {

std::optional<Duration> estimateSkippableWarmUp(const SessionOptions& options, const Exercise& exercise)
{
    constexpr Duration negligible = std::chrono::seconds{1};
    constexpr int simulationStepsMax = 200'000; // the user cannot interrupt the simulation
    const auto dependsOnRuntime = [](const Check& check) { return !check.runtimes.empty(); };
    if (options.runtime != "loopback" || options.reach != Reach::Lab || exercise.isCluster() ||
        std::ranges::any_of(exercise.ready, dependsOnRuntime))
        return std::nullopt;
    const auto opened = Session::open(
        {.labFolder = options.labFolder, .runtime = "simulated", .seed = options.seed, .headless = options.headless},
        exercise);
    if (!opened)
        return std::nullopt;
    auto& simulation = **opened;
    int steps = 0;
    simulation.world().runUntil(
        [&] { return simulation.runner().isReady() || ++steps > simulationStepsMax; }, readyTimeLimit(exercise));
    const Duration warmUp = simulation.world().now() - simulation.startedAt();
    return simulation.runner().isReady() && warmUp > negligible ? std::optional(warmUp) : std::nullopt;
}

} // namespace halab::lab
