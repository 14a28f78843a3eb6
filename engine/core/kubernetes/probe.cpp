#include "kubernetes/probe.h"

#include <algorithm>

namespace halab::k8s {

Duration ProbeTiming::firstRun() const { return std::max(initialDelay, period); }

Duration ProbeTiming::firstReadinessRun() const
{
    return std::max<Duration>(initialDelay, std::min<Duration>(period, std::chrono::seconds{2}));
}

Duration ProbeTiming::firstRunAfterStartup(Duration startupPassed) const
{
    return std::max(initialDelay, startupPassed);
}

ProbeTiming readProbeTiming(const ManifestField& probe, const ProbeTiming& defaults)
{
    constexpr int maxFactor = 50'000; // so that period × threshold fits into a Duration
    const auto read = [&](const char* key) { return std::min(probe[key].number(0, 0, maxCount), maxFactor); };
    const int delay = read("initialDelaySeconds"), period = read("periodSeconds"), threshold = read("failureThreshold");
    return {.initialDelay = delay > 0 ? std::chrono::seconds{delay} : defaults.initialDelay,
        .period = period > 0 ? std::chrono::seconds{period} : defaults.period,
        .failureThreshold = threshold > 0 ? threshold : defaults.failureThreshold};
}

} // namespace halab::k8s
