#pragma once

// When things can happen at all, computed from the nodes' configurations: what the windows of
// an exercise have to contain.

#include "exercise/exercise.h"
#include "exercise/intervals.h"

#include <optional>
#include <string_view>

namespace halab::lab {

AlertingIntervals intervalsOf(const Exercise& exercise);

/// Returns a generous limit for the time until the first step can begin.
Duration readyTimeLimit(const Exercise& exercise);

/// Whether the nodes' first configurations say nothing more about times after these.
bool changeTheory(const std::vector<Action>& actions);

/// A duration among a node's flags.
std::optional<Duration> flagOf(const std::vector<std::string>& arguments, std::string_view name);

/// When what the check asks for comes true after its step's anchor (the stop or the start of a
/// Prometheus); nothing where the theory does not know.
std::optional<ExpectedWindow> expectedSpan(const AlertingIntervals& intervals, const Step& step, const Predicate& predicate);

} // namespace halab::lab
