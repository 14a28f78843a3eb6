#pragma once

// Three runs of a drill, played and judged by drill: without a failure, with a stopped Prometheus, and with a
// stopped Alertmanager. It says which promises of an export hold. The same deployment gives the same outcomes.

#include "deploy/deployment.h"
#include "export/promise.h"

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
