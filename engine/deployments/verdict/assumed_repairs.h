#pragma once

// Lets a drill try failures on a deployment that notifies nobody. The fault remains the first finding, and the failures
// are tried on a copy in which it is repaired.

#include "verdict/baseline_findings.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

namespace halab::verdict {

enum class AssumedRepair { ConnectAlertmanagers, UseDefaultTemplates };

struct RepairedBaseline {
    std::vector<AssumedRepair> repairs;
    /// The losses that were seen before and after each repair, except that no Alertmanager receives the alerts.
    std::vector<BaselineLoss> losses;
};

/// Returns the repairs after which a notification arrives, or std::nullopt if the known ones are not enough. `review`
/// is that of the unchanged `input`.
std::optional<RepairedBaseline> findAssumedRepairs(const DrillInput& input,
    const std::vector<lint::CheckFinding>& checkFindings, BaselineReview review, std::uint64_t seed,
    const std::function<bool()>& isCancelled = {});

/// Returns `cluster` with the repairs applied, and with a caveat for each.
drill::DrillCluster withAssumedRepairs(drill::DrillCluster cluster, const std::vector<AssumedRepair>& repairs);

} // namespace halab::verdict
