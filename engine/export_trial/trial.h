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

namespace halab::export_trial {

/// Progress callback for a simulated test of exported files. Called repeatedly. `current` is the guarantee being
/// tested, and `done` of `total` guarantees are finished. Return false to cancel the test.
using TrialProgress = std::function<bool(exports::ExportPromise current, std::size_t done, std::size_t total)>;

/// A function that tests exported files in a simulation, one guarantee (ExportPromise) per call. A call can take a
/// second and may run on any thread. Returns std::nullopt until the final call, which returns all outcomes in the order
/// of the TrialPlan.
using TrialSteps = std::function<std::optional<std::vector<exports::PromiseOutcome>>()>;
TrialSteps beginTrial(
    const deploy::Deployment& deployment, const exports::TrialPlan& plan, const TrialProgress& progress);

/// Returns one untested outcome for each guarantee in `plan.promises`. Used when the simulated test of an export cannot
/// start. Only the first outcome has `reason` as its detail text.
std::vector<exports::PromiseOutcome> skippedTrialOutcomes(const exports::TrialPlan& plan, const std::string& reason);

} // namespace halab::export_trial
