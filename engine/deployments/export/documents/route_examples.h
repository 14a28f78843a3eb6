#pragma once

// Example alerts for the routes of an export, as amtool takes them. The shipped tests and the README's Verify use them.

#include "export/plan.h"
#include "export/review/alert_routing.h"
#include "export/review/alerting_setup.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

struct RouteExample {
    std::string alertName;
    model::Labels labels;
    std::string arguments; ///< Its labels, quoted for a shell. Each follows a space.
    std::vector<std::string> receivers;
};

/// Returns the labels of one made-up alert for each route, and then those of each alert in `routing`. Each rule, job
/// and route has one alert before any has a second. Those that differ from an earlier one only in their instance come
/// last.
std::vector<model::Labels> listExampleAlerts(const AlertingSetup& exported, const AlertRouting& routing);

/// Reads the routes of one entry of `plan.alertmanager.files`.
deploy::AlertmanagerSetup readPlannedRoutes(const ExportPlan& plan, const ConfigFiles& files);

/// Routes `alerts`, and returns at most `limit` distinct examples. Leaves out those that amtool cannot take.
/// An example has the labels that the routes read, and the others for whose value `isAlsoKept` returns true.
std::vector<RouteExample> routeExampleAlerts(const deploy::AlertmanagerSetup& setup,
    const std::vector<model::Labels>& alerts, std::size_t limit,
    const std::function<bool(std::string_view)>& isAlsoKept = {});

/// Adds a step to Verify that sends an alert to each receiver that the first test alert does not reach.
void addReceiverVerification(const ExportPlan& plan, const std::vector<model::Labels>& alerts, Runbook& runbook);

} // namespace halab::exports
