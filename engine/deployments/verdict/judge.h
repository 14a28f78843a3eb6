#pragma once

// The one judge of a cluster. It joins `halab check` and the simulated failures into the verdict that the window,
// `halab drill`, an export and `halab pair` show. They differ only in how much they try.
//
//     DeploymentDrill drill(input, optionsFor(JudgeDepth::EachFailure));
//     drill.finish();
//     const drill::ClusterVerdict verdict = makeVerdict(drill.result());

#include "cluster/design/cluster_design.h"
#include "drill/cluster_verdict.h"
#include "verdict/deployment_drill.h"

#include <optional>
#include <variant>
#include <vector>

namespace halab::verdict {

enum class JudgeDepth {
    EachPart, ///< The loss of each server, machine and receiver, and of the gossip. For an export and a pair.
    EachFailure, ///< Each failure at one moment. For the window, after each edit.
    EachMoment, ///< Each failure at each moment that matters, and its end. For `halab drill`.
};

drill::DrillOptions optionsFor(JudgeDepth depth);

/// Returns the result for a cluster that cannot be simulated at all.
DeploymentDrillResult resultOfError(const Error& error);

/// Returns the verdict on what `result` has so far.
drill::ClusterVerdict makeVerdict(const DeploymentDrillResult& result);

/// An edit of the drawing, which may be only the first of several, or a change of the files that the drill has tried.
using ProblemFix = std::variant<lab::DesignEdit, std::vector<edit::TextEdit>>;

/// Returns the tested repair of the cause of `problem`, or else an edit of the drawing. Returns std::nullopt if the
/// user must change the files by hand.
std::optional<ProblemFix> findFix(
    const DrillInput& input, const DeploymentDrillResult& result, const drill::VerdictProblem& problem);

} // namespace halab::verdict
