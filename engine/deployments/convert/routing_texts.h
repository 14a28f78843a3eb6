#pragma once

// Words the routing of a design for the table "Who gets what" and for the forms. All texts are translated.

#include "cluster/design/forms/design_form.h"
#include "convert/routing_losses.h"

#include <string>
#include <vector>

namespace halab::convert {

/// Returns a text such as "team is db" or "Default route".
std::string describeRouteCondition(const exports::RouteRow& row);
/// Returns why no alert arrives, or an empty string.
std::string describeRouteObstacle(const exports::RouteRow& row);

/// Returns the alerts that arrive at each of AlertRouting::rows. A row that notifies nobody lists only lost alerts.
std::vector<AlertSelection> listArrivals(const exports::AlertRouting& routing);
AlertSelection listUndeliveredAlerts(const exports::AlertRouting& routing);
/// Returns a text such as "ShopDown, 8 rules about the pair; InstanceDown of the job node". A rule stands without its
/// jobs only if all its alerts are selected and have the same receivers. Each list names up to `namesMax` rules.
std::string describeAlerts(
    const exports::AlertRouting& routing, const AlertSelection& alerts, std::size_t namesMax = 6);
/// Returns sentences about the rules and receivers that the rows leave out, or cannot show for sure.
std::vector<std::string> listRoutingCaveats(const exports::AlertRouting& routing);

/// Returns lines such as "This takes alerts from on-call: ShopDown. They would go to team."
std::string describeLosses(const exports::AlertRouting& before, const std::vector<RoutingLoss>& losses);
/// Returns a sentence that names the receivers of a rule or a job, or the alerts that reach a receiver. Returns an
/// empty string for other parts.
std::string describePartEffect(const exports::AlertRouting& routing, const lab::DesignPart& part);

} // namespace halab::convert
