#pragma once

// Tries an export before it is written. Its files are read back and judged as `halab drill` would judge the folder.

#include "export/target.h"
#include "verdict/judge.h"

#include <cstddef>
#include <functional>

namespace halab::verdict {

inline constexpr JudgeDepth trialDepth = JudgeDepth::EachPart;

/// Returns the exported files as the input of a drill, or the reason why they cannot be simulated.
Result<DrillInput> makeTrialInput(const exports::ExportResult& exported);

/// Returns `exported` with `verdict`, which its documents then describe.
exports::ExportResult withVerdict(exports::ExportResult exported, drill::ClusterVerdict verdict);

/// Called with the numbers of finished and planned runs. Return false to cancel.
using TrialProgress = std::function<bool(std::size_t done, std::size_t total)>;

/// Drills makeTrialInput() on all cores, and returns the export with its verdict.
exports::ExportResult runExportTrial(exports::ExportResult exported, const TrialProgress& progress = {});

} // namespace halab::verdict
