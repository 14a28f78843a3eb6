#pragma once

// Evaluates who gets which alert: each rule with the labels of each target, through the Alertmanager's own routing
// tree. A design's table, an export's REPORT.md and its route tests all show this result. Labels that only a metric
// could bring count as missing.

#include "export/review/alert_delivery.h"
#include "settings/alert_evaluator.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::exports {

class AlertingSetup;

struct RouteRow {
    /// Why no alert arrives at a route or below it.
    enum class Obstacle { None, EarlierRoute, UnknownJob, OtherLabels, MissingData };

    std::string server; ///< The first Alertmanager that has this routing tree.
    std::string number; ///< Such as "2" or "2.1". Empty for the default route.
    std::vector<model::Matcher> matchers;
    std::string receiver;
    bool notifies = false; ///< False if the receiver has no integration.
    bool continues = false; ///< True if its alerts are also offered to a route below it.
    /// True for a default route that does not get the alerts of the routes with `continue: true`.
    bool missesContinuedAlerts = false;
    Obstacle obstacle = Obstacle::None;
    Duration groupWait{};
};

/// The alert that one rule fires for one class of targets.
struct RoutedAlert {
    std::optional<std::size_t> targets; ///< An index into AlertRouting::targets.
    bool isLikely = true; ///< False if nothing suggests that these targets have the rule's metric.
    model::Labels series = {}; ///< The result of the rule's expression.
    AlertDelivery delivery = {};
    std::vector<std::size_t> rows = {}; ///< Indices into AlertRouting::rows.
    std::vector<std::string> servers = {}; ///< The Prometheus servers that fire it.
    Duration firingDelay{}; ///< The longest time from a failure until one of them fires.
};

struct RoutedRule {
    std::string name; ///< The alert's name. A server's second rule of that name is "NAME (2)", as in lab::DesignedRule.
    std::string alertName = {};
    deploy::RuleLabels labels = {};
    bool isAdded = false; ///< True for a rule about the servers that an export has written.
    bool isExact = true; ///< False if its expression may give the alerts other labels.
    bool isComplete = true; ///< False if it reads more classes of targets than were evaluated.
    std::vector<RoutedAlert> alerts = {}; ///< Empty if the rule selects no target, or if relabelling drops its alerts.
};

struct AlertRouting {
    std::vector<RouteRow> rows; ///< In the order in which they are tried.
    std::vector<deploy::TargetClass> targets; ///< A job's discovered targets are one class without addresses.
    std::vector<RoutedRule> rules; ///< In the order of their files.
    std::map<std::string, std::size_t> ruleIndexByName; ///< Into `rules`.
    std::set<std::string> receivers; ///< Those with an integration.
    std::set<std::string> jobsWithoutExporter; ///< Those with a static target whose exporter is not known.

    /// Returns the receivers that notify somebody of `alert`.
    std::set<std::string> receiversOf(const RoutedAlert& alert) const;
    /// Returns the job of the alert's targets, or an empty string if it has none.
    std::string jobOf(const RoutedAlert& alert) const;
    /// Returns true if not all alerts of `rule` notify the same receivers.
    bool doReceiversDiffer(const RoutedRule& rule) const;
    /// Returns the rule with this RoutedRule::name, or nullptr.
    const RoutedRule* findRule(const std::string& name) const;
};

/// Which targets form a class. Both give each target the same receivers.
enum class TargetDetail {
    Classes, ///< Those that today's rules and routes treat alike.
    EachTarget, ///< Each target is a class of its own, up to a limit, so that its alerts have its label `instance`.
};

AlertRouting evaluateRouting(const AlertingSetup& setup, TargetDetail detail = TargetDetail::Classes);

} // namespace halab::exports
