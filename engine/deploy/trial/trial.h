#pragma once

// Runs a deployment in the simulated world, stops one Prometheus and then one Alertmanager, and says which promises
// hold. Receivers and targets are played by stand-ins. The same deployment gives the same outcomes.

#include "deploy/deployment.h"
#include "deploy/targets/promise.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// Hears again and again what is being tried, and how many promises are done. False ends the trial.
using TrialProgress = std::function<bool(Promise now, std::size_t done, std::size_t all)>;

/// Each call tries one promise, which may compute for a second, on any thread. The last one gives the outcomes, in the
/// order of the plan.
using TrialSteps = std::function<std::optional<std::vector<Outcome>>()>;
TrialSteps beginTrial(const Deployment& deployment, const TrialPlan& plan, const TrialProgress& progress);

/// The outcomes of a trial that cannot begin.
std::vector<Outcome> notTriedAtAll(const TrialPlan& plan, const std::string& why);

} // namespace halab::deploy
