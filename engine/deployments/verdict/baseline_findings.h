#pragma once

// Finds the alerts that are lost without any failure. Combines the delivery survey with the findings of `halab check`,
// which also knows the rules and hours that no simulation shows.

#include "verdict/deployment_drill.h"

#include <vector>

namespace halab::verdict {

struct BaselineLoss {
    drill::DrillFinding finding;
    RootCause cause;
};

struct BaselineReview {
    std::vector<drill::DeliveryRow> deliveries = {};
    std::vector<BaselineLoss> losses = {};
};

/// Explains the losses in `deliveries`. A loss that may be due to the simulation becomes "not judged".
BaselineReview reviewBaseline(const DrillInput& input, const std::vector<lint::CheckFinding>& checkFindings,
    std::vector<drill::DeliveryRow> deliveries);

/// Puts the losses before the other findings of `result`, whose baseline run must have ended, and updates its headline.
void addBaselineLosses(
    const std::vector<BaselineLoss>& losses, const drill::Scenario& scenario, DeploymentDrillResult& result);

} // namespace halab::verdict
