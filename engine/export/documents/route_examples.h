#pragma once

// Example alerts for the routes of an export, as amtool takes them. The shipped tests and the README's Verify use them.

#include "export/plan.h"
#include "export/review/alerting_setup.h"

#include <string>
#include <vector>

namespace halab::exports {

struct RouteExample {
    std::string alertName;
    std::string arguments; ///< The labels that the routes read, quoted for a shell. Each follows a space.
    std::vector<std::string> receivers;
};

/// Returns the labels of one made-up alert for each route, and then those of each alert of the export.
std::vector<model::Labels> listExampleAlerts(const AlertingSetup& exported);

/// Reads the routes of one entry of `plan.alertmanager.files`.
deploy::AlertmanagerSetup readPlannedRoutes(const ExportPlan& plan, const ConfigFiles& files);

/// Routes `alerts`, and returns at most `limit` distinct examples. Leaves out those that amtool cannot take.
std::vector<RouteExample> routeExampleAlerts(
    const deploy::AlertmanagerSetup& setup, const std::vector<model::Labels>& alerts, std::size_t limit);

/// Adds a step to Verify that sends an alert to each receiver that the first test alert does not reach.
void addReceiverVerification(const ExportPlan& plan, const std::vector<model::Labels>& alerts, Runbook& runbook);

} // namespace halab::exports
