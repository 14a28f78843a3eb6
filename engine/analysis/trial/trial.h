#pragma once

// Tests which promises of an export hold, using three drill runs: without a failure, with a stopped Prometheus, and
// with a stopped Alertmanager. The outcomes are deterministic.

#include "deploy/deployment.h"
#include "export/promise.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

/// Progress callback, called repeatedly with the promise being tested and the number completed. Return false to cancel
/// the trial.
using TrialProgress = std::function<bool(ExportPromise current, std::size_t done, std::size_t total)>;

/// Runs a trial step by step, on any thread. Each call tests one promise, which can take a second, and returns
/// std::nullopt. The final call returns the outcomes in the order of the plan.
using TrialSteps = std::function<std::optional<std::vector<PromiseOutcome>>()>;
TrialSteps beginTrial(const Deployment& deployment, const TrialPlan& plan, const TrialProgress& progress);

/// Returns the outcomes of a trial that cannot start. The first one carries `reason`.
std::vector<PromiseOutcome> skippedTrialOutcomes(const TrialPlan& plan, const std::string& reason);

} // namespace halab::deploy
