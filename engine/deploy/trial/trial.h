#pragma once

// Runs a deployment in the simulated world, stops one Prometheus and then one Alertmanager, and says which promises
// hold. Receivers and targets are played by stand-ins. The same deployment gives the same outcomes.

#include "deploy/deployment.h"
#include "deploy/targets/promise.h"

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace halab::deploy {

/// Hears again and again what is being tried, and how many promises are done. False ends the trial.
using TrialProgress = std::function<bool(Promise now, std::size_t done, std::size_t all)>;

/// One outcome for each promise of the plan, in their order. It computes for a second or more, on any thread.
std::vector<Outcome> runTrial(const Deployment& deployment, const TrialPlan& plan, const TrialProgress& progress = {});

/// The outcomes of a trial that cannot begin.
std::vector<Outcome> notTriedAtAll(const TrialPlan& plan, const std::string& why);

} // namespace halab::deploy
